import { timeOfDay } from "../result/clock-text.ts";
import type { AnswerFinding } from "../result/findings/answer-text.ts";
import { durationText } from "../result/number-text.ts";
import { faultTarget, faultText } from "../scenario/parts/faults.ts";
import type { Fault, Scenario } from "../scenario/scenario.ts";
import { duration as durationUnit } from "../scenario/units/unit.ts";
import { type AnswerDetails, type Experiment, testedAt } from "./answer-details.ts";
import { SEEDS } from "./base-run.ts";
import { faultNoun, lastingLimit } from "./edge/words.ts";
import { findEdge } from "./limit/edge.ts";
import type { TrialOutcome } from "./outcome.ts";
import { segmentOf } from "./suspects.ts";

/** The search ends when the two durations at the limit differ by at most this factor. */
const CLOSE = 1.1;
/** The shortest duration that is tried [ms]. */
const SHORTEST_MS = 10;
/** Duration to try first, for a fault without one [ms]. */
const USUAL_MS = 1000;

/** Finds out how long the scenario's first fault may last while all goals are met. The others are left out if they miss a goal themselves. */
export async function answer({ trials, scenario }: Experiment): Promise<AnswerDetails> {
  const { window } = trials.setup;
  // A shorter deployment is no gentler.
  const isTried = (fault: Fault) => !fault.off && fault.at < window.toMs && fault.kind !== "restartServers";
  const place = scenario.faults.findIndex(isTried);
  const fault = scenario.faults[place];
  if (fault === undefined) {
    const example = `--set 'faults=[${lockExample(scenario)}]'`;
    const what = "fault whose duration could be varied";
    return { tone: "warn", findings: [{ kind: "lacking", what, example }], tries: [] };
  }
  const { one } = faultNoun(fault);
  const isRepeated = scenario.faults.some(
    (other) => other !== fault && !other.off && faultNoun(other).one === one,
  );
  const trouble = isRepeated ? `${one} at ${timeOfDay(scenario.run.from, fault.at)}` : one;
  const mostMs = window.toMs - fault.at;
  const firstMs = Math.min(fault.for ?? USUAL_MS, mostMs);
  const keyOf = (i: number) => `faults.${segmentOf(scenario, i)}`;
  const others = scenario.faults.flatMap(({ off }, i) =>
    off || i === place ? [] : [`${keyOf(i)}.off=true`],
  );
  const run = async (sets: readonly string[]) =>
    (await trials.run([{ sets, k: window.k, seeds: SEEDS }]))[0] as TrialOutcome;
  const without = await run([`${keyOf(place)}.off=true`]);
  const [unseen, close] = [without.goalsThatAre("unseen"), without.goalsThatAre("edge")];
  const unmetIn = (outcome: TrialOutcome | undefined) =>
    outcome === undefined
      ? []
      : [
          ...outcome.goalsThatAre("missed"),
          ...outcome.goalsThatAre("edge").filter((goal) => !close.includes(goal)),
        ];
  const isMissedAnyway = unmetIn(without).length > 0;
  const isAlone = isMissedAnyway && others.length > 0;
  const tries = new Map<number, TrialOutcome>();
  const setsAt = (factor: number) => [
    ...(isAlone ? others : []),
    `${keyOf(place)}.for=${durationUnit.print(rounded(factor * firstMs))}`,
  ];
  // A goal for the time during or after the fault needs whole windows within the run.
  const isValid = (factor: number) => trials.isValid(setsAt(factor));
  const isKept = async (factor: number) => {
    const outcome = await run(setsAt(factor));
    tries.set(rounded(factor * firstMs), outcome);
    return unmetIn(outcome).length === 0;
  };
  const powers = (most: number) => Array.from({ length: Math.ceil(Math.log2(most)) }, (_, i) => 2 ** (i + 1));
  const { holds, fails } = await findEdge(await isKept(1), isKept, {
    up: powers(mostMs / firstMs)
      .map((factor) => Math.min(factor, mostMs / firstMs))
      .filter(isValid),
    down: powers(firstMs / SHORTEST_MS)
      .map((factor) => 1 / factor)
      .filter(isValid),
    close: CLOSE,
  });
  const lengthOf = (factor: number | null) => (factor === null ? null : rounded(factor * firstMs));
  const [longestMs, missedMs] = [lengthOf(holds), lengthOf(fails)];
  const failed = missedMs === null ? undefined : tries.get(missedMs);
  const missed = unmetIn(failed);
  return {
    tone: longestMs === null ? "bad" : close.length > 0 ? "warn" : "good",
    findings: [
      ...(isMissedAnyway
        ? [{ kind: "limit", fails: testedAt(`even without ${trouble}`, without) } as const]
        : []),
      ...(isMissedAnyway && !isAlone && longestMs === null
        ? []
        : [
            {
              ...lastingLimit(trouble, longestMs, missedMs, failed),
              isOfOthers: unseen.length > 0,
              isClose: close.length > 0,
              ...(isAlone ? { given: "without the other faults" } : {}),
            },
          ]),
      { kind: "unseen", all: unseen.filter((goal) => !missed.includes(goal)) },
      { kind: "close", all: isMissedAnyway ? [] : close },
      ...(longestMs === null ? [] : wholeRunGoals(missed, scenario)),
    ],
    tries: [
      { what: "without it", outcome: without },
      ...[...tries]
        .sort(([a], [b]) => a - b)
        .map(([lastsMs, outcome]) => ({ what: `for ${durationText(lastsMs)}`, outcome })),
    ],
    more: {
      duration: { fault: faultText(fault), part: faultTarget(fault).part, longestMs, missedMs, missed },
    },
  };
}

/** Two digits: the limit is not known more exactly. */
const rounded = (ms: number): number => Number(ms.toPrecision(2));

/** A fault that locks a table of a service which the scenario has, if it has services. */
function lockExample({ services = {} }: Scenario): string {
  const others = Object.entries(services).toReversed();
  // The last service is usually the database.
  const [name, service] = others.find(([, { does }]) => !Array.isArray(does)) ?? others[0] ?? ["db"];
  const [work] =
    service === undefined ? ["order"] : Array.isArray(service.does) ? [] : Object.keys(service.does);
  return `{kind: lockTable, service: ${name}, ${work === undefined ? "" : `work: ${work}, `}at: 10s}`;
}

/** The first of these goals that judges requests of the whole run, and so misses a short standstill: 2 s of 5 min are less than 1 %. */
function wholeRunGoals(missed: readonly string[], { budgets, run }: Scenario): AnswerFinding[] {
  const isWhole = (budget: Readonly<Record<string, unknown>>) =>
    (budget.figure === "latency" || budget.figure === "availability") &&
    budget.when === undefined &&
    budget.slices === undefined;
  const goal = missed.find((id) => budgets.some((budget) => budget.id === id && isWhole(budget)));
  return goal === undefined ? [] : [{ kind: "wholeRun", goal, runMs: run.to }];
}
