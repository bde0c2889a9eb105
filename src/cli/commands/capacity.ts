import { join } from "node:path";
import type { PricedMixes } from "../../analysis/capacity/mix/find-mix.ts";
import type { SearchContext } from "../../analysis/capacity/trying.ts";
import { buildVersion } from "../../analysis/execute/build-version.ts";
import type { Window } from "../../analysis/execute/task.ts";
import type { ExperimentSetup } from "../../analysis/search/base-run.ts";
import { overridesOf } from "../../analysis/search/overrides.ts";
import { ambiguityOf } from "../../result/capacity/ambiguity.ts";
import { LOAD } from "../../result/capacity/axis.ts";
import type { CapacityResult } from "../../result/capacity/capacity-result.ts";
import type { MixResult } from "../../result/capacity/mix-result.ts";
import { durationText } from "../../result/number-text.ts";
import { mergeOverrides } from "../../result/override-path.ts";
import { seedsOf } from "../../result/seeds.ts";
import { commandText, hongbao } from "../../result/text/command-text.ts";
import { architectureOf } from "../../scenario/by-kind.ts";
import type { ScenarioInput } from "../../scenario/load.ts";
import type { AnyScenario } from "../../scenario/scenario.ts";
import { noteUnjudgedGoals } from "../check/unjudged-budgets.ts";
import {
  type Arguments,
  type Command,
  type Context,
  countOption,
  flag,
  listOption,
  manyValues,
  oneValue,
  positional,
  QUIET,
  setOption,
  textOption,
} from "../command.ts";
import { EXIT, type ExitCode } from "../exit-code.ts";
import { FolderStore } from "../files/run-store.ts";
import { scenarioReader } from "../files/scenario-reader.ts";
import { nameOf } from "../files/standard-input.ts";
import { InputError } from "../input-error.ts";
import { WHERE_OPTIONS, whereOption } from "../options/open-executor.ts";
import { printNotes } from "../options/print-notes.ts";
import {
  printFinerScales,
  printPeriod,
  refuseSetByOption,
  WINDOW_OPTIONS,
  windowOptions,
} from "../options/window-options.ts";
import { fileWord } from "../repeat-command.ts";
import type { Delivery } from "../sweep/deliver-search.ts";
import { SO_FAR_FILE, SoFarFile } from "../sweep/so-far-file.ts";
import type { VariedKey } from "../sweep/vary-option.ts";
import { withSearch } from "../with-runs.ts";

/** Maximum number of runs to search one range. */
const RUNS = 39;
/** Maximum number of runs to search a mix of several ranges. */
const MIX_RUNS = 100;
/** Number of further runs for a small system, unless the command limits them. */
const SPARE_RUNS = 120;

export const capacityCommand: Command = {
  usage: "capacity <file>",
  describe: "Find the largest load, or the fewest servers, at which all budgets are met",
  readsInput: true,
  inputs: ["file"],
  declare: (parser) =>
    parser
      .positional("file", { type: "string", describe: "Scenario or lab file (YAML) with budgets" })
      .option(
        "vary",
        manyValues(
          "Range to search: path=lowest..highest, such as sets.count=24..96; repeat it to find the cheapest mix [default: traffic.load from the file's own on, until a budget is missed]",
        ),
      )
      .option("set", setOption("all runs"))
      .option(
        "plan",
        oneValue(
          "Traffic to make a capacity plan for: 1.5 (times today's), or 120k/s (in the busiest second) [default: the scenario's plan]",
        ),
      )
      .options(WINDOW_OPTIONS)
      .option(
        "runs",
        oneValue(
          `Maximum number of runs, at least 10, not counting those for a capacity plan. If the runs of a plan are long, its other options get at least this many [default: ${RUNS}, more for a load or if runs are short; for a mix ${MIX_RUNS}]`,
        ),
      )
      .option("seed", oneValue("First seed; the others derive from it"))
      .option(
        "out",
        oneValue(
          "Folder for the results; finished runs in it are reused [default: reports/<name of the file>-capacity]",
        ),
      )
      .options(WHERE_OPTIONS)
      .option("json", { type: "boolean", describe: "Print the result as JSON instead of text" })
      .option("quiet", QUIET)
      .example("$0 capacity scenarios/gala-peak.yaml", "what is the largest peak that it handles?")
      .example("$0 capacity scenarios/gala-peak.yaml --from 22:30 --to 22:31", "simulate only one minute")
      .example(
        "$0 capacity scenarios/campus-loss.yaml --vary sets.count=30..90",
        "how many sets does it need?",
      )
      .example(
        "$0 capacity scenarios/ticket-sale.yaml --vary access.servers=20..80 --vary sets.count=6..24",
        "which mix of sizes is the cheapest?",
      ),
  execute,
};

