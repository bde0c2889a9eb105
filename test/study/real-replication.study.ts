import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, test } from "vitest";

interface Measured {
  name: string;
  seed: number;
  writes: { good: number };
  lostWrites: number;
}

const inRig = (file: string) => fileURLToPath(new URL(`postgres/${file}`, import.meta.url));

const RECORDED = readFileSync(inRig("measured.jsonl"), "utf8")
  .trim()
  .split("\n")
  .map((line) => JSON.parse(line) as Measured);

// Needs PG_BIN, the folder of PostgreSQL's programs. Each experiment takes up to a minute, and prints its line for measured.jsonl.
test.each(RECORDED.filter(({ seed }) => seed === 1))("$name repeats on this PostgreSQL", async (recorded) => {
  const { stdout } = await promisify(execFile)(process.execPath, [
    inRig("rig.js"),
    inRig("experiments.json"),
    recorded.name,
  ]);
  process.stdout.write(stdout);
  const { writes, lostWrites } = JSON.parse(stdout) as Measured;
  expect(Math.abs(writes.good - recorded.writes.good)).toBeLessThan(10);
  expect(Math.abs(lostWrites - recorded.lostWrites)).toBeLessThan(25);
});
