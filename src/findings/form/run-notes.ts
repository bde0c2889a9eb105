import { ROUGH_BELOW, ROUGH_MARK } from "../../result/derived/significance.ts";
import { isOn } from "../../result/figures/budget-figures.ts";
import type { Caveat } from "../../result/figures/figure.ts";
import { allDigitsText } from "../../result/number-text.ts";
import { conditionsOf } from "../../result/parts/needs.ts";
import { defaultLimits, keysSentence, needsTold, whenSlowedText } from "../../result/parts/needs-text.ts";
import { scenarioValue } from "../../result/resolved.ts";
import type { Goal, Result } from "../../result/result.ts";
import type { Note } from "../../result/schema/form.ts";
import { passAssumptionText } from "../../result/schema/verdict-assumption.ts";
import { hasPackets } from "../../result/steps.ts";
import { listText } from "../../result/text/listed.ts";
import { msg } from "../../result/text/message.ts";
import { isNumberedSeed, seedName } from "../../result/text/seed-text.ts";
import { aloneMetricText } from "../first-screen/alone-text.ts";
import { hasReversedLimit } from "../first-screen/budget-words.ts";
import { provisionalGoals } from "../first-screen/next-question.ts";
import { isTooCoarse, judgementOf } from "../judgement.ts";
import { caveatsOf } from "../run/caveat.ts";
import { growingQueueText } from "../run/saturated-at-end.ts";
import { undeliveredText } from "../undelivered.ts";
import { present } from "./cells.ts";
import { countingNotes } from "./counting-notes.ts";
import { mergedNotes, note } from "./note-codes.ts";
import { verdictOf } from "./verdict.ts";
import { goalFigure, needsText } from "./what-if.ts";

/** The notes on the run itself. None depends on the search for causes and fixes. */
export function runNotes(result: Result): Note[] {
  const notes = [
    ...present([result.missedByChance && chanceNote(result.missedByChance)]),
    ...(result.goals ?? []).flatMap((goal) => [...goalNotes(result, goal), ...countingNotes(result, goal)]),
    ...(result.untested ?? []).map(({ text }) => note("untested", text)),
    ...provisionalNotes(result),
    ...caveatNotes(result),
    ...assumptionNotes(result),
  ];
  return mergedNotes(isTooCoarse(result) ? notes.filter(({ code }) => AT_ANY_SCALE.includes(code)) : notes);
}

/** Notes on the scenario and its scale, which do not depend on what happened in the run. */
const AT_ANY_SCALE: readonly Note["code"][] = ["coarse", "untested", "model", "default"];

export function chanceNote({ goals, runs, of, seed, open }: NonNullable<Result["missedByChance"]>): Note {
  const without = open === undefined ? "" : `; ${open.runs} of these runs had no verdict`;
  const which = goals.length > 1 ? "at least one is " : "";
  return note(
    "chance",
    `${which}missed in ${runs} of ${of} runs with different seeds${without}. To see such a run, add --seed=${seed}${seedMeaning(seed)}`,
    goals,
  );
}

export function provisionalNotes(result: Result): Note[] {
  const budgets = provisionalGoals(result).map(({ id }) => id);
  const text = `the chosen scale 1/${result.scale.k} decides only budgets that are met by a wide margin; \`hongbao check\` confirms other verdicts at 1/1`;
  return budgets.length === 0 ? [] : [note("provisional", text, budgets)];
}

/** A seed such as "1/4" looks like a fraction. */
function seedMeaning(seed: string): string {
  return isNumberedSeed(seed) ? ` (${seedName(seed)})` : "";
}

function goalNotes(result: Result, goal: Goal): Note[] {
  const { id, isKept, alone, missedIn, assumes = [] } = goal;
  return present([
    isKept === null && verdictOf(result) !== "noVerdict" && whyUndecided(goal),
    alone &&
      note("one-kind", msg`met for its request types together, but ${aloneMetricText(result, goal)}`, [id]),
    ...assumes.map((one) => isKept === true && note("assumption", passAssumptionText(one), [id])),
    missedIn && note("seeds", `missed in ${missedIn.runs} of ${missedIn.of} runs with different seeds`, [id]),
    hasReversedLimit(goal) &&
      note("expected", "expects a failure, so “met” means that the failure happened", [id]),
  ]);
}

function whyUndecided(goal: Goal): Note {
  const { id, unsettled, between, value } = goal;
  if (unsettled !== undefined) return note("unsettled", unsettled, [id]);
  if (between === undefined || value === null)
    return note("few", "one run has too little data for a verdict", [id]);
  const range = between.map((end) => goalFigure(goal, end)).join(" to ");
  return note(
    "close",
    `too close to its limit (${needsText(goal)}) for a verdict: this run gives ${goalFigure(goal, value)}, and other seeds may give ${range}`,
    [id],
  );
}

/** Caveats that matter even if all goals are missed. Others only say that met goals promise too much. */
const OF_ANY_RUN: readonly Caveat["kind"][] = ["standstill", "blocked", "unrecovered", "model", "default"];

function caveatNotes(result: Result): Note[] {
  const { goals = [] } = result;
  const areAllMissed = goals.length > 0 && goals.every(({ isKept }) => isKept === false);
  const owed = hasPackets(result) && undeliveredText(result);
  const growing = areAllMissed && growingQueueText(result);
  return present([
    ...caveatsOf(result).map(
      ({ kind, text }) => (!areAllMissed || OF_ANY_RUN.includes(kind)) && note(kind, text),
    ),
    owed && note("missing", msg`at the end of the run, ${owed}`),
    growing && note("saturated", msg`at the end of the run, ${growing}`),
  ]);
}

/** Outside the gala, the scenario's note on defaults is about latency, which only a budget on latency depends on. */
const mayDependOnDefaults = (result: Result): boolean =>
  hasPackets(result) || (result.goals ?? []).some((goal) => isOn(goal, "response time"));

const whyTooCoarse = ({ scale: { busy } }: Result): string =>
  busy === undefined
    ? "too few requests are simulated at this scale for reliable results"
    : `${listText(busy)} became too busy for reliable results at this scale`;

function assumptionNotes(result: Result): Note[] {
  const { k, decisive = k } = result.scale;
  const isBad = judgementOf(result).tone === "bad";
  const needs = conditionsOf(result.needs ?? []);
  const limits = defaultLimits(result);
  return present([
    k > decisive && note("coarse", `${whyTooCoarse(result)}; use --scale 1/${decisive}`),
    !isBad &&
      needs.length > 0 &&
      note(
        "assumed",
        msg`this assumes that ${needsTold(result, needs, "has")}${whenSlowedText(result, needs)}. ${keysSentence(needs)}`,
      ),
    isBad && limits.length > 0 && note("default", limits),
    ...(result.notes ?? []).map(({ kind, text }) => ({
      ...note(kind, text),
      isDetail: kind === "default" && (isBad || !mayDependOnDefaults(result)),
    })),
    scenarioValue(result, "failures") !== undefined &&
      note("gate", "`hongbao run` does not test the failure gate (`failures`); use `hongbao check`"),
    k > 1 &&
      note(
        "scale",
        `counts are estimates: 1 in ${allDigitsText(k)} requests was simulated. Counts marked ${ROUGH_MARK} come from fewer than ${ROUGH_BELOW} simulated requests, and may be several times too high or too low`,
      ),
  ]);
}
