/**
 * Fits the *work* of services, their mean computing time per call, to their measured CPU use. It rests on the utilisation law:
 *
 *     CPU use = sum over the service's operations of (calls per second * work) / computing time available per second
 *
 * The simulation, whose work is known, gives the available time. A regression on the measurements (`workExplaining`) then gives the real work.
 * Other files call an operation a *kind* of work.
 */
import { mean, min, sum } from "d3-array";
import type { Scenario } from "../../scenario/scenario.ts";
import { logicMs } from "../../scenario/services/operations.ts";
import { kindsOfWork } from "../../scenario/services/work.ts";
import { type Adjustment, adjusted, type Comparison, sumOfMedians } from "./adjustment.ts";
import type { AtRest } from "./at-rest.ts";
import type { Gauge, Row } from "./dashboard.ts";
import { zBetween } from "./latency-fit.ts";
import type { Latency, Stretch } from "./stretches.ts";
import { type Distributions, kindOf, LEAST_MS, type RequestTime, withDistributions } from "./times.ts";
import type { UnknownTimes } from "./unknown-times.ts";
import { callRate, callsOfRequests, middleOf, type Work, workExplaining } from "./work.ts";

/** Assumed ratio of the p99 to the median, if no high quantile is measured. */
const TAIL_RATIO = 4;

/** The measurements from which times are fitted. */
export interface Measurements {
  readonly latencies: readonly Latency[];
  /** CPU use of services. */
  readonly processors: readonly Gauge[];
  /** The rows from which work is learned. */
  readonly rows: readonly Row[];
  /** The measured value of a metric at low load. */
  readonly atRest: AtRest;
}

export class CpuFit {
  /** By service, from its latest adjustment: the extreme divisions of the work among its operations that explain its CPU use. */
  readonly ranges = new Map<string, readonly Work[]>();
  /** By service, from its latest adjustment: the computing time available per second [ms]. */
  readonly coresMs = new Map<string, number>();
  /** By request type: the lowest estimate so far of its overhead, the latency that is not due to its unknown times [ms]. */
  private readonly overheadsMs = new Map<string, number>();
  private readonly scenario: Scenario;
  private readonly quiet: Stretch;
  private readonly measurements: Measurements;
  private readonly timesByRequest: UnknownTimes["byRequest"];
  /** How often each request type calls each operation. */
  private readonly calls: ReturnType<typeof callsOfRequests>;

  constructor(
    scenario: Scenario,
    quiet: Stretch,
    measurements: Measurements,
    timesByRequest: UnknownTimes["byRequest"],
  ) {
    this.scenario = scenario;
    this.quiet = quiet;
    this.measurements = measurements;
    this.timesByRequest = timesByRequest;
    this.calls = callsOfRequests(scenario);
  }

  /** Whether a time is computing time of a service whose CPU use is measured. */
  determines({ kind, owner }: RequestTime): boolean {
    return kind === "logic" && this.measurements.processors.some(({ whose }) => whose === owner);
  }

  /** Scales the unknown computing times of one service, so that they explain its CPU use. */
  adjust(cpuUse: Gauge, distributions: Distributions, compare: Comparison): Adjustment {
    const service = cpuUse.whose;
    const times = [...distributions.keys()].filter((time) => this.determines(time) && time.owner === service);
    const simulatedUse = compare(cpuUse).simulated;
    if (times.length === 0 || simulatedUse === 0) return { distributions, error: 0 };

    const scenario = withDistributions(this.scenario, distributions);
    const oldWork = workOfService(scenario, service);
    const coresMs = this.busyMs(oldWork) / simulatedUse;
    const limits = new Map(
      times.map(kindOf).map((operation) => [operation, this.workLimitMs(operation, distributions, compare)]),
    );
    const range = workExplaining(scenario, this.measurements.rows, cpuUse, {
      most: limits,
      calls: this.calls,
      coresMs,
    });
    this.coresMs.set(service, coresMs);
    this.ranges.set(service, range);

    const newWork = middleOf(range);
    const factorOf = (operation: string) =>
      Math.max(LEAST_MS, newWork.get(operation) ?? 0) / (oldWork.get(operation) || 1);
    return {
      distributions: adjusted(distributions, times, ({ median, sigma }, time) => ({
        median: median * factorOf(kindOf(time)),
        sigma,
      })),
      error: this.relativeChange(oldWork, newWork),
    };
  }

  /** The computing time that some work takes in each second of the quiet period [ms]. */
  private busyMs(work: Work): number {
    const callsPerSecond = (operation: string) =>
      mean(this.quiet.rows, (row) => callRate(this.calls, row, operation)) ?? 0;
    return sum(work, ([operation, ms]) => ms * callsPerSecond(operation));
  }

  /** The changes of the work, as a share of all work of the service. `newWork` has only the fitted operations. */
  private relativeChange(oldWork: Work, newWork: Work): number {
    const changes = new Map(
      [...newWork].map(([operation, ms]) => [operation, Math.abs(ms - (oldWork.get(operation) ?? 0))]),
    );
    return this.busyMs(changes) / this.busyMs(new Map([...oldWork, ...newWork]));
  }

  /** An operation cannot take longer than any request type that always calls it. */
  private workLimitMs(operation: string, distributions: Distributions, compare: Comparison): number {
    const alwaysCalls = ({ request }: Latency) => (this.calls.get(request)?.get(operation) ?? 0) >= 1;
    const limits = this.measurements.latencies.filter(alwaysCalls).flatMap((latency) => {
      const overheadMs = this.updateOverheadMs(latency, distributions, compare);
      return overheadMs === undefined ? [] : [this.meanMsWithout(overheadMs, latency)];
    });
    return min(limits) ?? Number.POSITIVE_INFINITY;
  }

  /** Returns a request type's overhead, lowered if the latest simulation shows less. Undefined if its latency is missing. */
  private updateOverheadMs(
    { request, middle }: Latency,
    distributions: Distributions,
    compare: Comparison,
  ): number | undefined {
    const { measured, simulated } = compare(middle);
    if (!(measured > 0 && simulated > 0)) return undefined;
    const unknownMs = sumOfMedians(distributions, this.timesByRequest.get(request) ?? []);
    const overheadMs = Math.min(
      this.overheadsMs.get(request) ?? measured,
      Math.max(0, simulated - unknownMs),
    );
    this.overheadsMs.set(request, overheadMs);
    return overheadMs;
  }

  /** The mean of a measured latency without its overhead. `middle` is usually the mean or the median, and `slow` is a high quantile. */
  private meanMsWithout(overheadMs: number, { middle, slow }: Latency): number {
    const { atRest } = this.measurements;
    const middleMs = Math.max(LEAST_MS, (atRest(middle) ?? 0) - overheadMs);
    const isMean = middle.quantile === undefined;
    if (isMean) return middleMs;
    const slowMs = (slow && atRest(slow)) ?? TAIL_RATIO * middleMs + overheadMs;
    const sigma = Math.log(Math.max(1, (slowMs - overheadMs) / middleMs)) / zBetween(middle, slow);
    // The mean of a lognormal distribution, with sigma capped at 1.
    return middleMs * Math.exp(Math.min(1, sigma) ** 2 / 2);
  }
}

function workOfService(scenario: Scenario, name: string): Work {
  const operations = [...kindsOfWork(scenario.services ?? {})].filter(([, { service }]) => service === name);
  return new Map(operations.map(([operation, { work }]) => [operation, logicMs(work)]));
}
