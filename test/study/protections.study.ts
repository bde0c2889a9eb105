import { writeFileSync } from "node:fs";
import { extent, mean } from "d3-array";
import { expect, test } from "vitest";
import { unansweredRequests } from "../../src/result/derived/unanswered.ts";
import { countText } from "../../src/result/number-text.ts";
import type { Result } from "../../src/result/result.ts";
import { sumAt } from "../../src/result/text/message.ts";
import { code, table } from "../manual/markdown.ts";
import {
  commandWithout,
  PAGE,
  PROTECTIONS,
  type Protection,
  runArguments,
} from "../system/gallery/protections.ts";
import { resultOf, SEEDS } from "./command-result.ts";
import { worthChart } from "./protections-chart.ts";
import { putTable } from "./put-table.ts";

/** Members who were never shown a packet made no request. Without them, less service would look like less harm. */
const lostRequests = (result: Result): number =>
  unansweredRequests(result).value + sumAt(result, "totals", "*", "unseen").value;

/** The harm in each seed, and the number of seeds that meet and miss the protection's budget. */
function outcomeOf(protection: Protection, set: readonly string[] | undefined) {
  const { goal, saves } = protection;
  const results = SEEDS.map((seed) => resultOf(runArguments(protection, set), seed));
  const seedsWith = (isKept: boolean) =>
    results.filter(({ goals }) => goals?.find(({ id }) => id === goal)?.isKept === isKept).length;
  return {
    harms: results.map((result) =>
      saves === "payments" ? result.money.missingCredits : lostRequests(result),
    ),
    met: seedsWith(true),
    missed: seedsWith(false),
  };
}

function rowOf(protection: Protection) {
  const { name, goal, isMissedByChance = false } = protection;
  const on = outcomeOf(protection, protection.on);
  const off = outcomeOf(protection, protection.off);
  if (goal !== undefined) {
    expect.soft(on.met, name).toBe(SEEDS.length);
    expect.soft(off.missed, name).toBeGreaterThan(0);
    expect.soft(off.missed < SEEDS.length, name).toBe(isMissedByChance);
  }
  const seeds = isMissedByChance ? `, in ${off.missed} of ${SEEDS.length} seeds` : "";
  const missed = goal === undefined ? "" : `${code(goal)}${seeds}`;
  return { ...protection, withIt: on.harms, withoutIt: off.harms, missed };
}

const meanOf = (harms: readonly number[]): number => mean(harms) ?? Number.NaN;

/** "840 k (810 k to 890 k)" */
function harmText(harms: readonly number[]): string {
  const [low, high] = extent(harms).map((harm = Number.NaN) => countText(harm, 2));
  return `${countText(meanOf(harms), 2)}${low === high ? "" : ` (${low} to ${high})`}`;
}

const put = (heading: string, head: readonly string[], rows: readonly (readonly string[])[]): void =>
  putTable(PAGE, heading, table(head, rows).join(""));

test("each protection lessens the harm, and meets a goal that is missed without it, in as many of five seeds as the page says", async () => {
  const rows = PROTECTIONS.map(rowOf);
  put(
    "With and without",
    ["protection", "scenario", "impact with it", "impact without it", "budget missed without it"],
    rows.map(({ name, file, saves, withIt, withoutIt, missed }) => [
      saves === undefined ? name : `${name} (${saves})`,
      code(file.replace(".yaml", "")),
      harmText(withIt),
      harmText(withoutIt),
      missed,
    ]),
  );
  put(
    "Turn one off",
    ["protection", "key", "the run without it"],
    rows.map((row) => [row.name, code(row.key), code(commandWithout(row))]),
  );
  const means = rows.map(({ name, file, withIt, withoutIt }) => ({
    name,
    file,
    withIt: meanOf(withIt),
    withoutIt: meanOf(withoutIt),
  }));
  writeFileSync(PAGE.replace(/md$/, "svg"), `${await worthChart(means)}\n`);
  for (const { name, withIt, withoutIt } of rows.filter(({ isMissedByChance }) => !isMissedByChance))
    for (const [seed, harm] of withIt.entries()) expect.soft(withoutIt[seed], name).toBeGreaterThan(harm);
});

/** What the night can do without, and the goals that only `night-strict.yaml` then misses. */
const HARDLY_NEEDED = [
  { name: "degradation in sets", off: ["ladder.rungs=[]"], missed: [] },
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
  const head = ["turned off", "`--set`", "impact in the first seed", "stricter budget missed"];
  putTable(
    PAGE,
    "Protections that the night does not need",
    table(head, [["nothing", "", countText(whole, 2), "none"], ...rows]).join(""),
  );
});
