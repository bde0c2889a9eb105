import { execFile } from "node:child_process";
import type { CheckReport } from "../../../../src/analysis/check/check-report.ts";
import { changedCommand } from "../../../../src/result/text/command-text.ts";
import { wordsOf } from "../../../manual/follow-page.ts";

/** Runs the printed command of a cell, with further overrides. Returns whether all required goals and all rows of the gate pass. */
export async function passes(command: string, ...overrides: string[]): Promise<boolean> {
  const words = wordsOf(changedCommand(command, overrides));
  const { scenarios } = (await documentOf(...words.slice(words.indexOf("check")))) as CheckReport;
  const required = scenarios.flatMap(({ verdicts, failures }) => [
    ...verdicts.filter(({ severity }) => severity === "error"),
    ...(failures?.verdicts ?? []),
  ]);
  return required.length > 0 && required.every(({ verdict }) => verdict === "pass");
}

/** The JSON that a command prints. It runs in the bundle, which simulates fastest. */
export const documentOf = (...words: string[]): Promise<unknown> =>
  new Promise((resolve, reject) => {
    execFile(
      process.execPath,
      ["bin/hongbao.js", ...words, "--json", "--quiet", "--workers", "1"],
      { maxBuffer: 1e8 },
      (error, stdout) => (stdout === "" ? reject(error) : resolve(JSON.parse(stdout))),
    );
  });
