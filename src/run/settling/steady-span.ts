import { sum } from "d3-array";
import type { Curve } from "../../model/traffic/curve.ts";
import type { WorldSnapshot } from "../../model/world-snapshot.ts";
import { nameAndQualifiers, splitCall } from "../../result/component-id.ts";
import type { Result } from "../../result/result.ts";
import { mergedSpans, type Span } from "../../result/span.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { repetitionMs } from "./repetition.ts";

/** Events that do not change the capacity of a part. */
const WITHOUT_IMPACT: readonly Result["timeline"][number]["kind"][] = [
  "phase",
  "detect",
  "clear",
  "probe",
  "lag",
];
/** Traffic that differs by less than this share has not changed. */
const RATE_TOLERANCE = 0.02;
/** Minimum length of a steady period, as a share of the run. Shortly after a change, waits may grow only temporarily. */
export const STEADY_MIN = 0.25;

/** A period in which nothing changes for some requests, except that their traffic may repeat. */
export interface SteadySpan extends Span {
  /** The time after which traffic repeats; undefined if it is constant. The period has a whole number of repetitions. */
  readonly repeatsMs?: number;
}

/**
 * The second half of the run, or the part of it after the last change of traffic or of a part in `onPath`.
 *
 * @param onPath the services and partners that the requests need
 * @param step a request: any change of its own traffic counts, but a change of other traffic only in proportion to the total
 */
export function steadySpan(
  { params }: WorldSnapshot,
  { timeline }: Pick<Result, "timeline">,
  onPath: ReadonlySet<string>,
  step = -1,
): SteadySpan {
  const { fromMs, toMs } = params;
  const happened = changesOf({ params }, { timeline }, onPath).map((event) => settledAtMs(event, toMs));
  const curves = curvesOf(params);
  const allRps = sum(curves, (curve) => curve.rateRps(toMs - 1));
  const changed = trafficSteadySince({ params }, step);
  const halfMs = (fromMs + toMs) / 2;
  const since = Math.max(halfMs, ...happened, ...changed);
  if (toMs - since >= STEADY_MIN * (toMs - fromMs)) return { fromMs: since, toMs };
  const uneven = curves.filter((_, i) => (changed[i] ?? 0) > halfMs);
  const repeatsMs = repetitionMs(uneven, { fromMs, toMs }, RATE_TOLERANCE * allRps);
  const whole = repeatsMs === undefined ? 0 : Math.floor((toMs - Math.max(halfMs, ...happened)) / repeatsMs);
  return repeatsMs === undefined || whole * repeatsMs < STEADY_MIN * (toMs - fromMs)
    ? { fromMs: toMs, toMs }
    : { fromMs: toMs - whole * repeatsMs, toMs, repeatsMs };
}

/** The events under traffic that may change a capacity or a load, without those of named components that are not in `onPath`. */
export function changesOf(
  { params: { scenario, toMs } }: Pick<WorldSnapshot, "params">,
  { timeline }: Pick<Result, "timeline">,
  onPath: ReadonlySet<string>,
): Result["timeline"] {
  const isOnPath = (part: string) => {
    const names = splitCall(part).flatMap(nameAndQualifiers);
    const ownNames = names.filter((name) => isOwnPart(scenario, name));
    return ownNames.length === 0 || ownNames.some((name) => onPath.has(name));
  };
  return timeline.filter(
    ({ kind, part, atMs }) => atMs < toMs && !WITHOUT_IMPACT.includes(kind) && isOnPath(part),
  );
}

/** When an event last changes something. A reaction that ends during the drain would have lasted under traffic, unlike a fault or an action. */
export const settledAtMs = (
  { kind, atMs, untilMs }: Result["timeline"][number],
  trafficEndMs: number,
): number =>
  untilMs != null && (untilMs < trafficEndMs || kind === "fault" || kind === "action") ? untilMs : atMs;

/** The time since the last change of traffic, whatever happened to the parts; undefined if that time is short. */
export function steadyTrafficSpan({ params }: Pick<WorldSnapshot, "params">): Span | undefined {
  const { fromMs, toMs } = params;
  const since = Math.max(fromMs, ...trafficSteadySince({ params }));
  return toMs - since >= STEADY_MIN * (toMs - fromMs) ? { fromMs: since, toMs } : undefined;
}

