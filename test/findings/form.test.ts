import { expect, test } from "vitest";
import { commandOn } from "../../src/findings/first-screen/next-question.ts";
import { brief, formOf } from "../../src/findings/form/form.ts";
import { storedExplanation } from "../../src/findings/form/records.ts";
import type { Result } from "../../src/result/result.ts";
import type { Cure } from "../../src/result/schema/fixes.ts";
import { explanationSchema } from "../../src/result/schema/form.ts";
import type { GoalEvidence } from "../../src/result/schema/trials.ts";
import { cellText } from "../../src/result/text/report-table.ts";
import { STORED, stored } from "./stored.ts";

const shop = stored("shop");
const { reruns, cures, search, ...unsearched } = shop;
const people = cures?.[0]?.evidence.people;
const kindsOn = (question: string, result: Result) =>
  formOf(result).lines.flatMap((line) => (line.question === question ? line.kind : []));
const withFix = (change: Partial<Cure>): Result => ({
  ...shop,
  cures: cures?.slice(0, 1).map((cure) => ({ ...cure, ...change })),
});

test.each(STORED)("The form of %s can be stored, and its brief version keeps the warnings.", (name) => {
  const form = formOf(stored(name));
  expect(explanationSchema.safeParse(storedExplanation(form)).error).toBeUndefined();
  const short = brief(form);
  for (const { cells } of short.rows) expect(cells).toHaveLength(short.columns.length);
  const warnings = form.notes.filter(({ level, columns }) => level === "warning" && columns.length === 0);
  expect(short.notes).toEqual(expect.arrayContaining(warnings));
});

test("Each of the five verdicts has its case.", () => {
  const results = [
    stored("night"),
    shop,
    stored("close"),
    { ...shop, complete: false },
    { ...unsearched, goals: undefined },
  ];
  expect(results.map((result) => formOf(result).verdict)).toEqual([
    "met",
    "missed",
    "undecided",
    "noVerdict",
    "noGoals",
  ]);
});

test("A search without a find differs from no search.", () => {
  const endedAs = (fixes?: "complete" | "limited" | "tooLong") =>
    kindsOn("help", { ...unsearched, search: { fixes } });
  expect([endedAs(), endedAs("tooLong"), endedAs("complete"), endedAs("limited")].flat()).toEqual([
    "notSearched",
    "notSearched",
    "notFound",
    "notFound",
  ]);
});

test.each<[Partial<GoalEvidence>, string, string[], string[]]>([
  [{ met: 20 }, "met, 20 of 20", [], []],
  [{ met: 19, missed: 1, missedWith: "1/7" }, "undecided, 1 of 20 miss", ["undecided"], ["chance"]],
  [{ met: 1, undecided: 2, narrowlyMissed: 2 }, "undecided, 2 of 3", ["undecided"], ["close"]],
  [{ state: "missed", missed: 1, met: 2 }, "MISSED, 1 of 3", ["undecided"], []],
  [{ state: "missed", missed: 3 }, "MISSED, 3 of 3", ["misses"], []],
  [{ state: "missed", missed: 1, undecided: 2, narrowlyMissed: 2 }, "MISSED, 3 of 3", ["misses"], []],
])(
  "A goal's cell is met only with every seed, and missed only if its first seed misses: %j",
  (seeds, text, facts, codes) => {
    const browsing: GoalEvidence = { value: 1, state: "met", met: 0, missed: 0, undecided: 0, ...seeds };
    const result = withFix({ evidence: { k: 1, seeds: 1, caveats: [], goals: { browsing }, people } });
    const { rows, lines, notes } = formOf(result);
    const [verdict, runs] = rows.map(({ cells }) => cellText(cells.at(-1)?.text ?? ""));
    expect(`${verdict}, ${runs}`).toBe(text);
    const withoutGains = lines.filter(({ kind }) => kind !== "meets" && kind !== "reduces");
    expect(withoutGains.flatMap(({ column, kind }) => (column === "fix 1" ? kind : []))).toEqual([
      "remedy",
      ...facts,
    ]);
    expect(notes.flatMap(({ columns, code }) => (columns.includes("fix 1") ? code : []))).toEqual(codes);
  },
);

test("The run's own cell is not MISSED above a metric that is within its limit.", () => {
  const browsing: GoalEvidence = { value: 1, state: "met", met: 11, missed: 6, undecided: 0 };
  const goals = shop.goals?.map((goal) => ({ ...goal, value: 1, isKept: true }));
  const unchanged = { k: 1, seeds: 17, caveats: [], goals: { browsing }, people };
  expect(formOf({ ...shop, goals, search: { unchanged } }).rows[0]?.cells[0]).toMatchObject({
    state: "undecided",
    seeds: { missed: 6 },
  });
});

test.each<[string, Partial<Cure>]>([
  ["backfires", { backfires: { when: "the fault lasts longer", set: [], before: 10, after: 900 } }],
  ["lucky", { usuallyUnanswered: 9000 }],
  ["fitted", { fitsOnlyThis: true }],
  ["untuned", { isUntuned: true }],
  ["cost", { set: ["services.shop.scaling.min=9"] }],
])("A fix has the note %s.", (code, change) => {
  expect(formOf(withFix(change)).notes.filter(({ columns }) => columns.length > 0)).toMatchObject([
    { code, columns: ["fix 1"] },
  ]);
});

