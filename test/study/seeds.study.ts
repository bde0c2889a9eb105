import { existsSync, mkdtempSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { main } from "../../src/cli/main.ts";
import { summary } from "../../src/findings/summary.ts";
import { first } from "../../src/report/first-screen/first.ts";
import { viewOf } from "../../src/report/view.ts";
import { decodeResult } from "../../src/result/decode.ts";
import { fakeTerminal } from "../cli/fake-terminal.ts";
import { ROOT } from "../house/sources.ts";

/**
 * What would another seed have said? Runs nights under several seeds, and prints each sentence of the first page and of the summary that
 * not all of them say, after how many do. Read them: each has to be true under all seeds, within what "about" allows.
 *
 *     SEEDS=20 NIGHTS='night --beside scenarios/unprotected.yaml' npm run study -- test/study/seeds.study.ts
 *
 * With KEEP=DIR, results stay in that folder and are not simulated again: for trying other words.
 */
const NIGHTS = process.env.NIGHTS?.split(",") ?? [
  "sneaker-drop",
  "hidden-cliff",
  "payday",
  "firewall-rule",
  "retries-multiply",
  "ticket-sale",
  "slow-shard",
  "line-cut",
  "set-db-failure",
  "cache-loss",
];
const SEEDS = Number(process.env.SEEDS ?? 10);
const FOLDER = process.env.KEEP ?? mkdtempSync(join(tmpdir(), "hongbao-seeds-"));

test.each(NIGHTS)("%s", async (night) => {
  const said = new Map<string, number>();
  for (let seed = 1; seed <= SEEDS; seed++)
    for (const line of new Set(await linesOf(night, seed))) said.set(line, (said.get(line) ?? 0) + 1);
  const differ = [...said].filter(([, seeds]) => seeds < SEEDS);
  const sorted = differ.sort(([a], [b]) => shape(a).localeCompare(shape(b), "en"));
  process.stdout.write(
    `\n${night}\n${sorted.map(([line, seeds]) => `${seeds}/${SEEDS}  ${line}\n`).join("")}`,
  );
});

/** Sentences that differ only by their figures stand together. */
const shape = (line: string): string => line.replace(/[\d.,]+/g, "#");

async function linesOf(night: string, seed: number): Promise<string[]> {
  const [name = "", ...options] = night.split(" ");
  const folder = join(FOLDER, name, String(seed));
  const file = join(folder, "result.json");
  if (!existsSync(file)) {
    const scenario = join(ROOT, "scenarios", `${name}.yaml`);
    const words = ["run", scenario, ...options, `--seed=${seed}`, "--out", folder, "--no-report"];
    expect(await main(words, fakeTerminal())).toBe(0);
  }
  const result = decodeResult(readFileSync(file, "utf8"));
  const page = first(viewOf(result))
    .text.replace(/<svg.*?<\/svg>/gs, "")
    .replace(/<\/(?:p|h\d|li|tr|summary|div|text)>/g, "\n")
    .replace(/<[^>]*>/g, " ");
  return `${page}\n${summary(result, { colour: false })}`
    .split("\n")
    .map((line) => line.replace(/\s+/g, " ").trim())
    .filter((line) => line !== "");
}
