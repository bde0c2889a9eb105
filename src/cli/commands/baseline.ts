import { hasIncrease, judgeIncreases } from "../../analysis/check/baseline/judge-increases.ts";
import { baselineFigures, differingFigures } from "../../analysis/check/baseline/measure.ts";
import { acrossVersions, sinceBaseline } from "../../analysis/check/baseline/since-baseline.ts";
import { type ReplicationOutcome, replicate } from "../../analysis/execute/replicate.ts";
import {
  BASELINE_FORMAT,
  BASELINE_VERSION,
  decodeBaseline,
  encodeBaseline,
} from "../../result/compare/baseline.ts";
import { engineVersion } from "../../result/engine-version.ts";
import { SEEDS_MAX, seedsOf } from "../../result/seeds.ts";
import { simulationHash } from "../../result/simulation-hash.ts";
import { overloadsOf } from "../../run/settling/overload.ts";
import { limitsOf } from "../../scenario/budgets/limits-of.ts";
import { scenarioHash } from "../../scenario/write/canonical.ts";
import {
  drainOf,
  isOfOtherVersion,
  readBaseline,
  refuseOtherDrain,
  refuseOtherScenario,
  refuseOtherSimulation,
  renewalOf,
  writtenWindow,
} from "../baseline/read-baseline.ts";
import { reportOnChange } from "../check/check-scenarios.ts";
import { deliverCheck, exitOfCheck } from "../check/deliver-check.ts";
import {
  type Arguments,
  type Context,
  countOption,
  knownWord,
  listOption,
  positional,
  refuseOptions,
  textOption,
} from "../command.ts";
import { SEEDS } from "../defaults.ts";
import { EXIT, type ExitCode } from "../exit-code.ts";
import { outputFile } from "../files/paths.ts";
import { writeUserFiles } from "../files/user-files.ts";
import { InputError, runFailure } from "../input-error.ts";
import { CHECK_FORMATS } from "../options/target-options.ts";
import { verdictOptions } from "../options/verdict-options.ts";
import { statedWindow } from "../options/window-options.ts";
import { workersOption } from "../options/workers-option.ts";
import {
  noteUnjudgedGate,
  plannedRuns,
  printAbout,
  printCost,
  printPeriod,
  printScales,
} from "../print-notes.ts";
import { fileWord } from "../repeat-command.ts";
import { flagsOf, openFile, type Subject, subjectOf } from "../subject.ts";
import { withRuns } from "../with-runs.ts";

const SEEDS_MIN = 5;
const ACTIONS = ["write", "check"] as const;
/** Options that only one of the actions has. */
const ACTION_OPTIONS: Readonly<Record<(typeof ACTIONS)[number], readonly string[]>> = {
  write: ["out", "seeds"],
  check: ["baseline", "fail-on", "on-undecided", "json", ...CHECK_FORMATS, "github"],
};

export async function execute(args: Arguments, context: Context): Promise<ExitCode> {
  const action = knownWord("baseline", positional(args, "action"), ACTIONS);
  const other = action === "write" ? "check" : "write";
  refuseOptions(args, ACTION_OPTIONS[other], `this option is for hongbao baseline ${other}`);
  return action === "write" ? write(args, context) : check(args, context);
}

async function write(args: Arguments, context: Context): Promise<ExitCode> {
  const { terminal } = context;
  const file = positional(args, "file");
  const target = outputFile(textOption(args, "out") ?? "./", "baseline.json");
  const seeds = countOption(args, "seeds", SEEDS_MAX, SEEDS_MIN) ?? SEEDS;
  const workers = workersOption(args);
  const opened = openFile(context.inputOf(file), listOption(args, "set"));
  const subject = subjectOf(opened, statedWindow(args), "baselineWrite");
  const { scenario, stated, isScaleChosen } = subject;
  await context.files.prepare({ files: [target] });
  if (!context.files.isNamed(target)) await refuseOtherScenario(target, subject);
  const names = seedsOf(scenario.run.seed, seeds);
  const { replications, interrupted, error, blame, k } = await runSeeds(subject, names, workers, context);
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
  const figures = baselineFigures(replications);
  const window = isScaleChosen ? { scale: `1/${k}`, ...stated } : stated;
  const text = encodeBaseline({
    format: BASELINE_FORMAT,
    version: BASELINE_VERSION,
    engine: { name: "hongbao", version: engineVersion() },
    scenario: {
      name: scenario.name,
      file: fileWord(file),
      sha256: scenarioHash(scenario),
      simulation: simulationHash(scenario),
      ...drainOf(subject),
    },
    ...(Object.keys(window).length > 0 && { window }),
    ...(isScaleChosen && { isScaleChosen }),
    seeds: names,
    figures,
  });
  await writeUserFiles([{ path: target, text }], ({ text: written }) => decodeBaseline(written));
  await printAbout(file, overloadsOf(scenario), context);
  await terminal.stderr.write(`Wrote ${target}: ${figures.length} metrics from ${names.length} runs\n`);
  return EXIT.ok;
}

