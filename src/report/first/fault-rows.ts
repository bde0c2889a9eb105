import { least } from "d3-array";
import { accountsOf, ownAccount, sumOf } from "../../answer/findings/accounts.ts";
import { blockedThreadsText } from "../../answer/findings/blocked-threads.ts";
import { isWithin } from "../../answer/findings/causes/tried.ts";
import { kinds, lateWords } from "../../answer/findings/count-text.ts";
import type { Finding, FindingOf } from "../../answer/findings/finding.ts";
import {
  aftermathText,
  type HarmAtTime,
  harmAtTimeOf,
  harmText,
  isHiddenByOutage,
  othersText,
} from "../../answer/findings/harm-at-time.ts";
import { standstillText } from "../../answer/findings/standstill.ts";
import { goalsText } from "../../answer/findings/verdict-text.ts";
import type { Columns } from "../../answer/first/columns.ts";
import type { FaultGroup } from "../../answer/first/fault-groups.ts";
import { budgetOf } from "../../answer/first/goal-words.ts";
import type { Reaction } from "../../answer/first/reactions.ts";
import {
  capitaliseSentence,
  constant,
  minus,
  msg,
  plainText,
  type SourcedNumber,
  sumAt,
  withText,
} from "../../result/message.ts";
import { repeatedMessages } from "../../result/people-of.ts";
import { lowerCountText, roundedCountText } from "../../result/people-text.ts";
import type { FaultHarm, Result } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import { hasPackets, stepsOf } from "../../result/steps.ts";
import { unansweredRequests } from "../../result/unanswered.ts";
import { html, type Markup } from "../markup.ts";
import { shorten } from "../safe-text.ts";
import { sentence } from "../sentence.ts";
import { badges } from "./badges.ts";
import { steps } from "./steps.ts";
import { bars, timeRow } from "./time-row.ts";

/** Maximum number of faults with a row of their own. Further faults share one row. */
const ROWS_MAX = 6;
const TEXT_MAX = 160;
/** Height of the highest area, for the fault that affected most people in a second. Areas below the second height are not drawn. */
const [AREA_PX, SEEN_PX] = [34, 1];
const BAR_PX = 6;

/** A row for each fault: its name, a bar from its beginning to its end above the number of affected people, and the harm that was found. */
export function faultRows(
  result: Result,
  { faults, findings }: { faults: readonly FaultGroup[]; findings: readonly Finding[] },
  columns: Columns,
  reactions: readonly Reaction[],
): Markup {
  const all = faults.map((fault) => {
    const own = findings.flatMap((one) =>
      "faults" in one && one.faults.some((place) => fault.places.includes(place)) ? [one] : [],
    );
    // A cause may be named alone, and again with others for a goal that needs all of them.
    const found =
      least(
        own.filter(({ kind }) => kind === "cause"),
        ({ faults }) => faults.length,
      ) ?? own[0];
    const finding = found?.kind === "cause" ? ownPartOf(found, findings) : found;
    const harm = harmAtTimeOf(result, fault);
    // Where another fault did most of the harm at this time, an area would blame this one for it.
    const isMinor =
      finding?.kind === "harmless" ||
      (finding?.kind === "cause" && 2 * savedWithout(finding).value < (harm?.count.value ?? 0));
    return { fault, finding, harm, rates: ratesOf(columns, fault, isMinor ? [] : (harm?.over ?? [])) };
  });
  const most = Math.max(...all.flatMap(({ rates }) => rates), 1e-9);
  const byHarm = all.toSorted(
    (a, b) =>
      Number(b.finding?.kind === "cause") - Number(a.finding?.kind === "cause") ||
      (b.harm?.count.value ?? 0) - (a.harm?.count.value ?? 0),
  );
  const shown = new Set(all.length > ROWS_MAX + 1 ? byHarm.slice(0, ROWS_MAX) : all);
  const others = all.filter((one) => !shown.has(one));
  return html`${all
    .filter((one) => shown.has(one))
    .map(({ fault, finding, harm, rates }) => {
      const heights = rates.map((rate) => (rate / most) * AREA_PX).map((px) => (px < SEEN_PX ? 0 : px));
      const heightPx = Math.ceil(Math.max(0, ...heights));
      const area = heightPx === 0 ? null : steps(heights, lookOf(harm), BAR_PX, heightPx, false);
      const alone = lostAlone(finding, findings, fault);
      const cost =
        alone === undefined
          ? harmMarkup(result, finding, harm, fault, findings)
          : html`<b class="lost">${sentence([withText(alone, roundedCountText)])}</b> requests unanswered, even without the main cause`;
      const did = reactions.filter((reaction) => reaction.fault === fault);
      return timeRow(
        html`${badges(faults, [fault])}${nameOf(fault)}`,
        html`<svg width="100%" height="${BAR_PX + heightPx}">${bars(columns, [spanOf(columns, fault)], "broke")}${area}</svg>`,
        html`${cost}${did.map(({ text }) => html`<small class="did">${sentence(text, TEXT_MAX)}</small>`)}`,
      );
    })}${others.length === 0 ? null : othersRow(result, columns, others)}`;
}

