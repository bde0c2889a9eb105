import { greatest, max, median, sum } from "d3-array";
import { LONG_MS, REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import { unansweredRequests } from "../../result/derived/unanswered.ts";
import { durationText } from "../../result/number-text.ts";
import type { Result } from "../../result/result.ts";
import { hasPackets, stepsOf } from "../../result/steps.ts";
import { minus, msg, type Sentence, withText, withTimeText } from "../../result/text/message.ts";
import { requestNoun } from "../first-screen/words.ts";
import { startOf, windowAt } from "../moments/moment.ts";
import { hasClosedClients } from "./closed-clients.ts";

/** Minimum duration of a standstill [ms]. */
const LASTS_MS = 3000;
/** Minimum number of responses that would usually fall into a standstill. */
const ANSWERS_MIN = 30;
/** A standstill is one of failures if each waiting client fails more often than this. */
const REPEATED = 2;

/**
 * The longest time without any answer, if clients sat it out. Closed clients send nothing meanwhile, so shares and percentiles hardly
 * change (coordinated omission).
 */
export function standstillText(result: Result): Sentence | undefined {
  const { series, clock, scale } = result;
  const all = stepsOf(result).flatMap((step) => {
    const isClosed = hasClosedClients(result, step);
    // Many unanswered requests have a finding of their own.
    if (!isClosed && (hasPackets(result) || unansweredRequests(result, step).value >= REPORTED_MIN * scale.k))
      return [];
    const { full, degraded, inFlight } = series.steps[step];
    const answers = full.slice(0, windowAt(result, clock.toMs)).map((count, w) => count + (degraded[w] ?? 0));
    const usual = (median(answers.filter((count) => count > 0)) ?? 0) / scale.k;
    const spans: { step: typeof step; from: number; to: number }[] = [];
    answers.forEach((count, w) => {
      if (count > 0 || (inFlight[w] ?? 0) === 0) return;
      const last = spans.at(-1);
      // Clients that have given up may pause before their next requests.
      if (last !== undefined && !answers.slice(last.to, w).some(Boolean)) last.to = w + 1;
      else spans.push({ step, from: w, to: w + 1 });
    });
    return spans.filter(
      ({ from, to }) =>
        (to - from) * series.stepWindowMs >= (isClosed ? LASTS_MS : LONG_MS) &&
        (to - from) * usual >= ANSWERS_MIN &&
        (isClosed ||
          (answers.slice(0, from).some(Boolean) && (inFlight[to - 1] ?? 0) >= ANSWERS_MIN * scale.k)),
    );
  });
  const longest = greatest(all, ({ from, to }) => to - from);
  if (longest === undefined) return undefined;
  const { step } = longest;
  const { full, degraded, refused, failed, inFlight } = series.steps[step];
  // Clients go on waiting after the traffic has ended.
  let end = longest.to;
  while ((inFlight[end] ?? 0) > 0 && (full[end] ?? 0) + (degraded[end] ?? 0) === 0) end++;
  const from = startOf(result, "stepWindowMs", longest.from);
  const to = startOf(result, "stepWindowMs", end);
  const since = withTimeText(result, from);
  const lasted = withText(minus(to, from), (ms) => durationText(ms));
  const isClosed = hasClosedClients(result, step);
  const within = (counts: readonly number[]) => counts.slice(longest.from, longest.to);
  // Clients that give up again and again do not sit the time out.
  const isFailing = sum([...within(refused), ...within(failed)]) > REPEATED * (max(within(inFlight)) ?? 0);
  if (isClosed && isFailing)
    return msg`all ${requestNoun(result, step)} failed for ${lasted}, starting at ${since}. Each client waits for one request to fail before it sends the next, so the budgets may count too few errors`;
  return msg`from ${since} to ${withTimeText(result, to)}, ${requestNoun(result, step)} had to wait: no response came for ${lasted}${isClosed ? ". Their clients sent few other requests meanwhile, so the budgets hardly count this wait (coordinated omission)" : ""}`;
}
