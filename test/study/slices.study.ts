import { mean } from "d3-array";
import { expect, test } from "vitest";
import { Decision } from "../../src/analysis/check/decide.ts";
import { decideByInterval } from "../../src/analysis/check/decision.ts";
import { estimateOf } from "../../src/analysis/check/estimate.ts";
import { budgetFigures } from "../../src/analysis/check/figures-of-runs.ts";
import { alphaOf, type Limit, LOOKS } from "../../src/analysis/check/limit.ts";
import { openStream } from "../../src/kernel/random.ts";
import type { Figure, Replication } from "../../src/result/figures/figure.ts";
import { byClock, runsOf, slicedSystem } from "../analysis/check/sliced-systems.ts";
import { putTable } from "./put-table.ts";

const POOL = 160;
const CHECKS = 100;
/** Distance of the limits from the true value, as a share. */
const DISTANCE = 0.1;

const pools = new Map<string, Replication[]>();
async function poolOf(name: string): Promise<Replication[]> {
  const runs = await runsOf(slicedSystem(name), POOL, pools.get(name));
  pools.set(name, runs);
  return runs;
}

function verdictsOn(limits: readonly Limit[], runs: readonly Replication[]) {
  const decision = new Decision(limits);
  for (let seeds = decision.wanted; seeds !== undefined && seeds <= runs.length; seeds = decision.wanted)
    decision.see(runs.slice(0, seeds));
  return decision.all;
}

test.each([
  ["bad-outage", ["fail", "fail", "fail", "pass"]],
  ["bad-quiet", ["fail"]],
  ["bad-stall", ["fail", "fail"]],
  ["bad-queue", ["fail", "fail"]],
  ["bad-rare", ["fail", "pass"]],
  ["busy-server", ["undecided"]],
  ["ok-quiet", ["pass", "pass", "pass", "pass"]],
  ["ok-tight", ["pass", "pass"]],
  ["ok-tiny", ["undecided"]],
  ["ok-fixed-fault", ["pass", "fail"]],
  ["ok-scaled", ["pass", "pass", "pass", "pass"]],
])(
  "%s gets its verdicts, and without outages needs no more seeds than by the clock",
  async (name, expected) => {
    const { budgets } = slicedSystem(name);
    const runs = await poolOf(name);
    const verdicts = verdictsOn(budgets, runs);
    console.log(
      verdicts
        .map((one) => [name, one.id, one.verdict, one.estimate, one.replications, one.why].join(" "))
        .join("\n"),
    );
    expect(verdicts.map(({ verdict }) => verdict)).toEqual(expected);
    if (name.startsWith("ok-"))
      expect(verdicts).toMatchObject(
        verdictsOn(budgets, runs.map(byClock)).map(({ replications }) => ({ replications })),
      );
  },
);

const ROWS = [
  ["bad-outage", "up", "availability, with about five outages in a run"],
  ["bad-outage", "but-two", "availability, with these outages and `bad: 2`"],
  ["bad-rare", "up", "availability, with an outage in about 1 run of 4"],
  ["bad-stall", "mean", "mean latency, with stalls of 3 s"],
  ["bad-queue", "age", "age of a queue with rare long jobs"],
  ["ok-quiet", "mean", "mean latency of a healthy system, at 1 request/s"],
] as const;

const valueIn = (figures: readonly Figure[]) => estimateOf(figures, 0.5)?.value ?? Number.NaN;

/** A limit that is looser than a value by this share. */
function limitAt({ unit, better }: Figure, value: number, looser: number): Pick<Limit, "max" | "min"> {
  if (better === "less") return { max: value * (1 + looser) };
  return { min: unit === "share" ? 1 - (1 - value) * (1 + looser) : value * (1 - looser) };
}

test("the rates of wrong verdicts", async () => {
  const lines = ["| metric in slices of 10 s | false passes | false fails |", "| --- | --- | --- |"];
  for (const [name, id, text] of ROWS) {
    const pool = await poolOf(name);
    const figures = budgetFigures(pool.map(byClock), id);
    const truth = name.startsWith("ok-")
      ? valueIn(figures)
      : (mean(figures, (figure) => valueIn([figure])) as number);
    const stream = openStream(name, id);
    const runs = budgetFigures(pool, id);
    // The intervals do not depend on the limit, so each check serves both directions.
    const checks = Array.from({ length: CHECKS }, () => {
      const drawn = Array.from({ length: Math.max(...LOOKS) }, () => runs[stream.integer(POOL)] as Figure);
      return LOOKS.map((seeds) => estimateOf(drawn.slice(0, seeds), alphaOf(0.99, LOOKS.length)));
    });
    const [first] = runs as [Figure];
    const count = (looser: number, wrong: string) =>
      checks.filter((looks) =>
        looks.some(
          (bounds) => decideByInterval(limitAt(first, truth, looser), first, bounds, []).verdict === wrong,
        ),
      ).length;
    lines.push(
      `| ${text} | ${count(-DISTANCE, "pass")} of ${CHECKS} | ${count(DISTANCE, "fail")} of ${CHECKS} |`,
    );
    console.log(lines.at(-1), truth, valueIn(runs));
  }
  putTable("docs/evidence/commands.md", "Budgets with slices", lines.join("\n"));
});
