import { failuresOf, optionalCalls } from "../first/gone-without.ts";
import { mostReduced } from "../first/left-out.ts";
import { requestNoun } from "../first/words.ts";
import { REPORTED_MIN } from "../loss-windows.ts";
import { LOSS_SHARES } from "../losses.ts";
import { msg, type Sentence } from "../message.ts";
import { scenarioList, scenarioValue } from "../resolved.ts";
import type { Result } from "../result.ts";
import { hasPackets } from "../steps.ts";
import { undeliveredText } from "../undelivered.ts";
import { blockedThreadsText } from "./blocked-threads.ts";
import { cutOffText } from "./cut-off.ts";
import { idleFaultText } from "./idle-fault.ts";
import { saturatedAtEndText } from "./saturated-at-end.ts";
import { standstillText } from "./standstill.ts";

/** Why met goals say less than they seem to, as a clause that fits after "but". */
export const caveatText = (result: Result): Sentence | undefined =>
  idleFaultText(result) ?? standstillText(result) ?? cutOffText(result) ?? lenientCheckText(result);

/** A health check makes its call as requests do, so it survives a failure that a real probe may not survive. */
function lenientCheckText(result: Result): Sentence | undefined {
  const found = optionalCalls(result).find(
    (call) =>
      String(scenarioValue(result, "services", call.caller, "health", "needs")).split("/")[0] === call.to &&
      failuresOf(result, call).length > 0,
  );
  return (
    found &&
    msg`this assumes that the health checks of ${{ name: found.caller }} go on without ${{ name: found.to }}, as its requests do`
  );
}

/** The caveat of a check, which prints no other findings of a run. */
export function caveatOfCheck(result: Result): Sentence | undefined {
  const most = mostReduced(result);
  const isMostlyDegraded = most !== undefined && most.share.value > LOSS_SHARES.most;
  const judged = scenarioList(result, "budgets").flatMap(({ queue, of, book }) =>
    String(queue ?? of ?? book),
  );
  const lost = hasPackets(result) ? undefined : undeliveredText(result, judged);
  const atEnd = blockedThreadsText(result) ?? saturatedAtEndText(result) ?? lost;
  return (
    caveatText(result) ??
    (atEnd && msg`at the end, ${atEnd}`) ??
    (isMostlyDegraded ? msg`most answers to ${requestNoun(result, most.step)} were degraded` : undefined)
  );
}

/** Whether services repeat calls. Retries may bring down a few runs, of which the other runs show nothing. */
export const hasRetries = ({ services = {}, scale }: Result): boolean =>
  Object.values(services).some(({ calls, tries }) => tries - calls >= REPORTED_MIN * scale.k);
