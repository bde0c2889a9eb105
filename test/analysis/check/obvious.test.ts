// Whole checks of systems whose verdict is obvious.
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import type { CheckReport } from "../../../src/analysis/check/check-report.ts";
import { main } from "../../../src/cli/main.ts";
import { fakeTerminal } from "../../cli/fake-terminal.ts";

/** The verdicts by budget, each with its number of seeds. */
async function check(name: string, overrides: readonly string[] = [], ...flags: string[]) {
  const file = fileURLToPath(new URL(`files/${name}.yaml`, import.meta.url));
  const terminal = fakeTerminal();
  await main(
    ["check", file, "--json", "--workers", "1", ...flags, ...overrides.flatMap((set) => ["--set", set])],
    terminal,
  );
  const { scenarios } = JSON.parse(terminal.printed.stdout) as CheckReport;
  const verdicts = scenarios.flatMap(({ verdicts }) => verdicts);
  return Object.fromEntries(verdicts.map(({ id, verdict, replications }) => [id, [verdict, replications]]));
}

test("An idle service without errors passes 99.9 %, because cheap runs get more seeds.", async () => {
  expect(await check("quiet-service")).toEqual({ up: ["pass", 160] });
});

test("With five seeds, 100 % passes if and only if 99.9 % does.", async () => {
  const budgets = `budgets=[${["99.9%", "99.99%", "100%"].map((min, i) => `{id: up-${i}, figure: availability, min: ${min}}`).join(", ")}, {id: none, figure: failed, max: 0%}]`;
  const verdictsAt = async (load: number) =>
    Object.values(await check("quiet-service", [budgets, `traffic.load=${load}`], "--seeds", "5"));
  expect(await verdictsAt(1)).toEqual(new Array(4).fill(["undecided", 5]));
  expect(await verdictsAt(12)).toEqual(new Array(4).fill(["pass", 5]));
});

test("A lag of 20 s in every run passes a limit of one hour at the first look, and fails one of 10 s.", async () => {
  const budget = (id: string, max: string) => `{id: ${id}, figure: bookLag, quantile: 99%, max: ${max}}`;
  const budgets = `budgets=[${budget("hour", "1h")}, ${budget("tight", "10s")}]`;
  expect(await check("stalled-wallet", [budgets])).toEqual({ hour: ["pass", 5], tight: ["fail", 5] });
});

test("With R + W > N, any limit on stale reads passes, however few the reads are.", async () => {
  expect(await check("quorum-reads")).toEqual({ fresh: ["pass", 5] });
  const none = "budgets.fresh.max=0%";
  expect(await check("quorum-reads", [none], "--seeds", "5")).toEqual({ fresh: ["pass", 5] });
  const oneReplica = await check("quorum-reads", [none, "sets.storage.read=1"], "--seeds", "5");
  expect(oneReplica).toEqual({ fresh: ["fail", 5] });
});

test("A last slice of one second does not leave a healthy system undecided.", async () => {
  expect(await check("short-last-slice")).toEqual({
    "every-minute": ["pass", 20],
    "fast-every-minute": ["pass", 5],
  });
});
