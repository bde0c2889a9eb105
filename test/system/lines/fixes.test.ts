import { expect, test } from "vitest";
import { protectionChanges } from "../../../src/analysis/changes/protections/table.ts";
import { pathOf } from "../../../src/result/override-path.ts";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../laws/small-night.ts";
import { RIG } from "./measured.ts";

const SET = [
  "services.edge.calls.app.timeout=200ms",
  "routes.r.holdDown=1min",
  "routes.r.holdDownMax=1min",
  "budgets=[{id: up, figure: availability, min: 99%, when: {from: 20s, to: 50s}}]",
];
const FLAP = "faults=[{kind: flapLine, line: main, down: 2s, up: 6s, at: 10s}]";

async function changesFor(...overrides: string[]) {
  const scenario = scenarioOf(RIG, overrides);
  return protectionChanges(scenario, await run(scenario), "line");
}

test.each([FLAP, "faults=[{kind: degradeLine, line: main, loss: 10%, at: 10s}]"])(
  "probes and operators each move the traffic to the backup: %s",
  async (fault) => {
    const isKept = async (overrides: readonly string[]) =>
      (await run(scenarioOf(RIG, [...SET, fault, ...overrides]))).goals?.[0]?.isKept;
    const changes = await changesFor(...SET, fault);
    expect(changes).toHaveLength(2);
    expect(await isKept([])).toBe(false);
    for (const { overrides } of changes) expect(await isKept(overrides)).toBe(true);
  },
);

test("no move is tried after a cut, or without a healthy backup", async () => {
  const firstKeys = async (...set: string[]) =>
    (await changesFor(...set)).map(({ overrides: [first = ""] }) => pathOf(first));
  expect(await firstKeys("faults=[{kind: cutLine, line: main, at: 10s}]")).toEqual(["routes.r.hello.every"]);
  expect(await firstKeys(FLAP, "lines.backup.loss=1%")).toEqual(["lines"]);
});

test("a move by operators counts as the way out of a flapping line", async () => {
  const { incidents } = await run(
    scenarioOf(RIG, [FLAP, "actions=[{set: routes.lines, to: backup, at: 20s}]"]),
  );
  expect(incidents?.[0]?.avoidedAfterMs).toBe(10_000);
});
