import type { CheckReport } from "../../../src/check/check-report.ts";
import { main } from "../../../src/cli/main.ts";
import { changedCommand } from "../../../src/result/command-text.ts";
import { fakeTerminal } from "../../cli/fake-terminal.ts";
import { wordsOf } from "../../manual/follow-page.ts";

/** Runs the printed command of a cell, with further overrides. Returns whether all required goals pass. */
export async function passes(command: string, ...sets: string[]): Promise<boolean> {
  const words = wordsOf(changedCommand(command, sets));
  const terminal = fakeTerminal();
  const code = await main(
    [...words.slice(words.indexOf("check")), "--json", "--quiet", "--workers", "1"],
    terminal,
  );
  if (code === 2) throw new Error(terminal.printed.stderr);
  const { scenarios }: CheckReport = JSON.parse(terminal.printed.stdout);
  const required = scenarios
    .flatMap(({ verdicts }) => verdicts)
    .filter(({ severity }) => severity === "error");
  return required.length > 0 && required.every(({ verdict }) => verdict === "pass");
}
