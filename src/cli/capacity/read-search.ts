import { runsBeside } from "../../analysis/capacity/find-load.ts";
import { overridesForPlan } from "../../analysis/capacity/load-range.ts";
import type { PricedMixes } from "../../analysis/capacity/mix/find-mix.ts";
import { MIX_RUNS, RUNS, SPARE_RUNS } from "../../analysis/capacity/run-limits.ts";
import { RUNS_MIN } from "../../analysis/capacity/search.ts";
import type { SearchContext } from "../../analysis/capacity/trying.ts";
import type { Window } from "../../analysis/execute/task.ts";
import { goalsForQueues, withRequired } from "../../analysis/experiment/budgets.ts";
import { searchLimitsOf } from "../../analysis/experiment/left-to-gate.ts";
import { type ExperimentSetup, windowOf } from "../../analysis/search/base-run.ts";
import { LOAD } from "../../result/capacity/axis.ts";
import type { Sheet } from "../../result/capacity/sheet.ts";
import { mergeOverrides } from "../../result/override-path.ts";
import { seedsOf } from "../../result/seeds.ts";
import { commandText, hongbao } from "../../result/text/command-text.ts";
import { architectureOf } from "../../scenario/by-kind.ts";
import { isLarge, isScaleOpen } from "../../scenario/reasoning/scale/chosen-scale.ts";
import { finestAffordableScale } from "../../scenario/reasoning/scale/scale-notes.ts";
import { sheetOf } from "../../scenario/reasoning/sheet/sheet.ts";
import type { AnyScenario, Budget, Scenario } from "../../scenario/scenario.ts";
import {
  type Arguments,
  type Context,
  countOption,
  flag,
  listOption,
  positional,
  textOption,
} from "../command.ts";
import { type ExecutionPlace, whereOption } from "../options/open-executor.ts";
import { folderOption } from "../options/target-options.ts";
import { statedFlags, statedWindow } from "../options/window-options.ts";
import { fileWord, setFlags } from "../repeat-command.ts";
import { type OpenedFile, openFile, type Subject, subjectOf, windowFlags } from "../subject.ts";
import { endsOf, type Plan, planOption, pricedMixes, type Ranges, rangesOf } from "./ranges.ts";

/** What the command line of `hongbao capacity` says, checked against the scenario. */
export interface CapacitySearch {
  readonly subject: Subject;
  readonly folder: string;
  readonly where: ExecutionPlace;
  readonly asJson: boolean;
  /** The scenario at the low end of every range. */
  readonly lowest: AnyScenario;
  readonly ranges: Ranges;
  /** Whether the search may leave its range, because the command names none. */
  readonly isOpenEnded: boolean;
  /** For several ranges: all their combinations, with prices. */
  readonly mixes: PricedMixes | undefined;
  /** Budgets for varied queues that no budget of the file covers. */
  readonly addedBudgets: readonly Budget[];
  readonly setup: ExperimentSetup<Window>;
  readonly usualRuns: number;
  readonly terms: Omit<SearchContext, "trials">;
}

