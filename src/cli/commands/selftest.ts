import { readdirSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { inPackage } from "../../result/in-package.ts";
import type { LabResult } from "../../result/lab/lab-result.ts";
import { byKind } from "../../scenario/by-kind.ts";
import { type Arguments, type Command, type Context, flag, QUIET } from "../command.ts";
import type { Loaded, LoadedLab } from "../engine.ts";
import { EXIT, type ExitCode } from "../exit-code.ts";
import { withProgress } from "../terminal/progress-line.ts";

/** The cases are labs of the gallery. */
const CASES = fileURLToPath(inPackage("scenarios/lab"));

/** Without --full, cases run this many times shorter than their files say. */
const SHORTER = 20;

export const selftestCommand: Command = {
  usage: "selftest",
  describe: "Compare simulations with known exact answers",
  declare: (parser) =>
    parser
      .option("full", { type: "boolean", describe: "Run the cases at full length: minutes, not seconds" })
      .option("quiet", QUIET)
      .example("$0 selftest", `every case, at 1/${SHORTER} of its length`)
      .example("$0 selftest --full", "at full length, to the tolerance of each case"),
  execute,
};

async function execute(args: Arguments, { terminal, engine, inputOf }: Context): Promise<ExitCode> {
  const { knownValuesTable } = await import("../../result/lab/lab-rows.ts");
  const { terminalTable } = await import("../../result/text/terminal-table.ts");
  const results: LabResult[] = [];
  const interrupted = await withProgress(args, terminal, async ({ progress, shouldStop }) => {
    const names = readdirSync(CASES).filter((name) => name.endsWith(".yaml"));
    // Each lab counts its events from 0, so the events of earlier cases are added for the progress line.
    let eventsBefore = 0;
    for (const [i, name] of names.sort().entries()) {
      const lab = byKind<Loaded, LoadedLab | undefined>(await engine.load(inputOf(join(CASES, name)), []), {
        architecture: () => undefined,
        lab: (loaded) => loaded,
      });
      if (lab === undefined || lab.knownFigures === 0) continue;
      const result = await lab.run({
        seed: lab.seed,
        shorter: flag(args, "full") ? 1 : SHORTER,
        shouldStop,
        onProgress: ({ share, events }) =>
          progress?.update({
            clock: lab.name,
            share: (i + share) / names.length,
            events: eventsBefore + events,
          }),
      });
      eventsBefore += result.events;
      if (shouldStop()) return true;
      results.push(result);
    }
    return false;
  });
  if (interrupted) return EXIT.interrupted;
  const count = (word: string) =>
    results.flatMap(({ exact }) => exact).filter(({ verdict }) => verdict === word).length;
  const counts = `${count("holds")} hold, ${count("fails")} fail, ${count("undecided")} undecided`;
  await terminal.stdout.write(`${terminalTable(knownValuesTable(results)).join("\n")}\n\n${counts}\n`);
  if (count("fails") > 0) return EXIT.bug;
  return count("undecided") > 0 ? EXIT.undecided : EXIT.ok;
}
