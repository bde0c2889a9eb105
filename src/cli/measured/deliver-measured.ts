import { documentText } from "../../result/json/canonical-json.ts";
import { compareWithMeasured } from "../../result/measured/beside-measured.ts";
import { measuredLines } from "../../result/measured/measured-lines.ts";
import type { MeasuredRun } from "../../result/measured/measured-run.ts";
import { VOCABULARY } from "../../result/measured/simulated-figure.ts";
import type { Result } from "../../result/result.ts";
import type { OutputFile } from "../files/output-folder.ts";
import { InputError } from "../input-error.ts";
import type { Output } from "../terminal/terminal.ts";
import type { Measurement } from "./read-measured.ts";

/** Compares a result with measurements, for the report and for the terminal. */
export function measuredBeside(result: Result, { file, columns, notes }: Measurement): MeasuredRun {
  return compareWithMeasured(result, columns, file, notes);
}

export const measuredFile = (comparison: () => MeasuredRun): OutputFile => ({
  name: "measured.json",
  text: () => documentText(comparison()),
});

/**
 * Prints the differences between the model and the measurements.
 *
 * @param hint added to the error: how to compare again without another run
 * @throws InputError if no column could be compared
 */
export async function deliverMeasured(comparison: MeasuredRun, output: Output, hint = ""): Promise<void> {
  await output.write(`\n${measuredLines(comparison).join("\n")}\n`);
  if (comparison.figures.length > 0) return;
  throw new InputError(
    `${comparison.file}: no column could be compared: name them like ${VOCABULARY}, or say with --measured-as what they are${hint}`,
  );
}
