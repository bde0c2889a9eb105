import { readdirSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { sum } from "d3-array";
import { inPackage } from "../../result/in-package.ts";
import type { LabResult } from "../../result/lab/lab-result.ts";
import { knownValuesTable } from "../../result/lab/lab-rows.ts";
import { terminalTable } from "../../result/text/terminal-table.ts";
import { labTwin, runLab } from "../../run/lab/lab-run.ts";
import { byKind } from "../../scenario/by-kind.ts";
import type { LabScenario } from "../../scenario/lab/lab-scenario.ts";
import type { AnyScenario } from "../../scenario/scenario.ts";
import { type Arguments, type Context, flag } from "../command.ts";
import { SHORTER } from "../defaults.ts";
import { EXIT, type ExitCode } from "../exit-code.ts";
import { openFile } from "../subject.ts";
import { withProgress } from "../terminal/progress-line.ts";
import type { Terminal } from "../terminal/terminal.ts";

/** The cases are labs of the gallery. */
const CASES = fileURLToPath(inPackage("scenarios/lab"));

export async function execute(args: Arguments, context: Context): Promise<ExitCode> {
  const labs = selftestCases(flag(args, "full"));
  return withProgress(context, async ({ progress, shouldStop }) => {
    const results: LabResult[] = [];
    for (const [i, lab] of labs.entries()) {
      // Each lab counts its events from 0, so the events of earlier cases are added for the progress line.
      const eventsBefore = sum(results, ({ events }) => events);
      const result = await runLab(lab, {
        seed: lab.run.seed,
        shouldStop,
        onProgress: ({ share, events }) =>
          progress?.update({
            clock: lab.name,
            share: (i + share) / labs.length,
            events: eventsBefore + events,
          }),
      });
      if (shouldStop()) return EXIT.interrupted;
      results.push(result);
    }
    progress?.end();
    return deliverSelftest(results, context.terminal);
  });
}

/** The labs that state exact values. */
export function selftestCases(isFull: boolean): LabScenario[] {
  const names = readdirSync(CASES).filter((name) => name.endsWith(".yaml"));
  return names.sort().flatMap((name) =>
    byKind<AnyScenario, LabScenario[]>(openFile({ file: join(CASES, name) }).scenario, {
      architecture: () => [],
      lab: (lab) => (lab.exact.length === 0 ? [] : [isFull ? lab : labTwin(lab, SHORTER)]),
    }),
  );
}

export async function deliverSelftest(
  results: readonly LabResult[],
  { stdout }: Terminal,
): Promise<ExitCode> {
  const count = (word: string) =>
    results.flatMap(({ exact }) => exact).filter(({ verdict }) => verdict === word).length;
  const counts = `${count("holds")} hold, ${count("fails")} fail, ${count("undecided")} undecided`;
  await stdout.write(`${terminalTable(knownValuesTable(results)).join("\n")}\n\n${counts}\n`);
  if (count("fails") > 0) return EXIT.bug;
  return count("undecided") > 0 ? EXIT.undecided : EXIT.ok;
}
