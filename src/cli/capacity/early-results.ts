/** What `hongbao capacity` says before its first run: the sizing sheet, and the estimate of a plan. */
import { sheetLines } from "../../findings/capacity/sheet-words.ts";
import { estimateLines } from "../../findings/capacity/so-far-words.ts";
import type { Sheet } from "../../result/capacity/sheet.ts";
import type { PlanSoFar } from "../../result/capacity/so-far.ts";
import type { Terminal } from "../terminal/terminal.ts";

/** With `--json`, the standard output has only the document. */
const printed = (lines: readonly string[], { stdout, stderr }: Terminal, asJson: boolean): Promise<void> =>
  lines.length === 0 ? Promise.resolve() : (asJson ? stderr : stdout).write(`${lines.join("\n")}\n\n`);

export const printSheet = (sheet: Sheet, terminal: Terminal, asJson: boolean): Promise<void> =>
  printed(sheetLines(sheet), terminal, asJson);

export const printEstimate = (plan: PlanSoFar, terminal: Terminal, asJson: boolean): Promise<void> =>
  printed(estimateLines(plan), terminal, asJson);
