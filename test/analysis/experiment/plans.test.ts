import { expect, test } from "vitest";
import { inProcess } from "../../../src/analysis/execute/in-process.ts";
import { ExperimentPlanner, type LastingExperiment } from "../../../src/analysis/experiment/lasting.ts";
import { lostServers } from "../../../src/analysis/experiment/lost-servers.ts";
import { overloadIn } from "../../../src/analysis/experiment/survival.ts";
import { windowOf } from "../../../src/analysis/search/base-run.ts";
import { memoryStore } from "../../../src/analysis/search/memory-store.ts";
import { Trials } from "../../../src/analysis/search/trials.ts";
import { queuesByName } from "../../../src/scenario/parts/queues.ts";
import { allFailures, type Failure } from "../../../src/scenario/reasoning/failures/catalogue.ts";
import { requiredFailures } from "../../../src/scenario/reasoning/failures/required.ts";
import { scenarioOf, smallNight } from "../../system/laws/small-night.ts";

const SHOP = `version: 1
name: shop
defaults: neutral
run: {to: 10min, scale: 1/1}
regions: [{id: eu, users: 100%, campuses: [a, b]}]
traffic: {page: {background: [{from: 0s, to: 10min, rate: 200/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 4, cores: 1, threads: 10, queue: 100k, does: [logic: 10ms]}}
`;
const rush = (at: string) =>
  `traffic.page.rounds=[{name: sale, at: ${at}, frames: [{after: 0s, rate: 900/s}, {after: 30s, rate: 900/s}]}]`;

function setup(id: string, overrides: readonly string[]) {
  const read = (more: readonly string[]) => scenarioOf(SHOP, [...overrides, ...more]);
  const scenario = read([]);
  const trials = new Trials(
    { overrides: [], read, window: windowOf(scenario), seeds: ["1"] },
    { version: "", store: memoryStore(), executor: inProcess() },
  );
  return { scenario, trials, failure: allFailures(scenario).find((one) => one.id === id) as Failure };
}

function planOf(id: string, ...overrides: string[]) {
  const { trials, failure } = setup(id, overrides);
  const { experiments, untested } = new ExperimentPlanner(trials).plan(failure, "1");
  return {
    first: experiments[0] as LastingExperiment,
    judged: experiments.map(({ judged }) => judged.fromMs),
    untested,
  };
}

const SERVER = "server/web/down";

test("A spare is judged at the peak, unless that comes too early.", () => {
  expect(planOf(SERVER, rush("5min")).judged).toContain(300_000);
  expect(planOf(SERVER, rush("5min"), "failures={survive: [server], within: 5s}").judged).toContain(300_000);
  expect([planOf(SERVER).untested, planOf(SERVER, rush("0s")).untested]).toEqual([
    undefined,
    expect.any(String),
  ]);
});

test.each([
  ["10", "min: 2", 4],
  ["10", "min: 6", 6],
  ["{a: 6, b: 6}", "min: 2", { a: 2, b: 2 }],
  ["10", "min: 2, down: {select: disabled}", 10],
])("Of %s servers with %s, a failure meets %j, which the autoscaler keeps.", (servers, keys, kept) => {
  const scaling = `services.web.scaling={${keys}, max: 20, request: 1, target: 55%}`;
  const { first } = planOf(SERVER, `services.web.servers=${servers}`, scaling);
  expect(first.broken.scenario.services?.web?.servers).toEqual(kept);
});

test("A failure meets no consumers that an autoscaler would have stopped.", () => {
  const consumersWith = (keys: string) => {
    const queue = `queues.jobs={serviceTime: 2ms, consumers: 3, ${keys}}`;
    const { first } = planOf("consumer/jobs/down", "requests.page.does=[publish: jobs]", queue);
    return queuesByName(first.broken.scenario.queues).get("jobs")?.consumers;
  };
  expect(consumersWith("scaling: {min: 1, backlog: 50}")).toBe(1);
  expect(consumersWith("scaling: {min: 3, backlog: 50}")).toBe(3);
});