/** If some of several faults do all harm without the others, these are charged only with the further goals that they miss. */
function ownPartOf(whole: FindingOf<"cause">, findings: readonly Finding[]): FindingOf<"cause"> {
  const { without } = whole;
  const part = findings.find(
    (one) =>
      one.kind === "cause" &&
      isWithin(one.without, without) &&
      one.without.measure === without.measure &&
      one.without.after.value === without.after.value,
  );
  const goals = part?.kind === "cause" ? whole.goals.filter((id) => !part.goals.includes(id)) : [];
  return goals.length === 0 ? whole : { ...whole, goals, without: { ...without, effect: "none" } };
}

/** Of two faults that are a cause together, the minor one is charged with the losses that the run without the major one leaves. */
function lostAlone(
  whole: Finding | undefined,
  findings: readonly Finding[],
  { places }: FaultGroup,
): SourcedNumber | undefined {
  if (whole?.kind !== "cause" || whole.faults.length !== places.length + 1 || whole.without.after.value > 0)
    return undefined;
  const [rest] = findings.flatMap((one) =>
    one.kind === "cause" && isWithin(one.without, whole.without) ? one.without : [],
  );
  return rest?.measure === "unanswered" && rest.only === undefined && rest.after.value > 0
    ? rest.after
    : undefined;
}

const spanOf = ({ toMs }: Columns, { atMs, untilMs }: FaultGroup): Span => ({
  fromMs: atMs,
  toMs: untilMs ?? toMs,
});

/** "Fibre broken" and, smaller, "cut line"; for a fault without a name, what happened. */
function nameOf({ text, short, brief }: FaultGroup): Markup {
  const start = `${short}: `.toLowerCase();
  const kind = [brief, text].find((one) => one.toLowerCase().startsWith(start))?.slice(start.length);
  const name = capitaliseSentence([{ name: kind === undefined ? text : short }]);
  return html`<b>${sentence(name, TEXT_MAX)}</b>${kind === undefined ? null : html`<small><bdi>${shorten(kind, TEXT_MAX)}</bdi></small>`}`;
}

const lookOf = (harm: HarmAtTime | undefined): "late" | "lost" =>
  harm === undefined || harm.harm.kind === "unanswered" ? "lost" : "late";

/** The requests that a cause cost: the difference between the runs with it and without it. */
function savedWithout({ without: { before, after } }: FindingOf<"cause">): SourcedNumber {
  return before.value > after.value ? minus(before, after) : minus(after, before);
}

