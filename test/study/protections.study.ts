import { writeFileSync } from "node:fs";
import { extent, mean } from "d3-array";
import { expect, test } from "vitest";
import { sumAt } from "../../src/result/message.ts";
import { countText } from "../../src/result/number-text.ts";
import type { Result } from "../../src/result/result.ts";
import { unansweredRequests } from "../../src/result/unanswered.ts";
import { commandWithout, PAGE, PROTECTIONS, type Protection, runArguments } from "../gallery/protections.ts";
import { code, table } from "../manual/markdown.ts";
import { resultOf, SEEDS } from "./command-result.ts";
import { worthChart } from "./protections-chart.ts";
import { putTable } from "./put-table.ts";

/** Members who were never shown a packet made no request. Without them, less service would look like less harm. */
const lostRequests = (result: Result): number =>
  unansweredRequests(result).value + sumAt(result, "totals", "*", "unseen").value;

/** The harm in each seed. The protection's goal must have the same verdict in all of them. */
function harmsOf(protection: Protection, isOn: boolean): number[] {
  const { name, on, off, goal, saves } = protection;
  return SEEDS.map((seed) => {
    const result = resultOf(runArguments(protection, isOn ? on : off), seed);
    if (goal !== undefined)
      expect.soft(result.goals?.find(({ id }) => id === goal)?.isKept, `${name}, ${seed}`).toBe(isOn);
    return saves === "payments" ? result.money.missingCredits : lostRequests(result);
  });
}

const meanOf = (harms: readonly number[]): number => mean(harms) ?? Number.NaN;

/** "840 k (810 k to 890 k)" */
function harmText(harms: readonly number[]): string {
  const [low, high] = extent(harms).map((harm = Number.NaN) => countText(harm, 2));
  return `${countText(meanOf(harms), 2)}${low === high ? "" : ` (${low} to ${high})`}`;
}

const put = (heading: string, head: readonly string[], rows: readonly (readonly string[])[]): void =>
  putTable(PAGE, heading, table(head, rows).join(""));

test("each protection lessens the harm, and meets a goal that is missed without it, in each of five seeds", async () => {
  const rows = PROTECTIONS.map((protection) => ({
    ...protection,
    withIt: harmsOf(protection, true),
    withoutIt: harmsOf(protection, false),
  }));
  put(
    "With and without",
    ["protection", "scenario", "lost with it", "lost without it", "goal missed without it"],
    rows.map(({ name, file, saves, goal, withIt, withoutIt }) => [
      saves === undefined ? name : `${name} (${saves})`,
      code(file.replace(".yaml", "")),
      harmText(withIt),
      harmText(withoutIt),
      goal === undefined ? "" : code(goal),
    ]),
  );
  put(
    "Switch one off",
    ["protection", "key", "the run without it"],
    rows.map((row) => [row.name, code(row.key), code(commandWithout(row))]),
  );
  const means = rows.map(({ name, file, withIt, withoutIt }) => ({
    ...{ name, file },
    ...{ withIt: meanOf(withIt), withoutIt: meanOf(withoutIt) },
  }));
  writeFileSync(PAGE.replace(/md$/, "svg"), `${await worthChart(means)}\n`);
  for (const { name, withIt, withoutIt } of rows.filter(({ gainsNothing }) => !gainsNothing))
    for (const [seed, harm] of withIt.entries()) expect.soft(withoutIt[seed], name).toBeGreaterThan(harm);
});

/** What the night can do without, and the goals that only `night-strict.yaml` then misses. */
const HARDLY_NEEDED = [
  { name: "flexible service", off: ["ladder.rungs=[]"], missed: [] },
  { name: "masking, but not the second try", off: ["sets.health.maskedMax=0%"], missed: ["masked-soon"] },
  { name: "serial grabs", off: ["sets.grab={engine: db}"], missed: ["grabs-go-on"] },
  {
    name: "overload control",
    off: ["access.overload={kind: none}", "sets.logic.overload={kind: none}"],
    missed: [],
  },
];

test("the night meets its own goals without the protections that it hardly needs", () => {
  const [seed = ""] = SEEDS;
  const rows = HARDLY_NEEDED.map(({ name, off, missed }) => {
    const result = resultOf(runArguments({ file: "night-strict.yaml" }, off), seed);
    const unmet = result.goals?.flatMap(({ id, isKept }) => (isKept ? [] : id));
    expect.soft(unmet, name).toEqual(missed);
    return [
      name,
      off.map(code).join(", "),
      countText(lostRequests(result), 2),
      unmet?.map(code).join(", ") || "none",
    ];
  });
  const whole = lostRequests(resultOf(runArguments({ file: "night.yaml" }), seed));
  put(
    "What the night hardly needs",
    ["switched off", "`--set`", "requests lost", "stricter goal missed"],
    [["nothing", "", countText(whole, 2), "none"], ...rows],
  );
});
