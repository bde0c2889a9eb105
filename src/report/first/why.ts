import { contextText, lastingText, otherSeedText, withoutText } from "../../answer/findings/cause-text.ts";
import { doubtText, outcome, overText, worseText } from "../../answer/findings/change-text.ts";
import { type Comparison, type Measure, recounted } from "../../answer/findings/comparison.ts";
import { kinds, lateWords, pairOf } from "../../answer/findings/count-text.ts";
import type { Finding, FindingOf } from "../../answer/findings/finding.ts";
import { findingText } from "../../answer/findings/finding-text.ts";
import { findingsOf } from "../../answer/findings/findings.ts";
import { conditionsText, ifText, luckText } from "../../answer/findings/remedy-text.ts";
import { goalsText as namedGoals, verdictText } from "../../answer/findings/verdict-text.ts";
import type { FaultGroup } from "../../answer/first/fault-groups.ts";
import { budgetOf } from "../../answer/first/goal-words.ts";
import { askCommand } from "../../answer/first/next-question.ts";
import { requestNoun } from "../../answer/first/words.ts";
import {
  capitaliseSentence,
  constant,
  countAt,
  joined,
  minus,
  msg,
  plainText,
  plus,
  type Sentence,
  withText,
} from "../../result/message.ts";
import { countText } from "../../result/number-text.ts";
import { roundedCountText } from "../../result/people-text.ts";
import type { Rerun } from "../../result/reruns.ts";
import type { Goal } from "../../result/result.ts";
import { html, type Markup } from "../markup.ts";
import { sentence } from "../sentence.ts";
import { type PageCell, tableMarkup } from "../table-markup.ts";
import type { View } from "../view.ts";
import { badges } from "./badges.ts";
import { barOf } from "./bars.ts";
import { tryIt } from "./try-it.ts";

const TEXT_MAX = 200;
/** The list of what was tried is longer. */
const REST_MAX = 500;
/** The share of the column that the bar of the unchanged run takes. Bars of worse runs are longer. */
const LONGEST = 0.8;

/** Titles of the column that all runs are compared by. */
const MEASURES: Readonly<Record<Exclude<Measure, "late" | "slow">, string>> = {
  unanswered: "Requests unanswered",
  answered: "Requests answered",
  missing: "Messages missing at the end",
  twice: "Messages handled twice",
  degraded: "Degraded answers",
};

/** A run with one change, as a row. */
interface Row {
  /** Returns the change in words, above these notes and its own notes. */
  readonly name: (first: readonly Sentence[]) => Markup;
  readonly comparison: Comparison;
  readonly goals: readonly string[];
  /** Goals that are known to be missed with it. */
  readonly missed?: readonly string[];
  /** Goals that are missed only with it. */
  readonly broken?: readonly string[];
  /** Goals that its run is too close to call. */
  readonly undecided?: readonly string[];
  /** Goals that some other seeds miss with it. */
  readonly chance?: FindingOf<"remedy">["chance"];
  /** Whether a wait still grows at the end of its run, which leaves a goal without a verdict. */
  readonly isUnsettled?: boolean;
  /** Whether a fix only leaves something out, so that the row of that cause says all about it. */
  readonly isOnlyUndoing?: boolean;
}

/** Whether only goals show the effect of a row's change, such as one on latency. */
const isByGoals = ({ comparison, goals, missed = [] }: Row): boolean =>
  comparison.effect === "none" && goals.length + missed.length > 0;

const isSameRun = (a: Row, b: Row): boolean =>
  a.comparison.set.join() === b.comparison.set.join() &&
  a.comparison.after.value === b.comparison.after.value;

