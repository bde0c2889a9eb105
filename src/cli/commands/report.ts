import { basename, dirname, join } from "node:path";
import type { ReportExtras } from "../../report/draw-report.ts";
import { renderLab } from "../../report/lab/lab-report.ts";
import type { LabResult } from "../../result/lab/lab-result.ts";
import type { MeasuredRun } from "../../result/measured/measured-run.ts";
import type { Result } from "../../result/result.ts";
import type { Backend } from "../backend.ts";
import { type Arguments, type Context, flag, listOption, refuseOptions, textOption } from "../command.ts";
import { EXIT, type ExitCode } from "../exit-code.ts";
import { writeFiles } from "../files/output-folder.ts";
import { outputFile } from "../files/paths.ts";
import { readChecked, readScaleError } from "../files/read-printed.ts";
import { readResult, readResultFile, resultAt } from "../files/read-result.ts";
import { InputError } from "../input-error.ts";
import { deliverMeasured, measuredBeside, measuredFile } from "../measured/deliver-measured.ts";
import { measuredClock, measuredOption } from "../measured/read-measured.ts";
import { otherThanSeed } from "../same-run.ts";

interface ReportSource {
  /** A lab's result has no extras. */
  result: Result | LabResult;
  extras: ReportExtras;
  /** The default output file. */
  target: string;
}

export async function execute(args: Arguments, { terminal, backend, files }: Context): Promise<ExitCode> {
  const sources = await Promise.all(listOption(args, "result").map(resultAt));
  const pair = await Promise.all(listOption(args, "compare").map(resultAt));
  const report = pair.length > 0 ? await compared(pair, sources) : await drawFiles(sources);
  const target = outputFile(textOption(args, "out") ?? report.target, basename(report.target));
  files.addInputs([...sources, ...pair]);
  const beside = args.measured === undefined ? [] : [join(dirname(target), "measured.json")];
  await files.prepare({ files: [target, ...beside] });
  const { page, measured } = await render(report, args, backend);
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

/** The page, and the measurements of `--measured`, compared with the result. */
async function render(
  { result, extras }: ReportSource,
  args: Arguments,
  backend: Backend,
): Promise<{ page: string; measured?: MeasuredRun | undefined }> {
  if (result.format === "hongbao-lab-result") {
    refuseOptions(args, ["measured"], "not available for labs, which have no clock");
    refuseOptions(args, ["check"], "not available for labs, whose reports show no budgets");
    refuseOptions(args, ["scale-error"], "not available for labs, which have no scale");
    return { page: renderLab(result) };
  }
  const measurement = await measuredOption(args, measuredClock(result));
  const measured = measurement && measuredBeside(result, measurement);
  const check = textOption(args, "check");
  const scale = textOption(args, "scale-error");
  const judged = check === undefined ? undefined : await readChecked(check, result);
  const page = await backend.renderReport(result, {
    ...extras,
    ...(measured === undefined ? {} : { measured }),
    whatIf: !flag(args, "no-what-if"),
    ...(judged === undefined ? {} : { budgets: judged.verdicts, gate: judged.failures }),
    ...(scale === undefined ? {} : { scaleError: await readScaleError(scale, result) }),
  });
  return { page, measured };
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
    // The worst seed would mean nothing if results differed in more than their seeds.
    const difference = otherThanSeed(result, seed);
    if (difference !== undefined)
      throw new InputError(
        `${source} and ${first} have ${difference}: expected one scenario with several seeds. To compare two runs, use --compare`,
      );
    const sameSeed = sourceBySeed.get(seed.seed);
    if (sameSeed !== undefined)
      throw new InputError(`${source} and ${sameSeed} have the same seed: ${seed.seed}`);
    sourceBySeed.set(seed.seed, source);
    seeds.push(seed);
  }
  return { result, extras: { seeds }, target };
}
