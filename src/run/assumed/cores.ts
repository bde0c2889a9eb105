import { listText } from "../../result/text/listed.ts";
import { partsBehind } from "../parts-behind.ts";
import type { AssumptionSource } from "./source.ts";

/** A server that was never seen to use more than one core may be a single process, which cannot use more. */
export const severalCores: AssumptionSource = (budget, _figure, { world }) => {
  const { scenario } = world.params;
  const unproven = Object.entries(scenario.services ?? {}).flatMap(([name, { cores = 1, measuredCores }]) =>
    cores > 1 && measuredCores !== undefined && measuredCores <= 1 ? name : [],
  );
  if (unproven.length === 0) return [];
  const used = partsBehind(budget, scenario);
  const names = unproven.filter((name) => used === "all" || used.has(name)).sort();
  if (names.length === 0) return [];
  const service = `services.${names[0]}`;
  return [
    {
      key: `${service}.cores`,
      text: `a server of ${listText(names)} can use several cores, although no more than one was measured`,
      advice: `A Node.js, Python or Ruby process normally uses one core. If a server is one such process, set ${service}.cores=1, and otherwise ${service}.measuredCores=null.`,
      usual: names.map((name) => `services.${name}.cores=1`),
    },
  ];
};
