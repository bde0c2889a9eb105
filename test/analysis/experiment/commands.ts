import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll } from "vitest";
import { checkReportSchema } from "../../../src/analysis/check/check-report.ts";
import { main } from "../../../src/cli/main.ts";
import { capacityResultSchema } from "../../../src/result/capacity/capacity-result.ts";
import { decodeResult } from "../../../src/result/decode.ts";
import { optionsOf, overridesInCommand } from "../../../src/result/text/command-text.ts";
import { fakeTerminal } from "../../cli/fake-terminal.ts";

const setFlags = (overrides: readonly string[]) => overrides.flatMap((set) => ["--set", set]);

/** Commands about the scenarios in `files`, whose outputs are removed after the tests. */
export function commands() {
  const folder = mkdtempSync(join(tmpdir(), "hongbao-experiment-"));
  afterAll(() => rmSync(folder, { recursive: true, force: true }));
  const call = async (verb: string, name: string, words: readonly string[]) => {
    const terminal = fakeTerminal();
    const file = fileURLToPath(new URL(`files/${name}.yaml`, import.meta.url));
    const code = await main([verb, file, ...words, "--quiet", "--workers", "1"], terminal);
    if (code === 2) throw new Error(terminal.printed.stderr);
    return { code, ...terminal.printed };
  };
  const out = (name: string) => ["--out", join(folder, name)];
  return {
    call,
    out,
    /** A check whose budgets get only five seeds, because the gate is what is tested. */
    async check(name: string, ...overrides: string[]) {
      const { stdout, stderr } = await call("check", name, [
        "--json",
        "--seeds",
        "5",
        ...setFlags(overrides),
      ]);
      const [scenario] = checkReportSchema.parse(JSON.parse(stdout)).scenarios;
      const { verdicts: rows = [], notes = [], notJudged = [] } = scenario?.failures ?? {};
      return {
        rows,
        notes,
        notJudged,
        stderr,
        budgets: scenario?.verdicts ?? [],
        hasPlan: scenario?.hasPlan,
      };
    },
    async capacity(name: string, ...words: string[]) {
      const { stdout } = await call("capacity", name, ["--json", ...out(name), ...words]);
      return capacityResultSchema.parse(JSON.parse(stdout));
    },
    /** The goals that a printed `hongbao run` misses. */
    async missedBy(name: string, command: string | null | undefined): Promise<string[]> {
      const options = optionsOf(command ?? "", ["scale", "from", "to", "seed"]).flatMap((option) =>
        option.split(" "),
      );
      await call("run", name, [
        "--no-report",
        "--no-why",
        ...out("run"),
        ...options,
        ...setFlags(overridesInCommand(command ?? "")),
      ]);
      const { goals = [] } = decodeResult(readFileSync(join(folder, "run", "result.json"), "utf8"));
      return goals.flatMap(({ id, isKept }) => (isKept === false ? id : []));
    },
  };
}
