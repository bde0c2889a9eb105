import { join } from "node:path";
import { buildVersion } from "../../analysis/execute/build-version.ts";
import type { Job } from "../../analysis/execute/finish.ts";
import type { PlannedSweep } from "../../analysis/sweep/make-plan.ts";
import { SWEEP_TABLE_FILES } from "../../result/csv/table-files.ts";
import { documentText } from "../../result/json/canonical-json.ts";
import { seedsOf } from "../../result/seeds.ts";
import type { SweepRun } from "../../result/sweep/sweep-result.ts";
import type { ScenarioInput } from "../../scenario/load.ts";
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
import type { Runnable } from "../engine.ts";
import { EXIT, type ExitCode } from "../exit-code.ts";
import { writeFiles } from "../files/output-folder.ts";
import { FolderStore } from "../files/run-store.ts";
import { nameOf } from "../files/standard-input.ts";
import { InputError } from "../input-error.ts";
import { WHERE_OPTIONS, whereOption } from "../options/open-executor.ts";
import { plannedRuns, printCost } from "../options/print-cost.ts";
import { printPeriod, refuseSetByOption, WINDOW_OPTIONS } from "../options/window-options.ts";
import { type RunsContext, withRuns } from "../with-runs.ts";

const SEEDS = "5";

export const sweepCommand: Command = {
  usage: "sweep <file>",
  describe: "Run a scenario with varied values, each with several seeds",
  readsInput: true,
  inputs: ["file"],
  declare: (parser) =>
    parser
      .positional("file", { type: "string", describe: "Scenario or lab file (YAML)" })
      .option(
        "vary",
        manyValues(
          "Values to try: path=30..60, path=30..60:10 (in steps) or path=40Gbps,100Gbps; repeatable",
        ),
      )
      .option("list", {
        type: "boolean",
        describe: "Combine the n-th values of all --vary options, instead of all values with each other",
      })
      .option("random", oneValue("Try this many random combinations of values in the ranges"))
      .option(
        "seeds",
        oneValue(`Number of runs (different seeds) for each combination of values [default: ${SEEDS}]`),
      )
      .option("seed", oneValue("First seed; the others derive from it"))
      .option("set", setOption("all runs"))
      .options(WINDOW_OPTIONS)
      .option(
        "out",
        oneValue(
          "Folder for the results; finished runs in it are reused [default: reports/<name of the file>-sweep]",
        ),
      )
      .option("shard", oneValue("Run only part i of n: i/n. hongbao merge joins the parts"))
      .options(WHERE_OPTIONS)
      .option("results", { type: "boolean", describe: "Also keep the result.json of each run" })
      .option("quiet", QUIET)
      .example(
        "$0 sweep scenarios/gala-peak.yaml --vary sets.count=30..60:6",
        "six sizes, with five seeds each",
      )
      .example("$0 sweep lab.yaml --vary stations.desk.servers=8,10,12 --seeds 20", "a lab")
      .example(
        "$0 sweep scenarios/gala-peak.yaml --vary sets.count=30..60 --shard 2/8 --out part-2",
        "the second of eight parts",
      ),
  execute,
};