/** Causes and remedies in one table: each row is a run with one change, and all rows count the same requests. */
export function why(
  { result, answers }: View,
  faults: readonly FaultGroup[],
  findings: readonly Finding[],
): Markup | null {
  const undecidedIds = (result.goals ?? []).flatMap(({ id, isKept }) => (isKept === null ? [id] : []));
  const allRows = findings.flatMap((finding) => rowOf(finding) ?? []);
  const rows = allRows.filter(
    (row) => !(row.isOnlyUndoing && allRows.some((other) => other !== row && isSameRun(row, other))),
  );
  const [first] = rows;
  if (first === undefined) return null;
  // Some rows may count only one kind of requests.
  const counted = rows.filter((row) => !isByGoals(row));
  const ofAll = counted.filter(({ comparison }) => comparison.only === undefined);
  // The column counts what the headline counts.
  const harm = findingsOf(result, ["what"]).find(({ kind }) => kind !== "goals");
  // A fix that saves lost messages may make more of them late. In a column of both, it would look like a harm.
  const showsGains = ({ comparison: column }: Row) =>
    counted.every(
      ({ comparison: one }) =>
        one.measure !== "missing" ||
        one.effect !== "better" ||
        (recounted(result, one, column)?.value ?? 0) <= column.before.value,
    );
  const columns = ofAll.some(showsGains) ? ofAll.filter(showsGains) : ofAll;
  const { comparison: whole } =
    columns.find(({ comparison }) => comparison.measure === harm?.kind) ?? columns[0] ?? counted[0] ?? first;
  const { measure, before } = whole;
  const isOther = (one: Comparison) => one.measure !== measure || one.before.value !== before.value;
  // A row that needs more digits is compared with as many.
  const exact = counted
    .flatMap(({ comparison: one }) =>
      one.effect !== "none" && one.before.value === before.value ? [pairOf(one.after, before)[1]] : [],
    )
    .find(({ text }) => text !== roundedCountText(before.value));
  const missed = countAt(result, ["goals", "*", "isKept"], ["<", 0.5]);
  const missedIds = (result.goals ?? []).flatMap(({ id, isKept }) => (isKept === false ? [id] : []));
  const goalsText = (count: number) => (count > 0 || undecidedIds.length > 0 ? countText(count) : "none");
  const isCoarse = (result.reruns ?? []).some(({ k }) => k > result.scale.k);
  const has = (kind: Finding["kind"]) => findings.some((finding) => finding.kind === kind);
  const title = [
    ...(has("cause") || has("tooSmall") ? ["what caused it"] : []),
    ...(has("remedy") ? ["what would have helped"] : []),
  ];
  const isOfFirst = rows.some(({ comparison }) => comparison.effect !== "none" && !comparison.isConfirmed);
  const isOnlyFix = findings.filter(({ kind }) => kind === "remedy").length === 1;
  const rest = findings
    .filter(({ question, kind }) => kind === "certainty" || (question === "help" && kind !== "remedy"))
    // No run confirms a standby.
    .sort((a, b) => Number(b.question === "sure") - Number(a.question === "sure"))
    .map((finding) =>
      findingText(result, finding.kind === "certainty" ? { ...finding, isOfFirst, isOnlyFix } : finding),
    );
  const lasting = findings.flatMap((finding) =>
    finding.kind === "cause" ? lastingText(result, finding) : [],
  );
  const open = (["why", "cure"] as const).filter(
    (question) => !answers.some((of) => of.question === question),
  );
  return html`<section id="why" aria-labelledby="why-title"><h2 id="why-title">${sentence(capitaliseSentence([title.join(", and ") || "what changed nothing"]))}</h2>
<p>Each row is another run with this one change.${isCoarse ? " Some simulate fewer requests, so their counts are estimates." : ""}${missed.value > 0 && undecidedIds.length > 0 ? html` ${sentence(msg`No row counts ${{ name: namedGoals(undecidedIds) }}, which the run leaves undecided.`, TEXT_MAX)}` : null}</p>
${tableMarkup({
  caption: "",
  columns: [
    "",
    counted.length === 0 ? "" : plainText(capitaliseSentence(unitOf(whole))),
    ...(missed.value > 0 ? ["Goals missed"] : []),
  ],
  rows: [
    [
      html`As it was${lasting.length === 0 ? null : html`<small>${sentence(joined(lasting, " "), TEXT_MAX)}</small>`}`,
      counted.length === 0
        ? html`<span class="by-goals">${sentence(msg`Misses ${{ name: namedGoals(missedIds) }}`, TEXT_MAX)}</span>`
        : html`${barOf(LONGEST, "cost")}${sentence(msg`${exact ?? withText(before, roundedCountText)}`)}`,
      ...(missed.value > 0 ? [[withText(missed, goalsText)]] : []),
    ],
    ...rows.map((row): PageCell[] => [
      // A change may help by another count than that of the column.
      row.comparison.effect !== "none" && isOther(row.comparison)
        ? row.name([msg`Then ${outcome(result, row.comparison)}.`])
        : row.name([]),
      isByGoals(row)
        ? html`<span class="by-goals">${sentence(capitaliseSentence([{ name: verdictText("remedy", row.comparison, row.goals, row.missed) }]), TEXT_MAX)}</span>`
        : cell(row.comparison),
      // A fix may undo a cause. Their rows are then the same run, which has more seeds as a fix.
      ...(missed.value > 0 ? [stillMissed(allRows.findLast((other) => isSameRun(row, other)) ?? row)] : []),
    ]),
  ],
  marks: [
    { tone: "whole" },
    ...rows.map((row) =>
      row.comparison.effect === "none" && !isByGoals(row) ? { tone: "same" as const } : {},
    ),
  ],
  look: `why${missed.value > 0 ? " counted" : ""}`,
})}
${rest.length === 0 ? null : html`<p>${sentence(joined(rest, " "), REST_MAX)}</p>`}
${open.map((question) => html`<p class="note">${question === "why" ? "To try more causes" : "To try more changes"}, with more seeds: <code>${askCommand(result, question)}</code></p>`)}</section>`;

  function rowOf(finding: Finding): Row | undefined {
    const hit =
      "faults" in finding
        ? faults.filter(({ places }) => places.some((at) => finding.faults.includes(at)))
        : [];
    switch (finding.kind) {
      case "cause":
        return {
          name: named(
            withoutText(finding),
            finding.without,
            [...contextText(result, finding), ...mootText(finding)],
            hit,
          ),
          ...{ comparison: finding.without, goals: finding.goals },
        };
      case "harmless":
        return {
          name: named(
            msg`Without ${joined(finding.what, " and ")}`,
            finding.without,
            otherSeedText(finding),
            hit,
          ),
          ...{ comparison: finding.without, goals: [], missed: finding.missed },
        };
      case "tooSmall":
        return {
          name: named(msg`With ${finding.more}`, finding.enlarged, []),
          ...{ comparison: finding.enlarged, goals: finding.goals },
        };
      case "remedy":
        return {
          name: named(
            msg`${finding.what}${ifText(finding)}`,
            // The number of unlucky runs says more than "not in every run".
            finding.chance ? { ...finding.changed, unconfirmedGoals: [] } : finding.changed,
            [...luckText(finding), ...uncountedMissText(finding), ...conditionsText(result, finding)],
          ),
          ...{
            comparison: finding.changed,
            goals: finding.goals,
            missed: finding.missed,
            broken: finding.broken,
            chance: finding.chance,
            undecided: finding.undecided,
            isUnsettled: finding.unsettled !== undefined,
            isOnlyUndoing:
              finding.changed.set.every((set) => set.endsWith(".off=true")) &&
              finding.condition === undefined &&
              conditionsText(result, finding).length === 0,
          },
        };
      default:
        return undefined;
    }
  }

  /** The column of missed goals leaves out those that the run leaves undecided. */
  function uncountedMissText({ missed, broken }: FindingOf<"remedy">): Sentence[] {
    const ids = [...missed, ...broken].filter((id) => undecidedIds.includes(id));
    return ids.length === 0
      ? []
      : [
          msg`This ${ids.length < missed.length + broken.length ? "also " : ""}misses ${{ name: namedGoals(ids) }}, which the last column does not count.`,
        ];
  }

  function rerunOf({ set }: Comparison): Rerun | undefined {
    return result.reruns?.find((rerun) => rerun.set.join() === set.join());
  }

  function metIn({ missed, onEdge = [] }: Rerun): Goal[] {
    return (result.goals ?? []).filter(
      ({ id, isKept }) => isKept === false && ![...missed, ...onEdge].includes(id),
    );
  }

  /** Goals that have nothing to judge without a cause: the recovery from its fault, or its kind of requests. No cause is credited with them. */
  function mootText({ without, goals }: FindingOf<"cause">): Sentence[] {
    const rerun = rerunOf(without);
    if (rerun === undefined) return [];
    const { asked, onEdge = [] } = rerun;
    const ids = (result.goals ?? []).flatMap((goal) => {
      const { fault, step, steps = [step] } = budgetOf(result, goal) ?? {};
      const isOfFault = fault !== undefined && metIn(rerun).includes(goal) && !goals.includes(goal.id);
      const isGone =
        Array.isArray(steps) && steps.every((one) => typeof one === "string" && asked && !asked[one]);
      return isOfFault || (isGone && onEdge.includes(goal.id)) ? [goal.id] : [];
    });
    return ids.length === 0
      ? []
      : [msg`In that run, there is nothing to judge for ${{ name: namedGoals(ids) }}.`];
  }

  /** A goal that is not met may be undecided. */
  function stillMissed(row: Row): Sentence {
    const {
      comparison,
      goals,
      missed: known,
      broken = [],
      undecided = [],
      chance,
      isUnsettled = false,
    } = row;
    const wasMet = (id: string) => result.goals?.some((goal) => goal.id === id && goal.isKept === true);
    const rerun = known === undefined ? rerunOf(comparison) : undefined;
    const { unconfirmedGoals = [] } = comparison;
    const met = (rerun ? metIn(rerun) : (result.goals ?? []).filter(({ id }) => goals.includes(id))).filter(
      ({ id }) => !unconfirmedGoals.includes(id),
    );
    const beyond = (result.goals ?? []).filter(
      ({ id, isKept }) => isKept === true && (rerun?.missed ?? broken).includes(id),
    );
    // The run itself leaves a goal undecided that only a longer run would miss.
    const spoiled = beyond.filter(({ id }) => !rerun?.closeGoals?.includes(id));
    const left = minus(missed, constant(met.length - spoiled.length));
    const open = missedIds.filter(
      (id) =>
        !met.some((goal) => goal.id === id) &&
        (known === undefined
          ? unconfirmedGoals.includes(id) ||
            rerun?.onEdge?.includes(id) ||
            (rerun?.missed.includes(id) && rerun.closeGoals?.includes(id))
          : !known.includes(id)),
    );
    const endangered =
      [...new Set([...(chance?.goals ?? []), ...undecided.filter(wasMet)])].filter(
        (id) => !missedIds.includes(id) && !broken.includes(id),
      ).length + (beyond.length - spoiled.length || Number(isUnsettled && left.value === 0));
    if (endangered > 0)
      return msg`${withText(minus(left, constant(open.length)), countText)}, perhaps ${withText(plus(left, constant(endangered)), countText)}`;
    if (open.length === 0 || (goals.length === 0 && comparison.effect === "none"))
      return msg`${met.some(({ id }) => comparison.closeGoals.includes(id)) ? "probably " : ""}${withText(left, goalsText)}`;
    const likely = [
      ...(rerun?.missed ?? []),
      ...(comparison.probablyMissed ?? []),
      ...(chance?.mostly ?? []),
    ];
    if (open.every((id) => likely.includes(id))) return msg`probably ${withText(left, countText)}`;
    return msg`${withText(minus(left, constant(open.length)), countText)}, perhaps ${withText(left, countText)}`;
  }

  function named(
    what: Sentence,
    comparison: Comparison,
    more: readonly Sentence[],
    /** The faults that the row of a cause leaves out. */
    hit?: readonly FaultGroup[],
  ): Row["name"] {
    const { unconfirmedGoals: unconfirmed = [] } = comparison;
    const notes = [
      ...worseText(result, comparison),
      ...more,
      ...doubtText(comparison, hit === undefined ? "remedy" : "cause"),
      ...(unconfirmed.length === 0 || comparison.effect === "none"
        ? []
        : [msg`This ${{ name: verdictText("remedy", comparison, unconfirmed) }}.`]),
    ];
    return (first) =>
      html`${badges(faults, hit ?? [])}${sentence(capitaliseSentence(what), TEXT_MAX)}${tryIt(comparison.set)}${first.length + notes.length === 0 ? null : html`<small>${sentence(joined([...first, ...notes], " "), TEXT_MAX)}</small>`}`;
  }

  /** The count of a row, in the unit of the column. */
  function cell(comparison: Comparison): Markup {
    const after = isOther(comparison) ? recounted(result, comparison, whole) : comparison.after;
    if (after === undefined) return html`<span class="same">not counted</span>`;
    const bar = before.value === 0 ? null : barOf((LONGEST * after.value) / before.value, "cost");
    if (comparison.effect !== "none")
      return html`${bar}${sentence([isOther(comparison) ? withText(after, roundedCountText) : pairOf(after, before)[0]])}`;
    const text =
      after.value === before.value
        ? [withText(after, () => "the same")]
        : msg`${withText(after, roundedCountText)}${isOther(comparison) ? "" : ", within chance"}`;
    return html`<span class="same">${bar}${sentence(text)}</span>`;
  }

  /** "requests unanswered", "pay requests unanswered" */
  function unitOf({ measure, only, limit }: Comparison): Sentence {
    if (measure === "slow")
      return msg`${limit === undefined ? ["answers"] : requestNoun(result, limit.step)} that took ${overText(limit ? { limit } : {})}`;
    if (measure === "late") return [`messages ${lateWords(result)}`];
    return only === undefined || (measure !== "unanswered" && measure !== "answered")
      ? [MEASURES[measure].toLowerCase()]
      : msg`${kinds(result, only)} ${measure}`;
  }
}
