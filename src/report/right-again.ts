import { hasLateCredits } from "../result/derived/late-messages.ts";
import { REPORTED_MIN } from "../result/derived/loss-windows.ts";
import { countText, durationText } from "../result/number-text.ts";
import { constant, msg, type Sentence, sumAt, withText, withTimeText } from "../result/text/message.ts";
import type { View } from "./view.ts";

/** The time at which no payment was late any more. A few late payments may be chance, and are ignored. */
export function rightAgain({ result }: View): Sentence {
  const { rightAgainAtMs } = result.money;
  const lag = withText(sumAt(result, "money", "allowedLagMs"), durationText);
  if (rightAgainAtMs === null) return msg`At the end of the run, some payments were more than ${lag} late.`;
  if (rightAgainAtMs === 0) return msg`No payment was ever more than ${lag} late.`;
  if (!hasLateCredits(result))
    return msg`Fewer than ${withText(constant(REPORTED_MIN), countText)} simulated payments were more than ${lag} late, which may be chance.`;
  return msg`All late payments had arrived by ${withTimeText(result, sumAt(result, "money", "rightAgainAtMs"))}.`;
}