test("A change that meets the goals has a column, even if it is not advised.", () => {
  const { columns, rows, lines } = brief(formOf(stored("least-busy")));
  expect(columns.at(-1)).toMatchObject({ kind: "rejected", set: ["services.room.servers=48"] });
  expect(rows[0]?.cells.at(-1)?.state).toBe("met");
  expect(lines.at(-1)).toMatchObject({ kind: "drawback", column: columns.at(-1)?.id });
});

test("Only a harm that grows is marked, and an unhandled message is not late as well.", () => {
  const grown = (name: string) =>
    brief(formOf(stored(name))).rows.flatMap(({ kind, about, cells }) =>
      cells.at(-1)?.isMore ? (about ?? kind) : [],
    );
  expect(["shop", "hall", "webhooks"].map(grown)).toEqual([[], ["pay"], ["missing"]]);
});

test("Slow answers, retries and lost writes are harm, with or without a goal.", () => {
  expect(kindsOn("what", stored("refused-write"))).toEqual([
    "goals",
    "slow",
    "waited",
    "retries",
    "answered",
  ]);
  expect(formOf(stored("lost-orders")).lines).toContainEqual(
    expect.objectContaining({ kind: "lostWrites", count: 99 }),
  );
});

test("The scenario's word for a loss labels the harm.", () => {
  const resolved = {
    ...(shop.scenario.resolved as object),
    words: { browse: { many: "visits", lost: "zebras" } },
  };
  const line = formOf({ ...shop, scenario: { ...shop.scenario, resolved } }).lines.find(
    ({ kind }) => kind === "lost",
  );
  expect(cellText(line?.text ?? "")).toBe("10,100 of 60,000 zebras lost (17 %)");
});

test("The timeline has what the system did about each fault.", () => {
  const effects = brief(formOf(stored("night"))).timeline.filter(({ at, event }) => !at && event !== "users");
  expect(effects.map(({ part, event }) => [part, event])).toEqual([
    ["sz-sh-main", "route"],
    ["set-07", "masking"],
    ["all sets", "replicaLag"],
    ["wallet", "repair"],
  ]);
});

test("A calm end is a recovery only if it is longer than the pauses of the outage.", () => {
  const endOf = (result: Result) => {
    const { lines, timeline } = formOf(result);
    return [lines.findLast(({ kind }) => kind === "outage")?.isOpenEnded, timeline.at(-1)?.event];
  };
  expect(endOf(stored("small-pool"))).toEqual([true, "unrecovered"]);
  const steady = stored("small-pool");
  for (const { failed, offered } of Object.values(steady.series.steps)) if (offered[0]) failed.fill(7, 9, 76);
  expect(endOf(steady)).toEqual([false, "recovery"]);
});

test("The end of a trigger is in the timeline only if the outage outlasts it.", () => {
  const ends = (name: string) =>
    formOf(stored(name)).timeline.flatMap(({ event, atMs }) => (event === "over" ? atMs : []));
  expect([ends("crowded-server"), ends("shop")]).toEqual([[60_000], []]);
});

test("A command repeats the options of its run, except those of `run` alone.", () => {
  const options = "--scale 1/2 --set 'name=it'\\''s --to me' --set traffic.load=12 --from 20:01";
  const command = `hongbao run a.yaml --seed=7 ${options} --advise --beside b.yaml`;
  const result = { ...shop, command, seed: "7", scale: { ...shop.scale, k: 2 } };
  expect(commandOn(result, "ask", "why")).toBe(`npx --no-install hongbao ask a.yaml why ${options} --seed=7`);
  expect(commandOn(result, "check")).toBe(
    `npx --no-install hongbao check a.yaml ${options} --set 'run.seed="7"'`,
  );
});

test("A line may have the name of its route.", () => {
  const night = stored("night");
  for (const node of night.topology.nodes) if (node.kind === "line") node.in = node.id;
  expect(formOf(night).timeline.map(({ event }) => event)).toContain("route");
});

test("If all budgets are met, a search that found no fix is not mentioned.", () => {
  const search: Result["search"] = {
    fixes: "complete",
    tried: [{ what: "a change", set: ["x=1"], meets: [], helps: false }],
  };
  expect(kindsOn("help", { ...stored("night"), cures: undefined, search })).toEqual([]);
  expect(kindsOn("help", { ...unsearched, search })).toEqual(["notFound", "tried"]);
});

test.each([
  [6, "met"],
  [0, "undecided"],
])("If %i other seeds leave a met budget undecided, a change with such a seed has it %s.", (open, state) => {
  const evidence = (undecided: number) => {
    const browsing: GoalEvidence = { value: 1, state: "met", met: 20 - undecided, missed: 0, undecided };
    return { k: 1, seeds: 20, caveats: [], goals: { browsing }, people };
  };
  const { rows } = formOf({
    ...withFix({ evidence: evidence(1) }),
    goals: shop.goals?.map((goal) => ({ ...goal, isKept: true })),
    search: { unchanged: evidence(open) },
  });
  expect([0, -1].map((at) => rows[0]?.cells.at(at)?.state)).toEqual(["met", state]);
});
