import { fileURLToPath } from "node:url";
import { allVerdicts, checkReportSchema } from "../../../src/analysis/check/check-report.ts";
import type { Executor } from "../../../src/analysis/execute/executor.ts";
import { inProcess } from "../../../src/analysis/execute/in-process.ts";
import type { TaskOutcome } from "../../../src/analysis/execute/task.ts";
import { main } from "../../../src/cli/main.ts";
import { architectureOf } from "../../../src/scenario/by-kind.ts";
import { fakeTerminal } from "../../cli/fake-terminal.ts";

export const fileOf = (name: string): string => fileURLToPath(new URL(`files/${name}.yaml`, import.meta.url));

/** Lets the first run of a scenario stand for all its seeds. @param lengthsMs receives the end of each different run */
function firstSeedOnly(lengthsMs: number[]): Executor {
  const outcomes = new Map<string, TaskOutcome[]>();
  return {
    close: async () => {},
    execute: async (tasks, options) => {
      const all: TaskOutcome[] = [];
      for (const [i, task] of tasks.entries()) {
        const key = JSON.stringify({ ...task, seed: undefined });
        if (!outcomes.has(key)) lengthsMs.push(task.toMs ?? architectureOf(task.scenario)?.run.to ?? 0);
        outcomes.set(key, outcomes.get(key) ?? (await inProcess().execute([task])));
        const outcome = outcomes.get(key)?.[0] as TaskOutcome;
        all.push(outcome);
        await options?.onOutcome?.(outcome, i);
      }
      return all;
    },
  };
}

/** Checks a file of this folder with a single real run of each variant. */
export async function checked(name: string, ...set: string[]) {
  const lengthsMs: number[] = [];
  return {
    ...(await checkedBy(firstSeedOnly(lengthsMs), name, set, ["--seeds", "5", "--no-why"])),
    lengthsMs,
  };
}

export const checkedWithSeeds = (name: string, ...set: string[]) =>
  checkedBy(inProcess(), name, set, ["--no-why"]);

/** The report of `hongbao check`, its exit code, and the keys that each verdict assumes. */
async function checkedBy(executor: Executor, name: string, set: readonly string[], flags: readonly string[]) {
  const terminal = fakeTerminal();
  const words = [
    "check",
    fileOf(name),
    "--json",
    "--quiet",
    ...flags,
    ...set.flatMap((one) => ["--set", one]),
  ];
  const code = await main(words, terminal, { executor: async () => executor });
  if (terminal.printed.stdout === "") throw new Error(terminal.printed.stderr);
  const report = checkReportSchema.parse(JSON.parse(terminal.printed.stdout));
  const verdicts = report.scenarios.flatMap(allVerdicts);
  const assumed = verdicts.flatMap(({ id, assumes = [] }) => assumes.map(({ key }) => `${id}: ${key}`));
  return {
    code,
    report,
    verdicts,
    assumed,
    estimate: report.scenarios[0]?.verdicts[0]?.estimate ?? Number.NaN,
  };
}
