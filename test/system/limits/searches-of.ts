import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { main } from "../../../src/cli/main.ts";
import { openStream } from "../../../src/kernel/random.ts";
import { fakeTerminal } from "../../cli/fake-terminal.ts";
import { scenarioOf } from "../laws/small-night.ts";
import { falseCapacities, type Search } from "./reader/read-capacity.ts";
import { falseComparisons } from "./reader/read-comparison.ts";
import { runsOf } from "./runs-of.ts";

/** Changes that people compare. Most help in some systems and harm in others. */
const CHANGES = [
  "services.web.servers=8",
  "services.web.threads=3",
  "services.web.queue=1000",
  "services.stock.threads=1",
  "client.retries=3",
  "services.web.calls.bank.timeout=150ms",
  "services.web.calls.stock.timeout=30ms",
  "services.web.calls.stock.whenFailed=goOn",
  "services.web.calls.bank.retries=2",
  "requests.browse.admit=50%",
  "traffic.load=2",
];

/** Some changes, chosen by a seed. */
export function changesFor(seed: string, count: number): string[] {
  const first = openStream(seed, "changes").integer(CHANGES.length);
  return Array.from({ length: count }, (_, i) => CHANGES[(first + 4 * i) % CHANGES.length] as string);
}

/** A summary of `capacity` without its sheet and tables, its empty lines and the labels of its facts. Notes keep their label, and the row "Missed" its value. */
function sentenceLines(stdout: string): string {
  const afterSheet = stdout.replace(/^Sizing sheet.*?\n\n.*?\n\n/s, "");
  const blocks = afterSheet.split("\n\n").flatMap((block) => {
    if (!/^(?:BUDGETS|OPTION) /.test(block)) return block;
    const [, unit, value] = /^BUDGETS +(\S+).*?\nMissed +(\S+(?: \S+)?) {2}/s.exec(block) ?? [];
    return value === undefined ? [] : `Missed: ${value}${unit === "value" ? "" : ` ${unit}`}`;
  });
  return blocks
    .flatMap((block) => {
      const width = /^\w+(?: \w+)? {2,}/.exec(block)?.[0].length ?? 0;
      let label = "";
      return block.split("\n").map((line) => {
        label = line.slice(0, width).trim() || label;
        return line.slice(width).replace(/^(?=\S)/, label === "Note" ? "Note: " : "");
      });
    })
    .join("\n");
}

/** The lines that a command prints about a system before its details, and the file that it wrote. */
async function printed(text: string, command: string, words: readonly string[], written?: string) {
  const folder = mkdtempSync(join(tmpdir(), "hongbao-search-"));
  try {
    const file = join(folder, "system.yaml");
    const terminal = fakeTerminal();
    writeFileSync(file, text);
    const out = written === undefined ? [] : ["--out", folder];
    const exitCode = await main([command, file, "--quiet", "--workers", "1", ...out, ...words], terminal);
    if (exitCode === 2) return undefined;
    const { stdout } = terminal.printed;
    const all = (command === "capacity" ? sentenceLines(stdout) : stdout).replace(/\n {2}/g, " ").split("\n");
    const end = all.findIndex((line) => /^(A: |Tested in \d+ runs)/.test(line));
    return { lines: all.slice(0, end), json: written && readFileSync(join(folder, written), "utf8") };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Runs `capacity` and `compare` on a system, and reads their sentences back. A command that refuses its input has no sentences. */
export async function searched(text: string) {
  const runs = await runsOf((set) => scenarioOf(text, set));
  return {
    async capacity(...words: string[]) {
      const { lines = [], json = "{}" } = (await printed(text, "capacity", words, "capacity.json")) ?? {};
      const search: Search = JSON.parse(json);
      return { lines, refuted: (said: readonly string[] = lines) => falseCapacities(runs, search, said) };
    },
    async compare(change: string) {
      const { lines = [] } = (await printed(text, "compare", ["--b", change])) ?? {};
      return {
        lines,
        refuted: async (said: readonly string[] = lines) =>
          said.length === 0 ? [] : falseComparisons(runs, [change], said),
      };
    },
  };
}
