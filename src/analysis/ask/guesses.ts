import type { AnswerFinding } from "../../findings/run/answer-text.ts";
import type { AskResult } from "../../result/ask/asked.ts";
import { percentText } from "../../result/number-text.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { testedAt } from "../search/trial-records.ts";
import type { AnswerDetails, Experiment } from "./answer-details.ts";
import { type DecisiveChange, findDecisiveGuesses, type GuessSearch } from "./decisive-guesses.ts";

/** Maximum number of guesses with a sentence each. */
const LISTED_MAX = 5;
const NEVER_VARIED = ["traffic", "faults", "server counts", "shard counts", "values from published sources"];

/** Answers `hongbao ask guesses`: which assumed values should be measured first, because a small error in them changes the verdict on a budget? */
export async function answer({ trials, scenario }: Experiment): Promise<AnswerDetails> {
  const search = await findDecisiveGuesses(trials, scenario);
  const { unchanged, screen, decisive, unsure, counts } = search;
  const listed = decisive.slice(0, LISTED_MAX);
  const unlisted = decisive.slice(LISTED_MAX);
  const borderline = unchanged.goalsThatAre("borderline");
  const findings: AnswerFinding[] = [
    ...listed.map((change, i) => decisiveFinding(change, scenario, i === 0)),
    { kind: "decisive", all: unlisted.map(({ parameter }) => keyText(scenario, parameter.path)) },
    { kind: "unsure", all: unsure.map((path) => keyText(scenario, path)) },
    // "No verdict changes" alone would read as an all-clear.
    { kind: "missedNow", all: unchanged.goalsThatAre("missed") },
    ...indecisiveFindings(search),
    { kind: "close", all: borderline },
    { kind: "fixed", all: NEVER_VARIED },
  ];
  if (counts.untried > 0) findings.push({ kind: "untried", all: [`${counts.untried} more values`] });
  findings.push({ kind: "unjudged", all: screen.unjudged });

  const isAllClear = decisive.length + unsure.length + borderline.length + counts.untried === 0;
  const listedTries = listed.map(({ parameter, text, outcome }) => ({
    what: `${parameter.path}: ${text}`,
    outcome,
  }));
  return {
    tone: isAllClear ? "good" : "plain",
    findings,
    tries: [{ what: "unchanged", outcome: unchanged }, ...listedTries],
    more: { guesses: guessesData(search) },
  };
}

function decisiveFinding(change: DecisiveChange, scenario: Scenario, isFirst: boolean): AnswerFinding {
  const key = keyText(scenario, change.parameter.path);
  const subject = isFirst ? `measure ${key} first: if it` : `if ${key}`;
  return {
    kind: "limit",
    fails: testedAt(`${subject} is ${changeText(change)}`, change.outcome, change.budgets),
  };
}

/** "80 ms instead of 50 ms". For a distribution it is "60 % higher", because nobody can compare two of them at a glance. */
function changeText({ parameter, text, factor, isIncrease }: DecisiveChange): string {
  const isDistribution = text.includes(",");
  if (!isDistribution) return `${text} instead of ${parameter.text}`;
  return isIncrease ? `${percentText(factor - 1, 2)} higher` : `${percentText(1 - 1 / factor, 2)} lower`;
}

function indecisiveFindings({ indecisive, screen, counts }: GuessSearch): AnswerFinding[] {
  // Without a budget that could be judged, nothing is known of any effect.
  if (indecisive.length === 0 || screen.goals.length === 0) return [];
  const other = indecisive.length + counts.untried < counts.all ? " other" : "";
  const tested = counts.untried > 0 ? " that were tested" : "";
  const values = `any one of the ${indecisive.length}${other} assumed values${tested} (one run each)`;
  return [{ kind: "idle", tried: "if you halve or double", all: [values] }];
}

type GuessesData = NonNullable<AskResult["guesses"]>;

/** The member `guesses` of an answer. */
function guessesData({
  decisive,
  unsure,
  indecisive,
  counts: { all, untried, withoutEffect },
}: GuessSearch): GuessesData {
  const counts = untried > 0 ? { all, untried } : { all };
  const data: Omit<GuessesData, "turning"> = { ...counts, idle: withoutEffect, quiet: [...indecisive] };
  if (unsure.length > 0) data.unsure = [...unsure];
  const turning = decisive.map(({ parameter, text, factor, budgets, overrides }) => ({
    key: parameter.path,
    meaning: parameter.meaning,
    from: parameter.text,
    to: text,
    by: factor,
    goals: [...budgets],
    set: [...overrides],
  }));
  return { ...data, turning };
}

/** Keys by which an entry of a list is known. */
const NAMING_KEYS = ["call", "part", "publish", "request"];

/** A key with the name of the last list entry on its path, because nobody knows an entry by its number: "services.web.does.1.times (call: users)". */
function keyText(scenario: Scenario, path: string): string {
  let value: unknown = scenario;
  let entryName = "";
  for (const segment of path.split(".")) {
    const isListEntry = Array.isArray(value);
    value = Reflect.get(Object(value), segment);
    if (!isListEntry) continue;
    const entry = Object(value);
    const key = NAMING_KEYS.find((candidate) => typeof entry[candidate] === "string");
    if (key !== undefined) entryName = ` (${key === "part" ? "feature" : key}: ${entry[key]})`;
  }
  return `${path}${entryName}`;
}
