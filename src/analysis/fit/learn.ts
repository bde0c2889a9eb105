import { max, mean, min, sum } from "d3-array";
import { normalQuantile } from "../../kernel/special-functions.ts";
import type { Result } from "../../result/result.ts";
import { logicMs } from "../../scenario/flow/operations.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { kindsOfWork } from "../../scenario/services/work.ts";
import type { AtRest } from "./at-rest.ts";
import { type Gauge, type Row, simulatedOver } from "./dashboard.ts";
import { MissingMeasurementError, type Play } from "./play.ts";
import type { Latency, Stretch } from "./stretches.ts";
import {
  type Distributions,
  kindOf,
  LEAST_MS,
  type Lognormal,
  type RequestTime,
  withDistributions,
} from "./times.ts";
import { withSteadyTraffic } from "./traffic.ts";
import type { UnknownTimes } from "./unknown-times.ts";
import { callRate, callsOfRequests, middleOf, type Work, workExplaining } from "./work.ts";

const ROUNDS = 10;
/** Number of requests of each kind that are simulated with each of `SEEDS` seeds. */
const REQUESTS = 2500;
const SEEDS = 2;
/** Measured and simulated figures count as equal within this difference, as a logarithm. */
const LOG_ERROR_TARGET = 0.015;
/** If a larger difference remains, no times explain the measurements. */
const LOG_ERROR_MAX = 0.15;
/** A time that is a smaller share of a latency has no visible effect on it. */
const VISIBLE_SHARE = 0.02;
/** Maximum share of requests that the model may lose in the quiet period. */
const LOST_MAX = 0.2;
const SPREAD = { min: 0.02, max: 2.5 };
/** A smaller difference of a high quantile, as a logarithm, may be chance. */
const CHANCE = 0.05;
/** Ratio of the p99 to the median of a time whose spread is not measured. */
const TAIL_RATIO = 4;

/** Times of one request that add up: only their sum shows in its latency. */
interface Sum {
  readonly request: string;
  readonly times: readonly RequestTime[];
}

export interface Learned {
  readonly distributions: Distributions;
  readonly sums: readonly Sum[];
  /** The work that explains the CPU use of each service. */
  readonly ranges: ReadonlyMap<string, readonly Work[]>;
  /** Computing time that each service has in a second [ms]. */
  readonly coresMs: ReadonlyMap<string, number>;
}

/** The measurements from which times are fitted. */
interface Measurements {
  readonly latencies: readonly Latency[];
  /** CPU use of services. */
  readonly processors: readonly Gauge[];
  /** The rows from which work is learned. */
  readonly rows: readonly Row[];
  readonly atRest: AtRest;
}

/**
 * Fits the times to a quiet period. CPU use determines work, and latency determines the other times: the difference is distributed among
 * them in proportion to their guesses.
 *
 * @param unknown the times of each request that have to be fitted, and where the search begins
 * @throws MissingMeasurementError if no times explain the measurements
 */
