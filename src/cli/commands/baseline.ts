import { type Evaluator, type ReplicationOutcome, replicate } from "../../analysis/execute/replicate.ts";
import type { Baseline } from "../../result/compare/baseline.ts";
import { SEEDS_MAX, seedsOf } from "../../result/seeds.ts";
import { CHECK_FORMATS, deliverCheck, exitOfCheck } from "../check/deliver-check.ts";
import { noteUnjudgedGate } from "../check/unjudged-budgets.ts";
import {
  type Arguments,
  type Command,
  type Context,
  countOption,
  knownWord,
  oneValue,
  positional,
  QUIET,
  setOption,
  textOption,
} from "../command.ts";
import type { Runnable } from "../engine.ts";
import { EXIT, type ExitCode } from "../exit-code.ts";
import { outputFile } from "../files/paths.ts";
import { writeUserFiles } from "../files/user-files.ts";
import { InputError, runFailure } from "../input-error.ts";
import { atScale } from "../options/chosen-window.ts";
import { loadRunnable } from "../options/load-runnable.ts";
import { plannedRuns, printCost } from "../options/print-cost.ts";
import { targetsOf } from "../options/target-options.ts";
import { declareVerdicts, policyOf, VERDICT_OPTIONS } from "../options/verdict-options.ts";
import {
  printFinerScales,
  printOverloads,
  printPeriod,
  WINDOW_NAMES,
  WINDOW_OPTIONS,
} from "../options/window-options.ts";
import { runsAtATime, WORKERS } from "../options/workers-option.ts";
import { fileWord } from "../repeat-command.ts";
import { announcerFor, withRuns } from "../with-runs.ts";

const SEEDS = "5";
const SEEDS_MIN = 5;
const ACTIONS = ["write", "check"] as const;
/** Options that only one of the actions has. */
const ACTION_OPTIONS: Readonly<Record<(typeof ACTIONS)[number], readonly string[]>> = {
  write: ["out", "seeds"],
  check: ["baseline", ...VERDICT_OPTIONS],
};

export const baselineCommand: Command = {
  usage: "baseline <action> <file>",
  describe: "Store a scenario's metrics in a file, and later check how they changed",
  readsInput: true,
  inputs: ["file", "baseline"],
  declare: (parser) =>
    declareVerdicts(
      parser
        .positional("action", { type: "string", describe: "write or check" })
        .positional("file", { type: "string", describe: "Scenario file (YAML)" })
        .option("set", setOption("the scenario"))
        .options(WINDOW_OPTIONS)
        .option("out", oneValue("write: file to write; commit it [default: baseline.json]"))
        .option("seeds", oneValue(`write: number of seeds [default: ${SEEDS}]`))
        .option("baseline", oneValue("check: baseline file to compare with [default: baseline.json]"))
        .option("workers", WORKERS),
      (text) => `check: ${text.charAt(0).toLowerCase()}${text.slice(1)}`,
    )
      .option("quiet", QUIET)
      .example(
        "$0 baseline write sale.yaml --out sale.baseline.json",
        "store the metrics; then commit the file",
      )
      .example("$0 baseline check sale.yaml --baseline sale.baseline.json", "in CI"),
  execute,
};

async function execute(args: Arguments, context: Context): Promise<ExitCode> {
  const action = knownWord("baseline", positional(args, "action"), ACTIONS);
  const other = action === "write" ? "check" : "write";
  const idle = ACTION_OPTIONS[other].find((name) => args[name] !== undefined);
  if (idle !== undefined) throw new InputError(`--${idle}: this option is for hongbao baseline ${other}`);
  return action === "write" ? write(args, context) : check(args, context);
}

async function write(args: Arguments, context: Context): Promise<ExitCode> {
  const { terminal } = context;
  const file = positional(args, "file");
  const target = outputFile(textOption(args, "out") ?? "./", "baseline.json");
  const seeds = countOption("seeds", textOption(args, "seeds") ?? SEEDS, SEEDS_MAX, SEEDS_MIN);
  const scenario = await loadRunnable(file, args, context, "chosenOrFineEnough");
  await context.files.prepare({ files: [target] });
  const { drainOf, refuseOtherScenario } = await import("../baseline/read-baseline.ts");
  if (!context.files.isNamed(target)) await refuseOtherScenario(target, scenario);
  const names = seedsOf(scenario.scenario.run.seed, seeds);
  const { replications, interrupted, error, blame, k } = await runSeeds(scenario, names, args, context);
  if (error !== null) throw runFailure(`${file}: ${error}`, blame);
  if (interrupted) {
    await terminal.stderr.write("Interrupted: no baseline was written, because not all seeds were run\n");
    return EXIT.interrupted;
  }
  const cut = replications.find(({ complete }) => !complete);
  if (cut !== undefined) {
    const why = cut.incompleteBecause.join("; ");
    await terminal.stderr.write(
      `No baseline was written: the run of seed ${cut.seed} was cut short: ${why}\n`,
    );
    return EXIT.undecided;
  }
  const { baselineFigures } = await import("../../analysis/check/baseline/measure.ts");
  const { BASELINE_FORMAT, BASELINE_VERSION, decodeBaseline, encodeBaseline } = await import(
    "../../result/compare/baseline.ts"
  );
  const { engineVersion } = await import("../../result/engine-version.ts");
  const figures = baselineFigures(replications);
  const text = encodeBaseline({
    format: BASELINE_FORMAT,
    version: BASELINE_VERSION,
    engine: { name: "hongbao", version: engineVersion() },
    scenario: {
      name: scenario.scenario.name,
      file: fileWord(file),
      sha256: scenario.sha256,
      simulation: scenario.simulation,
      ...drainOf(scenario),
    },
    ...(scenario.isScaleChosen
      ? { ...writtenWindow({ ...args, scale: `1/${k}` }), isScaleChosen: true }
      : writtenWindow(args)),
    seeds: names,
    figures,
  });
  await writeUserFiles([{ path: target, text }], ({ text: written }) => decodeBaseline(written));
  await printOverloads(scenario, terminal.stderr);
  await terminal.stderr.write(`Wrote ${target}: ${figures.length} metrics from ${names.length} runs\n`);
  return EXIT.ok;
}

