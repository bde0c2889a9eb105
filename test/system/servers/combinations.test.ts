import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../laws/small-night.ts";
import { verdictsOf } from "../laws/verdicts-of.ts";

const textOf = (system: string) => readFileSync(new URL(`systems/${system}.yaml`, import.meta.url), "utf8");
const runOf = (system: string, ...set: string[]) => run(scenarioOf(textOf(system), set));

/** The metric of a system's only budget. */
const metricOf = async (system: string, ...set: string[]) => (await runOf(system, ...set)).goals?.[0]?.value;

test.each<[rule: string, system: string, availability: number, ...set: string[]]>([
  ["a second crash hits a running server", "two-crashes", 0],
  ["one of two servers survives a single crash", "two-crashes", 1, "faults.1.off=true"],
  ["an autoscaler removes dead servers first", "scale-down-after-crash", 1],
  [
    "an autoscaler removes servers that fail their checks first",
    "scale-down-after-crash",
    1,
    "faults=[{kind: grayService, service: web, servers: 2, failures: 100%, at: 10s}]",
  ],
  ["an update removes dead servers first", "update-after-crash", 1],
  ["an added server is not a server that has crashed", "scale-up-after-crash", 1],
  ["batches include the servers that an action has added", "batches-after-action", 0],
  ["a crash at the beginning of the first batch hits a running server", "crash-with-batch", 0],
  [
    "a crash at the beginning of a later batch hits a running server",
    "crash-with-batch",
    0,
    "faults.0.at=10s",
  ],
  ["one of two servers serves during a batch", "crash-with-batch", 1, "faults.1.off=true"],
  [
    "a batch stops a server that was restarted while it had requests",
    "crash-with-batch",
    0,
    "faults.0.at=10s",
    "faults.1.at=31s",
    "faults.2.off=false",
  ],
  ["an autoscaler keeps its servers through the time that a run skips", "autoscaler-with-late-begin", 1],
  ["the end of an action leaves the size to the autoscaler", "action-under-autoscaler", 1],
  ["a crash frees the places of a concurrency limit", "crash-with-full-limit", 1],
  ["a liveness probe ends the freeze of a server", "freeze-with-liveness-probe", 1],
  ["a restart frees the connections of a frozen server", "batches-after-freeze", 1],
  ["a readiness probe ends no freeze", "freeze-with-liveness-probe", 0, "services.web.health.restart=false"],
  [
    "a freeze of all servers hits restarted servers, too",
    "freeze-with-liveness-probe",
    0,
    "faults.0.servers=null",
  ],
  ["replaced servers open no connections after an outage", "outage-after-update", 1],
  ["a frozen server sends no delayed response", "freeze-during-delay", 0],
  ["a server sends its delayed responses after a freeze", "freeze-during-delay", 1, "faults.1.for=2s"],
  ["a withdrawn hedge returns its breaker's probe", "hedged-probe", 1],
  ["a caller that crashes returns its breaker's probe", "crash-during-probe", 1],
  ["a smaller pool closes connections", "pool-lowered", 1],
  ["a larger pool serves waiting calls", "pool-with-waiting-calls", 1],
  ["a hedge goes to another server, with a pool for each server", "hedge-with-server-pools", 1],
  ["a cache answers no health check", "health-check-behind-cache", 0],
  [
    "health checks pass while the service behind the cache works",
    "health-check-behind-cache",
    1,
    "faults=[]",
  ],
])("%s", async (_, system, availability, ...set) => {
  expect(await metricOf(system, ...set)).toBeCloseTo(availability, 2);
});

// The share that the remaining capacity serves. Arrivals are random, and one server more or less is at least 10 points.
test.each<[rule: string, system: string, availability: number]>([
  ["two crashes leave one of three servers", "two-of-three-crash", 20 / 30],
  [
    "an update continues after a scale-down has removed its starting server",
    "scale-down-in-slow-update",
    (3 * 4) / 20,
  ],
  ["an update ends at the size of a scale-down", "scale-down-in-update", 4 / 0.22 / 23],
  ["an update counts the servers that a batch has stopped", "update-during-batches", (4 * 2) / 20],
  ["overlapping restarts leave no extra capacity for a spike", "spike-after-two-restarts", 4 / 0.22 / 23],
  ["servers open their pools after overlapping outages", "overlapping-outages", 2 / 3],
  ["a larger pool opens idle connections", "pool-raised", 2 / 4],
  ["a cache answers while calls are turned off", "calls-off-behind-cache", 0.9],
])("%s", async (_, system, availability) => {
  expect(await metricOf(system)).toBeCloseTo(availability, 1);
});

test("batches include the servers that an autoscaler has added", async () => {
  const fromTheStart = Number(await metricOf("batches-after-autoscaling", "services.web.servers=8"));
  expect(fromTheStart).toBeLessThan(0.9);
  expect(await metricOf("batches-after-autoscaling")).toBeCloseTo(fromTheStart, 2);
});

test("a server warms up once, although a crash and a liveness probe restart it", async () => {
  expect(Number(await metricOf("crash-with-liveness-probe")) / 100).toBeCloseTo(3, 1);
});

test("slow calls of access servers do not slow consumers", async () => {
  expect(await metricOf("slow-calls-beside-consumers")).toBeLessThan(1000);
});

test("a freeze in two adjacent halves keeps the same server out for as long as the whole freeze", async () => {
  const frozen = "kind: grayService, service: web, servers: 1, frozen: true";
  const outcomeOf = async (faults: string) => {
    const { totals, timeline } = await runOf("two-crashes", `faults=[${faults}]`);
    return { totals, checks: timeline.filter(({ kind }) => kind === "mask" || kind === "unmask") };
  };
  const whole = await outcomeOf(`{${frozen}, at: 10s, for: 20s}`);
  expect(whole.checks).toHaveLength(2);
  expect(await outcomeOf(`{${frozen}, at: 10s, for: 10s}, {${frozen}, at: 20s, for: 10s}`)).toEqual(whole);
});

test("a budget does not pass on a frozen feature, because the run freezes whole servers", async () => {
  const survived = [textOf("frozen-feature"), "faults.0.servers=1"] as const;
  expect(await verdictsOf(...survived)).toEqual({ up: "no data" });
  expect(await verdictsOf(...survived, "faults.0.part=null")).toEqual({ up: "pass" });
});
