import { max, sort, sum } from "d3-array";
import { budgetOf } from "../../findings/first-screen/budget-words.ts";
import { type FaultGroup, faultGroupsOf, incidentsOf } from "../../findings/first-screen/fault-groups.ts";
import { faultId } from "../../findings/first-screen/fault-words.ts";
import { countIn } from "../../findings/form/cells.ts";
import { beforeText, duringText, observedLabel } from "../../findings/form/fault-impacts.ts";
import { estimatedImpact, mainObservationsOf, OBSERVED_KINDS } from "../../findings/run/impact-at-time.ts";
import { isOn } from "../../result/figures/budget-figures.ts";
import { dependsOnBacklog, OF_FAILOVER } from "../../result/figures/figure-groups.ts";
import type { Goal, Result } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import { msg, plainText } from "../../result/text/message.ts";
import { breakerStrips } from "./kinds/breakers.ts";
import { carrierStrips } from "./kinds/carriers.ts";
import { databaseStrips, leaderStrips } from "./kinds/failover.ts";
import { lagStrips } from "./kinds/lag.ts";
import { latencyStrips, needsLatency } from "./kinds/latency.ts";
import { maskingStrips } from "./kinds/masking.ts";
import { routeStrips } from "./kinds/routes.ts";
import { scalingStrips } from "./kinds/scaling.ts";
import { serverStrips } from "./kinds/servers.ts";
import { trafficStrips } from "./kinds/traffic.ts";
import { type Fact, faultsIn, type Strip, type StripSource } from "./strip.ts";

const SOURCES: readonly StripSource[] = [
  carrierStrips,
  routeStrips,
  maskingStrips,
  databaseStrips,
  lagStrips,
  leaderStrips,
  serverStrips,
  breakerStrips,
  scalingStrips,
];

/** Maximum number of strips between those of the traffic and the latency. */
const STRIPS_MAX = 4;
/** Maximum number of marked faults in a lane, and of impacts beside a strip. */
const FAULTS_MAX = 4;

/** The strip that shows the figure of a budget; undefined for one on requests or their load. */
function stripKindOf(goal: Goal): Strip["kind"] | undefined {
  if (isOn(goal, "masks")) return "masking";
  if (isOn(goal, OF_FAILOVER)) return "failover";
  return dependsOnBacklog(goal) ? "lag" : undefined;
}

/** A run on one time axis. */
export interface RunStrips {
  readonly axis: Span;
  /** A fault's number is its position in this list. */
  readonly faults: readonly FaultGroup[];
  readonly strips: readonly Strip[];
}

interface Options {
  /** The run before a change. */
  readonly before?: Result | undefined;
  /** Whether the latency is added in any case. Otherwise it needs a budget or slow responses. */
  readonly hasLatency?: boolean;
}

/** The traffic, and the strips that the run's events call for: chosen by missed goals, then by impact, and ordered by time. */
export function stripsOf(result: Result, { before, hasLatency = false }: Options = {}): RunStrips {
  const faults = faultGroupsOf(result);
  const impacts = impactFacts(result, faults);
  const impactOf = (some: readonly FaultGroup[]) =>
    sum(new Set(some), (fault) => estimatedImpact(result, fault));
  const events = sort(
    SOURCES.flatMap((source) => source(result, faults)),
    (strip) => -missedGoalsIn(result, strip),
    // In the traffic, a carrier's fault would seem to cause the degradation.
    ({ kind }) => kind !== "carriers",
    (strip) => -impactOf(faultsIn(strip)),
  );
  // A second strip of the same name tells less than the first strip of another name.
  const chosen = sort(events, (strip) =>
    Number(events.find(({ kind }) => kind === strip.kind) !== strip),
  ).slice(0, STRIPS_MAX);
  const isSlowedByFault = impacts.some(({ kind }) => kind === "slow");
  const latency =
    hasLatency || needsLatency(result) || (isSlowedByFault && chosen.length < STRIPS_MAX - 1)
      ? latencyStrips(result)
      : [];
  const untilMs =
    max([result.clock.toMs, ...chosen.map(({ toMs }) => toMs), ...faults.map(({ atMs }) => atMs + 1)]) ?? 0;
  const { axis, traffic, twins } = trafficStrips(result, untilMs, before);
  const others = faults.filter((fault) => !chosen.flatMap(faultsIn).includes(fault));
  const annotated = {
    ...traffic,
    lanes: traffic.lanes.map((lane, i) => (i === 0 ? { ...lane, faults: others } : lane)),
  };

  /**
   * Each impact stands once. If its fault is in several strips, late and old data belong to the lag. Other impacts then belong to the traffic,
   * because no single mechanism explains them.
   */
  const homeOf = ({ kind, faults: causes }: (typeof impacts)[number]): Strip => {
    const own = chosen.filter((strip) => faultsIn(strip).some((fault) => causes.includes(fault)));
    const fitting = own.filter((strip) => (strip.kind === "lag") === (kind === "late" || kind === "stale"));
    return fitting.length > 1 ? annotated : (fitting[0] ?? own[0] ?? annotated);
  };
  const strips = [annotated, ...twins, ...sort(chosen, ({ fromMs }) => fromMs), ...latency].map(
    (strip): Strip => {
      const own = sort(
        impacts.filter((impact) => homeOf(impact) === strip).slice(0, FAULTS_MAX),
        (impact) => impact.faults[0]?.atMs,
      );
      return {
        ...strip,
        lanes: strip.lanes.map((lane) => ({
          ...lane,
          faults: sort(lane.faults ?? [], (fault) => -impactOf([fault])).slice(0, FAULTS_MAX),
        })),
        facts: [
          ...strip.facts.filter((fact) => !own.some((impact) => isSame(impact, fact))),
          ...own.filter((impact) => faults.length > 1 || !isSame(impact, strip.figure)),
        ],
      };
    },
  );
  return { axis, faults, strips };
}

const isSame = (a: Fact, b: Fact): boolean =>
  a.isErrorCount === true && b.isErrorCount === true && plainText([a.value]) === plainText([b.value]);

/** What was observed during faults, the most severe first. */
function impactFacts(result: Result, all: readonly FaultGroup[]) {
  return sort(
    mainObservationsOf(result),
    ({ kind }) => OBSERVED_KINDS.indexOf(kind),
    ({ count }) => -count.value,
  ).map((one) => ({
    kind: one.kind,
    value: countIn(result, one.count),
    isErrorCount: one.kind === "unanswered",
    tone: one.kind === "unanswered" || one.kind === "unseen" ? ("lost" as const) : ("late" as const),
    what: msg`${observedLabel(result, one)} ${duringText(one, all)}${beforeText(result, one)}`,
    faults: all.filter(({ places }) => one.faults.some((fault) => fault.places[0] === places[0])),
  }));
}

/** The number of missed goals that are about a strip's figure, or about one of its faults. */
function missedGoalsIn(result: Result, strip: Strip): number {
  const names: unknown[] = faultsIn(strip).flatMap((fault) =>
    incidentsOf(result, fault).map((one) => faultId(one)),
  );
  return (result.goals ?? []).filter((goal) => {
    const kind = stripKindOf(goal);
    return goal.isKept === false && (kind === strip.kind || names.includes(budgetOf(result, goal)?.fault));
  }).length;
}
