import {
  joined,
  type Key,
  minus,
  msg,
  type Sentence,
  type SourcedNumber,
  sumAt,
  withText,
} from "../message.ts";
import type { Result } from "../result.ts";
import { TENTH } from "./count-text.ts";
import type { FindingOf } from "./finding.ts";
import { isBeyond } from "./slow-answers.ts";
import { goalsText } from "./verdict-text.ts";

/** "6 of 20 runs", of a result with `missedByChance`, or of its cure at this path. */
export function unluckyRunsText(result: Result, ...path: Key[]): Sentence {
  const runs = (name: string) => withText(sumAt(result, ...path, "missedByChance", name), String);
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
  const [mostly, sometimes] = [mostlyMissed?.goals ?? [], missedByChance?.goals ?? []];
  const goals = [...mostly, ...sometimes];
  if (goals.length === 0) return undefined;
  const runs = (of: string, name: string) => sumAt(result, "cures", at, of, name);
  const metText = (ids: readonly string[], met: SourcedNumber | undefined, of: SourcedNumber) =>
    msg`With other random numbers, this change met ${{ name: goalsText(ids) }} in ${met === undefined ? "few" : withText(met, (some) => (some === 0 ? "none" : `only ${some}`))} of ${withText(of, String)} runs.`;
  const { open } = missedByChance ?? {};
  const sentences = [
    // Older results lack the number of runs that meet the goals.
    mostlyMissed &&
      metText(
        mostly,
        mostlyMissed.met === undefined ? undefined : runs("mostlyMissed", "met"),
        runs("mostlyMissed", "of"),
      ),
    // A run whose figure is within the limit has not missed the goal, even if it has no verdict.
    missedByChance &&
      (open?.runs === missedByChance.runs
        ? msg`With this change, ${unluckyRunsText(result, "cures", at)} gave no verdict on ${{ name: goalsText(sometimes, undefined, "or") }}. For example, ${{ name: open.why }}.`
        : metText(
            sometimes,
            minus(runs("missedByChance", "of"), runs("missedByChance", "runs")),
            runs("missedByChance", "of"),
          )),
    // Without this sentence, the change would seem to endanger a goal that the run shows as met.
    alsoUnchanged && msg`The unchanged system can miss ${{ name: goalsText(alsoUnchanged) }}, too.`,
  ];
  return {
    goals,
    mostly,
    text: joined(
      sentences.filter((one) => one !== undefined),
      " ",
    ),
  };
}
