import type { Caveat } from "../../result/figures/figure.ts";
import type { Note } from "../../result/form.ts";
import { msg } from "../../result/message.ts";
import { wholeText } from "../../result/number-text.ts";
import {
  conditionsOf,
  defaultLimits,
  keysSentence,
  needsTold,
  whenSlowedText,
} from "../../result/parts/needs.ts";
import { scenarioValue } from "../../result/resolved.ts";
import type { Goal, Result } from "../../result/result.ts";
import { ROUGH_BELOW, ROUGH_MARK } from "../../result/significance.ts";
import { hasPackets } from "../../result/steps.ts";
import { passAssumptionText } from "../../result/verdict-assumption.ts";
import { caveatsOf } from "../findings/caveat.ts";
import { growingQueueText } from "../findings/saturated-at-end.ts";
import { isClaim } from "../first/goal-words.ts";
import { judgementOf } from "../judgement.ts";
import { undeliveredText } from "../undelivered.ts";
import { present } from "./cells.ts";
import { countingNotes } from "./counting-notes.ts";
import { mergedNotes, note } from "./note-codes.ts";
import { verdictOf } from "./verdict.ts";
import { goalFigure, needsText } from "./what-if.ts";

/** The notes on the run itself. None depends on the search for causes and fixes. */
export const runNotes = (result: Result): Note[] =>
  mergedNotes([
    ...present([result.missedByChance && chanceNote(result.missedByChance)]),
    ...(result.goals ?? []).flatMap((goal) => [...goalNotes(result, goal), ...countingNotes(result, goal)]),
    ...(result.untested ?? []).map(({ text }) => note("untested", text)),
    ...caveatNotes(result),
    ...assumptionNotes(result),
  ]);

export function chanceNote({ goals, runs, of, seed, open }: NonNullable<Result["missedByChance"]>): Note {
  const without = open === undefined ? "" : `; that count includes ${open.runs} without a verdict`;
  const which = goals.length > 1 ? "at least one " : "";
  return note(
    "chance",
    `${which}missed with ${runs} of ${of} seeds, such as --seed=${seed}${without}`,
    goals,
  );
}

function goalNotes(result: Result, goal: Goal): Note[] {
  const { id, isKept, alone, missedIn, assumes = [] } = goal;
  return present([
    isKept === null && verdictOf(result) !== "noVerdict" && whyUndecided(goal),
    alone &&
      note("one-kind", `${alone.step} requests alone would miss it (${goalFigure(goal, alone.value)})`, [id]),
    ...assumes.map((one) => isKept === true && note("assumption", passAssumptionText(one), [id])),
    missedIn && note("seeds", `missed with ${missedIn.runs} of ${missedIn.of} seeds`, [id]),
    isClaim(result, goal) &&
      note("expected", "expects a failure, so “met” means that the failure happened", [id]),
  ]);
}

function whyUndecided(goal: Goal): Note {
  const { id, unsettled, between, value } = goal;
  if (unsettled !== undefined) return note("unsettled", unsettled, [id]);
  if (between === undefined || value === null) return note("few", "too little data in one run", [id]);
  const range = between.map((end) => goalFigure(goal, end)).join(" to ");
  return note(
    "close",
    `needs ${needsText(goal)}; this run has ${goalFigure(goal, value)}, and other seeds may give ${range}`,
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
    owed && note("missing", msg`at the end, ${owed}`),
    growing && note("saturated", msg`at the end, ${growing}`),
  ]);
}

function assumptionNotes(result: Result): Note[] {
  const { k, decisive = k } = result.scale;
  const isBad = judgementOf(result).tone === "bad";
  const needs = conditionsOf(result.needs ?? []);
  const limits = defaultLimits(result);
  return present([
    k > decisive && note("coarse", `chance moves the figures at this scale; use --scale 1/${decisive}`),
    !isBad &&
      needs.length > 0 &&
      note(
        "assumed",
        msg`${needsTold(result, needs, "has")}${whenSlowedText(result, needs)}. ${keysSentence(needs)}`,
      ),
    isBad && limits.length > 0 && note("default", limits),
    ...(result.notes ?? []).map(({ kind, text }) => ({
      ...note(kind, text),
      isDetail: kind === "default" && isBad,
    })),
    scenarioValue(result, "failures") !== undefined &&
      note("gate", "a run does not judge the key `failures`; `hongbao check` does"),
    k > 1 &&
      note(
        "scale",
        `1 in ${wholeText(k)} requests was simulated. A count of fewer than ${ROUGH_BELOW} simulated requests is marked ${ROUGH_MARK}, and can be off severalfold`,
      ),
  ]);
}