/**
 * The last long period in which traffic has its final rate. It ends before a late spike.
 *
 * @param isIgnored whether the traffic of one of the scenario's own request types is left out
 */
export function finalTrafficSpan(
  { params }: Pick<WorldSnapshot, "params">,
  isIgnored: (request: string) => boolean,
): Span | undefined {
  const { own } = params;
  const ignored = own?.program.requests.flatMap(({ name }, i) => (isIgnored(name) ? [own.curves[i]] : []));
  const curves = curvesOf(params);
  const changes = spansAtOtherRates({ params }).filter((_, i) => !ignored?.includes(curves[i]));
  return lastLongGap(changes.flat(), params, params);
}

/** The last part of `within` that is outside the excluded periods, and long enough to be steady in this run. */
export function lastLongGap(excluded: readonly Span[], within: Span, run: Span): Span | undefined {
  const merged = mergedSpans(excluded.filter(({ fromMs, toMs }) => fromMs < toMs));
  const gaps = [...merged, { fromMs: within.toMs }].map((next, i) => ({
    fromMs: Math.max(within.fromMs, merged[i - 1]?.toMs ?? 0),
    toMs: Math.min(within.toMs, next.fromMs),
  }));
  return gaps.findLast(({ fromMs, toMs }) => toMs - fromMs >= STEADY_MIN * (run.toMs - run.fromMs));
}

const curvesOf = ({ shakes, sends, own }: WorldSnapshot["params"]): Curve[] =>
  [shakes, sends, ...(own?.curves ?? [])].flatMap((curve) => curve ?? []);

/** For each curve of traffic, the time of its last change; the end of the run if it ends in a short peak. `step` is as in `steadySpan`. */
export function trafficSteadySince({ params }: Pick<WorldSnapshot, "params">, step = -1): number[] {
  return spansAtOtherRates({ params }, step).map((spans) => spans.at(-1)?.toMs ?? params.fromMs);
}

/** For each curve of traffic, the periods in which it differs from its final rate, in order; the whole run if it ends in a short peak. */
function spansAtOtherRates({ params }: Pick<WorldSnapshot, "params">, step = -1): Span[][] {
  const { fromMs, toMs, steps, own } = params;
  const curves = curvesOf(params);
  const ownCurve = own?.curves[own.program.requests.findIndex(({ name }) => name === steps[step])];
  const lastRps = (curve: Curve) => curve.rateRps(toMs - 1);
  const allRps = sum(curves, lastRps);
  return curves.map((curve) => {
    const tolerance = RATE_TOLERANCE * (curve === ownCurve ? lastRps(curve) : allRps);
    const spans: Span[] = [];
    for (let i = 0; i < curve.segments; i++) {
      const startMs = curve.knotMs[i] as number;
      const endMs = curve.knotMs[i + 1] as number;
      const isOther = [curve.startRps[i], curve.endRps[i]].some(
        (rate = 0) => Math.abs(rate - lastRps(curve)) > tolerance,
      );
      if (isOther && startMs < toMs && endMs > fromMs) spans.push({ fromMs: startMs, toMs: endMs });
    }
    return isSpike(curve, spans.at(-1)?.toMs ?? fromMs, params) ? [{ fromMs, toMs }] : spans;
  });
}

/** Whether a run ends within a phase that is only a short peak: it begins in the second half, or would end soon after the run. */
function isSpike(
  { phases }: Curve,
  sinceMs: number,
  { fromMs, toMs, scenario }: WorldSnapshot["params"],
): boolean {
  const last = phases.filter((phase) => phase.fromMs < toMs && phase.toMs >= toMs);
  return last.some((phase) => phase.toMs < scenario.run.to || sinceMs > (fromMs + toMs) / 2);
}

export const isOwnPart = ({ services = {}, partners = {}, queues }: Scenario, name: string): boolean =>
  [services, partners, queues].some((parts) => Object.hasOwn(parts, name));
