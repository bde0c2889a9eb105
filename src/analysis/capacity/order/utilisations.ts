import { max, mean as meanOf, sort } from "d3-array";
import { lastPartWindow } from "../../../result/derived/last-window.ts";
import { type Headroom, hasNoHeadroom, headroomByPart } from "../../../result/parts/headroom.ts";
import { wholeIn } from "../../../result/parts/whole.ts";
import type { Result } from "../../../result/result.ts";
import { constant, dividedBy, sumAt } from "../../../result/text/message.ts";
import { outlineOf } from "../../../scenario/checks/traffic.ts";
import { isBuiltIn, queuesByName } from "../../../scenario/parts/queues.ts";
import { curvesOf } from "../../../scenario/parts/traffic.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { CHANCE_FACTOR_MAX } from "../parts-full.ts";
import { takenRungs } from "./full-answers.ts";

/**
 * The utilisations that a plan reports, apart from faults, the highest first. While the traffic stays the same, some seconds are the busiest
 * by chance, so the mean of that whole time counts.
 */
export function peakUtilisations(scenario: Scenario, result: Result): Headroom[] {
  const isCalm = wholeIn(result) ?? (() => true);
  const { fromMs, partWindowMs } = result.series;
  const outlines = curvesOf(scenario.traffic).map(([, curve]) => outlineOf(curve));
  const isConstant = (from: number, to: number) => {
    // A jump at an end belongs to the neighbouring window.
    const [startMs, endMs] = [fromMs + from * partWindowMs + 1, fromMs + to * partWindowMs - 1];
    return outlines.every(({ corners, rateAt }) =>
      [endMs, ...corners.filter((ms) => startMs < ms && ms < endMs)].every(
        (ms) => Math.abs(rateAt(ms) - rateAt(startMs)) <= 1e-6 * rateAt(startMs),
      ),
    );
  };
  const averaged = (room: Headroom): Headroom => {
    const { kind, part, metric, full } = room.load;
    // The value of a queue is already that of its whole backlog.
    if (kind.mayLag !== undefined) return room;
    const isUsable = (window: number) =>
      window <= lastPartWindow(result) && typeof full[window] === "number" && isCalm(window);
    let [from, to] = room.span;
    while (isUsable(from - 1) && isConstant(from - 1, to)) from--;
    while (isUsable(to) && isConstant(from, to + 1)) to++;
    const span = [from, to] as const;
    const mean = dividedBy(
      sumAt(result, "series", "parts", kind.family, part, metric, span),
      constant(to - from),
    );
    return room.full.value > CHANCE_FACTOR_MAX * mean.value ? room : { ...room, span, full: mean };
  };
  const rungs = takenRungs(scenario, result);
  const hasOwnPace = ({ load }: Headroom) =>
    load.kind.family === "queues" && keepsPace(scenario, result, load.name);
  const others = headroomByPart(result, isCalm)
    .filter((room) => !hasOwnPace(room))
    .map(
      (room) =>
        (rungs.some((rung) => rung.watches(room.load)) && atMostCalls(result, room, isCalm)) ||
        averaged(room),
    );
  return sort([...others, ...headroomByPart(result).filter(hasOwnPace)], ({ full }) => -full.value);
}

/** Whether a queue has no fault, and its consumers call nothing. Its backlog then counts during faults, too, which would cut it into pieces. */
function keepsPace({ queues }: Scenario, { incidents = [] }: Result, name: string): boolean {
  const queue = queuesByName(queues).get(name);
  if (queue === undefined || isBuiltIn(name, queue) || queue.calls !== undefined) return false;
  return incidents.every(({ part }) => part !== name);
}

/**
 * A service that degrades may be busiest at a low rate, while all its features are on. More traffic would only turn them off, so the time with
 * the most calls counts. Undefined if that is its busiest time anyway, or if it is saturated.
 */
function atMostCalls(
  result: Result,
  room: Headroom,
  isCalm: (window: number) => boolean,
): Headroom | undefined {
  const { kind, part, metric } = room.load;
  const { callsRps = [] } = result.series.parts[kind.family]?.[part] ?? {};
  const rates = callsRps.map((rate, window) => (isCalm(window) ? (rate ?? 0) : 0));
  const most = max(rates) ?? 0;
  if (hasNoHeadroom(room) || most <= CHANCE_FACTOR_MAX * (meanOf(rates.slice(...room.span)) ?? 0))
    return undefined;
  const window = rates.indexOf(most);
  return {
    ...room,
    span: [window, window + 1],
    full: sumAt(result, "series", "parts", kind.family, part, metric, window),
  };
}
