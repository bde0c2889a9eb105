import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { main } from "../../src/cli/main.ts";
import { fakeTerminal } from "../cli/fake-terminal.ts";
import { putOnPage } from "./real/page.ts";

/** What nobody is supposed to know of each system: these rows of its measured times. */
const HIDDEN = { shop: ["list", "reserve"], orders: ["draw"], search: ["find"] };
const GUESS = "30ms";

/** A line of the forecast: its name, both texts, and how far what was measured is from what was predicted. */
interface Line {
  name: string;
  texts: string[];
  off: number;
}

test("fit learns three real systems at their light load, and predicts their heaviest within a tenth.", async () => {
  const rows: string[] = [];
  for (const [system, hidden] of Object.entries(HIDDEN)) {
    const { title, stdout } = await fitted(system, hidden);
    const [learnedAt, predictedAt] = [...stdout.matchAll(/([\d.]+) requests\/s/g)].map(([, rate]) => rate);
    const lines = [...stdout.matchAll(/^ {2}(.+?) {2,}(.+?) +measured +(.+)$/gm)].map(lineOf);
    const waits = lines.filter(({ name }) => / p\d+$/.test(name));
    const worst = waits.reduce((a, b) => (b.off > a.off ? b : a));
    const both = (line: Line | undefined) => line?.texts.join(" / ") ?? "none";
    const most = waits.find(({ name }) => /^(?:browse|page|search) p50$/.test(name));
    const [, traffic = "the same load"] =
      /the model saturates at (.+) than your system\.$/m.exec(stdout) ?? [];
    const lost = lines.find(({ name }) => name.endsWith("errors"));
    rows.push(
      `| ${[title, `${learnedAt}/s`, `${predictedAt}/s`, both(most), `${both(worst)} (${worst.name})`, both(lost), traffic].join(" | ")} |`,
    );
    expect(worst.off, `${system}: ${worst.name}`).toBeLessThan(0.11);
    expect(stdout).toMatch(/eliable up to this load/);
  }
  const head =
    "| system | fitted at | predicted at | p50 of most requests | least accurate latency | errors | the model saturates at |";
  putOnPage(
    "Learned from a dashboard",
    [
      head,
      "| --- | --- | --- | --- | --- | --- | --- |",
      ...rows,
      "",
      "Pairs are `simulated / measured`.",
    ].join("\n"),
  );
});

async function fitted(system: string, hidden: readonly string[]) {
  const folder = mkdtempSync(join(tmpdir(), "hongbao-real-"));
  try {
    cpSync(fileURLToPath(new URL(`real/${system}`, import.meta.url)), folder, { recursive: true });
    const file = join(folder, "system.yaml");
    const known = readFileSync(file, "utf8");
    const guessed = hidden.reduce(
      (text, rows) => text.replaceAll(new RegExp(`\\{file: work\\.csv[^}]*rows: ${rows}\\}`, "g"), GUESS),
      known,
    );
    expect(guessed).not.toBe(known);
    writeFileSync(file, guessed);
    const terminal = fakeTerminal();
    const words = ["fit", file, join(folder, "dashboard.csv"), "--quiet", "--dry-run", "--workers", "1"];
    expect(await main(words, terminal), terminal.printed.stderr).toBe(0);
    console.log(terminal.printed.stdout);
    return { title: /^name: (.+)$/m.exec(known)?.[1] ?? "", stdout: terminal.printed.stdout };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function lineOf([, name = "", ...texts]: RegExpMatchArray): Line {
  const [predicted = [], [measured = 0] = []] = texts.map((text) =>
    text.split(" to ").map((text) => Number.parseFloat(text) * (/\d s$/.test(text) ? 1000 : 1)),
  );
  const off = Math.max(Math.min(...predicted) / measured - 1, 1 - Math.max(...predicted) / measured, 0);
  return { name, texts, off };
}
