import { type AnswerFinding, blockedIn } from "../../findings/run/answer-text.ts";
import { blockedThreadsText } from "../../findings/run/blocked-threads.ts";
import { hasTrait } from "../../result/fault-traits.ts";
import { durationText } from "../../result/number-text.ts";
import { faultTarget, faultText } from "../../scenario/parts/faults.ts";
import type { Fault, Scenario } from "../../scenario/scenario.ts";
import { duration as durationUnit } from "../../scenario/units/unit.ts";
import { segmentOf } from "../changes/suspects/suspects.ts";
import { SEEDS } from "../search/base-run.ts";
import { disturbanceWords, slowdownText } from "../search/disturbance-words.ts";
import { lastingFindings, lastingLimit, unmetIn } from "../search/limit/lasting.ts";
import type { TrialOutcome } from "../search/outcome.ts";
import { testedAt } from "../search/trial-records.ts";
import type { AnswerDetails, Experiment } from "./answer-details.ts";

/** The shortest duration that is tried [ms]. */
const SHORTEST_MS = 10;
/** Duration to try first, for a fault without one [ms]. */
const USUAL_MS = 1000;

/** Finds out how long the scenario's first fault may last while all goals are met. The others are left out if they miss a goal themselves. */
export async function answer({ trials, scenario }: Experiment): Promise<AnswerDetails> {
  const { window } = trials.setup;
  // A shorter deployment is no gentler.
  const isTried = (fault: Fault) =>
    !fault.off && fault.at < window.toMs && !hasTrait(fault, "restarts servers");
  const place = scenario.faults.findIndex(isTried);
  const fault = scenario.faults[place];
  if (fault === undefined) {
    const example = `--set 'faults=[${lockExample(scenario)}]'`;
    const what = `fault whose duration could be varied${scenario.faults.some((fault) => hasTrait(fault, "restarts servers")) ? ", apart from restarts, which this question leaves out" : ""}`;
    return { tone: "warn", findings: [{ kind: "lacking", what, example }], tries: [] };
  }
  const words = disturbanceWords({ kind: "faults", faults: [fault], atMs: fault.at }, scenario);
  const keyOf = (i: number) => `faults.${segmentOf(scenario, i)}`;
  const others = scenario.faults.flatMap(({ off }, i) =>
    off || i === place ? [] : [`${keyOf(i)}.off=true`],
  );
  const run = async (overrides: readonly string[], seeds = SEEDS) =>
    trials.runOne({ overrides, k: window.k, seeds });
  const off = `${keyOf(place)}.off=true`;
  const without = await run([off]);
  const anyway = without.goalsThatAre("missed");
  const isAlone = anyway.length > 0 && others.length > 0;
  const quiet = isAlone ? await run([...others, off]) : without;
  const overridesAt = (ms: number) => [
    ...(isAlone ? others : []),
    `${keyOf(place)}.for=${durationUnit.print(ms)}`,
  ];
  const limit = await lastingLimit({
    ownMs: fault.for ?? USUAL_MS,
    shortestMs: SHORTEST_MS,
    longestMs: Math.max(window.toMs - fault.at, fault.for ?? 0),
    hasRunsToSpare: trials.hasRunsToSpare,
    close: quiet.goalsThatAre("borderline"),
    runWithout: (seeds) => run(quiet.trial.overrides, seeds),
    // A goal for the time during or after the fault needs whole windows within the run.
    isValid: (ms) => trials.isValid(overridesAt(ms)),
    run: (ms, seeds) => run(overridesAt(ms), seeds),
  });
  const longestMs = limit.kept?.ms ?? null;
  const missedMs = limit.missed?.ms ?? null;
  const missed = limit.missed === undefined ? [] : unmetIn(limit.missed.outcome, limit.close);
  // Threads that are blocked without this fault, too, are the impact of another fault.
  const isBlockedAnyway =
    others.length > 0 && !isAlone && blockedThreadsText(await trials.result([off])) !== undefined;
  const blocked =
    longestMs === null || isBlockedAnyway
      ? []
      : blockedIn(await trials.result(overridesAt(longestMs)), longestMs, words.lasts);
  // All tried durations end, and so does a leak that they cause.
  const endless = fault.for === undefined && missedMs === null ? (await run([])).unsettled : undefined;
  const isAllMet =
    endless === undefined &&
    (missedMs === null || (fault.for !== undefined && fault.for < missedMs)) &&
    anyway.length + limit.close.length + blocked.length === 0 &&
    limit.shorter === undefined &&
    !limit.kept?.outcome.hasCaveat;
  return {
    tone: longestMs === null ? "bad" : isAllMet ? "good" : "warn",
    findings: [
      ...blocked,
      ...(anyway.length > 0
        ? [{ kind: "limit", fails: testedAt(`even without ${words.one}`, without) } as const]
        : []),
      ...(anyway.length > 0 && !isAlone && longestMs === null
        ? []
        : lastingFindings(words, limit, isAlone ? "without the other faults" : undefined).filter(
            ({ kind }) => kind !== "caveat" || blocked.length === 0,
          )),
      ...(endless === undefined
        ? []
        : [{ kind: "caveat", run: "a run in which the fault does not end", caveat: endless } as const]),
      ...(longestMs === null ? startTime(fault, scenario, quiet) : wholeRunGoals(missed, scenario)),
      ...(fault.for === undefined
        ? []
        : [
            {
              kind: "ownLength",
              lasts: words.lasts,
              size: slowdownText([fault]),
              lastsMs: fault.for,
            } as const,
          ]),
      { kind: "firstOnly", all: scenario.faults.filter(isTried).length > 1 ? [off] : [] },
    ],
    tries: [
      { what: "without the fault", outcome: without },
      ...limit.tries.map(({ ms, outcome }) => ({
        what: `with a duration of ${durationText(ms)}`,
        outcome,
        ...(![longestMs, missedMs, limit.shorter?.ms].includes(ms) && { isIntermediate: true as const }),
      })),
    ],
    more: {
      duration: { fault: faultText(fault), part: faultTarget(fault).part, longestMs, missedMs, missed },
    },
  };
}

/** The reason why the shortest loss of servers misses a goal, unless the run without that fault misses one, too. */
function startTime(fault: Fault, { services }: Scenario, without: TrialOutcome): AnswerFinding[] {
  const ms = hasTrait(fault, "stops servers") ? services?.[fault.service]?.start.takes : undefined;
  return ms && without.goalsThatAre("missed").length === 0
    ? [{ kind: "startTime", all: [durationText(ms)] }]
    : [];
}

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
