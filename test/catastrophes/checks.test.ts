// Whole checks, with their seeds and exit codes.
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import type { CheckReport } from "../../src/check/check-report.ts";
import { main } from "../../src/cli/main.ts";
import { fakeTerminal } from "../cli/fake-terminal.ts";

async function check(name: string, ...sets: string[]) {
  const file = fileURLToPath(new URL(`files/${name}.yaml`, import.meta.url));
  const terminal = fakeTerminal();
  const flags = ["--json", "--workers", "1", ...sets.flatMap((set) => ["--set", set])];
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

const [PASS, FAIL, UNDECIDED] = [
  { code: 0, verdicts: ["pass"] },
  { code: 1, verdicts: ["fail"] },
  { code: 3, verdicts: ["undecided"] },
];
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
  "down-at-the-end",
  "consumers-down-at-the-end",
  "lost-messages-in-time",
  "no-drain",
])("A budget that a longer run may miss is undecided: %s.", async (name) => {
  expect(await check(name)).toMatchObject(UNDECIDED);
  expect(await check(name, HEALTHY)).toMatchObject(PASS);
});

test.each(["lag-of-dead-replica", "utilisation-of-dead-service"])(
  "A part that is down passes with a warning: %s.",
  async (name) => {
    expect(await check(name)).toMatchObject({
      ...PASS,
      caveat: expect.stringContaining("warning[untested]"),
    });
    expect(await check(name, HEALTHY)).toMatchObject({ ...PASS, caveat: undefined });
  },
);

test("An asynchronous replica meets an RPO of 0 only by luck, and one of a second by design.", async () => {
  const name = "zero-rpo-with-an-asynchronous-standby";
  expect(await check(name)).toMatchObject(UNDECIDED);
  expect(await check(name, "budgets.rpo.max=1s")).toMatchObject(PASS);
  expect(await check(name, "databases.db.replicas=[{in: eu-b, sync: true}]")).toMatchObject(PASS);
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

test("Lost credits that reconciliation may still find leave the books undecided.", async () => {
  const sets = ["queues.reconciliation.enabled=true", "faults.0.for=20s"];
  expect(await check("money-lost", ...sets, "queues.reconciliation.every=1h")).toMatchObject(UNDECIDED);
  expect(await check("money-lost", ...sets)).toMatchObject(PASS);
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

test("Calls with retries and a timeout need 20 seeds, which find a collapse that five miss.", async () => {
  const { code, seeds } = await check("rare-collapse", "traffic.load=1.444");
  expect(code).not.toBe(0);
  expect(seeds).toBeGreaterThan(5);
  expect(await check("rare-collapse", "run.to=1min", "budgets.answered.min=90%")).toMatchObject({
    ...PASS,
    seeds: 20,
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
