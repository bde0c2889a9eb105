import { sum } from "d3-array";
import { trafficCurve } from "../../model/assembly/traffic-curve.ts";
import type { Curve } from "../../model/traffic/curve.ts";
import type { Span } from "../../result/span.ts";
import { curvesOf } from "../../scenario/parts/traffic.ts";
import { accessServers } from "../../scenario/places/campus-weights.ts";
import {
  estimateLoad,
  type PartLoad,
  partsOfFlow,
  utilisationOf,
} from "../../scenario/reasoning/flow/flow.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { serverCount } from "../../scenario/services/work.ts";

/** Time step of the estimate [ms]. */
const STEP_MS = 1000;

/** Two queues count as equal if they differ by less than this share, or by less than this time [ms]. */
const QUEUE_TOLERANCE = 0.05;
const QUEUE_TOLERANCE_MS = 1000;

/**
 * How long before `atMs` a run has to begin so that its queues are complete by then [ms]: `leastMs`, or longer if earlier traffic leaves a
 * queue. After a minute at three times the capacity, that takes several minutes.
 */
export function warmUpFor(scenario: Scenario, atMs: number, leastMs: number): number {
  const full = partsOfFlow(estimateLoad(scenario)).filter((part) => utilisationOf(part) > 1);
  // In most scenarios, no part is overloaded even at the peak.
  if (full.length === 0) return Math.min(leastMs, atMs);
  const curves = curvesOf(scenario.traffic)
    .map(([, curve]) => trafficCurve(scenario, curve))
    .map((curve) => ({ curve, peakRps: Math.max(0, ...curve.startRps, ...curve.endRps) }))
    .filter(({ peakRps }) => peakRps > 0);
  /** The queue of each part at `atMs`, after a run that began this many ms earlier [ms of work]. */
  const queuesAfter = (ms: number) =>
    full.map((part) =>
      queueAfter(part, longestQueueMs(part, scenario), curves, { fromMs: atMs - ms, toMs: atMs }),
    );
  const whole = queuesAfter(atMs);
  for (let ms = leastMs; ms < atMs; ms *= 2)
    if (
      queuesAfter(ms).every(
        (queue, i) => (whole[i] ?? 0) - queue <= QUEUE_TOLERANCE_MS + QUEUE_TOLERANCE * queue,
      )
    )
      return ms;
  return atMs;
}

function queueAfter(
  part: PartLoad,
  longestMs: number,
  curves: readonly { curve: Curve; peakRps: number }[],
  { fromMs, toMs }: Span,
): number {
  const load = utilisationOf(part);
  let queuedMs = 0;
  for (let ms = fromMs; ms < toMs; ms += STEP_MS) {
    const most = Math.max(0, ...curves.map(({ curve, peakRps }) => curve.rateRps(ms) / peakRps));
    queuedMs = Math.min(longestMs, Math.max(0, queuedMs + (load * most - 1) * STEP_MS));
  }
  return queuedMs;
}

/** The time that a part needs for its longest possible queue [ms]. */
function longestQueueMs(part: PartLoad, scenario: Scenario): number {
  const { access, services = {}, client } = scenario;
  const [family, name = ""] = part.key.split(".");
  const service = services[name];
  const places =
    family === "access"
      ? accessServers(scenario) * access.queueMax
      : (family === "services" || family === "databases") && service !== undefined
        ? serverCount(service, scenario) * service.queue
        : Number.POSITIVE_INFINITY;
  // Messages wait until they are processed, but callers of a partner or a database give up.
  if (family !== "queues" && places === Number.POSITIVE_INFINITY)
    return Math.max(client.timeout.wifi, client.timeout.cellular);
  const askedRps = sum(part.loads, ({ rateRps }) => rateRps);
  return (1000 * places * utilisationOf(part)) / askedRps;
}