export async function learn(
  scenario: Scenario,
  quiet: Stretch,
  { latencies, processors, rows, atRest }: Measurements,
  { play, unknown }: { play: Play; unknown: UnknownTimes },
): Promise<Learned> {
  const [even, span] = withSteadyTraffic(scenario, quiet, REQUESTS);
  const isWork = ({ kind, owner }: RequestTime) =>
    kind === "logic" && processors.some(({ whose }) => whose === owner);
  const distributions = new Map(unknown.distributions);
  const owned = new Map(
    [...unknown.byRequest].map(([request, times]) => [
      request,
      times.filter((time) => distributions.has(time)),
    ]),
  );
  const calls = callsOfRequests(scenario);
  const ranges = new Map<string, readonly Work[]>();
  const allCoresMs = new Map<string, number>();
  /** The latency of each request that is not due to its unknown times [ms]. */
  const elsewhere = new Map<string, number>();
  const steps = new Map(
    latencies.map(({ request }) => [request, { sum: new Secant(0.3, 50), spread: new Secant(0.4, 2) }]),
  );

  let best = { apart: Number.POSITIVE_INFINITY, distributions: new Map(distributions) };
  for (let round = 1; ; round++) {
    const tried = new Map(distributions);
    const results = await play(withDistributions(even, distributions), span, SEEDS);
    const apart = processors.map((gauge) => fitWork(gauge, results));
    for (const latency of latencies) {
      const times = owned.get(latency.request) ?? [];
      if (times.length > 0) apart.push(fitLatency(latency, times, results, round));
    }
    const worst = max(apart) ?? 0;
    if (worst < LOG_ERROR_TARGET) break;
    if (worst < best.apart) best = { apart: worst, distributions: tried };
    if (round < ROUNDS) continue;
    if (best.apart > LOG_ERROR_MAX) throw new MissingMeasurementError(whyNot(results));
    for (const [time, distribution] of best.distributions) distributions.set(time, distribution);
    break;
  }
  // If CPU use determines the work, the added wait may turn out to be 0, and is removed.
  for (const [request, times] of owned) {
    const whole = sum(times, (time) => distributions.get(time)?.median);
    const isNothing = (time: RequestTime) =>
      time.isAdded && times.some(isWork) && (distributions.get(time)?.median ?? 0) < VISIBLE_SHARE * whole;
    for (const time of times.filter(isNothing)) distributions.delete(time);
    owned.set(
      request,
      times.filter((time) => distributions.has(time)),
    );
  }
  const sums = [...owned].map(([request, times]) => ({
    request,
    times: times.filter((time) => !isWork(time)),
  }));
  return { distributions, sums: sums.filter(({ times }) => times.length > 1), ranges, coresMs: allCoresMs };

  function change(time: RequestTime, to: (distribution: Lognormal) => Lognormal): void {
    distributions.set(time, to(distributions.get(time) as Lognormal));
  }

  /** Adjusts the work of a service to its CPU use. Returns the previous difference, as a share of its work. */
  function fitWork(gauge: Gauge, results: readonly Result[]): number {
    const work = [...distributions.keys()].filter((time) => isWork(time) && time.owner === gauge.whose);
    const used = simulatedOver(results, gauge, span) ?? 0;
    if (work.length === 0 || used === 0) return 0;
    const now = withDistributions(scenario, distributions);
    const own = [...kindsOfWork(now.services ?? {})].filter(([, { service }]) => service === gauge.whose);
    const rates = new Map(
      own.map(([kind]) => [kind, mean(quiet.rows, (row) => callRate(calls, row, kind)) ?? 0]),
    );
    const before = new Map(own.map(([kind, of]) => [kind, logicMs(of.work)]));
    const busyMs = (ms: Work) => sum(ms, ([kind, one]) => one * (rates.get(kind) ?? 0));
    const most = new Map(work.map((time) => [kindOf(time), longestOf(kindOf(time), results)]));
    const coresMs = busyMs(before) / used;
    allCoresMs.set(gauge.whose, coresMs);
    const range = workExplaining(now, rows, gauge, { most, calls, coresMs });
    const found = middleOf(range);
    ranges.set(gauge.whose, range);
    for (const time of work) {
      const by = Math.max(LEAST_MS, found.get(kindOf(time)) ?? 0) / (before.get(kindOf(time)) || 1);
      change(time, ({ median, sigma }) => ({ median: median * by, sigma }));
    }
    const off = [...found].map(([kind, ms]): [string, number] => [
      kind,
      Math.abs(ms - (before.get(kind) ?? 0)),
    ]);
    return busyMs(new Map(off)) / busyMs(new Map([...before, ...found]));
  }

  /** The longest mean work that a kind can have: requests that always need it take no longer, and spend a part of their time elsewhere. */
  function longestOf(kind: string, results: readonly Result[]): number {
    const callers = latencies.filter(({ request }) => (calls.get(request)?.get(kind) ?? 0) >= 1);
    const longest = callers.flatMap(({ request, middle, slow }) => {
      const [wanted, found] = measuredAndSimulated(middle, results);
      if (!(wanted > 0 && found > 0)) return [];
      const own = sum(owned.get(request) ?? [], (time) => distributions.get(time)?.median);
      const least = Math.min(elsewhere.get(request) ?? wanted, Math.max(0, found - own));
      elsewhere.set(request, least);
      const median = Math.max(LEAST_MS, wanted - least);
      const most = (slow && atRest(slow)) ?? TAIL_RATIO * median + least;
      const sigma = Math.log(Math.max(1, (most - least) / median)) / zBetween(middle, slow);
      return [middle.quantile === undefined ? median : median * Math.exp(Math.min(1, sigma) ** 2 / 2)];
    });
    return min(longest) ?? Number.POSITIVE_INFINITY;
  }

  /** Adjusts the times of a request to its latency. Returns the previous difference, as a logarithm. */
  function fitLatency(
    { request, middle, slow }: Latency,
    times: readonly RequestTime[],
    results: readonly Result[],
    round: number,
  ): number {
    const [wanted, found] = measuredAndSimulated(middle, results);
    const free = times.filter((time) => !isWork(time));
    if (!(found > 0)) {
      // No request was answered, so the guess is far too long.
      for (const time of free) change(time, ({ median, sigma }) => ({ median: median / 4, sigma }));
      return Number.POSITIVE_INFINITY;
    }
    const secants = steps.get(request) as { sum: Secant; spread: Secant };
    const total = sum(free, (time) => distributions.get(time)?.median ?? 0);
    const to = Math.max(
      0.05 * total,
      0.001 * wanted,
      total + (wanted - found) / secants.sum.slopeAt(total, found),
    );
    for (const time of free) change(time, ({ median, sigma }) => ({ median: (median * to) / total, sigma }));
    const off = Math.abs(Math.log(found / wanted));
    // The high quantile is adjusted only when the middle is nearly right.
    if (slow === undefined || (off > 0.3 && round < ROUNDS / 2)) return off;
    const [slowWanted, slowFound] = measuredAndSimulated(slow, results);
    // There are too few answers for a high quantile.
    if (!(slowFound > 0 && slowWanted > 0)) return off;
    const wider = Math.log(slowWanted / wanted) - Math.log(slowFound / found);
    const sigma = max(times, (time) => distributions.get(time)?.sigma) ?? 0;
    const z = zBetween(middle, slow);
    if (Math.abs(wider) < CHANCE) return off;
    const next = sigma + wider / z / secants.spread.slopeAt(sigma * z, Math.log(slowFound / found));
    const now = Math.min(SPREAD.max, Math.max(SPREAD.min, next));
    for (const time of times)
      change(time, ({ median, sigma: before }) => ({
        // CPU use determines the mean of the work, so with a wider spread its median has to be lower.
        median: isWork(time) ? median * Math.exp((before ** 2 - now ** 2) / 2) : median,
        sigma: now,
      }));
    const isAtBound = now === sigma;
    return isAtBound ? off : Math.max(off, Math.abs(wider) / 2);
  }

  function measuredAndSimulated(gauge: Gauge, results: readonly Result[]): [wanted: number, found: number] {
    return [atRest(gauge) ?? 0, simulatedOver(results, gauge, span) ?? 0];
  }

  /** The message if no times explain the quiet period. */
  function whyNot(results: readonly Result[]): string {
    for (const { middle, request } of latencies) {
      const lost = simulatedOver(results, { ...middle, name: `${request} errors`, unit: "0..1" }, span) ?? 0;
      if (lost > LOST_MAX)
        return "with service times that explain the latency, the simulated system has errors even in the quietest period. Either the system is nearly saturated then, or part of the latency is waiting time. Export the CPU use of the services as well, to separate CPU time from waiting time";
      const [wanted, found] = measuredAndSimulated(middle, results);
      if (found > wanted * (1 + LOG_ERROR_MAX))
        return `${middle.name} is ${ms(wanted)} in the quietest period, but the scenario already takes ${ms(found)} without the times to be fitted${middle.what.startsWith("client") ? `. If it was measured inside your servers, and not at the users' devices, name the column "${middle.name.replace(request, `${request} service`)}"` : ""}`;
    }
    return "no service times explain both the latency and the CPU use of the quietest period";
  }
}

/** The distance of two quantiles in standard deviations of a normal distribution. */
export const zBetween = (middle: Gauge, slow: Gauge | undefined): number =>
  normalQuantile(slow?.quantile ?? 0.99) - normalQuantile(middle.quantile ?? 0.5);

const ms = (value: number): string => `${Number(value.toPrecision(2))} ms`;

/** Estimates the slope of a figure over a parameter from the last two tries. */
class Secant {
  private readonly range: readonly [min: number, max: number];
  private last: readonly [x: number, y: number] | undefined;
  private slope = 1;

  constructor(...range: [min: number, max: number]) {
    this.range = range;
  }

  slopeAt(x: number, y: number): number {
    const [x0, y0] = this.last ?? [x, y];
    const [min, max] = this.range;
    if (Math.abs(x - x0) > 0.02 * Math.abs(x)) this.slope = Math.min(max, Math.max(min, (y - y0) / (x - x0)));
    this.last = [x, y];
    return this.slope;
  }
}
