import { greatest, sum } from "d3-array";
import { Steps, turnsOf } from "../../model/network/step-function.ts";
import { factorText } from "../../result/number-text.ts";
import { listText } from "../../result/text/listed.ts";
import { idcIds } from "../../scenario/names.ts";
import { locationOfCampus, regionOfCampus } from "../../scenario/places/locations.ts";
import { nodeShare } from "../../scenario/places/node-shares.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { type ClusterLimit, clusterLimits, demandOn } from "../../scenario/services/cluster-limits.ts";
import { serverCount } from "../../scenario/services/work.ts";
import type { ObservedRun } from "../observe/observed.ts";
import { peakPods, podsByWindow, type ServicePods } from "../running-pods.ts";
import type { Source } from "./doubt.ts";

/** The demand on a limit in one window. */
interface LimitUse {
  readonly limit: ClusterLimit;
  readonly demand: number;
  /** The part of the limit that faults have left. */
  readonly available: number;
}

/** No scheduler is simulated, so each server gets its cores even if the nodes or a quota do not have them. */
export const exceededCluster: Source = (_budget, { toMs }, run) => {
  const { scenario } = run.world.params;
  if (scenario.cluster === undefined) return undefined;
  const { fromMs, partWindowMs } = run.result.series;
  const windows = podsByWindow(run, toMs);
  const limits = clusterLimits(scenario.cluster);
  const uses = limits.flatMap((limit) => {
    const lost = lostShare(limit, run);
    return windows.map((pods, window): LimitUse => {
      const startMs = fromMs + window * partWindowMs;
      const lostMs = integral(lost, startMs, Math.min(toMs, startMs + partWindowMs));
      const available = Number((limit.max * (1 - lostMs / partWindowMs)).toFixed(6));
      return { limit, demand: demandOn(limit, pods), available };
    });
  });
  const worst = greatest(
    uses.filter(({ demand, available }) => demand > available),
    ({ demand, available }) => demand / available,
  );
  if (worst === undefined) return undefined;
  const mayFit = worst.limit.kind !== "use" && worst.available === worst.limit.max;
  const maxima = mayFit ? fittingMaxima(scenario, limits, peakPods(windows)) : [];
  return { why: exceededText(worst, maxima), isOfCluster: true };
};

/** The share of a limit that is lost with data centres. Nodes that are cut off do no work, but still hold their pods. A quota stays whole. */
function lostShare({ kind, namespace }: ClusterLimit, { world }: ObservedRun): Steps {
  const { scenario, paths } = world.params;
  const hasNodes = (campus: string, atMs: number): boolean => {
    const location = locationOfCampus(scenario, campus);
    if (kind !== "use") return namespace !== undefined || paths.isUp(location, atMs);
    const edge = regionOfCampus(scenario, campus);
    return paths.isPresent(location, atMs) && paths.carriesCall(edge, location, atMs);
  };
  const all = idcIds(scenario);
  return new Steps([...turnsOf(paths.lost), ...paths.campusTurnsMs], (atMs) => {
    const left = all.filter((campus) => hasNodes(campus, atMs));
    // Without any data centre, the simulation serves no requests either.
    return left.length === 0 || left.length === all.length ? 0 : 1 - nodeShare(scenario, left);
  });
}

const integral = (steps: Steps, fromMs: number, toMs: number): number =>
  sum(
    steps.fromMs,
    (atMs) => steps.at(atMs) * Math.max(0, Math.min(toMs, steps.untilMs(atMs)) - Math.max(fromMs, atMs)),
  );

/** The services whose autoscalers have to stop earlier, with numbers of pods that fit together; empty if that is not enough. */
function fittingMaxima(
  scenario: Scenario,
  limits: readonly ClusterLimit[],
  peaks: readonly ServicePods[],
): ServicePods[] {
  const added = ({ name, count }: ServicePods) => {
    const service = scenario.services?.[name];
    return typeof service?.scaling?.max === "number" ? count - serverCount(service, scenario) : 0;
  };
  const fitting = peaks.map((pods) => ({ ...pods }));
  for (const limit of limits.filter(({ kind }) => kind !== "use")) {
    const covered = fitting.filter((pods) => demandOn(limit, [pods]) > 0);
    while (demandOn(limit, covered) > limit.max) {
      const largest = greatest(covered, added);
      if (largest === undefined || added(largest) <= 0) return [];
      largest.count--;
    }
  }
  return fitting.filter(({ count }, service) => count !== peaks[service]?.count);
}

function exceededText({ limit, demand, available }: LimitUse, maxima: readonly ServicePods[]): string {
  const { key, kind, max, namespace } = limit;
  const amount = factorText(Math.ceil(10 * demand) / 10);
  const needed = {
    use: `the services use ${amount} cores`,
    requests: `the pods request ${amount} cores`,
    limits: `the CPU limits of the pods add up to ${amount} cores`,
    pods: `${Math.ceil(demand)} pods run`,
  }[kind];
  const remedy = namespace === undefined ? "more nodes are needed" : "a larger quota is needed";
  const overrides = maxima.map(({ name, count }) => `\`services.${name}.scaling.max=${count}\``);
  const alternative = overrides.length === 0 ? "" : `, or ${listText(overrides, overrides.length)}`;
  const supply =
    available < max
      ? `the remaining data centres have ${factorText(Math.floor(10 * available) / 10)} of the ${max} in \`${key}\``
      : `\`${key}\` is ${max}`;
  return `${remedy}${alternative}: ${needed}, but ${supply}`;
}
