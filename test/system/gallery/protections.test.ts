import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import type { Goal } from "../../../src/result/result.ts";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../laws/small-night.ts";
import { commandWithout, PAGE, PROTECTIONS, type Protection, runArguments } from "./protections.ts";

/** Each run takes seconds, so only the study holds the goals of these rows. */
const ONLY_IN_STUDY = ["degradation in sets", "asynchronous payment"];

/** The load of this file is steady, so a part of its time shows the same. */
const SHORTER: Readonly<Record<string, readonly string[]>> = {
  "midnight-groups.yaml": ["traffic.send.background.0.from=23:59:50", "run.to=00:00:05", "run.drain=5s"],
};

const scenarioWith = ({ file }: Protection, set: readonly string[] = []) =>
  scenarioOf(`version: 1\nextends: ${file}`, [...(SHORTER[file] ?? []), ...set]);

/** Goals by the arguments of their run. Most rows share the run with all protections. */
const runs = new Map<string, readonly Goal[]>();

async function isGoalMet(protection: Protection, set?: readonly string[]) {
  const name = runArguments(protection, set).join(" ");
  const goals = runs.get(name) ?? (await run(scenarioWith(protection, set))).goals ?? [];
  runs.set(name, goals);
  return goals.find(({ id }) => id === protection.goal)?.isKept;
}

const ALWAYS_NEEDED = PROTECTIONS.filter(({ goal, isMissedByChance }) => goal && !isMissedByChance);

test.each(ALWAYS_NEEDED.filter(({ name }) => !ONLY_IN_STUDY.includes(name)))(
  "$file meets $goal with $name, and misses it without",
  async (protection) => {
    expect(await isGoalMet(protection, protection.on)).toBe(true);
    expect(await isGoalMet(protection, protection.off)).toBe(false);
  },
);

test.each(PROTECTIONS.filter(({ isMissedByChance }) => isMissedByChance))(
  "with its own seed, $file meets $goal with $name and without",
  async (protection) => {
    for (const set of [protection.on, protection.off]) expect(await isGoalMet(protection, set)).toBe(true);
  },
);

test.each(PROTECTIONS)("the page has the command without $name, whose overrides are valid", (protection) => {
  expect(readFileSync(PAGE, "utf8")).toContain(`\`${commandWithout(protection)}\``);
  expect(scenarioWith(protection, protection.off)).not.toEqual(scenarioWith(protection, protection.on));
});
