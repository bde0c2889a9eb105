// Whole checks, with their seeds and exit codes.
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import type { CheckReport } from "../../../src/analysis/check/check-report.ts";
import { main } from "../../../src/cli/main.ts";
import { fakeTerminal } from "../../cli/fake-terminal.ts";

async function check(name: string, ...overrides: string[]) {
  const file = fileURLToPath(new URL(`files/${name}.yaml`, import.meta.url));
  const terminal = fakeTerminal();
  const flags = ["--json", "--workers", "1", ...overrides.flatMap((set) => ["--set", set])];
  const code = await main(["check", file, ...flags], terminal);
  const [{ verdicts, caveat, seeds }] = JSON.parse(terminal.printed.stdout).scenarios as [
    CheckReport["scenarios"][number],
  ];
  return {
    code,
    caveat,
    seeds: seeds.length,
    verdicts: [...new Set(verdicts.map(({ verdict }) => verdict))],
  };
}

const PASS = { code: 0, verdicts: ["pass"] };
const FAIL = { code: 1, verdicts: ["fail"] };
const UNDECIDED = { code: 3, verdicts: ["undecided"] };
const HEALTHY = "faults.0.off=true";

test.each([
  "money-lost",
  "blast-of-late-sets",
  "blast-of-lost-region",
  "blast-of-lossy-carrier",
  "last-seconds-unseen",
  "warning-hides-error",
])("A loss that is known belongs in the value, and fails: %s.", async (name) => {
  expect(await check(name)).toMatchObject(FAIL);
  expect(await check(name, HEALTHY)).toMatchObject(PASS);
});

test.each([
  "closed-clients-hang",
  "lag-still-grows",
  "lag-of-dead-replica",
  "down-at-the-end",
  "consumers-down-at-the-end",
  "lost-messages-in-time",
  "no-drain",
])("A budget that a longer run may miss is undecided: %s.", async (name) => {
  expect(await check(name)).toMatchObject(UNDECIDED);
  expect(await check(name, HEALTHY)).toMatchObject(PASS);
});

test("A service that is down passes a budget on utilisation, with a warning.", async () => {
  const name = "utilisation-of-dead-service";
  expect(await check(name)).toMatchObject({ ...PASS, caveat: expect.stringContaining("warning[untested]") });
  expect(await check(name, HEALTHY)).toMatchObject({ ...PASS, caveat: undefined });
});

test("An asynchronous replica meets an RPO of 0 only by luck, and one of a second by design.", async () => {
  const name = "zero-rpo-with-an-asynchronous-standby";
  expect(await check(name)).toMatchObject(UNDECIDED);
  expect(await check(name, "budgets.rpo.max=1s")).toMatchObject(PASS);
  expect(await check(name, "databases.db.replicas=[{in: eu-b, sync: true}]")).toMatchObject(PASS);
});

test("At a coarse scale, no lost write does not meet a limit below one simulated write.", async () => {
  const coarse = (max: number) =>
    check(
      "zero-rpo-with-an-asynchronous-standby",
      "run.scale=1/5",
      "traffic.load=5",
      "requests.save.does=[call: db/put]",
      "services=null",
      "databases.db.cores=null",
      `budgets=[{id: lost, figure: lostWrites, of: db, max: ${max}}]`,
    );
  expect(await coarse(2)).toMatchObject(UNDECIDED);
  expect(await coarse(5)).toMatchObject(PASS);
});

test.each([1, 5])(
  "An outage to the end does not pass because %i closed clients wait for their timeouts.",
  async (clients) => {
    const overrides = [
      "requests.get.timeout=29.5s",
      "services.api.threads=none",
      `traffic.get.closed.clients=${clients}`,
      "budgets=[{id: up, figure: availability, min: 90%}, {id: rate, figure: goodput, min: 0.5/s}]",
    ];
    expect(await check("closed-clients-hang", ...overrides)).toMatchObject(UNDECIDED);
    expect(await check("closed-clients-hang", ...overrides, "faults.0.for=1min")).toMatchObject(PASS);
  },
);

test("Slices do not hide an outage at the end.", async () => {
  const overrides = [
    "budgets=[{id: long, figure: availability, min: 70%, slices: {each: 1min}}, {id: spare, figure: latency, step: get, quantile: 50%, max: 1s, slices: {each: 10s, bad: 1}}]",
    "faults=[{kind: grayService, service: api, failures: 100%, at: 170s}]",
  ];
  expect(await check("down-at-the-end", ...overrides)).toMatchObject(UNDECIDED);
  expect(await check("down-at-the-end", ...overrides, "faults.0.for=4s")).toMatchObject(PASS);
});