/** @throws InputError for a wrong option or file */
export function readSearch(args: Arguments, { terminal, inputOf }: Context): CapacitySearch {
  const file = positional(args, "file");
  const opened = readingOnce(openFile(inputOf(file), listOption(args, "set")));
  const { scenario, source } = opened;
  const { ranges, overrides, plan, planFlags } = rangesAndPlan(args, opened);
  const folder = folderOption(args, file, "capacity");
  const where = whereOption(args, terminal.env);
  const architecture = architectureOf(scenario);
  const variedKeys = ranges.map(({ path }) => path);
  const addedBudgets = architecture === undefined ? [] : goalsForQueues(architecture, variedKeys);

  const ends = endsOf(file, inputOf(file), overrides, ranges);
  const [lowest] = ends;
  const isOpenEnded = listOption(args, "vary").length === 0;
  // An open search seldom runs its lowest load, which may need a finer scale. If it does, that run gets its own.
  const skipsLowest = isOpenEnded && architecture !== undefined && isLarge("run", [architecture]);
  const subject = subjectOf(opened, statedWindow(args), "capacity", {
    others: ends.slice(Number(skipsLowest)),
  });
  const { window } = subject;
  const isMix = ranges.length > 1;
  const usualRuns = usualRunsOf(ranges, scenario, window);
  const statedRuns = countOption(args, "runs", 10_000, RUNS_MIN);
  const runsMax = statedRuns ?? usualRuns;

  const mayChooseScale =
    architecture !== undefined && subject.statedK === undefined && isScaleOpen(architecture, source.tree);
  const setup: ExperimentSetup<Window> = {
    overrides,
    read: (all) => withRequired(opened.read(all), addedBudgets),
    window,
    seeds: seedsOf(textOption(args, "seed") ?? lowest.run.seed, runsMax),
    statedFlags: statedFlags(subject.stated),
    isScaleOpen: mayChooseScale,
    finestK: mayChooseScale ? finestAffordableScale(architecture, window) : undefined,
  };
  const isFull = flag(args, "full");
  const flags = [...setFlags(overrides), ...windowFlags(subject)];
  return {
    subject,
    folder,
    where,
    asJson: flag(args, "json"),
    lowest,
    ranges,
    isOpenEnded,
    mixes: isMix ? pricedMixes(file, ranges, setup) : undefined,
    addedBudgets,
    setup,
    usualRuns,
    terms: {
      limits: searchLimitsOf(withRequired(lowest, addedBudgets)),
      runsMax,
      spareRuns: statedRuns === undefined && architecture !== undefined && !isMix ? SPARE_RUNS : 0,
      flags,
      command:
        `${hongbao("capacity")} ${fileWord(file)} ${commandText([...flags, ...planFlags, ...(isFull ? ["--full"] : [])])}`.trimEnd(),
      plan,
      isFull,
    },
  };
}

/** The options, the sheet and the estimate all ask for the same few scenarios, and each reading delays the sheet. */
function readingOnce(opened: OpenedFile): OpenedFile {
  const known = new Map([[opened.overrides.join("\n"), opened.scenario]]);
  return { ...opened, read: (all) => known.getOrInsertComputed(all.join("\n"), () => opened.read(all)) };
}

/** The sizing sheet for the planned load, or else for today's; undefined for a lab. */
export function sheetOfSearch({ setup, terms, subject }: CapacitySearch): Sheet | undefined {
  const scenario = architectureOf(setup.read(setup.overrides));
  if (scenario === undefined) return undefined;
  const planned = setup.read(
    mergeOverrides(setup.overrides, overridesForPlan(scenario, terms.plan)),
  ) as Scenario;
  const today = subject.scenario as Scenario;
  return sheetOf(
    planned,
    windowOf(planned, setup.window),
    (planned.traffic.load ?? 1) / (today.traffic.load ?? 1),
  );
}

/**
 * A planned load has two uses. A search that varies the load ends with a capacity plan for it. A search that varies something else, such as
 * the number of servers, runs at that load.
 */
function rangesAndPlan(
  args: Arguments,
  { scenario, overrides, read }: OpenedFile,
): { ranges: Ranges; overrides: readonly string[]; plan: Plan; planFlags: string[] } {
  const planText = textOption(args, "plan");
  // A load on the command line replaces the file's plan, which would multiply it.
  const ignoresPlan = planText === undefined && overrides.some((override) => override.startsWith(`${LOAD}=`));
  const plan = ignoresPlan ? undefined : planOption(planText, scenario);
  const ranges = rangesOf(args, (more) => read([...overrides, ...more]), plan);

  const variesLoad = ranges.some(({ path }) => path === LOAD);
  if (plan === undefined || variesLoad)
    return { ranges, overrides, plan, planFlags: planText === undefined ? [] : ["--plan", planText] };
  const atPlannedLoad = mergeOverrides(overrides, overridesForPlan(scenario, plan));
  return { ranges, overrides: atPlannedLoad, plan: undefined, planFlags: [] };
}

function usualRunsOf(ranges: Ranges, scenario: AnyScenario, window: Window): number {
  if (ranges.length > 1) return MIX_RUNS;
  return ranges[0].path === LOAD ? RUNS + runsBeside(scenario, window) : RUNS;
}
