import { withoutSetZeros } from "../../../result/component-id.ts";
import type { Scenario } from "../../scenario.ts";
import { partsInUse } from "../tested/parts-in-use.ts";
import { consumerParts } from "./consumer-parts.ts";
import { dataParts } from "./data-parts.ts";
import { SURVEYED_MODES, type WrittenFault } from "./modes.ts";
import type { PartFacts } from "./part.ts";
import { placeParts } from "./place-parts.ts";
import { serviceParts } from "./service-parts.ts";

/** One part that fails in one way. */
export interface Failure extends PartFacts {
  /** "group/part/mode": "server/fraud-check/hangs". */
  readonly id: string;
  readonly mode: string;
  /** The mode in words: "10 × slower". */
  readonly modeLabel: string;
  /** The end of the label: "is 10 times slower". */
  readonly predicate: string;
  /** "One of 3 servers of fraud-check hangs" */
  readonly label: string;
  /** The parts of its group that are like this part, which is among them. */
  readonly like: readonly string[];
  readonly hasSpare: boolean;
  /** Its faults as a file states them, without `at` and `for`. */
  readonly faults: readonly WrittenFault[];
}

/** Every failure of every part of a scenario. */
export function allFailures(scenario: Scenario): Failure[] {
  const use = partsInUse(scenario);
  const parts = [
    ...serviceParts(scenario),
    ...dataParts(use),
    ...consumerParts(use),
    ...placeParts(scenario),
  ];
  return [...Map.groupBy(parts, ({ group, part, likeness = `=${part}` }) => `${group} ${likeness}`)].flatMap(
    ([, alike]) => {
      const like = [...new Set(alike.map(({ part }) => part))];
      return alike.flatMap(({ modes, targets, likeness: _, subject, ...facts }) =>
        Object.entries(modes).map(([mode, { label, predicate, fault }]) => ({
          ...facts,
          id: `${facts.group}/${facts.part}/${mode}`,
          mode,
          modeLabel: label,
          predicate,
          label: `${subject ?? facts.title} ${predicate}`,
          like,
          hasSpare: facts.share === 0,
          faults: targets.map((target) => ({ kind: "", ...target, ...fault })),
        })),
      );
    },
  );
}

/** The failures that a survey tries: the usual modes of the parts that the file describes, and of like parts only the first. */
export function surveyedFailures(all: readonly Failure[]): Failure[] {
  const usual = firstOfLike(all.filter(({ mode, isAssumed }) => !isAssumed && SURVEYED_MODES.includes(mode)));
  // The only server of a service or shard counts once, as the larger part. A cell keeps its row, and shares the runs.
  return [...Map.groupBy(usual, ({ group, faults }) => JSON.stringify([faults, group === "cell"]))].flatMap(
    ([, same]) => same.slice(-1),
  );
}

/**
 * The failures that "group", "group/part" or "group/part/mode" stands for, and of like parts only the first. The part may be `*`, and
 * "web" includes "web.eu".
 *
 * @param modes the modes of a pattern that names none
 */
export function failuresNamed(all: readonly Failure[], pattern: string, modes = SURVEYED_MODES): Failure[] {
  return firstOfLike(everyFailureNamed(all, pattern, modes));
}

/** The same, with all like parts. */
export function everyFailureNamed(
  all: readonly Failure[],
  pattern: string,
  modes: readonly string[],
): Failure[] {
  const [group, part = "*", ...mode] = withoutSetZeros(pattern).split("/");
  const wanted = mode.length > 0 ? [mode.join("/")] : modes;
  return all.filter(
    (failure) =>
      failure.group === group &&
      (part === "*" ||
        withoutSetZeros(`${failure.part}.`).startsWith(`${part}.`) ||
        isWithSet(failure, part)) &&
      wanted.includes(failure.mode),
  );
}

/** The plain name includes all sets, so its own part can also be named with its set: "credits.set-00". */
const isWithSet = ({ part, set }: Failure, name: string): boolean =>
  set !== undefined && name === withoutSetZeros(`${part}.${set}`);

/** Equal for the same failure of like parts. */
export const kindOf = ({ group, like, mode }: Failure): string => `${group}/${like[0]}/${mode}`;

export const firstOfLike = (failures: readonly Failure[]): Failure[] =>
  [...Map.groupBy(failures, kindOf)].flatMap(([, alike]) => alike.slice(0, 1));

/** The entries of `faults` for a failure at "20:02" that lasts "1min", or to the end. */
export const faultsAt = ({ faults }: Pick<Failure, "faults">, at: string, length?: string): WrittenFault[] =>
  faults.map((fault) => ({ ...fault, at, ...(length !== undefined && { for: length }) }));
