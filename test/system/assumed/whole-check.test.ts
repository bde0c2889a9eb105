import { describe, expect, test } from "vitest";
import { checked, checkedWithSeeds } from "./checked.ts";

describe("A deadline for recovery", () => {
  // Health checks find the lost server after 20 to 30 s.
  const within = (max: string) =>
    checkedWithSeeds(
      "steady",
      "run.to=1min",
      "services.web={servers: 3, threads: 20, does: [logic: 5ms]}",
      "faults=[{kind: loseServers, service: web, servers: 1, at: 10s}]",
      `budgets=[{id: back, figure: recovery, fault: loseServers, good: 95%, max: ${max}}]`,
    );

  test("is missed if some runs are late, although their mean is not", async () => {
    const { code, estimate, report } = await within("28s");
    expect([code, estimate]).toEqual([1, report.scenarios[0]?.verdicts[0]?.worst?.value]);
  });

  test("passes with all usual seeds if every run is just in time", async () => {
    const { code, report } = await within("32s");
    expect([code, report.scenarios[0]?.seeds.length]).toEqual([0, 20]);
  });
});

test.each([
  ["10min", 1],
  ["1min", 0],
])("without `within`, the gate gives a failover of %s at most 2 min", async (failover, exitCode) => {
  const { code, report } = await checked(
    "standby",
    "budgets.up.min=90%",
    "services.shop.calls.db={timeout: 1s}",
    "databases.db.replicas=[{in: b, sync: true}, {in: c, sync: true}]",
    `databases.db.failover=${failover}`,
    "failures.survive=[database/db/down]",
  );
  expect(code).toBe(exitCode);
  expect(report.scenarios[0]?.failures?.verdicts[0]?.withinMs).toBeLessThanOrEqual(120_000);
});

describe("Short runs", () => {
  const retrying = (rate: number, retries = 3) =>
    checkedWithSeeds(
      "steady",
      "run.to=1min",
      `traffic.page.background=[{rate: ${rate}/s}]`,
      `services.web={servers: 2, threads: 200, does: [call: api], calls: {api: {timeout: 400ms, retries: ${retries}}}}`,
      "services.api={servers: 1, cores: 1, threads: 1, does: [logic: {exponential: 20ms}]}",
      "budgets=[{id: up, figure: availability, min: 99%}]",
    );

  test("with retries get enough seeds to show a collapse in 2 of 100", async () => {
    const { code, report } = await retrying(28);
    expect([code, report.scenarios[0]?.verdicts[0]?.isDecidedByChance]).toEqual([3, true]);
  });

  test("of a healthy system pass, and get further seeds only with retries", async () => {
    const checks = [await retrying(15), await retrying(15, 0)];
    const hasFurtherSeeds = checks.map(({ report }) => (report.scenarios[0]?.seeds.length ?? 0) > 40);
    expect([checks.map(({ code }) => code), hasFurtherSeeds]).toEqual([
      [0, 0],
      [true, false],
    ]);
  });
});

describe("A budget on lag", () => {
  const lagging = (fault: string, ...set: string[]) =>
    checked(
      "standby",
      "services.shop.servers={c: 3}",
      "services.shop.calls.db.whenDown=wait",
      "budgets=[{id: fresh, figure: lag, of: db, max: 5s}]",
      `faults=[{kind: loseIdc, ${fault}}]`,
      ...set,
    );
  const SECOND = "databases.db.replicas=[{in: b}, {in: c}]";

  test.each([
    ["its only replica is lost", "idc: b, at: 20s", []],
    ["that replica is lost just before the end", "idc: b, at: 58s", []],
    ["that replica is down for longer than the limit", "idc: b, at: 20s, for: 10s", []],
    ["that replica has become the primary", "idc: a, at: 20s", []],
    ["only a replica that it leaves out is left", "idc: b, at: 20s", [SECOND, "budgets.fresh.except=[db/c]"]],
  ])("is not met if %s", async (_, fault, set) => {
    expect((await lagging(fault, ...set)).code).toBe(3);
  });

  test.each([
    ["another replica is left", "idc: b, at: 20s", [SECOND]],
    ["the replica is back within the limit", "idc: b, at: 20s, for: 2s", []],
    ["its period ends before the loss", "idc: b, at: 30s", ["budgets.fresh.when={to: 30s}"]],
  ])("is met if %s", async (_, fault, set) => {
    expect((await lagging(fault, ...set)).code).toBe(0);
  });
});

describe("A failure of the gate that passes only if calls wait in their pool", () => {
  const gate = (...set: string[]) =>
    checked(
      "standby",
      "budgets.up.min=96%",
      "failures={survive: [database/db/down], within: 1s}",
      "databases.db.replicas=[{in: b, sync: true}, {in: c, sync: true}]",
      ...set,
    );

  test("has no verdict until the file says what the pool does", async () => {
    const key = "services.shop.calls.db.whenDown";
    const checks = [await gate(), await gate(`${key}=wait`), await gate(`${key}=fail`)];
    expect(checks.map(({ code }) => code)).toEqual([3, 0, 1]);
    expect(checks[0]?.verdicts.at(-1)?.why).toContain(key);
  });

  test("passes without an assumption if it has the time to recover from failed calls, too", async () => {
    expect(await gate("failures.within=30s")).toMatchObject({ code: 0, assumed: [] });
  });
});