async function execute(args: Arguments, context: Context): Promise<ExitCode> {
  const { terminal, inputOf } = context;
  const file = positional(args, "file");
  const input = inputOf(file);
  const read = await scenarioReader(input);
  const ownOverrides = listOption(args, "set");
  const { scenario, source } = read(ownOverrides);
  const planned = textOption(args, "plan");
  // A load on the command line replaces the file's plan, which would multiply it.
  const hasOwnLoad = planned === undefined && ownOverrides.some((set) => set.startsWith(`${LOAD}=`));
  const plannedLoad = hasOwnLoad ? undefined : await planOption(planned, scenario);
  const ranges = await rangesOf(args, (more) => read([...ownOverrides, ...more]).scenario, plannedLoad);
  const isForPlan = plannedLoad !== undefined && ranges.every(({ path }) => path !== LOAD);
  const { overridesForPlan } = await import("../../analysis/capacity/load-range.ts");
  const overrides = isForPlan
    ? mergeOverrides(ownOverrides, overridesForPlan(scenario, plannedLoad))
    : ownOverrides;
  const plan = isForPlan ? undefined : plannedLoad;
  const isOpen = listOption(args, "vary").length === 0;
  const { RUNS_MIN } = await import("../../analysis/capacity/search.ts");
  const folder = textOption(args, "out") ?? join("reports", `${nameOf(file)}-capacity`);
  const where = whereOption(args, terminal.env);
  const { goalsForQueues, withRequired } = await import("../../analysis/experiment/budgets.ts");
  const architecture = architectureOf(scenario);
  const hasPlan = plan !== undefined && architecture !== undefined;
  const added = architecture
    ? goalsForQueues(
        architecture,
        ranges.map(({ path }) => path),
      )
    : [];
  const ends = await endsOf(file, input, overrides, ranges);
  const [first] = ends;
  const { searchedWindow } = await import("../sweep/searched-window.ts");
  const judged = searchedWindow(file, args, scenario, ends);
  const { window, flags: windowFlags } = judged;
  const { runsBeside } = await import("../../analysis/capacity/find-load.ts");
  const usualRuns =
    ranges.length > 1 ? MIX_RUNS : RUNS + (ranges[0].path === LOAD ? runsBeside(scenario, window) : 0);
  const runsMax = countOption("runs", textOption(args, "runs") ?? String(usualRuns), 10_000, RUNS_MIN);
  const flags = [...overrides.flatMap((set) => ["--set", set]), ...windowFlags];
  const hasSpareRuns =
    textOption(args, "runs") === undefined && architecture !== undefined && ranges.length === 1;
  const { isScaleOpen } = await import("../../scenario/scale/chosen-scale.ts");
  const { finestScaleOfSearch } = await import("../../scenario/scale/scale-notes.ts");
  const isOpenScale =
    architecture !== undefined &&
    textOption(args, "scale") === undefined &&
    isScaleOpen(architecture, source.tree);
  const setup: ExperimentSetup<Window> = {
    overrides,
    read: (all) => withRequired(read(all).scenario, added),
    window,
    seeds: seedsOf(textOption(args, "seed") ?? first.run.seed, runsMax),
    statedFlags: windowOptions(args, scenario).flags,
    isScaleOpen: isOpenScale,
    finestK: isOpenScale ? finestScaleOfSearch(architecture, window) : undefined,
  };
  const mixes = ranges.length > 1 ? await pricedMixes(file, ranges, setup) : undefined;
  const store = new FolderStore(join(folder, "runs"));
  await context.files.prepare({
    folder: {
      path: folder,
      names: [mixes === undefined ? "capacity.json" : "mix.json", "report.html", SO_FAR_FILE],
      hasTables: true,
    },
  });
  await store.prepare();
  await printFinerScales([judged], terminal);
  await printPeriod({ file, scenario, window }, args, terminal);
  const { printSearchCost } = await import("../sweep/search-cost.ts");
  await printSearchCost(file, setup, { runs: Math.min(runsMax, usualRuns), plan }, { args, terminal });
  await noteUnjudgedGoals(scenario, terminal);
  if (!flag(args, "quiet"))
    await terminal.stderr.write(
      hasPlan
        ? `A capacity plan often takes 100 to 300 runs${hasSpareRuns ? "" : "; --runs limits only the search for today's limit"}\n`
        : `Up to ${runsMax} runs${hasSpareRuns ? ", and more if they are short or test a failure" : ""}\n`,
    );
  const { notesOn } = await import("../../scenario/notes/notes.ts");
  const warnings = notesOn(first, undefined, "check");
  await printNotes({ file, warnings, readingNotes: notesOn(scenario, source, "count") }, args, terminal);
  for (const { id, max = 0 } of added)
    await terminal.stderr.write(
      `No budget covers the varied queue, so budget “${id}” was added: no message may wait longer than ${durationText(max)}\n`,
    );

  return withSearch(file, args, context, where, async (runs) => {
    const { executor, signal, endProgress, onFinding, beginStages } = runs;
    const soFar = new SoFarFile(folder, terminal, flag(args, "quiet") ? undefined : endProgress);
    await soFar.remove();
    const listeners = {
      onFinding,
      onStages: (names: readonly string[]) => beginStages(names.map((name) => ({ name }))),
      onSoFar: soFar.update,
      onRun: soFar.update,
    };
    const { Trials } = await import("../../analysis/search/trials.ts");
    const { searchLimitsOf } = await import("../../analysis/experiment/left-to-gate.ts");
    const found = await find(ranges, isOpen, mixes, {
      trials: new Trials(setup, { version: buildVersion(), store, executor, signal, ...listeners }),
      limits: searchLimitsOf(withRequired(first, added)),
      runsMax,
      spareRuns: hasSpareRuns ? SPARE_RUNS : 0,
      flags,
      command:
        `${hongbao("capacity")} ${fileWord(file)} ${commandText([...flags, ...(planned === undefined || isForPlan ? [] : ["--plan", planned])])}`.trimEnd(),
      plan,
    }).catch(async (error) => {
      endProgress();
      await soFar.interrupted();
      throw error;
    });
    endProgress();
    const { ScenarioWriter } = await import("../files/scenario-writer.ts");
    const scenarios = new ScenarioWriter({ kind: "capacity", file, overrides, folder }, context);
    await found.deliver({ folder, asJson: flag(args, "json"), terminal, scenarios });
    await soFar.remove();
    return found.exitCode;
  });
}