/** The requests that a fault cost, if a run without it has shown this. Otherwise the harm at the time of the fault. */
function harmMarkup(
  result: Result,
  finding: Finding | undefined,
  harm: HarmAtTime | undefined,
  fault?: FaultGroup,
  findings: readonly Finding[] = [],
): Markup | null {
  if (finding?.kind === "cause" && finding.without.effect === "none")
    return sentence(
      msg`${{ name: goalsText(finding.goals) }} missed because of it${otherCausesText(finding)}`,
      TEXT_MAX,
    );
  // A small difference between two large counts is partly chance, and so is a difference that another seed lacks.
  const isSmall =
    finding?.kind === "cause" &&
    (savedWithout(finding).value < SMALL * finding.without.before.value ||
      finding.without.doubt !== undefined);
  // Faults that each do harm at their own times are not charged with all of it.
  const isApart =
    finding?.kind === "cause" &&
    finding.faults.length > (fault?.places.length ?? 0) &&
    !isSameHarm(savedWithout(finding), harm);
  if (finding?.kind === "cause" && !((isSmall || isApart) && harm !== undefined)) {
    const { without } = finding;
    const cost = withText(savedWithout(finding), roundedCountText);
    const some = without.only && { unanswered: `${plainText(kinds(result, without.only))} unanswered` };
    const what = { ...COSTS, ...some, late: `messages ${lateWords(result)}` }[without.measure];
    return html`<b class="lost">${sentence([cost])}</b> ${what} because of it${otherCausesText(finding, findings)}`;
  }
  // A run without the fault had about as much harm in all, so the harm at its time has another cause.
  if (finding?.kind === "harmless" && finding.otherSeed === undefined && harm !== undefined)
    return html`<span class="muted">${harm.harm.kind === "unanswered" ? "about as many requests are lost without it" : "the same goals are met without it"}</span>`;
  if (harm === undefined && fault !== undefined && isHiddenByOutage(result, fault))
    return html`<span class="muted">not known: most requests were already being lost</span>`;
  if (harm === undefined)
    return (result.incidents ?? []).every((one) => one.harm === undefined)
      ? null
      : html`<span class="muted">${isHarmUncounted(result) ? "no more requests lost than usual" : unansweredRequests(result).value > 0 ? "hardly any request lost" : blockedThreadsText(result) ? "no request lost so far" : "no request lost"}</span>`;
  // A count in bold would be taken for the fault's own harm.
  if (fault && isAlikeWithout(result, fault, harm))
    return html`<span class="muted">about as many ${harm.harm.kind === "late" ? "messages are late" : "requests are lost"} without it</span>`;
  const what = msg`${harmText(result, harm.harm, harm.count)} at this time${aftermathText(harm)}${othersText(harm)}`;
  return html`${harm.harm.kind === "slow" ? "at least " : null}<b class="${lookOf(harm)}">${sentence([withText(harm.count, harm.harm.kind === "slow" ? lowerCountText : roundedCountText)])}</b> ${sentence(what, TEXT_MAX)}`;
}

/** Whether a run without only this fault saves hardly any of the harm of its time. Another fault may be enough for it, so the fault is not called harmless. */
function isAlikeWithout(result: Result, { places }: FaultGroup, { harm, count }: HarmAtTime): boolean {
  const at = (result.reruns ?? []).findIndex(
    ({ without, what }) => what === undefined && without.join() === places.join(),
  );
  const without = at < 0 ? undefined : accountsOf(result, at)?.after;
  const [before, after] = [ownAccount(result), without].map((account) =>
    harm.kind === "late"
      ? account?.late
      : account && harm.kind === "unanswered"
        ? sumOf(account.unanswered, stepsOf(result))
        : undefined,
  );
  // A few missing messages weigh more than many late ones.
  const isAsMissing = 2 * (without?.missing?.value ?? 0) >= (ownAccount(result).missing?.value ?? 0);
  return (
    (harm.kind !== "late" || isAsMissing) &&
    before !== undefined &&
    after !== undefined &&
    Math.abs(before.value - after.value) < SMALL * count.value
  );
}

