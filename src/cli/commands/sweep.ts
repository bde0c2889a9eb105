import { buildVersion } from "../../analysis/execute/build-version.ts";
import { finish, type Job } from "../../analysis/execute/finish.ts";
import { overridesOf } from "../../analysis/search/overrides.ts";
import { makePlan, type PlannedSweep } from "../../analysis/sweep/make-plan.ts";
import { runOf, tabulate } from "../../analysis/sweep/tabulate.ts";
import { seedsOf } from "../../result/seeds.ts";
import type { SweepRun } from "../../result/sweep/sweep-result.ts";
import type { ScenarioInput } from "../../scenario/load.ts";
import {
  type Arguments,
  type Context,
  countOption,
  flag,
  listOption,
  positional,
  textOption,
} from "../command.ts";
import { SEEDS } from "../defaults.ts";
import { EXIT, type ExitCode } from "../exit-code.ts";
import type { FolderStore } from "../files/run-store.ts";
import { InputError } from "../input-error.ts";
import { whereOption } from "../options/open-executor.ts";
import { folderOption } from "../options/target-options.ts";
import { refuseSetByOption, statedWindow } from "../options/window-options.ts";
import { plannedRuns, printCost, printPeriod, printScales } from "../print-notes.ts";
import { flagsOf, openFile, type Subject, subjectOf } from "../subject.ts";
import { deliverSweep, prepareSweep, printFailedRuns } from "../sweep/deliver-sweep.ts";
import { loadPoints } from "../sweep/load-points.ts";
import { designPoints, varyOptions } from "../sweep/vary-option.ts";
import { type RunsContext, withRuns } from "../with-runs.ts";

export async function execute(args: Arguments, context: Context): Promise<ExitCode> {
  const { terminal, inputOf } = context;
  const file = positional(args, "file");
  const folder = folderOption(args, file, "sweep");
  const shard = shardOption(textOption(args, "shard"));
  const where = whereOption(args, terminal.env);
  const { first, ...planned } = plan(inputOf(file), args);
  const store = await prepareSweep(planned.plan, folder, context);

  await printScales([first], context);
  await printPeriod(first, context);
  const jobs = shardOf(planned.jobs, shard);
  const ofJobs = jobs.flatMap(({ task }) =>
    plannedRuns({ scenario: task.scenario, window: first.window }, 1),
  );
  await printCost(file, ofJobs, context);
  const stopped = await withRuns(context, where, (runs) => perform(jobs, store, runs, terminal));
  if (stopped) return EXIT.interrupted;
  if (shard !== undefined) return endPart(jobs, shard, store, terminal);
  return deliverSweep(await tabulate(planned.plan, (job) => store.read(job)), folder, terminal);
}

/** Prints the end of a part of a sweep. Returns the exit code, which depends on failed runs as for a whole sweep. */
async function endPart(
  jobs: PlannedSweep["jobs"],
  { index, of }: Shard,
  store: FolderStore,
  { stdout, stderr }: Context["terminal"],
): Promise<ExitCode> {
  const runs: SweepRun[] = [];
  for (const { key, task } of jobs) runs.push(runOf(task.seed, key, await store.read(key)));
  await stdout.write(`Part ${index} of ${of} is done. When all are, join them with hongbao merge\n`);
  await printFailedRuns(runs, "the runs.csv that it writes", stderr);
  return runs.every(({ status }) => status === "done") ? EXIT.ok : EXIT.undecided;
}

/** All runs, and the first point with the period and scale of all. */
function plan(input: ScenarioInput, args: Arguments): PlannedSweep & { first: Subject } {
  const axes = varyOptions(args);
  const paths = axes.map(({ path }) => path);
  const stated = statedWindow(args);
  for (const path of paths) {
    if (path === "run.seed")
      throw new InputError("--vary run.seed: use --seeds instead, which runs each point with the same seeds");
    refuseSetByOption(path, stated);
  }
  const overrides = listOption(args, "set");
  const seeds = countOption(args, "seeds", 10_000) ?? SEEDS;
  const seed = textOption(args, "seed");
  const points = loadPoints(input, overrides, axes, designPoints(args, axes, seed ?? "sweep"));
  if (points[0] === undefined) throw new InputError("--vary: there are no values to try");

  const opened = openFile(input, [...overrides, ...overridesOf(paths, points[0].values)]);
  const first = subjectOf(opened, stated, "sweep", {
    others: points.map(({ scenario }) => scenario),
    isVaried: paths.includes("run.scale") || paths.includes("run"),
  });
  const planned = makePlan({
    version: buildVersion(),
    seeds: seedsOf(seed ?? first.scenario.run.seed, seeds),
    axes: paths,
    points,
    flags: flagsOf({ ...first, overrides }),
    window: first.window,
    withResult: flag(args, "results"),
  });
  return { ...planned, first };
}

/** Executes the runs that are not stored yet. Returns whether it was interrupted. */
async function perform(
  jobs: readonly Job[],
  store: FolderStore,
  { executor, signal, endProgress }: RunsContext,
  { stderr }: Context["terminal"],
): Promise<boolean> {
  let kept = 0;
  const counting = {
    has: async (job: Job) => {
      const isStored = await store.has(job);
      if (isStored) kept++;
      return isStored;
    },
    keep: async (...run: Parameters<FolderStore["keep"]>) => {
      await store.keep(...run);
      kept++;
    },
  };
  try {
    const { before } = await finish(jobs, counting, executor, signal);
    endProgress();
    if (before > 0) await stderr.write(`${before} of ${jobs.length} runs were already done\n`);
    if (!signal.aborted) return false;
    await stderr.write(progressText(kept, jobs.length));
    return true;
  } catch (error) {
    if (error instanceof InputError)
      throw new InputError(`${error.message}\n${progressText(kept, jobs.length).trimEnd()}`);
    throw error;
  }
}

function progressText(kept: number, total: number): string {
  return `${kept} of ${total} runs are done and stored: repeat the command to continue\n`;
}

/** The part of a sweep to run: number `index` of `of` parts. */
interface Shard {
  index: number;
  of: number;
}

/** `--shard 2/8`: the second of eight parts. */
function shardOption(text: string | undefined): Shard | undefined {
  if (text === undefined) return undefined;
  const [, i = "", n = ""] = /^(\d{1,6})\/(\d{1,6})$/.exec(text) ?? [];
  const index = Number(i);
  const of = Number(n);
  if (index >= 1 && index <= of) return { index, of };
  throw new InputError(`--shard: found "${text}", expected i/n with i from 1 to n, such as 2/8`);
}

/** Every n-th run, so that slow points are spread over all parts. */
function shardOf<T>(all: readonly T[], shard: Shard | undefined): T[] {
  return all.filter((_, i) => shard === undefined || i % shard.of === shard.index - 1);
}
