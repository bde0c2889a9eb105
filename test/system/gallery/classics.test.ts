import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { loadScenario } from "../../../src/scenario/load.ts";
import { formatProblem } from "../../../src/scenario/problem.ts";
import { ROOT } from "../../house/sources.ts";

const FOLDER = join(ROOT, "scenarios/classics");

async function isGoalMet(file: string, set: string[]): Promise<boolean | null | undefined> {
  const loaded = loadScenario({ file }, { set });
  if (!loaded.ok) throw new Error(loaded.problems.map(formatProblem).join("\n"));
  return (await run(loaded.scenario)).goals?.[0]?.isKept;
}

test.each(readdirSync(FOLDER))("%s fails or holds, and its first change turns that round", async (name) => {
  const file = join(FOLDER, name);
  const [, quoted, plain = ""] = /--set (?:'([^']*)'|(\S+))/.exec(readFileSync(file, "utf8")) ?? [];
  const before = await isGoalMet(file, []);
  // The cache that hides a slow database is the only one that begins well.
  expect(before).toBe(name === "slow-database-behind-cache.yaml");
  expect(await isGoalMet(file, [quoted ?? plain])).toBe(!before);
});

test("a server that slows down in a crowd keeps up until a burst comes", async () => {
  const file = join(FOLDER, "crowded-server.yaml");
  expect(await isGoalMet(file, ["traffic.ask.background.1.rate=0.01/s"])).toBe(true);
});
