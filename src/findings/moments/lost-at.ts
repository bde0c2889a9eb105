import { greatest, sum } from "d3-array";
import { callEnds } from "../../result/component-id.ts";
import { LOSS_SHARES } from "../../result/derived/losses.ts";
import type { Result, Step } from "../../result/result.ts";
import { usedSteps } from "../../result/steps.ts";
import { msg, type Sentence, sumAt } from "../../result/text/message.ts";

/** A place where requests fail: the families of parts there, and a sentence. */
interface LostAt {
  readonly families: readonly string[];
  readonly text: Sentence;
}

const AT_SETS = ["sets", "lines", "items"];

/** By the reasons in `totals`. */
export const LOST_AT: Readonly<Record<string, LostAt>> = {
  "refused.access": { families: ["clusters"], text: ["access servers refuse requests"] },
  "refused.admission": { families: ["clusters"], text: ["an operator's admission limit refuses requests"] },
  "refused.set": { families: AT_SETS, text: ["sets refuse requests"] },
  "refused.service": { families: ["services"], text: ["services refuse requests"] },
  "refused.packet": { families: AT_SETS, text: ["too many users want the same packet"] },
  "refused.early": { families: AT_SETS, text: ["access servers refuse requests for overloaded sets"] },
  "refused.ladder": { families: AT_SETS, text: ["a degradation rule has turned off a request type"] },
  "refused.later": { families: AT_SETS, text: ["sets ask users to come back later"] },
  "failed.carrier": { families: ["carriers"], text: ["the users' networks (carriers) drop requests"] },
  "failed.access": { families: ["clusters"], text: ["users cannot reach an access server"] },
  "failed.call": { families: AT_SETS, text: ["calls to sets time out"] },
  "failed.storage": { families: AT_SETS, text: ["databases do not respond"] },
  "failed.service": { families: ["services"], text: ["a service does not respond in time"] },
  "failed.lapsed": { families: ["items"], text: ["users pay after their reservation has expired"] },
  "failed.partner": {
    families: ["partners", "bank"],
    text: ["an external service does not respond in time"],
  },
};

/** Where the step with the largest share of losses lost most requests. Undefined if no reason is known. */
export function mostLostAt(result: Result): LostAt | undefined {
  const shareOf = (step: Step) =>
    sum(reasonsOf(result, step), ({ count }) => count) / result.totals[step].offered;
  const worst = greatest(usedSteps(result), shareOf);
  if (worst === undefined || shareOf(worst) === 0) return undefined;
  return LOST_AT[greatest(reasonsOf(result, worst), ({ count }) => count)?.reason ?? ""];
}

/** "calls from shop to bank fail": in a chain of failing calls the last one, whose callee does not lose calls itself. */
export function failingCall(
  { series }: Result,
  { atMs, toMs }: { readonly atMs: number; readonly toMs: number },
): Sentence | undefined {
  const { fromMs, partWindowMs, parts } = series;
  const windows = [atMs, toMs].map((ms) => Math.ceil((ms - fromMs) / partWindowMs));
  const highest = (shares: readonly (number | null)[] = []) =>
    Math.max(0, ...shares.slice(...windows).map((value) => value ?? 0));
  const failing = Object.entries(parts.calls ?? {}).flatMap(([call, { failShare, poolRefusedShare }]) => {
    const share = highest(failShare);
    const [from = "", to = ""] = callEnds(call);
    return share > LOSS_SHARES.some
      ? [{ from, to, share, isOfPool: 2 * highest(poolRefusedShare) > share }]
      : [];
  });
  const [first] = failing
    .filter(({ to }) => failing.every(({ from }) => from !== to))
    .sort((a, b) => b.share - a.share);
  return (
    first &&
    msg`calls from ${{ name: first.from }} to ${{ name: first.to }} fail${first.isOfPool ? " when their connection pool is full" : ""}`
  );
}

function reasonsOf(result: Result, step: Step): { reason: string; count: number }[] {
  return (["refused", "failed"] as const).flatMap((how) =>
    Object.keys(result.totals[step][how]).map((why) => ({
      reason: `${how}.${why}`,
      count: sumAt(result, "totals", step, how, why).value,
    })),
  );
}