async function check(args: Arguments, context: Context): Promise<ExitCode> {
  const { terminal } = context;
  const file = positional(args, "file");
  const source = textOption(args, "baseline") ?? "baseline.json";
  context.files.addInputs([source]);
  const output = verdictOptions(args, context);
  const { policy, targets } = output;
  const workers = workersOption(args);
  const baseline = await readBaseline(source);
  const stated = writtenWindow(source, baseline, statedWindow(args));
  const opened = openFile(context.inputOf(file), listOption(args, "set"));
  const subject = subjectOf(opened, stated, baseline.isScaleChosen ? "chosenBaselineCheck" : "baselineCheck");
  const limits = limitsOf(subject.scenario);
  const isSameVersion = !isOfOtherVersion(baseline);
  refuseOtherSimulation(source, baseline, subject);
  if (!limits.some(hasIncrease))
    throw new InputError(
      `${file}: no budget has a maxIncrease or maxDecrease, so there is nothing to check: add one`,
    );
  await context.files.prepare({ targets });
  const ran = await runSeeds(subject, baseline.seeds, workers, context);
  // Each seed is compared with its own figures in the baseline, so a verdict needs all of them.
  const whole = ran.error === null && !ran.interrupted;
  const { both, differing } = differingFigures(
    baseline.figures,
    whole ? baselineFigures(ran.replications) : [],
  );
  if (isSameVersion && differing.length > 0) refuseOtherDrain(source, baseline, subject);
  const judged = whole
    ? judgeIncreases(limits, ran.replications, sinceBaseline(baseline, ran.replications))
    : [];
  const verdicts = isSameVersion ? judged : judged.map((verdict) => acrossVersions(verdict, baseline));
  const recorded = { ...subject, flags: flagsOf(subject) };
  const report = reportOnChange(recorded, ran, verdicts, policy, baseline.seeds.length);
  await deliverCheck(report, output, context);
  const cause = isSameVersion
    ? "although scenario, seeds and minor version are the same: hongbao's code has changed"
    : `which hongbao ${baseline.engine.version} wrote`;
  if (whole) await terminal.stderr.write(`${identityText(differing.length, both, source, cause)}\n`);
  if (!isSameVersion && verdicts.some(({ verdict }) => verdict !== "pass"))
    await terminal.stderr.write(`To regenerate the baseline:\n${renewalOf(source, baseline, subject)}\n`);
  return exitOfCheck(report, policy, ran.interrupted);
}

function identityText(differing: number, figures: number, source: string, cause: string): string {
  if (differing === 0) return `All ${figures} metrics are identical to those in ${source}`;
  return `${differing} of ${figures} metrics differ from ${source}, ${cause}`;
}

/** Runs a scenario once under each seed, and returns the runs with their scale. */
async function runSeeds(
  subject: Subject,
  seeds: readonly string[],
  workers: number,
  context: Context,
): Promise<ReplicationOutcome & { k: number | undefined }> {
  await noteUnjudgedGate(subject, context);
  await printScales([subject], context);
  await printPeriod(subject, context);
  await printCost(subject.file, plannedRuns(subject, seeds.length), context);
  return withRuns(context, workers, async (runs) => {
    const { executor, signal } = runs;
    const { scenario, window } = subject;
    runs.beginStages([{ isForeseen: true }]);
    const oneLook = {
      wanted: seeds.length as number | undefined,
      see: (): void => {
        oneLook.wanted = undefined;
      },
    };
    const ran = await replicate({ scenario, ...window }, () => seeds, oneLook, executor, { signal });
    return { ...ran, k: window.k };
  });
}
