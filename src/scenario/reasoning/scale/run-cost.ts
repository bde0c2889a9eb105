/** The time of a slow command, and what sets its scale. Commands print this before they begin. */
import { groups, sort, sum } from "d3-array";
import { countText, durationText } from "../../../result/number-text.ts";
import type { Span } from "../../../result/span.ts";
import { listText } from "../../../result/text/listed.ts";
import type { Scenario } from "../../scenario.ts";
import { hasOnlyCustomRequests } from "../../steps.ts";
import { scale } from "../../units/unit.ts";
import { ADMIT_ALL } from "../flow/admission.ts";
import { withSteadyTraffic } from "../flow/steady.ts";
import { workLoads } from "../flow/work-loads.ts";
import { chooseScale } from "./chosen-scale.ts";
import { simulatedMessages } from "./queue-scale.ts";
import { sampleCallsIn } from "./sample-calls.ts";
import { coarsestScale, coarsestWithin, requestsIn, scaleLimits } from "./scale-notes.ts";

/** Runs of one scenario that a command expects to make. */
export interface PlannedRuns extends Partial<Span> {
  readonly scenario: Scenario;
  readonly k: number;
  /** It may be a fraction in an estimate from a sample. */
  readonly runs: number;
}

/** All runs of a command. The first entry is its main scenario, whose scale the notes describe. */
export type Workload = readonly [PlannedRuns, ...PlannedRuns[]];

interface RunCost {
  /** Rough processor time of all runs [ms]. */
  readonly durationMs: number;
  readonly runs: number;
  /** Estimated number of simulated requests in an average run at the main scenario's scale 1/k. */
  readonly requests: number;
  readonly k: number;
  /** A scale that allows a verdict, if it is much faster. */
  readonly fasterK: number | undefined;
  /** Each limit that alone would keep the command slow even at that scale, the finest first. */
  readonly limits: readonly ScaleLimit[];
}

interface ScaleLimit {
  readonly cause: string;
  readonly k: number;
}

/** Processor time for a request at 1/1 without its calls, and for each of its calls [ms]. */
export const REQUEST_MS = 0.003;
export const CALL_MS = 0.003;
/**
 * A request of a scaled run takes this many times as long, because it also feeds samples and detectors. With these figures, nine large systems
 * took from 65 to 175 % of their forecast.
 */
const SCALED_FACTOR = 5;
/** Processor time for a sample call, with its share of the samples' reports [ms]. */
const SAMPLE_CALL_MS = 0.006;
/** Processor time for a message in a queue of the real size, or for a bundle [ms]. */
export const MESSAGE_MS = 0.003;
/** A limit on the scale is worth naming if it alone makes a run take this long [ms]. */
const SLOW_RUN_MS = 30_000;
/** A command is slow from this processor time [ms]. */
export const SLOW_MS = 180_000;
/** A coarser scale is worth naming if it is this many times as fast. */
const SPEED_UP_MIN = 2;

/** Rough processor time [ms]. One event simulates many of the gala's shakes, so their number says nothing about a scaled run. */
export const durationOf = (workload: readonly PlannedRuns[]): number =>
  sum(workload, (planned) => {
    const { scenario, k, runs } = planned;
    if (k > 1 && !hasOnlyCustomRequests(scenario)) return 0;
    const ofRealSizes =
      SAMPLE_CALL_MS * sampleCallsIn(scenario, k, planned) +
      MESSAGE_MS * simulatedMessages(scenario, k, planned);
    return runs * (atScale(unscaledMs(planned), k) + ofRealSizes);
  });

/** The time of all real requests and calls of a run. Only this part of its time shrinks with the scale [ms]. */
const unscaledMs = (planned: PlannedRuns): number =>
  REQUEST_MS * requestsIn(planned.scenario, planned) + CALL_MS * callsIn(planned.scenario, planned);

const atScale = (ms: number, k: number): number => ms * Math.min(1, SCALED_FACTOR / k);

/** Estimated number of real calls in a period: those of services, databases and external services. */
function callsIn(scenario: Scenario, period: Partial<Span>): number {
  const { fromMs = scenario.run.begin, toMs = scenario.run.to } = period;
  const loads = workLoads(withSteadyTraffic(scenario, { fromMs, toMs }), { kind: "peak" }, ADMIT_ALL);
  const callsRps =
    sum(loads.atServices, ({ rateRps }) => rateRps) +
    sum(Object.keys(scenario.partners ?? {}), (partner) => loads.calledRps(partner));
  return (callsRps * (toMs - fromMs)) / 1000;
}

