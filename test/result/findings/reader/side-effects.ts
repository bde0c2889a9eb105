import type { Compared } from "./comparisons.ts";
import { type Json, lostOf, ofBooks, offeredOf, type Verdict } from "./figures.ts";

/** More than chance explains, with a margin. */
const isMore = (after: number, before: number, k: number): boolean =>
  after - before > 5 * Math.sqrt(k * (after + before));

const stockOf = ({ scenario }: Json): number =>
  Object.values(scenario.resolved.items ?? {}).reduce((sum, { count, stock = 0 }) => sum + count * stock, 0);

/** Advice that stays in force does not lose requests on a day without faults. */
async function sparesQuietDay({ own, set, simulate }: Compared): Promise<Verdict> {
  const off = (own.scenario.resolved.faults ?? []).map((_, place) => `faults.${place}.off=true`);
  if (off.length === 0 || set.some((change) => /^(actions|switches|faults|traffic)\b/.test(change)))
    return true;
  const [before, after] = [await simulate(off), await simulate([...off, ...set])];
  const isWorse =
    isMore(lostOf(after), lostOf(before), own.scale.k) &&
    lostOf(after) - lostOf(before) > 0.002 * offeredOf(after);
  return !isWorse || `without faults, ${lostOf(after)} requests are lost instead of ${lostOf(before)}`;
}

/** Advice breaks no goal, loses or repeats no messages, sells nothing that does not exist, and spares ordinary days. */
export async function hasNoSideEffect(compared: Compared): Promise<Verdict> {
  const { own, changed } = compared;
  const { k } = own.scale;
  const broken = (changed.goals ?? []).filter(
    ({ id, isKept }) => isKept === false && own.goals?.some((goal) => goal.id === id && goal.isKept === true),
  );
  // A file that reproduces an outage expects it.
  const expectsFailure = own.findings?.some(({ text }) => /xpectation/.test(text)) === true;
  // A latency may have been good only because most requests had no answer. The sentence has to own up to it.
  const isRescue = 2 * lostOf(own) > offeredOf(own) && 2 * lostOf(changed) < lostOf(own);
  // So may the age of messages, because many were lost.
  const savesMessages = 2 * ofBooks(changed, "missing") < ofBooks(own, "missing");
  // Unanswered requests publish no messages that could be late.
  const publishesMore =
    2 * lostOf(changed) < lostOf(own) &&
    broken.every((goal) => "figure" in goal && ["queueAge", "lateRecords"].includes(String(goal.figure)));
  const isOwned =
    (isRescue || savesMessages || publishesMore) &&
    broken.every(({ id }) => compared.text.includes(`“${id}”`));
  if (broken.length > 0 && !expectsFailure && !isOwned)
    return `it breaks ${broken.map(({ id }) => id).join()}`;
  // Requests that are answered publish more messages.
  const saved = Math.max(0, lostOf(own) - lostOf(changed));
  for (const name of ["missing", "writtenTwice"] as const)
    if (isMore(ofBooks(changed, name) - saved, ofBooks(own, name), k))
      return `${name}: ${ofBooks(changed, name)} instead of ${ofBooks(own, name)}`;
  return stockOf(changed) > stockOf(own) ? "it adds stock" : sparesQuietDay(compared);
}
