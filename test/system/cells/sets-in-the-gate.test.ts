import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import type { CheckReport } from "../../../src/analysis/check/check-report.ts";
import { main } from "../../../src/cli/main.ts";
import { fakeTerminal } from "../../cli/fake-terminal.ts";
import { TWO_REGIONS } from "./systems.ts";

async function check(...overrides: string[]) {
  const file = fileURLToPath(new URL("systems/sets-in-the-gate.yaml", import.meta.url));
  const terminal = fakeTerminal();
  const flags = ["--json", "--no-why", "--workers", "1", ...overrides.flatMap((set) => ["--set", set])];
  await main(["check", file, ...flags], terminal);
  const [{ verdicts, failures }] = JSON.parse(terminal.printed.stdout).scenarios as [
    CheckReport["scenarios"][number],
  ];
  const rows = failures?.verdicts ?? [];
  return {
    budgets: verdicts.map(({ verdict }) => verdict),
    failures: rows.map(({ verdict }) => verdict),
    rows,
  };
}

test("the failovers of sets decide their budgets on RTO and RPO", async () => {
  expect(await check()).toMatchObject({ budgets: ["pass", "pass"], failures: ["pass", "pass"] });
  expect((await check("budgets.rto.max=3s")).budgets).toEqual(["fail", "pass"]);
});

test("a budget on one set allows no lost writes in another set", async () => {
  expect((await check("budgets.rpo.of=set-00")).failures.toSorted()).toEqual(["fail", "pass"]);
});

test("an outage that only the repair ends does not meet the RTO", async () => {
  const { budgets } = await check("failures.survive=[set/set-00/down]", "budgets.rto.max=10min");
  expect(budgets[0]).toBe("undecided");
});

test("the gate waits for replicas to catch up before it says that a system stays down", async () => {
  const { rows } = await check(
    ...TWO_REGIONS,
    "sets.storage={replicas: 2, write: 2, placement: [0, 0], regions: [0, 1], recovery: 3min}",
    "budgets=[{id: up, figure: availability, min: 99%}]",
    "failures={survive: [], contain: [line]}",
  );
  expect(rows).toMatchObject([{ outcome: "no spare" }]);
});