/** Undefined if the command is quick. */
export function runCost(workload: Workload): RunCost | undefined {
  const durationMs = durationOf(workload);
  if (durationMs < SLOW_MS) return undefined;
  const [main] = workload;
  const { scenario, k } = main;
  const atMainScale = workload.filter((planned) => planned.k === k);
  const allRequests = sum(atMainScale, (planned) => planned.runs * requestsIn(planned.scenario, planned));
  const mainRuns = sum(atMainScale, ({ runs }) => runs);
  const realRequests = allRequests / mainRuns;
  const wantedK = chooseScale("ask", realRequests, Number.POSITIVE_INFINITY);
  const scenarios = new Set(atMainScale.map((planned) => planned.scenario));
  const fasterK = fasterScale(scenarios, k, wantedK);
  const forecast = atMainScale.filter((planned) => k === 1 || hasOnlyCustomRequests(planned.scenario));
  const allMs = sum(forecast, (planned) => planned.runs * unscaledMs(planned));
  const isSlowAt = (scaleK: number) => atScale(allMs, scaleK) >= Math.min(SLOW_MS, mainRuns * SLOW_RUN_MS);
  const limiting = [...scenarios].find((one) => coarsestScale(one) < SPEED_UP_MIN * k) ?? scenario;
  const limits = isSlowAt(fasterK ?? k) ? limitsOf(limiting) : [];
  return {
    durationMs,
    runs: Math.round(sum(workload, ({ runs }) => runs)),
    requests: realRequests / k,
    k,
    fasterK,
    limits: limits.filter((limit, i) => SPEED_UP_MIN * limit.k < wantedK && (i === 0 || isSlowAt(limit.k))),
  };
}

/** The coarsest scale up to 1/wantedK that all scenarios allow, if it is much faster than 1/k. */
function fasterScale(scenarios: Iterable<Scenario>, k: number, wantedK: number): number | undefined {
  let validK = wantedK;
  // The rules take long for a large system, and mostly the first scenario settles it.
  for (const scenario of scenarios)
    if (validK >= SPEED_UP_MIN * k) validK = Math.min(validK, coarsestScale(scenario));
  return validK >= SPEED_UP_MIN * k ? validK : undefined;
}

/** The limit of each cause, the finest first. */
function limitsOf(scenario: Scenario): ScaleLimit[] {
  const byCause = groups(scaleLimits(scenario), ([cause]) => cause);
  return sort(
    byCause.map(([cause, all]) => ({ cause, k: coarsestWithin(all) })),
    ({ k }) => k,
  );
}

/** Maximum number of components that are named for one reason. */
const NAMES_MAX = 8;

/** "to 1/1 by queues.jobs.batch; to 1/8 by services.api and services.web: why". Components with the same reason are named together. */
function limitsText(limits: readonly ScaleLimit[]): string {
  const parts = limits.map(({ cause, k }) => {
    const [, key = cause, why = ""] = /^(.*?)(: .*)$/.exec(cause) ?? [];
    return { key, why, k };
  });
  return groups(parts, ({ why, k }) => why || k)
    .map(
      ([, alike]) =>
        `to ${scale.print(alike[0]?.k ?? 1)} by ${listText(
          alike.map(({ key }) => key),
          NAMES_MAX,
        )}${alike[0]?.why}`,
    )
    .join("; ");
}

/** "25 min", "3 h" */
export function roughDurationText(durationMs: number): string {
  const unitMs = durationMs < 5_400_000 ? 60_000 : 3_600_000;
  const count = Math.max(1, Math.round(Number((durationMs / unitMs).toPrecision(2))));
  return durationText(unitMs * count);
}

export function costNotes(cost: RunCost | undefined): string[] {
  if (cost === undefined) return [];
  const { durationMs, runs, requests, k, fasterK, limits } = cost;
  const size = `${countText(Number(requests.toPrecision(2)))} requests at ${scale.print(k)}`;
  const work = runs === 1 ? `a run simulates ${size}` : `about ${runs} runs, each of about ${size}`;
  const faster =
    fasterK === undefined ? "" : `; --scale ${scale.print(fasterK)} is faster, and fine enough for a verdict`;
  const time = `expect roughly ${roughDurationText(durationMs)} on one core: ${work}${faster}`;
  const [finest] = limits;
  if (finest === undefined) return [time];
  const gain = finest.k > (fasterK ?? k) ? "a coarser scale would save little, because " : "";
  return [time, `${gain}the scale is limited ${limitsText(limits)}`];
}
