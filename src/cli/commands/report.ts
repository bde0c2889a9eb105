import { basename, dirname, join } from "node:path";
import type { LabResult } from "../../result/lab/lab-result.ts";
import type { MeasuredRun } from "../../result/measured/measured-run.ts";
import type { Result } from "../../result/result.ts";
import {
  type Arguments,
  type Command,
  type Context,
  flag,
  listOption,
  NO_WHAT_IF,
  oneValue,
  textOption,
} from "../command.ts";
import type { Engine, ReportExtras } from "../engine.ts";
import { EXIT, type ExitCode } from "../exit-code.ts";
import { writeFiles } from "../files/output-folder.ts";
import { outputFile } from "../files/paths.ts";
import { readChecked, readScaleError } from "../files/read-printed.ts";
import { readResult, readResultFile, resultAt } from "../files/read-result.ts";
import { InputError } from "../input-error.ts";
import { MEASURED_OPTIONS, measuredClock, measuredOption } from "../measured/read-measured.ts";
import { otherThanSeed } from "../same-run.ts";

export const reportCommand: Command = {
  usage: "report [result..]",
  describe: "Regenerate a report: of one run, of several seeds, or of two runs to compare",
  inputs: ["result", "compare", "check", "scale-error", "measured"],
  declare: (parser) =>
    parser
      .positional("result", {
        type: "string",
        describe:
          "A result.json or its folder; several if they are runs of one scenario with different seeds: the charts show the first",
      })
      .option("compare", {
        type: "string",
        array: true,
        nargs: 2,
        describe: "Two results, before and after a change, to draw in the same charts",
      })
      .option("check", oneValue("Output of hongbao check --json for the scenario, to add its verdicts"))
      .option(
        "scale-error",
        oneValue("Output of hongbao run --measure-scale --json, to add the error of its scale"),
      )
      .options(MEASURED_OPTIONS)
      .option("out", oneValue("File to write [default: report.html or comparison.html beside the result]"))
      .option("no-what-if", NO_WHAT_IF)
      .option("open", { type: "boolean", describe: "Open the report in the browser" })
      .example("$0 report reports/line-cut", "writes reports/line-cut/report.html")
      .example("$0 report reports/mm1", "a lab's report")
      .example("$0 report last-year.json --out last-year.html", "under another name")
      .example("$0 report seed-*/result.json --out seeds.html", "with the worst of all seeds")
      .example("$0 report a/result.json --check check.json", "with verdicts on its budgets")
      .example("$0 report a/result.json --scale-error scale.json", "with the error of its scale")
      .example("$0 report a/result.json --measured metrics.csv", "compared with your measurements")
      .example("$0 report --compare a/result.json b/result.json --out change.html", "what changed"),
  execute,
};

interface ReportSource {
  /** A lab's result has no extras. */
  result: Result | LabResult;
  extras: ReportExtras;
  /** The default output file. */
  target: string;
}

async function execute(args: Arguments, { terminal, engine, files }: Context): Promise<ExitCode> {
  const sources = await Promise.all(listOption(args, "result").map(resultAt));
  const pair = await Promise.all(listOption(args, "compare").map(resultAt));
  const report = pair.length > 0 ? await compared(pair, sources) : await drawFiles(sources);
  const target = outputFile(textOption(args, "out") ?? report.target, basename(report.target));
  files.addInputs([...sources, ...pair]);
  const beside = args.measured === undefined ? [] : [join(dirname(target), "measured.json")];
  await files.prepare({ files: [target, ...beside] });
  const measured = await measuredOf(report, args);
  const page = await render(report, measured, args, engine);
  const { deliverMeasured, measuredFile } = await import("../measured/deliver-measured.ts");
  await writeFiles(dirname(target), [
    { name: basename(target), text: () => page },
    ...(measured === undefined ? [] : [measuredFile(() => measured)]),
  ]);
  await terminal.stderr.write(`Wrote ${target}\n`);
  if (measured !== undefined) await deliverMeasured(measured, terminal.stdout);
  if (!flag(args, "open")) return EXIT.ok;
  const problem = await terminal.open(target);
  if (problem !== undefined) await terminal.stderr.write(`The browser could not be opened: ${problem}\n`);
  return EXIT.ok;
}

/** The measurements of `--measured`, compared with the result. */
async function measuredOf({ result }: ReportSource, args: Arguments): Promise<MeasuredRun | undefined> {
  if (result.format === "hongbao-lab-result") {
    if (args.measured !== undefined)
      throw new InputError("--measured: not available for labs, which have no clock");
    return undefined;
  }
  const measurement = await measuredOption(args, measuredClock(result));
  if (measurement === undefined) return undefined;
  const { measuredBeside } = await import("../measured/deliver-measured.ts");
  return measuredBeside(result, measurement);
}

async function render(
  { result, extras }: ReportSource,
  measured: MeasuredRun | undefined,
  args: Arguments,
  engine: Engine,
): Promise<string> {
  const check = textOption(args, "check");
  const scale = textOption(args, "scale-error");
  if (result.format === "hongbao-lab-result") {
    if (check !== undefined)
      throw new InputError("--check: not available for labs, whose reports show no budgets");
    if (scale !== undefined)
      throw new InputError("--scale-error: not available for labs, which have no scale");
    return engine.renderLab(result);
  }
  const judged = check === undefined ? undefined : await readChecked(check, result);
  return engine.renderReport(result, {
    ...extras,
    ...(measured === undefined ? {} : { measured }),
    whatIf: !flag(args, "no-what-if"),
    ...(judged === undefined ? {} : { budgets: judged.verdicts, gate: judged.failures }),
    ...(scale === undefined ? {} : { scaleError: await readScaleError(scale, result) }),
  });
}

async function compared(pair: readonly string[], others: readonly string[]): Promise<ReportSource> {
  const [a, b, third] = pair;
  if (a === undefined || b === undefined || third !== undefined)
    throw new InputError(`--compare: given ${pair.length} results, expected two: before and after`);
  if (others.length > 0)
    throw new InputError(`"${others[0]}": unexpected file, --compare already has its two results`);
  const before = await readResult(a);
  const result = await readResult(b);
  return { result, extras: { before }, target: join(dirname(b), "comparison.html") };
}

async function drawFiles([first, ...others]: readonly string[]): Promise<ReportSource> {
  if (first === undefined || first === "")
    throw new InputError("a file is missing, expected: hongbao report RESULT, or --compare A B");
  const target = join(dirname(first), "report.html");
  const result = await readResultFile(first);
  if (result.format === "hongbao-lab-result") {
    if (others.length > 0)
      throw new InputError(`${others[0]}: unexpected file, because ${first} is the result of a lab`);
    return { result, extras: {}, target };
  }
  const seeds: Result[] = [];
  const sourceBySeed = new Map([[result.seed, first]]);
  for (const source of others) {
    const seed = await readResult(source);
    refuseOtherScenario(first, result, source, seed);
    const sameSeed = sourceBySeed.get(seed.seed);
    if (sameSeed !== undefined)
      throw new InputError(`${source} and ${sameSeed} have the same seed: ${seed.seed}`);
    sourceBySeed.set(seed.seed, source);
    seeds.push(seed);
  }
  return { result, extras: { seeds }, target };
}

/** @throws InputError if two results differ in more than their seeds: their worst seed would then mean nothing */
function refuseOtherScenario(first: string, result: Result, source: string, seed: Result): void {
  const difference = otherThanSeed(result, seed);
  if (difference !== undefined)
    throw new InputError(
      `${source} and ${first} have ${difference}: expected one scenario with several seeds. To compare two runs, use --compare`,
    );
}