test("A goal for a later period gets its own start, unless the file's faults may have chosen that period.", () => {
  const late = "budgets=[{id: late, figure: availability, min: 99%, when: {from: 8min, to: 9min}}]";
  expect(planOf(SERVER, late).judged).toEqual([70_000, 510_000]);
  expect(
    planOf(SERVER, late, "faults=[{kind: loseServers, service: web, at: 7min, for: 9s}]").judged,
  ).toEqual([70_000]);
});

test("A run is lengthened twice at most, and only up to 300,000 requests.", () => {
  const lengths = (one: LastingExperiment | undefined): number[] =>
    one === undefined ? [] : [(one.judged.toMs - one.judged.fromMs) / 60_000, ...lengths(one.longer())];
  expect([0.1, 1, 4].map((load) => lengths(planOf(SERVER, `traffic.load=${load}`).first))).toEqual([
    [2, 8, 32],
    [2, 8],
    [2],
  ]);
});

test("A single server gets the finer scale at which it still has some calls, if a budget can notice its errors.", () => {
  const scaleFor = (min: string) =>
    planOf(
      SERVER,
      "run.scale=1/10",
      "services.web.servers=400",
      `budgets=[{id: up, figure: availability, min: ${min}}]`,
    ).first.broken.k;
  expect([scaleFor("99.99%"), scaleFor("90%")]).toEqual([2, 10]);
});

test("A long failure is skipped only if it needs over ten times the work of the others.", () => {
  const isSkipped = (k: number) =>
    planOf(
      SERVER,
      `run.scale=1/${k}`,
      "traffic.load=250",
      "services.web.servers=100k",
      "budgets=[{id: up, figure: availability, min: 100%}]",
    ).first.tooLarge !== undefined;
  expect([isSkipped(16), isSkipped(32)]).toEqual([false, true]);
});

test.each([
  [SERVER, 1.5],
  ["campus/a/down", 1],
])("An overload of the remaining servers by 1 percent is found without a run: %s", (id, full) => {
  const at = (load: number) => overloadIn(planOf(id, `traffic.load=${load}`).first);
  expect([at(0.99 * full), at(1.01 * full)]).toEqual([undefined, expect.any(String)]);
});

test("A lost campus takes the servers that a run has placed there.", async () => {
  const overrides = ["services.web.servers=1", "services.api={servers: 1, threads: 1, does: [logic: 1ms]}"];
  const { scenario, trials, failure } = setup("campus/a/down", overrides);
  const { topology } = await trials.resultOf({ scenario, seed: "1", toMs: 1000 });
  expect(topology.servers).toEqual({ web: ["a"], api: ["b"] });
  expect(lostServers(scenario, failure)).toMatchObject([
    { service: "web", lost: 1 },
    { service: "api", lost: 0 },
  ]);
});

test("A goal on lag leaves out the replica that the experiment breaks, and no other.", () => {
  const overrides = [
    "databases={db: {primary: a, replicas: [{in: b}, {in: a}], writes: {put: [wait: 1ms]}}}",
    "services.web.does=[call: db/put]",
    "budgets=[{id: lag, figure: lag, of: db, max: 1s}]",
  ];
  const { broken } = planOf("replica/db.b/hangs", ...overrides).first;
  expect(broken.scenario.budgets[0]).toMatchObject({ except: ["db/b"] });
  expect(() => scenarioOf(SHOP, [...overrides, "budgets.lag.except=[db/c]"])).toThrow(/except/);
});

test("With only packets, the gate tries one of like sets, and those that a budget names.", () => {
  const parts = (...overrides: string[]) =>
    requiredFailures(smallNight("failures={survive: [set/*/down]}", ...overrides)).map(
      ({ failure }) => failure.part,
    );
  const named = "budgets=[{id: lag, figure: lag, sets: [set-02], max: 1s}]";
  expect(parts("budgets=[]")).not.toContain("set-02");
  expect(parts(named)).toEqual(expect.arrayContaining([...parts("budgets=[]"), "set-02"]));
  expect(parts(named)).toHaveLength(parts("budgets=[]").length + 1);
});
