import { brokenThroughout } from "../../findings/capacity/budget-used.ts";
import { effectOfTriedText } from "../../findings/trial-text.ts";
import { LOAD } from "../../result/capacity/axis.ts";
import type { CapacityResult } from "../../result/capacity/capacity-result.ts";
import { theLimit } from "../../result/capacity/the-limit.ts";
import { factorText } from "../../result/number-text.ts";
import { mergeOverrides, type Overrides } from "../../result/override-path.ts";
import { changedCommand } from "../../result/text/command-text.ts";
import { architectureOf } from "../../scenario/by-kind.ts";
import type { AnyScenario, Scenario } from "../../scenario/scenario.ts";
import type { Range } from "../../scenario/units/range.ts";
import type { Window } from "../execute/task.ts";
import { drawbackOf, effectOf } from "../fixes/drawbacks.ts";
import { SEEDS, windowOf } from "../search/base-run.ts";
import { Trials } from "../search/trials.ts";
import { failureLimits } from "./failure-limits.ts";
import { findLimit } from "./find-limit.ts";
import { givenRange, rangeAroundLimit } from "./load-range.ts";
import { RUNS_MIN } from "./search.ts";
import { steadyLimit } from "./steady.ts";
import { RUNS_BESIDE } from "./system.ts";
import { faultlessOverrides, type SearchContext } from "./trying.ts";

/** Maximum number of runs of a search for a load, besides those for the limit. */
export function runsBeside(scenario: AnyScenario, window: Window): number {
  return RUNS_BESIDE + (faultlessOverrides(scenario, window).length > 0 ? 2 * SEEDS : 0);
}

/**
 * Searches for the largest load. If faults break a goal at any load, it searches again without them.
 *
 * @param range the loads to search; without it, loads from today's on, until a goal is missed
 */
export async function findLoad(range: Range | undefined, searching: SearchContext): Promise<CapacityResult> {
  const { trials, flags, command, runsMax } = searching;
  const architecture = architectureOf(trials.scenarioAt([]));
  const overrides = faultlessOverrides(trials.scenarioAt([]), trials.setup.window);
  const isFaulty = overrides.length > 0;
  const whole = await searchLoads(
    range,
    isFaulty ? { ...searching, runsMax: Math.max(RUNS_MIN, runsMax - 2 * SEEDS) } : searching,
    isFaulty,
  );
  const runsLeft = runsMax - whole.runs;
  if (whole.status !== "none holds" || !isFaulty || runsLeft < RUNS_MIN) return whole;
  const found = await searchLoads(
    range,
    {
      ...searching,
      runsMax: Math.max(RUNS_MIN, runsLeft - 1),
      trials: new Trials(
        { ...trials.setup, overrides: mergeOverrides(trials.setup.overrides, overrides) },
        trials.options,
      ),
      flags: [...flags, ...overrides.flatMap((set) => ["--set", set])],
      command: changedCommand(command, overrides),
    },
    false,
  );
  const isAnswer = found.limit !== null || found.status === "all hold";
  if (!isAnswer) return whole;
  if (found.system === undefined) {
    const most = factorText((found.proven?.at ?? found.limit?.low ?? found.to).number);
    return {
      ...whole,
      notes: [
        `without its faults, all budgets are met up to about ${most} times its traffic`,
        ...whole.notes,
      ],
    };
  }
  const missed = brokenThroughout(whole).map(({ id }) => id);
  const { larger } = found.system;
  const drawback = larger && architecture && (await drawbackWithFaults(searching, architecture, larger.sets));
  return {
    ...found,
    notes: [
      ...(drawback ? [`with the faults, ${larger.sets.join(" and ")} does not help (${drawback})`] : []),
      ...found.notes,
    ],
    system: {
      ...found.system,
      withoutFaults: missed,
      lowestWithFaults: whole.values?.[0],
      larger: drawback ? null : larger,
    },
  };
}

/** A layout that was sized without the faults may fare worse with them: more consumers send a backlog to their partner faster. */
async function drawbackWithFaults(
  { trials, spareRuns }: SearchContext,
  scenario: Scenario,
  overrides: Overrides,
): Promise<string | undefined> {
  if (!trials.isValid(overrides)) return undefined;
  const { k } = windowOf(scenario, trials.setup.window);
  const [before, after] = await trials.run(
    [[], overrides].map((overrides) => ({ overrides, k, seeds: spareRuns ? SEEDS : 1 })),
  );
  if (before === undefined || after === undefined) return undefined;
  const drawback = drawbackOf(before, after);
  return drawback && effectOfTriedText(effectOf(before, after, drawback));
}

async function searchLoads(
  range: Range | undefined,
  searching: SearchContext,
  isFaulty: boolean,
): Promise<CapacityResult> {
  const inWholeRuns = async () => {
    const known = await (range ? givenRange(range, searching) : rangeAroundLimit(searching, isFaulty));
    return findLimit(LOAD, known.range, searching, range && !isFaulty ? undefined : SEEDS, known);
  };
  const found = (range ? undefined : await steadyLimit(searching)) ?? (await inWholeRuns());
  const { trials, spareRuns, runsMax } = searching;
  const scenario = architectureOf(trials.scenarioAt([]));
  // With a plan, the order has the failures.
  if (scenario === undefined || found.system?.plan || found.tooCoarse !== undefined) return found;
  const isEndless = found.status === "all hold" && scenario.failures?.survive.length;
  const limit = isEndless ? found.to : found.find === "largest" ? theLimit(found) : undefined;
  if (limit === undefined) return found;
  const runsLeft = spareRuns ? Number.POSITIVE_INFINITY : runsMax - trials.runs - 1;
  const afterFailures = await failureLimits(searching, limit.number, runsLeft);
  return afterFailures.length === 0 ? found : { ...found, afterFailures };
}
