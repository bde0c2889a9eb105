import { minus, msg, type Sentence, sumAt, withText } from "../message.ts";
import { durationText } from "../number-text.ts";
import type { Result } from "../result.ts";

/** Within this time, time-outs and retries may not have shown the harm of a fault yet [ms]. */
const SOON_MS = 30_000;

/** "a fault began only 4 s before the end": met goals say little about a fault whose harm the end of the run has cut off. */
export function lateFaultText(result: Result): Sentence | undefined {
  const { incidents = [], clock } = result;
  const place = incidents.findIndex(
    ({ atMs, untilMs, harm }) =>
      atMs > clock.toMs - SOON_MS &&
      atMs < clock.toMs &&
      (untilMs ?? Number.POSITIVE_INFINITY) > clock.toMs &&
      harm?.kind === "unanswered",
  );
  if (place < 0) return undefined;
  const lasted = minus(sumAt(result, "clock", "toMs"), sumAt(result, "incidents", place, "atMs"));
  return msg`a fault that loses requests began only ${withText(lasted, (ms) => durationText(ms))} before the end, so a longer run may miss goals`;
}
