import { joined, type Key, minus, msg, type Sentence, sumAt, withText } from "../../result/message.ts";
import type { Result } from "../../result/result.ts";
import { TENTH } from "./count-text.ts";
import type { FindingOf } from "./finding.ts";
import { isBeyond } from "./slow-answers.ts";
import { goalsText } from "./verdict-text.ts";

/** "6 of 20 runs", of a result with `missedByChance`. */
export function unluckyRunsText(result: Result): Sentence {
  const runs = (name: string) => withText(sumAt(result, "missedByChance", name), String);
  return msg`${runs("runs")} of ${runs("of")} runs`;
}

/** A sentence on each goal that only the runs with other seeds have decided, after a space. */
export const missedInRunsText = (result: Result): Sentence =>
  (result.goals ?? []).flatMap(({ id, missedIn }, place) => {
    const runs = (name: string) => withText(sumAt(result, "goals", place, "missedIn", name), String);
    return missedIn === undefined
      ? []
      : msg` With different random numbers, ${runs("runs")} of ${runs("of")} runs missed ${{ name: goalsText([id]) }}.`;
  });

/** A sentence on the counted runs whose figures are within their limits, after a space. */
export const openRunsText = ({ open }: Partial<NonNullable<Result["missedByChance"]>> = {}): string =>
  open === undefined
    ? ""
    : ` That count includes ${open.runs === 1 ? "one run" : `${open.runs} runs`} without a verdict.`;

export const doMostRunsMiss = (missed: Result["missedByChance"]): boolean =>
  missed !== undefined && 2 * missed.runs > missed.of;

/** Whether a run meets all goals, although most other runs miss one. Its own verdict would then mislead. */
export const isLuckyRun = ({ goals = [], missedByChance }: Result): boolean =>
  doMostRunsMiss(missedByChance) && goals.every(({ isKept }) => isKept === true);

/** The goals that other seeds miss, although the run itself does not. */
export function chanceText(result: Result): Sentence {
  const { goals = [], seed = "", runs = 0, of = 0 } = result.missedByChance ?? {};
  const which = { name: goalsText(goals, undefined, "or") };
  const often = msg`the scenario misses ${which} in ${unluckyRunsText(result)}.${{ name: openRunsText(result.missedByChance) }}`;
  const isLucky =
    doMostRunsMiss(result.missedByChance) &&
    !result.goals?.some((goal) => goals.includes(goal.id) && isBeyond(goal));
  if (isLucky || runs >= (1 - TENTH) * of)
    return msg`${isLucky ? "This run was lucky" : "More runs give a verdict"}: ${often} To see the causes, use another seed: ${{ name: `--seed=${seed}` }}.`;
  // The line of the goals has named those that this run leaves undecided.
  const isNamed = result.goals?.some(({ id, isKept }) => isKept === null && goals.includes(id));
  const isSecond = !isNamed && result.goals?.some(({ isKept }) => isKept === false);
  return msg`Chance decides${isSecond ? " another goal" : ""}: ${often} To see ${isNamed ? "a clear miss" : "such a run"} and its causes, use ${{ name: `--seed=${seed}` }}.`;
}

/** How often the cure at this index misses goals that it meets with the run's seed; undefined if it never does. */
export function chanceOfCure(result: Result, at: number): FindingOf<"remedy">["chance"] {
  const { mostlyMissed, missedByChance, alsoUnchanged } = result.cures?.[at] ?? {};
  const mostly = mostlyMissed?.goals ?? [];
  const goals = [...mostly, ...(missedByChance?.goals ?? [])];
  // Readers of a run do not know the default goal.
  if (!result.goals?.some(({ id }) => goals.includes(id))) return undefined;
  const sentences = [
    ...(["mostlyMissed", "missedByChance"] as const).flatMap((kind) => runsOfCureText(result, at, kind)),
    // Without this sentence, the change would seem to endanger a goal that the run shows as met.
    ...(alsoUnchanged
      ? [msg`The unchanged system can miss ${{ name: goalsText(alsoUnchanged) }}, too.`]
      : []),
  ];
  return { goals, mostly, text: joined(sentences, " ") };
}

/** In how many runs a cure met some goals; or in how many it had no verdict. */
function runsOfCureText(result: Result, at: number, kind: "mostlyMissed" | "missedByChance"): Sentence[] {
  const counted = result.cures?.[at]?.[kind];
  if (counted === undefined) return [];
  const runs = (...path: Key[]) => sumAt(result, "cures", at, kind, ...path);
  const { goals, open, of } = counted;
  const all = withText(runs("of"), String);
  const met = "runs" in counted ? minus(runs("of"), runs("runs")) : runs("met");
  // A run without a verdict is no miss. But a count of very few such runs would hide that the others meet the goals.
  if (open !== undefined && (met.value === 0 || open.runs > TENTH * of)) {
    const missed = minus(minus(runs("of"), met), runs("open", "runs"));
    if (missed.value === 0 && met.value > 0)
      return [
        msg`With this change, ${withText(met, String)} of ${all} runs met ${{ name: goalsText(goals) }}, and the other runs gave no verdict. In one of them, ${{ name: open.why }}.`,
      ];
    return [
      msg`With this change, ${withText(runs("open", "runs"), String)} of ${all} runs gave no verdict on ${{ name: goalsText(goals, undefined, "or") }}. In one of them, ${{ name: open.why }}.${missed.value === 0 ? [] : msg` The change missed ${goals.length === 1 ? "that goal" : "one of these goals"} in ${withText(missed, String)} of the other runs.`}`,
    ];
  }
  // Older results lack the number of runs that meet the goals.
  const isCounted = "runs" in counted || counted.met !== undefined;
  const wereMissed = goals.every((id) => result.goals?.some((goal) => goal.id === id && isBeyond(goal)));
  if (isCounted && met.value === 0)
    return [
      msg`This change ${wereMissed ? "still " : ""}missed ${{ name: goalsText(goals, undefined, "or") }} in each of ${all} runs.`,
    ];
  const some = isCounted ? msg`only ${withText(met, String)}` : "few";
  return [
    msg`With other random numbers, this change met ${{ name: goalsText(goals) }} in ${some} of ${all} runs.`,
  ];
}
