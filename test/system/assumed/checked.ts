import { fileURLToPath } from "node:url";
import { allVerdicts, checkReportSchema } from "../../../src/analysis/check/check-report.ts";
import type { Executor } from "../../../src/analysis/execute/executor.ts";
import { inProcess } from "../../../src/analysis/execute/in-process.ts";
import type { TaskOutcome } from "../../../src/analysis/execute/task.ts";
import { lazyEngine } from "../../../src/cli/lazy-engine.ts";
import { main } from "../../../src/cli/main.ts";
import { fakeTerminal } from "../../cli/fake-terminal.ts";

export const fileOf = (name: string): string => fileURLToPath(new URL(`files/${name}.yaml`, import.meta.url));

/** Lets the first run of a scenario stand for all its seeds. */
function firstSeedOnly(): Executor {
  const outcomes = new Map<string, TaskOutcome[]>();
  return {
    close: async () => {},
    execute: async (tasks, options) => {
      const all: TaskOutcome[] = [];
      for (const [i, task] of tasks.entries()) {
        const key = JSON.stringify({ ...task, seed: undefined });
        outcomes.set(key, outcomes.get(key) ?? (await inProcess().execute([task])));
        const outcome = outcomes.get(key)?.[0] as TaskOutcome;
        all.push(outcome);
        await options?.onOutcome?.(outcome, i);
      }
      return all;
    },
  };
}

/** The report of `hongbao check` on a file of this folder, its exit code, and the keys that each verdict assumes. */
export async function checked(name: string, ...set: string[]) {
  const terminal = fakeTerminal();
  const words = [
    "check",
    fileOf(name),
    "--json",
    "--quiet",
    "--seeds",
    "5",
    ...set.flatMap((one) => ["--set", one]),
  ];
  const code = await main(words, terminal, { ...lazyEngine, executor: async () => firstSeedOnly() });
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