/** Follows "because of it", unless runs have shown that the fault alone is the cause. */
function otherCausesText(cause: FindingOf<"cause">, findings: readonly Finding[] = []): string {
  const { isEachEnough, isAmbiguous, faults, hasPartner, without } = cause;
  if (isEachEnough || isAmbiguous) return " or another fault";
  if (faults.length > 1) return " and another fault";
  // Counts that add up to more than the whole harm are of the same requests.
  const isShared = findings.some(
    (other) =>
      other.kind === "cause" &&
      other.without.before.value === without.before.value &&
      !isWithin(without, other.without) &&
      savedWithout(other).value > savedWithout(cause).value &&
      (1 - SMALL) * savedWithout(cause).value > other.without.after.value,
  );
  return hasPartner || isShared ? " and another cause" : "";
}

/** A share of a count that chance may explain. */
const SMALL = 0.1;

const isSameHarm = (saved: SourcedNumber, harm: HarmAtTime | undefined): boolean =>
  (harm?.count.value ?? 0) >= (1 - SMALL) * saved.value;

/** Whether slow or degraded answers, repeated messages or a standstill may be a fault's harm. */
const isHarmUncounted = (result: Result): boolean =>
  standstillText(result) !== undefined ||
  (!hasPackets(result) &&
    (repeatedMessages(result).value > 0 || sumAt(result, "totals", "*", "answered", "degraded").value > 0)) ||
  result.goals?.some(
    (goal) => goal.isKept === false && (goal.unit === "ms" || budgetOf(result, goal)?.answers === "full"),
  ) === true;

const COSTS = {
  unanswered: "requests unanswered",
  answered: "answers fewer",
  missing: "messages missing at the end",
  twice: "messages handled twice",
  slow: "slow answers",
  degraded: "degraded answers",
};

function othersRow(
  result: Result,
  columns: Columns,
  others: readonly { fault: FaultGroup; harm: HarmAtTime | undefined }[],
): Markup {
  const [worst] = others.flatMap(({ harm }) => harm ?? []).sort((a, b) => b.count.value - a.count.value);
  const names = [...new Set(others.map(({ fault }) => fault.short))].join(", ");
  return timeRow(
    html`<b>${sentence(msg`${withText(constant(others.length), roundedCountText)} more`)}</b><small><bdi>${shorten(names, TEXT_MAX / 2)}</bdi></small>`,
    html`<svg width="100%" height="${BAR_PX}">${bars(
      columns,
      others.map(({ fault }) => spanOf(columns, fault)),
      "until",
    )}</svg>`,
    worst === undefined
      ? harmMarkup(result, undefined, worst)
      : sentence(
          msg`the worst fault: ${withText(worst.count, roundedCountText)} ${harmText(result, worst.harm, worst.count)}`,
          TEXT_MAX,
        ),
  );
}

/** Affected people per second, by column. The count of a window is spread evenly over its time after the beginning of the fault. */
function ratesOf(columns: Columns, { atMs }: FaultGroup, over: readonly FaultHarm[]): number[] {
  const { fromMs, columnMs } = columns;
  const rates = columns.whole.map(() => 0);
  for (const harm of over)
    harm.counts.forEach((count, w) => {
      const toMs = harm.fromMs + (w + 1) * harm.windowMs;
      const sinceMs = Math.min(Math.max(toMs - harm.windowMs, atMs), toMs - 1);
      const first = Math.max(0, Math.floor((sinceMs - fromMs) / columnMs));
      for (let column = first; column < rates.length && fromMs + column * columnMs < toMs; column++) {
        const startMs = fromMs + column * columnMs;
        const sharedMs = Math.min(toMs, startMs + columnMs) - Math.max(sinceMs, startMs);
        rates[column] = (rates[column] ?? 0) + (count * sharedMs) / (toMs - sinceMs) / (columnMs / 1000);
      }
    });
  return rates;
}