async function execute(args: Arguments, context: Context): Promise<ExitCode> {
  const { terminal, inputOf } = context;
  const file = positional(args, "file");
  const folder = textOption(args, "out") ?? join("reports", `${nameOf(file)}-sweep`);
  const shard = shardOption(textOption(args, "shard"));
  const where = whereOption(args, terminal.env);
  const { coarse, first, ...planned } = await plan(inputOf(file), args);
  const store = new FolderStore(join(folder, "runs"));
  await context.files.prepare({
    folder: { path: folder, names: ["plan.json", "sweep.json", "report.html", ...SWEEP_TABLE_FILES] },
  });
  await store.prepare();
  await writeFiles(folder, [{ name: "plan.json", text: () => documentText(planned.plan) }]);

  if (coarse !== undefined) await terminal.stderr.write(`${file}: ${coarse}\n`);
  await printPeriod({ file, ...first }, args, terminal);
  const jobs = shardOf(planned.jobs, shard);
  const ofJobs = jobs.flatMap(({ task }) =>
    plannedRuns({ scenario: task.scenario, window: first.window }, 1),
  );
  await printCost(file, ofJobs, { args, terminal });
  const stopped = await withRuns(args, context, where, (runs) => perform(jobs, store, runs, terminal));
  if (stopped) return EXIT.interrupted;
  if (shard !== undefined) return endPart(jobs, shard, store, terminal);
  const { tabulate } = await import("../../analysis/sweep/tabulate.ts");
  const { deliverSweep } = await import("../sweep/deliver-sweep.ts");
  return deliverSweep(await tabulate(planned.plan, (job) => store.read(job)), folder, terminal);
}

/** Prints the end of a part of a sweep. Returns the exit code, which depends on failed runs as for a whole sweep. */
async function endPart(
  jobs: PlannedSweep["jobs"],
  { index, of }: Shard,
  store: FolderStore,
  { stdout, stderr }: Context["terminal"],
): Promise<ExitCode> {
  const { runOf } = await import("../../analysis/sweep/tabulate.ts");
  const { printFailedRuns } = await import("../sweep/deliver-sweep.ts");
  const runs: SweepRun[] = [];
  for (const { key, task } of jobs) runs.push(runOf(task.seed, key, await store.read(key)));
  await stdout.write(`Part ${index} of ${of} is done. When all are, join them with hongbao merge\n`);
  await printFailedRuns(runs, "the runs.csv that it writes", stderr);
  return runs.every(({ status }) => status === "done") ? EXIT.ok : EXIT.undecided;
}

/** All runs, the first point, and a note if the scale is too coarse for one of them. */
async function plan(
  input: ScenarioInput,
  args: Arguments,
): Promise<PlannedSweep & { coarse: string | undefined; first: Pick<Runnable, "scenario" | "window"> }> {
  const { makePlan } = await import("../../analysis/sweep/make-plan.ts");
  const { designPoints, varyOptions } = await import("../sweep/vary-option.ts");
  const { loadPoints } = await import("../sweep/load-points.ts");
  const axes = varyOptions(args);
  refuseFixed(axes, args);
  const overrides = listOption(args, "set");
  const seeds = countOption("seeds", textOption(args, "seeds") ?? SEEDS, 10_000);
  const points = await loadPoints(
    input,
    overrides,
    axes,
    designPoints(args, axes, textOption(args, "seed") ?? "sweep"),
  );
  const [first] = points;
  if (first === undefined) throw new InputError("--vary: there are no values to try");
  const { sweptWindow } = await import("../sweep/swept-window.ts");
  const { window, flags, coarse } = sweptWindow(
    args,
    first.scenario,
    points.map(({ scenario }) => scenario),
    axes,
  );
  const planned = makePlan({
    version: buildVersion(),
    seeds: seedsOf(textOption(args, "seed") ?? first.scenario.run.seed, seeds),
    axes: axes.map(({ path }) => path),
    points,
    flags: [...overrides.flatMap((set) => ["--set", set]), ...flags],
    window,
    withResult: flag(args, "results"),
  });
  return { ...planned, coarse, first: { scenario: first.scenario, window } };
}

function refuseFixed(axes: readonly { path: string }[], args: Arguments): void {
  for (const { path } of axes) {
    if (path === "run.seed")
      throw new InputError("--vary run.seed: use --seeds instead, which runs each point with the same seeds");
    refuseSetByOption(path, args);
  }
}

/** Executes the runs that are not stored yet. Returns whether it was interrupted. */
async function perform(
  jobs: readonly Job[],
  store: FolderStore,
  { executor, signal, endProgress }: RunsContext,
  { stderr }: Context["terminal"],
): Promise<boolean> {
  const { finish } = await import("../../analysis/execute/finish.ts");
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
