import { listText } from "../../result/text/listed.ts";
import { partsBehind } from "../parts-behind.ts";
import { peakPods, podsByWindow } from "../running-pods.ts";
import type { AssumptionSource } from "./source.ts";

/** Only the measured pods are known to fit into their cluster, because `cluster` limits nothing but CPU and the number of pods. */
export const furtherPods: AssumptionSource = (budget, { toMs }, run) => {
  const { scenario } = run.world.params;
  const { services = {} } = scenario;
  if (Object.values(services).every(({ measuredServers }) => measuredServers === undefined)) return [];
  const used = partsBehind(budget, scenario);
  const names = peakPods(podsByWindow(run, toMs))
    .filter(({ name, count }) => count > (services[name]?.measuredServers ?? count))
    .map(({ name }) => name)
    .filter((name) => used === "all" || used.has(name));
  if (names.length === 0) return [];
  const key = `services.${names[0]}.measuredServers`;
  return [
    {
      key,
      text: `more pods of ${listText(names)} fit into the cluster than were measured (memory and injected sidecars were not checked)`,
      advice: `If you know how many pods fit, set ${key} to that number.`,
    },
  ];
};