/** The --scale, --from and --to that `check` will reuse, as typed; empty if none was given. */
function writtenWindow(args: Arguments): Pick<Baseline, "window"> {
  const given = WINDOW_NAMES.filter((name) => args[name] !== undefined);
  return given.length === 0
    ? {}
    : { window: Object.fromEntries(given.map((name) => [name, textOption(args, name)])) };
}

async function check(args: Arguments, context: Context): Promise<ExitCode> {
  const { terminal } = context;
  const file = positional(args, "file");
  const source = textOption(args, "baseline") ?? "baseline.json";
  context.files.addInputs([source]);
  const policy = policyOf(args);
  const targets = targetsOf("baseline", args, CHECK_FORMATS);
  const { isOfOtherVersion, readBaseline, refuseOtherDrain, refuseOtherSimulation, renewalOf, withWindow } =
    await import("../baseline/read-baseline.ts");
  const baseline = await readBaseline(source);
  const scenario = await loadRunnable(
    file,
    withWindow(source, baseline, args),
    context,
    // A stricter budget may need a finer scale, but a baseline keeps the scale that was chosen for it.
    baseline.isScaleChosen ? "asGiven" : "fineEnough",
  );
  const isSameVersion = !isOfOtherVersion(baseline);
  if (isSameVersion) refuseOtherSimulation(source, baseline, scenario);
  const { hasIncrease, judgeIncreases } = await import("../../analysis/check/baseline/judge-increases.ts");
  if (!scenario.limits.some(hasIncrease))
    throw new InputError(
      `${file}: no budget has a maxIncrease or maxDecrease, so there is nothing to check: add one`,
    );
  await context.files.prepare({ targets });
  const ran = await runSeeds(scenario, baseline.seeds, args, context);
  // Each seed is compared with its own figures in the baseline, so a verdict needs all of them.
  const whole = ran.error === null && !ran.interrupted;
  const { baselineFigures, differingFigures } = await import("../../analysis/check/baseline/measure.ts");
  const { both, differing } = differingFigures(
    baseline.figures,
    whole ? baselineFigures(ran.replications) : [],
  );
  if (isSameVersion && differing.length > 0) refuseOtherDrain(source, baseline, scenario);
  const { acrossVersions, sinceBaseline } = await import("../../analysis/check/baseline/since-baseline.ts");
  const judged = whole
    ? judgeIncreases(scenario.limits, ran.replications, sinceBaseline(baseline, ran.replications))
    : [];
  const verdicts = isSameVersion ? judged : judged.map((verdict) => acrossVersions(verdict, baseline));
  const { checkedScenario, reportOf } = await import("../check/check-scenarios.ts");
  const report = reportOf([checkedScenario(scenario, ran, verdicts, policy)], [baseline.seeds.length]);
  await deliverCheck(report, targets, args, context);
  const cause = isSameVersion
    ? "although scenario, seeds and minor version are the same: hongbao's code has changed"
    : `which hongbao ${baseline.engine.version} wrote`;
  if (whole) await terminal.stderr.write(`${identityText(differing.length, both, source, cause)}\n`);
  if (!isSameVersion && verdicts.some(({ verdict }) => verdict !== "pass"))
    await terminal.stderr.write(`To regenerate the baseline:\n${renewalOf(source, baseline, scenario)}\n`);
  return exitOfCheck(report, policy, ran.interrupted);
}

function identityText(differing: number, figures: number, source: string, cause: string): string {
  if (differing === 0) return `All ${figures} metrics are identical to those in ${source}`;
  return `${differing} of ${figures} metrics differ from ${source}, ${cause}`;
}

/** Runs a scenario once under each seed, and returns the runs with their scale. */
async function runSeeds(
  runnable: Runnable,
  seeds: readonly string[],
  args: Arguments,
  context: Context,
): Promise<ReplicationOutcome & { k: number | undefined }> {
  await noteUnjudgedGate(runnable, context.terminal);
  await printFinerScales([runnable], context.terminal);
  await printPeriod(runnable, args, context.terminal);
  await printCost(runnable.file, plannedRuns(runnable, seeds.length), { args, terminal: context.terminal });
  const workers = runsAtATime(textOption(args, "workers"));
  return withRuns(args, context, workers, async (runs) => {
    const { executor, signal } = runs;
    const runOnce = async ({ scenario, window }: Runnable) => {
      const ran = await replicate({ scenario, ...window }, () => seeds, oneLook(seeds.length), executor, {
        signal,
      });
      return { ...ran, k: window.k, verdicts: [], isCutShort: ran.interrupted || ran.error !== null };
    };
    if (!runnable.isScaleChosen) return runOnce(runnable);
    const { runsThatCount } = await import("../../analysis/whole-check/chosen-scale-runs.ts");
    const announcer = announcerFor(runnable.file, runs);
    return (await runsThatCount(runnable, (k) => runOnce(atScale(runnable, k)), announcer)).found;
  });
}

function oneLook(seeds: number): Evaluator {
  let isTaken = false;
  return {
    get wanted() {
      return isTaken ? undefined : seeds;
    },
    see: () => {
      isTaken = true;
    },
  };
}
