import { REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import { LOSS_SHARES } from "../../result/derived/losses.ts";
import { unansweredRequests } from "../../result/derived/unanswered.ts";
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
import type { Measure } from "../run/comparison.ts";
import { keptConnectionsText, refusedServersText } from "../run/connections-text.ts";
import { TENTH } from "../run/count-text.ts";
import { comparisonOf, type Finding, type FindingOf } from "../run/finding.ts";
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
import { countIn, present } from "./cells.ts";
import { ONLY_ANSWERS } from "./counting-notes.ts";
import { note } from "./note-codes.ts";
import { chanceNote } from "./run-notes.ts";
import type { Trial, TrialOf } from "./trials.ts";
import { goalCell } from "./what-if.ts";

/** What the column of a trial does not show. */
export const trialNotes = (result: Result, trial: Trial): Note[] =>
  [
    ...(result.goals ?? []).flatMap((goal) => seedNotes(trial, goal)),
    ...variationNotes(result, trial),
    ...(trial.kind === "cure" ? [...doubtsOnFix(result, trial), ...limitsOfFix(result, trial.record)] : []),
    ...(trial.kind === "rerun"
      ? keptRequestText(trial.record.set).map((text) => note("includes", text))
      : []),
  ].map((one) => ({ ...one, columns: [trial.column.id] }));

/** Why a cell does not say "met" or "MISSED" for all seeds. */
function seedNotes({ evidence, kind }: Trial, { id }: Goal): Note[] {
  const found = evidence?.goals[id];
  if (found === undefined || kind === "rejected") return [];
  const { met, missed, undecided, narrowlyMissed = 0, missedWith, unsettled, state } = found;
  const of = met + missed + undecided;
  return present([
    state !== "missed" &&
      missedWith !== undefined &&
      chanceNote({ goals: [id], runs: missed, of, seed: missedWith }),
    state === "undecided" && unsettled !== undefined && note("unsettled", unsettled, [id]),
    missed === 0 &&
      narrowlyMissed > 0 &&
      note(
        "close",
        `slightly beyond its limit in ${narrowlyMissed} of ${of} runs, but too close to it for a verdict`,
        [id],
      ),
  ]);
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
  const comparison = finding && comparisonOf(finding);
  const other = comparison?.doubt ?? (finding && "otherSeed" in finding ? finding.otherSeed : undefined);
  if (comparison === undefined || other === undefined) return [];
  const { measure, only } = comparison;
  const which = only !== undefined && measure === "unanswered" ? [{ name: ` (${only.join(", ")})` }] : [];
  return [
    note(
      "varies",
      msg`another seed gives ${countIn(result, other.after)} ${COUNTED[measure]}${which}, compared with ${countIn(result, other.before)} without this change`,
    ),
  ];
}

/** Caveats that are rows of the table. */
const IN_TABLE: readonly Caveat["kind"][] = ["unanswered", "degraded", "missing", "duplicates"];

function doubtsOnFix(result: Result, trial: TrialOf<"cure">): Note[] {
  const {
    evidence,
    backfires,
    usuallyUnanswered: usual,
    lostUntilMs = 0,
    unanswered,
    alsoUnchanged,
  } = trial.record;
  const met = (result.goals ?? []).filter((goal) => goalCell(result, trial, goal).state !== "missed");
  const caveats = met.length > 0 || !result.goals ? (evidence?.caveats ?? []) : [];
  const counted = (value: number) => countIn(result, constant(value));
  const isStillDown =
    lostUntilMs >= result.clock.toMs &&
    unanswered > TENTH * unansweredRequests(result).value &&
    hasLastingOutage(result);
  return present([
    ...(evidence === undefined ? olderDoubts(trial.record) : []),
    ...caveats.map(({ kind, text }) => !IN_TABLE.includes(kind) && note(kind, text)),
    ...met.map(
      (goal) => ignoresLosses(result, trial.record, goal) && note("counting", ONLY_ANSWERS, [goal.id]),
    ),
    alsoUnchanged && note("seeds", "the unchanged system also misses it with some seeds", alsoUnchanged),
    usual !== undefined &&
      note("lucky", msg`the first seed was lucky: a typical one has ${counted(usual)} errors`),
    isStillDown && note("unrecovered", "requests are still failing at the end of the run"),
    backfires &&
      note(
        "backfires",
        msg`${counted(backfires.after)} errors if ${{ name: backfires.when }}, compared with ${counted(backfires.before)} without this change`,
      ),
    // A scenario without goals has no cell that would be undecided.
    !result.goals && trial.record.unsettled !== undefined && note("unsettled", trial.record.unsettled),
  ]);
}

/** Older results have their doubts by fix, not by goal. */
const olderDoubts = ({ missedByChance, mostlyMissed: mostly, unsettled, caveat }: Cure): Note[] =>
  present([
    missedByChance && chanceNote(missedByChance),
    mostly &&
      note(
        "chance",
        `met in only ${mostly.met ?? "a few"} of ${mostly.of} runs with different seeds`,
        mostly.goals,
      ),
    unsettled !== undefined && note("unsettled", unsettled),
    caveat !== undefined && note("harm", caveat),
  ]);

/** Whether a goal on latency leaves out the many requests that a fix still loses. */
function ignoresLosses(result: Result, { unansweredBy = {}, askedBy = {} }: Cure, goal: Goal): boolean {
  const { step } = budgetOf(result, goal) ?? {};
  if (goal.figure !== "latency" || typeof step !== "string" || countsUnanswered(goal)) return false;
  return (
    (unansweredBy[step] ?? 0) >
    Math.max(REPORTED_MIN * result.scale.k, LOSS_SHARES.some * (askedBy[step] ?? 0))
  );
}

/** A size is generous if it is larger by this factor than the smallest one that may be enough. */
const GENEROUS = 1.25;

const SIDE_EFFECTS = [smallerStockText, doneTwiceText, partnerLoadText, unevenServersText, admittedText];

/** The price of a fix, its risks beyond the run, and what its name leaves out. */
function limitsOfFix(result: Result, cure: Cure): Note[] {
  const { set, cost, more, isUntuned, fitsOnlyThis, backfires } = cure;
  const sets = (path: string) => overridesAt(set, path).length > 0;
  const isGenerous =
    isUntuned || more.some(({ to, tooFew, isCounted }) => to > GENEROUS * (tooFew + Number(isCounted)));
  const isEnough = [cure.missed, cure.closeGoals, cure.unconfirmedGoals, cure.unsettled].every(
    (doubts) => !doubts?.length,
  );
  // The change may be to shorten the disturbance, or to leave it out.
  const isOfDisturbance = ["faults.*.for", "faults.*.off", "actions.*.for", "actions.*.off"].some(sets);
  return present([
    ...SIDE_EFFECTS.flatMap((textOf) => textOf(result, set)).map((text) => note("side-effect", text)),
    ...[...smallerPoolsText(result, set), ...regionsText(result, set)].map((text) => note("includes", text)),
    ...whyTimeoutText(result, set).map((text) => note("why", text)),
    sets("services.*.scaling.max") &&
      sets("services.*.servers") &&
      note("includes", "this also changes the autoscaler's maximum"),
    fitsOnlyThis &&
      !backfires &&
      !isOfDisturbance &&
      note("fitted", "helps less if the fault or spike is longer or stronger"),
    isGenerous && isEnough && cure.goals.length > 0 && note("untuned", "a smaller change may be enough"),
    cost !== undefined && result.costs && note("cost", `costs ${costText(cost, result.costs.unit)} more`),
    // The bill counts the maximum of a scaling rule.
    cost === undefined &&
      ["services.*.scaling.min", "services.*.scaling.target"].some(sets) &&
      note("cost", "the added servers also cost money in quiet hours"),
  ]);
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
