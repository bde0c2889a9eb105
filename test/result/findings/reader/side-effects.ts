import type { Compared } from "./comparisons.ts";
import { isNear, type Json, lostOf, msIn, ofBooks, offeredOf, type Verdict } from "./figures.ts";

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

/** The overrides of the trouble that a warning describes; undefined if only rushes or the fix itself would have to be lengthened. */
function troubleOf({ own, set }: Compared, when: string): string[] | undefined {
  const { faults = [], partners = {} } = own.scenario.resolved;
  const active = [...faults.entries()].filter(([, { off }]) => off !== true);
  const [[place, first] = []] = active;
  if (first === undefined || set.some((change) => change.startsWith("actions"))) return undefined;
  const [, part, lasts] = /^(\S+) gets four times as slow(?: for (.+))?$/.exec(when) ?? [];
  if (part === undefined)
    return active.flatMap(([at, fault]) => [
      ...(typeof fault.for === "number" ? [`faults.${at}.for=${1.5 * fault.for}ms`] : []),
      ...(typeof fault.delay === "number" ? [`faults.${at}.delay=${2 * fault.delay}ms`] : []),
    ]);
  const target = part in partners ? `grayPartner, partner: ${part}` : `grayService, service: ${part}`;
  const time = `at: ${first.at}ms${lasts ? `, for: ${msIn(lasts)}ms` : ""}`;
  return [
    ...active.slice(1).map(([at]) => `faults.${at}.off=true`),
    `faults.${place}={kind: ${target}, name: "${first.name ?? first.kind}", slower: 4, ${time}}`,
  ];
}

/** Another trouble costs as many requests as a warning says, with the change and without it. */
export async function backfires(
  compared: Compared,
  when: string,
  now: string,
  was: string,
): Promise<Verdict> {
  const trouble = troubleOf(compared, when);
  if (trouble === undefined || compared.set.some((change) => change.startsWith("faults"))) return true;
  const before = lostOf(await compared.simulate(trouble));
  const after = lostOf(await compared.simulate([...trouble, ...compared.set]));
  return (isNear(was || "0", before) && isNear(now, after) && after > before) || `${after} and ${before}`;
}
