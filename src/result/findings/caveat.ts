import { mostReduced } from "../first/left-out.ts";
import { requestNoun } from "../first/words.ts";
import { LOSS_SHARES } from "../losses.ts";
import { msg, type Sentence } from "../message.ts";
import type { Result } from "../result.ts";
import { blockedThreadsText } from "./blocked-threads.ts";
import { cutOffText } from "./cut-off.ts";
import { idleFaultText } from "./idle-fault.ts";
import { saturatedAtEndText } from "./saturated-at-end.ts";
import { standstillText } from "./standstill.ts";

/** Why met goals say less than they seem to, as a clause that fits after "but". */
export const caveatText = (result: Result): Sentence | undefined =>
  idleFaultText(result) ?? standstillText(result) ?? cutOffText(result);

/** The caveat of a check, which prints no other findings of a run. */
export function caveatOfCheck(result: Result): Sentence | undefined {
  const most = mostReduced(result);
  const isMostlyDegraded = most !== undefined && most.share.value > LOSS_SHARES.most;
  const atEnd = blockedThreadsText(result) ?? saturatedAtEndText(result);
  return (
    caveatText(result) ??
    (atEnd && msg`at the end, ${atEnd}`) ??
    (isMostlyDegraded ? msg`most answers to ${requestNoun(result, most.step)} were degraded` : undefined)
  );
}
