import { sort } from "d3-array";
import { lastPartWindow } from "../../../result/derived/last-window.ts";
import { type Headroom, headroomByPart } from "../../../result/parts/headroom.ts";
import { wholeIn } from "../../../result/parts/whole.ts";
import type { Result } from "../../../result/result.ts";
import { constant, dividedBy, sumAt } from "../../../result/text/message.ts";
import { outlineOf } from "../../../scenario/checks/traffic.ts";
import { curvesOf } from "../../../scenario/parts/traffic.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { CHANCE_FACTOR_MAX } from "../parts-full.ts";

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
  return sort(headroomByPart(result, isCalm).map(averaged), ({ full }) => -full.value);
}