test("Steady rare losses do not prolong an outage that has ended.", async () => {
  const overrides = [
    "traffic.load=4",
    "faults=[{kind: grayService, service: api, failures: 100%, at: 171s, for: 3s}, {kind: degradeCalls, from: access, to: api, loss: 2%, at: 0s}]",
    "services.api.threads=none",
  ];
  expect(await check("down-at-the-end", ...overrides)).toMatchObject(PASS);
});

test("A queue that stops after the period of a budget leaves it its verdict.", async () => {
  const until = (to: string) =>
    check(
      "consumers-down-at-the-end",
      "run.drain=10s",
      "queues.allowedLag=1min",
      "faults.0.at=155s",
      `budgets=[{id: age, figure: queueAge, max: 20s, when: {to: ${to}}}]`,
    );
  expect(await until("150s")).toMatchObject(PASS);
  expect(await until("160s")).toMatchObject(UNDECIDED);
});

test("The idle seconds after the traffic do not miss a minimum of load.", async () => {
  const atLeast = (min: string) =>
    check(
      "down-at-the-end",
      "faults=[]",
      "run.to=61s",
      "services.api.cores=1",
      `budgets=[{id: used, figure: utilisation, of: services, min: ${min}, slices: {each: 30s}}]`,
    );
  expect(await atLeast("5%")).toMatchObject(PASS);
  expect(await atLeast("30%")).toMatchObject(FAIL);
});

test("Work in progress at the end of a healthy run is not lost.", async () => {
  expect(await check("healthy-without-a-drain")).toMatchObject(PASS);
  const slow = [
    "run={to: 1min, drain: 0s}",
    "services.api.does=[wait: 4s]",
    "budgets=[{id: rate, figure: goodput, min: 1/s}]",
  ];
  expect(await check("closed-clients-hang", "faults=[]", ...slow)).toMatchObject(PASS);
});

test("A client that hangs for good with a few seeds only would do so with all in a longer run.", async () => {
  const rare = [
    "run.to=1min",
    "traffic.get.closed.clients=1",
    "budgets=[{id: up, figure: availability, min: 99%}]",
    "faults=[{kind: grayService, service: api, silent: 0.06%, at: 0s}]",
  ];
  expect(await check("closed-clients-hang", ...rare)).toMatchObject(UNDECIDED);
  expect(await check("closed-clients-hang", ...rare, "requests.get.timeout=2s")).toMatchObject(PASS);
});

test("Lost credits that reconciliation may still find leave the books undecided.", async () => {
  const overrides = ["queues.reconciliation.enabled=true", "faults.0.for=20s"];
  expect(await check("money-lost", ...overrides, "queues.reconciliation.every=1h")).toMatchObject(UNDECIDED);
  expect(await check("money-lost", ...overrides)).toMatchObject(PASS);
});

test("A budget that only warns does not excuse lost messages, but an error does.", async () => {
  const beside = (severity: string) =>
    check(
      "lost-messages-in-time",
      "faults.0.for=10s",
      `budgets=[{id: age, figure: queueAge, max: 30s}, {id: late, figure: lateRecords, of: mails, max: 50%, severity: ${severity}}]`,
    );
  expect([(await beside("warn")).code, (await beside("error")).code]).toEqual([1, 0]);
});

test("Calls with retries and a timeout need more seeds, which find a collapse that five miss.", async () => {
  const { code, seeds } = await check("rare-collapse", "traffic.load=1.444");
  expect(code).not.toBe(0);
  expect(seeds).toBeGreaterThan(5);
  expect(await check("rare-collapse", "run.to=1min", "budgets.answered.min=90%")).toMatchObject({
    ...PASS,
    seeds: 160,
  });
});

test("A flawless system that 20 seeds leave undecided passes at the further look.", async () => {
  expect(await check("deploy-with-local-caches")).toMatchObject({ ...PASS, seeds: 40 });
});

test.each(["scale-pool", "scale-token-bucket", "scale-consumers"])(
  "A scale that would hide a bottleneck is replaced by a finer one: %s.",
  async (name) => {
    expect(await check(name)).toMatchObject(FAIL);
    expect(await check(name, "traffic.load=0.1")).toMatchObject(PASS);
  },
);

test("A scaled database is as fast as the real one.", async () => {
  expect(await check("scale-database")).toMatchObject(PASS);
});
