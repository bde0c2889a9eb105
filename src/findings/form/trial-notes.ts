import { errorsIn } from "../../result/derived/evidence.ts";
import { REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import { LOSS_SHARES } from "../../result/derived/losses.ts";
import { unansweredRequests } from "../../result/derived/unanswered.ts";
import { isOn } from "../../result/figures/budget-figures.ts";
import type { Caveat } from "../../result/figures/figure.ts";
import { countsUnanswered } from "../../result/figures/metric-notes.ts";
import { overridesAt } from "../../result/override-path.ts";
import type { Goal, Result } from "../../result/result.ts";
import { costText } from "../../result/schema/bill.ts";
import type { Cure } from "../../result/schema/fixes.ts";
import type { Note } from "../../result/schema/form.ts";
import { constant, msg } from "../../result/text/message.ts";
import { budgetOf } from "../first-screen/budget-words.ts";
import { endlessCallsText } from "../run/blocked-threads.ts";
import { keptConnectionsText, refusedServersText } from "../run/connections-text.ts";
import { TENTH } from "../run/count-text.ts";
import { comparisonOf, type Finding, type FindingOf } from "../run/finding.ts";
import type { Measure } from "../run/main-change.ts";
import { hasLastingOutage } from "../run/outage.ts";
import {
  admittedText,
  doneTwiceText,
  partnerLoadText,
  regionsText,
  smallerPoolsText,
  smallerStockText,
  unevenServersText,
  whyTimeoutText,
} from "../run/side-effect-text.ts";
import { countIn } from "./cells.ts";
import { ONLY_ANSWERS } from "./counting-notes.ts";
import { note } from "./note-codes.ts";
import { chanceNote } from "./run-notes.ts";
import type { Trial, TrialOf } from "./trials.ts";
import { goalCell } from "./what-if.ts";

/** The notes below the table "What if" on one column: what its cells do not show. A *trial* is the runs that tested one cause or fix. */
export function trialNotes(result: Result, trial: Trial): Note[] {
  const notes = [
    ...(result.goals ?? []).flatMap((goal) => seedNotes(trial, goal)),
    ...variationNotes(result, trial),
  ];
  if (trial.kind === "cure") notes.push(...doubtsOnFix(result, trial), ...limitsOfFix(result, trial.record));
  if (trial.kind === "rerun") notes.push(...notesOf("includes", keptRequestText(trial.record.set)));
  return notes.map((trialNote) => ({ ...trialNote, columns: [trial.column.id] }));
}

const notesOf = (code: Parameters<typeof note>[0], texts: readonly Note["text"][]): Note[] =>
  texts.map((text) => note(code, text));

/** Why a cell does not say "met" or "MISSED" for all seeds. */
function seedNotes({ evidence, kind }: Trial, { id }: Goal): Note[] {
  const verdicts = evidence?.goals[id];
  if (verdicts === undefined || kind === "rejected") return [];
  const { met, missed, undecided, narrowlyMissed = 0, missedWith: missingSeed, unsettled, state } = verdicts;
  const runCount = met + missed + undecided;
  const notes: Note[] = [];
  if (state !== "missed" && missingSeed !== undefined)
    notes.push(chanceNote({ goals: [id], runs: missed, of: runCount, seed: missingSeed }));
  if (state === "undecided" && unsettled !== undefined) notes.push(note("unsettled", unsettled, [id]));
  if (missed === 0 && narrowlyMissed > 0) {
    const text = `slightly beyond its limit in ${narrowlyMissed} of ${runCount} runs, but too close to it for a verdict`;
    notes.push(note("close", text, [id]));
  }
  return notes;
}

const COUNTED: Readonly<Record<Measure, string>> = {
  unanswered: "errors",
  answered: "responses",
  late: "late or unprocessed messages",
  missing: "unprocessed messages",
  slow: "slow responses",
  twice: "duplicated messages",
  degraded: "degraded responses",
};

/** The counts with a seed for which the change has another effect. */
function variationNotes(result: Result, { finding }: Trial): Note[] {
  if (finding === undefined) return [];
  const comparison = comparisonOf(finding);
  const otherSeed = comparison?.doubt ?? ("otherSeed" in finding ? finding.otherSeed : undefined);
  if (comparison === undefined || otherSeed === undefined) return [];
  const { measure, only: steps } = comparison;
  const requestTypes =
    steps !== undefined && measure === "unanswered" ? [{ name: ` (${steps.join(", ")})` }] : [];
  const text = msg`another seed gives ${countIn(result, otherSeed.after)} ${COUNTED[measure]}${requestTypes}, compared with ${countIn(result, otherSeed.before)} without this change`;
  return [note("varies", text)];
}

/** Caveats that are rows of the table. */
const IN_TABLE: readonly Caveat["kind"][] = ["unanswered", "degraded", "missing", "duplicates"];

/** Reasons why a fix may be less good than its column looks. */
function doubtsOnFix(result: Result, trial: TrialOf<"cure">): Note[] {
  const fix = trial.record;
  const { alsoUnchanged, usuallyUnanswered: typicalErrors, backfires, unsettled } = fix;
  const counted = (value: number) => countIn(result, constant(value));
  const notes = doubtsOnVerdicts(result, trial);
  if (alsoUnchanged)
    notes.push(note("seeds", "the unchanged system also misses it with some seeds", alsoUnchanged));
  if (typicalErrors !== undefined)
    notes.push(
      note("lucky", msg`the first seed was lucky: a typical one has ${counted(typicalErrors)} errors`),
    );
  if (isStillDown(result, fix))
    notes.push(note("unrecovered", "requests are still failing at the end of the run"));
  if (backfires) {
    const text = msg`${counted(backfires.after)} errors if ${{ name: backfires.when }}, compared with ${counted(backfires.before)} without this change`;
    notes.push(note("backfires", text));
  }
  // A scenario without goals has no cell that would be undecided.
  if (!result.goals && unsettled !== undefined) notes.push(note("unsettled", unsettled));
  return notes;
}

/** What the goals that a fix does not miss leave out. If it misses all goals, nobody is misled. */
function doubtsOnVerdicts(result: Result, trial: TrialOf<"cure">): Note[] {
  const fix = trial.record;
  const notMissed = (result.goals ?? []).filter((goal) => goalCell(result, trial, goal).state !== "missed");
  if (result.goals && notMissed.length === 0) return [];
  const caveats = fix.evidence.caveats.filter(({ kind }) => !IN_TABLE.includes(kind));
  const blindGoals = notMissed.filter((goal) => ignoresErrors(result, fix, goal));
  return [
    ...caveats.map(({ kind, text }) => note(kind, text)),
    ...blindGoals.map(({ id }) => note("counting", ONLY_ANSWERS, [id])),
  ];
}

/** Whether the run's lasting outage also lasts to the end with a fix, and keeps over a tenth of its errors. */
const isStillDown = (result: Result, fix: Cure): boolean =>
  (fix.evidence.people?.lostUntilMs ?? 0) >= result.clock.toMs &&
  errorsIn(fix) > TENTH * unansweredRequests(result).value &&
  hasLastingOutage(result);

/** Whether a goal on latency leaves out the many errors that remain with a fix. */
function ignoresErrors(result: Result, { evidence: { people } }: Cure, goal: Goal): boolean {
  const { step } = budgetOf(result, goal) ?? {};
  if (!isOn(goal, "response time") || typeof step !== "string" || countsUnanswered(goal)) return false;
  return (
    (people?.unanswered[step] ?? 0) >
    Math.max(REPORTED_MIN * result.scale.k, LOSS_SHARES.some * (people?.asked?.[step] ?? 0))
  );
}

/** A size is generous if it is larger by this factor than the smallest one that may be enough. */
const GENEROUS = 1.25;

const SIDE_EFFECTS = [smallerStockText, doneTwiceText, partnerLoadText, unevenServersText, admittedText];

/** The price of a fix, its risks beyond the run, and what its name leaves out. */
function limitsOfFix(result: Result, fix: Cure): Note[] {
  const { set: overrides, cost, fitsOnlyThis, backfires } = fix;
  const changes = (path: string) => overridesAt(overrides, path).length > 0;
  const sideEffects = SIDE_EFFECTS.flatMap((textsOf) => textsOf(result, overrides));
  const notes = [
    ...notesOf("side-effect", sideEffects),
    ...notesOf("includes", [...smallerPoolsText(result, overrides), ...regionsText(result, overrides)]),
    ...notesOf("why", whyTimeoutText(result, overrides)),
  ];
  if (changes("services.*.scaling.max") && changes("services.*.servers"))
    notes.push(note("includes", "this also changes the autoscaler's maximum"));
  // A fix that shortens or removes the fault itself needs no warning about longer faults.
  const changesFault = ["faults.*.for", "faults.*.off", "actions.*.for", "actions.*.off"].some(changes);
  if (fitsOnlyThis && !backfires && !changesFault)
    notes.push(note("fitted", "helps less if the fault or spike is longer or stronger"));
  if (mayBeOversized(fix)) notes.push(note("untuned", "a smaller change may be enough"));
  if (cost !== undefined && result.costs)
    notes.push(note("cost", `costs ${costText(cost, result.costs.unit)} more`));
  // The bill counts only the maximum of a scaling rule, so it misses the cost of these changes.
  if (cost === undefined && ["services.*.scaling.min", "services.*.scaling.target"].some(changes))
    notes.push(note("cost", "the added servers also cost money in quiet hours"));
  if (cost === undefined && changes("queues.*.scaling.min"))
    notes.push(note("cost", "the added consumers also cost money in quiet hours"));
  return notes;
}

/** Whether a fix surely meets all goals, and the search did not narrow down its sizes. */
function mayBeOversized(fix: Cure): boolean {
  const { more: sizes, isUntuned, goals, missed, closeGoals, unconfirmedGoals, unsettled } = fix;
  const hasDoubts = [missed, closeGoals, unconfirmedGoals, unsettled].some((doubts) => doubts?.length);
  if (goals.length === 0 || hasDoubts) return false;
  return (
    isUntuned || sizes.some(({ to, tooFew, isCounted }) => to > GENEROUS * (isCounted ? tooFew + 1 : tooFew))
  );
}

/** More CPU as a fix also raises the request, and may then do more than no limit. */
const keptRequestText = (set: readonly string[]): string[] =>
  overridesAt(set, "services.*.scaling.request").map(
    ([, cores]) => `that run keeps the CPU request of ${cores}, on which the autoscaler bases its decisions`,
  );

const UNEXPLAINED: Readonly<Record<FindingOf<"lossesUnexplained">["impact"], string>> = {
  slow: COUNTED.slow,
  unanswered: COUNTED.unanswered,
  rest: `other ${COUNTED.unanswered}`,
  late: COUNTED.late,
};

/** The notes that a finding adds about the run. Every other kind of finding has its place named here. */
export function findingNotes(result: Result, finding: Finding): Note[] {
  switch (finding.kind) {
    case "cause":
    case "tooSmall": {
      const { set = [] } = comparisonOf(finding) ?? {};
      const endless =
        finding.kind === "cause" && finding.overMs ? endlessCallsText(result, finding.faults) : [];
      return [...endless, ...keptConnectionsText(result, set), ...refusedServersText(result, set)].map(
        (text) => note("why", text),
      );
    }
    case "lossesUnexplained":
      return [note("unexplained", `no cause was found for the ${UNEXPLAINED[finding.impact]}`)];
    // Columns
    case "harmless":
    case "remedy":
    case "harmful":
    // Lines
    case "standby":
      return [];
  }
}
