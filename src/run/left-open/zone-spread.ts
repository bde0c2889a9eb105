import { greatest } from "d3-array";
import { isWithin } from "../../scenario/names.ts";
import { partsBehind } from "../parts-behind.ts";
import type { Source } from "./doubt.ts";

/** No scheduler is simulated, so pods start that a hard zone spread would leave pending while a zone is lost. */
export const exceededSpread: Source = (budget, figure, { world }) => {
  const all = world.edges.flatMap(({ services }) => services?.spreadExcesses ?? []);
  if (all.length === 0) return undefined;
  const { scenario } = world.params;
  const used = partsBehind(budget, scenario);
  const worst = greatest(
    all.filter(({ service, atMs, untilMs }) => {
      const startMs = scenario.services?.[service]?.start.takes ?? 0;
      return (used === "all" || used.has(service)) && isWithin(atMs + startMs, untilMs + startMs, figure);
    }),
    ({ pods, allowed }) => pods - allowed,
  );
  if (worst === undefined) return undefined;
  const { service, pods, allowed } = worst;
  return {
    why: `a softer zone spread is needed, or more pods from the start: ${service} runs ${pods} pods in the remaining data centres, but \`services.${service}.pod.maxSkew\` allows ${allowed}`,
    about: [service],
    isOfCluster: true,
  };
};
