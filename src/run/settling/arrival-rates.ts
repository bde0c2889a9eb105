import { sum } from "d3-array";
import { compileDistribution } from "../../kernel/compile-distribution.ts";
import type { DistributionSpec } from "../../kernel/distribution.ts";
import type { LabScenario, LabSourcePlan } from "../../scenario/lab/lab-scenario.ts";

/** Requests a second that an open source sends at a moment of a run. A closed source has no rate of its own. */
export function rateAt({ arrivals }: LabSourcePlan, load: number, atMs: number): number {
  const { poisson, renewal, sinusoid, curve, batch = 1 } = arrivals;
  const times = load * batch;
  if (poisson !== undefined) return times * poisson;
  if (renewal !== undefined) return (times * 1000) / compileDistribution(renewal).mean;
  if (curve !== undefined)
    return times * curve.reduce((sum, { from, to, rate }) => sum + (from <= atMs && atMs < to ? rate : 0), 0);
  if (sinusoid === undefined) return 0;
  const { mean, amplitude, period } = sinusoid;
  // A queue averages over many periods.
  return times * (atMs < period ? mean + amplitude * Math.sin((2 * Math.PI * atMs) / period) : mean);
}

/** Whether a source's rate changes over time. */
export function changes({ arrivals: { curve, sinusoid } }: LabSourcePlan, endMs: number): boolean {
  return curve !== undefined || (sinusoid !== undefined && endMs < sinusoid.period);
}

/** Approximate start of the last measured request [ms]; Infinity if the sources end earlier. */
export function endOfRun({ run, sources, traffic }: LabScenario): number {
  const load = traffic?.load ?? 1;
  // Clients that wait for answers send less than this.
  const closed = sum(sources, ({ arrivals: { closed: source } }) =>
    source === undefined ? 0 : (1000 * load * source.clients) / compileDistribution(source.think).mean,
  );
  const changesMs = sources.flatMap(({ arrivals }) =>
    (arrivals.curve ?? []).flatMap(({ from, to }) => [from, to]),
  );
  let left = run.warmup + run.requests;
  let sinceMs = 0;
  for (const changeMs of [...changesMs.sort((a, b) => a - b), Number.POSITIVE_INFINITY]) {
    if (changeMs <= sinceMs) continue;
    const rate = sources.reduce((sum, source) => sum + meanRate(source, load, sinceMs), closed);
    const lastsMs = (1000 * left) / rate;
    if (sinceMs + lastsMs <= changeMs) return sinceMs + lastsMs;
    left -= (rate * (changeMs - sinceMs)) / 1000;
    sinceMs = changeMs;
  }
  return Number.POSITIVE_INFINITY;
}

function meanRate(source: LabSourcePlan, load: number, atMs: number): number {
  const { sinusoid, batch = 1 } = source.arrivals;
  return sinusoid === undefined ? rateAt(source, load, atMs) : load * batch * sinusoid.mean;
}

/**
 * How random a lab is: the largest ratio of variance to mean of the number of arrivals, plus the largest squared coefficient of variation
 * of service times. It is 2 for Poisson arrivals and exponential services, and 0 without randomness.
 */
export function scatterOf({ sources, stations, links, sets }: LabScenario): number {
  const arrivals = sources.map(
    ({ arrivals: { renewal, batch = 1 } }) => batch * (renewal === undefined ? 1 : variationOf(renewal)),
  );
  const services = [...stations.map(({ service }) => service), ...links.map(({ message }) => message)];
  return Math.max(...arrivals) + Math.max(sets.length > 0 ? 1 : 0, ...services.map(variationOf));
}

/** Number of values that represent a distribution. */
const POINTS = 1000;

/** Squared coefficient of variation. */
function variationOf(spec: DistributionSpec): number {
  if (spec.kind === "constant") return 0;
  const distribution = compileDistribution(spec);
  const values = Array.from({ length: POINTS }, (_, i) => distribution.quantile((i + 0.5) / POINTS));
  const mean = values.reduce((sum, x) => sum + x, 0) / POINTS;
  return mean === 0 ? 0 : values.reduce((sum, x) => sum + (x / mean - 1) ** 2, 0) / POINTS;
}