interface SearchOutcome {
  readonly exitCode: ExitCode;
  deliver(delivery: Delivery): Promise<void>;
}

/**
 * The cheapest of several mixes, or the limit of one range.
 *
 * @param isOpen whether the search may leave the range, because the command names none
 */
async function find(
  ranges: Ranges,
  isOpen: boolean,
  mixes: PricedMixes | undefined,
  searching: SearchContext,
): Promise<SearchOutcome> {
  const { notesOnScale } = await import("../../scenario/scale/scale-notes.ts");
  const { deliverCapacity, deliverMix } = await import("../sweep/deliver-search.ts");
  const { atMostWork, inWholeWorkRange } = await import("../../analysis/capacity/most-work.ts");
  const { inputDoubt } = await import("../../analysis/capacity/input-doubt.ts");
  const hardest = atMostWork(searching);
  const { trials } = searching;
  const { k } = trials.setup.window;
  const scenarioAt = (values: readonly string[]) => trials.scenarioAt(overridesAt(ranges, values));
  const { failures } = architectureOf(trials.scenarioAt([])) ?? {};
  const doubt = inputDoubt(trials.scenarioAt([]));
  const untested =
    ranges[0].path !== LOAD && failures?.survive.length ? { isSurvivalUntested: true as const } : {};
  if (mixes !== undefined) {
    const { findMix } = await import("../../analysis/capacity/mix/find-mix.ts");
    const searched = { ...(await findMix(mixes, hardest)), ...doubt };
    const answer = searched.mixes.at(searched.proven?.mix ?? searched.cheapest ?? -1);
    const found = answer
      ? await inWholeWorkRange(searched, searching, [overridesAt(ranges, answer.values)])
      : searched;
    const notes = [...found.notes, ...notesOnScale(scenarioAt(ranges.map(({ ends: [low] }) => low)), k)];
    return {
      exitCode: exitOf(found),
      deliver: (delivery) => deliverMix({ ...found, ...untested, notes }, delivery),
    };
  }
  const [{ path, range, ends }] = ranges;
  const { findLimit } = await import("../../analysis/capacity/find-limit.ts");
  const { withOrder } = await import("../../analysis/capacity/order/with-order.ts");
  const { findLoad } = await import("../../analysis/capacity/find-load.ts");
  // A range between whole numbers includes fractions if the scenario accepts them: 1..3 times the load does, 1..3 servers do not.
  const hasFractions =
    range.step === undefined && trials.isValid(overridesAt(ranges, [String(range.low + 0.5)]));
  const within = hasFractions ? { ...range, whole: false } : range;
  const searchLimit = async (counted: SearchContext) => {
    const searched = await (path === LOAD
      ? findLoad(isOpen ? undefined : within, atMostWork(counted))
      : findLimit(path, within, atMostWork(counted)));
    const best = searched.proven === null ? [searched.to, searched.from] : [searched.proven.at];
    return inWholeWorkRange(
      { ...searched, ...doubt },
      counted,
      best.map(({ text }) => overridesAt(ranges, [text])),
    );
  };
  const found = await withOrder(searchLimit, searching);
  const onScale = notesOnScale(scenarioAt([found.limit?.at.text ?? ends[0]]), k);
  const notes = [
    ...found.notes,
    ...onScale.map((note) => (found.order ? `at today's limit, ${note}` : note)),
  ];
  const { runAtLimit } = await import("../../analysis/capacity/run-at-limit.ts");
  const run = await runAtLimit(found, hardest);
  return {
    exitCode: exitOf(found),
    deliver: (delivery) => deliverCapacity({ ...found, ...untested, notes }, run, delivery),
  };
}

