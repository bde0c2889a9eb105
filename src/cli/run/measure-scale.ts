import { compareFigures } from "../../analysis/check/compare/compare-figures.ts";
import { atScale } from "../../analysis/execute/at-scale.ts";
import {
  MEASURED_SCALE_FORMAT,
  MEASURED_SCALE_VERSION,
  type MeasuredScale,
  measuredScaleTable,
  measuredScaleText,
} from "../../findings/compare/measured-scale.ts";
import { seedsOf } from "../../result/seeds.ts";
import { simulationHash } from "../../result/simulation-hash.ts";
import { terminalTable } from "../../result/text/terminal-table.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { scenarioHash } from "../../scenario/write/canonical.ts";
import { type Arguments, type Context, flag, listOption, refuseOptions, textOption } from "../command.ts";
import { runPairs } from "../compare/run-pairs.ts";
import { EXIT, type ExitCode } from "../exit-code.ts";
import { InputError } from "../input-error.ts";
import { scaleOption, statedWindow } from "../options/window-options.ts";
import { workersOption } from "../options/workers-option.ts";
import { isArchitecture, openFile, subjectOf } from "../subject.ts";
import type { Terminal } from "../terminal/terminal.ts";
import { withRuns } from "../with-runs.ts";

/** Seeds at each scale. */
const SEEDS = 5;
/** Options of `run` that have no effect here, because --measure-scale writes no files. */
const FILE_OPTIONS = ["out", "markdown", "requests", "no-report"];
/** Default ratio of the scenario's scale to the finer scale that it is compared with. */
const FINER = 8;

/** Runs a scenario at its scale and at a finer one, with the same seeds, and prints the difference of each metric. */
export async function measureScale(file: string, args: Arguments, context: Context): Promise<ExitCode> {
  const { terminal, inputOf } = context;
  refuseOptions(args, FILE_OPTIONS, "not available with --measure-scale, which writes no files");
  const opened = openFile(inputOf(file), listOption(args, "set"));
  if (!isArchitecture(opened)) throw new InputError("--measure-scale: a lab has no scale");
  const subject = subjectOf(opened, statedWindow(args), "measureScale");
  const { scenario, window } = subject;
  const { k, finer } = scalesOf(args, window.k ?? scenario.run.scale);
  const workers = workersOption(args);
  const seeds = seedsOf(textOption(args, "seed") ?? scenario.run.seed, SEEDS);

  return withRuns(context, workers, async ({ executor, signal, endProgress }) => {
    const scales = [atScale(subject, finer), atScale(subject, k)] as const;
    const sides = await runPairs(scales, { seeds, withResult: false, executor, signal });
    endProgress();
    if (sides === undefined) return EXIT.interrupted;

    const [fine, coarse] = sides;
    const incompleteReasons = [...fine.about.incomplete, ...coarse.about.incomplete];
    const isComplete = incompleteReasons.length === 0;
    const fineRuns = figuresWithBudgets(scenario, fine.replications);
    const coarseRuns = figuresWithBudgets(scenario, coarse.replications);
    const measured: MeasuredScale = {
      format: MEASURED_SCALE_FORMAT,
      version: MEASURED_SCALE_VERSION,
      name: scenario.name,
      sha256: scenarioHash(scenario),
      simulation: simulationHash(scenario),
      k,
      finer,
      seeds,
      fromMs: window.fromMs ?? scenario.run.begin,
      toMs: window.toMs ?? scenario.run.to,
      ...compareFigures(fineRuns, coarseRuns, isComplete),
    };
    await print(measured, args, terminal);
    for (const why of incompleteReasons) await terminal.stderr.write(`incomplete: ${why}\n`);
    return isComplete ? EXIT.ok : EXIT.undecided;
  });
}

function print(measured: MeasuredScale, args: Arguments, { stdout }: Terminal): Promise<void> {
  if (flag(args, "json")) return stdout.write(`${JSON.stringify(measured, null, 1)}\n`, "data");
  const lines = [measuredScaleText(measured), "", ...terminalTable(measuredScaleTable(measured))];
  return stdout.write(`${lines.join("\n")}\n`, "words");
}

function scalesOf(args: Arguments, k: number): { k: number; finer: number } {
  const text = textOption(args, "finer");
  const finer = text === undefined ? Math.max(1, Math.floor(k / FINER)) : scaleOption(text, "finer");
  if (finer < k) return { k, finer };
  throw new InputError(`--measure-scale: 1/${finer} is not finer than 1/${k}, the scale to measure`);
}

/** Keeps only the figures that budgets limit. Without budgets, it keeps the figures of every run. */
function figuresWithBudgets<T extends { budgets: unknown[]; figures: unknown[] }>(
  { budgets }: Scenario,
  replications: readonly T[],
): T[] {
  const hasBudgets = budgets.some(({ severity }) => severity !== "off");
  return replications.map((replication) => (hasBudgets ? { ...replication, figures: [] } : replication));
}