type Plan = SearchContext["plan"];

/** `--plan 1.5` or `--plan 120k/s`; default the scenario's own. */
async function planOption(text: string | undefined, scenario: AnyScenario): Promise<Plan> {
  const { PLAN_EXPECTED, plannedLoad } = await import("../../scenario/parts/plan.ts");
  const wanted = text ?? architectureOf(scenario)?.plan;
  const plan = wanted === undefined ? undefined : plannedLoad(wanted);
  if (wanted !== undefined && plan === undefined)
    throw new InputError(`--plan: found "${wanted}", expected ${PLAN_EXPECTED}`);
  return plan;
}

/** The ranges of --vary; by default one, of the load. */
async function rangesOf(args: Arguments, read: ExperimentSetup["read"], plan: Plan): Promise<Ranges> {
  const { searchedOptions } = await import("../sweep/vary-option.ts");
  const vary = listOption(args, "vary");
  if (vary.length === 0 && listOption(args, "set").some((set) => set.startsWith(`${LOAD}=`)))
    throw new InputError(`--set: this command varies ${LOAD} itself. To test one load, use --plan`);
  const ranges = searchedOptions(vary.length > 0 ? vary : [await usualVary(read, plan)]);
  for (const { path } of ranges) refuseSetByOption(path, args);
  return ranges;
}

async function usualVary(read: ExperimentSetup["read"], plan: Plan): Promise<string> {
  const { usualRange } = await import("../../analysis/capacity/load-range.ts");
  const range = usualRange(read, plan);
  return `${LOAD}=${range.text(range.low)}..${range.text(range.high)}`;
}

type Ranges = readonly [VariedKey, ...VariedKey[]];

const overridesAt = (ranges: Ranges, values: readonly string[]): string[] =>
  overridesOf(
    ranges.map(({ path }) => path),
    values,
  );

/** The scenario at all ends of the ranges: they are read and checked before anything runs. */
async function endsOf(
  file: string,
  input: ScenarioInput,
  overrides: readonly string[],
  ranges: Ranges,
): Promise<[AnyScenario, ...AnyScenario[]]> {
  const { loadPoints } = await import("../sweep/load-points.ts");
  const axes = ranges.map(({ axis }) => axis);
  const corners = ranges.reduce<string[][]>(
    (all, { ends }) => all.flatMap((values) => ends.map((end) => [...values, end])),
    [[]],
  );
  const [low, ...higher] = await loadPoints(input, overrides, axes, corners);
  if (low === undefined)
    throw new InputError(`--vary: ${ranges.map(({ path }) => path).join(", ")} has no values`);
  const { isRequired, withRequired } = await import("../../analysis/experiment/budgets.ts");
  const first = withRequired(low.scenario);
  if (!isRequired(first))
    throw new InputError(
      `${file}: it has no budget to search by: add one with max or min, and severity error`,
    );
  return [first, ...higher.map(({ scenario }) => withRequired(scenario))];
}

/** All mixes of several ranges, and the cost of each. @throws InputError if a varied key has no price. */
async function pricedMixes(
  file: string,
  ranges: Ranges,
  { overrides, read }: ExperimentSetup<Window>,
): Promise<PricedMixes> {
  const { costsOf, Grid } = await import("../../analysis/capacity/mix/grid.ts");
  const { billOf } = await import("../../scenario/parameters/bill.ts");
  const grid = new Grid(ranges);
  const { top } = grid;
  const billAt = (x: number) => billOf(read([...overrides, ...overridesAt(ranges, grid.texts(x))]));
  const unit = billAt(top)?.unit;
  if (unit === undefined)
    throw new InputError(
      `${file}: it has no prices, so no mix is the cheapest. Add prices, such as --set "costs.set=4k EUR/month", in a lab --set "stations.ID.price=9 EUR/h", or give only one --vary`,
    );
  const costs = costsOf(grid, (x) => billAt(x)?.total ?? 0);
  const free = ranges.filter((_, axis) => costs[grid.at(grid.placesOf(top).with(axis, 0))] === costs[top]);
  if (free.length > 0)
    throw new InputError(
      free
        .map(
          ({ path }) =>
            `--vary: ${path} has no price in the scenario: add one, or vary a component that has one`,
        )
        .join("\n"),
    );
  return { grid, costs, unit };
}

/** The search is undecided if its input is ambiguous, if the range contains no limit, or if no run near the limit gave a proof. */
function exitOf(found: CapacityResult | (MixResult & { system?: undefined; isLeast?: undefined })): ExitCode {
  const { status, proven, system, isLeast, workRangeDoubt } = found;
  if (ambiguityOf(found) !== undefined) return EXIT.undecided;
  if ((status === "none holds" && workRangeDoubt === undefined) || system?.withoutFaults !== undefined)
    return EXIT.budgetFailed;
  return (status === "found" || isLeast === true) && proven !== null ? EXIT.ok : EXIT.undecided;
}
