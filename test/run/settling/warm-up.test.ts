import { expect, test } from "vitest";
import { type Runs, withBegin } from "../../../src/analysis/experiment/runs.ts";
import { faultGroupsOf } from "../../../src/findings/first-screen/fault-groups.ts";
import { run } from "../../../src/run/run.ts";
import { worldOptionsOf } from "../../../src/run/run-options.ts";
import { longWarmUpNotes } from "../../../src/run/settling/warm-up.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";

/** Two threads that can do 100/s, and stand still for 5 s; callers who wait over a second ask three times more. */
const shop = (retries: number) =>
  scenarioOf(`version: 1
name: a storm of tries
defaults: neutral
run: {from: 2026-01-01 09:00, to: 40min}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 40min, rate: 60/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 1, threads: none, does: [call: db], calls: {db: {timeout: 1s, retries: ${retries}}}}
  db: {servers: 1, threads: 2, queue: 1000, does: [logic: 20ms]}
faults: [{kind: grayService, service: db, frozen: true, at: 1min, for: 5s}]
budgets: [{id: answered, figure: availability, min: 99%}]
`);
const part = { fromMs: 180_000, toMs: 190_000 };

test("A run of a short period includes the effects of an earlier fault that keeps the system down.", async () => {
  const down = await run(shop(3), part);
  expect(down.goals?.[0]).toMatchObject({ value: 0, isKept: false });
  expect(faultGroupsOf(down).map(({ called }) => called)).toEqual(["the frozen service"]);
  // Without tries the queue is done long before.
  const back = await run(shop(0), part);
  expect(back.goals?.[0]?.isKept).toBe(true);
  expect(faultGroupsOf(back)).toEqual([]);
});

test("A run of a short period includes a lasting collapse, however old its fault is.", async () => {
  const late = { fromMs: 20 * 60_000, toMs: 20 * 60_000 + 10_000 };
  const [down, healthy] = [await run(shop(3), late), await run(shop(0), late)];
  expect([down.goals?.[0]?.value, down.scale.notes]).toEqual([0, []]);
  expect(healthy.goals?.[0]).toMatchObject({ value: 1, isKept: true });
});

/** 450 messages pile up, and drain at 0.125 a second. */
const mailer = (...set: string[]) =>
  scenarioOf(
    `version: 1
name: an old backlog
defaults: neutral
run: {to: 40min}
traffic: {order: {background: [{rate: 0.5/s}]}, help: {background: [{rate: 0.1/s}]}}
requests: {order: {does: [publish: mails]}, help: {does: [call: docs]}}
services: {docs: {servers: 2, threads: 5, does: [logic: 1ms]}}
queues: {mails: {consumers: 1, serviceTime: 1600ms}}
faults: [{kind: stopConsumers, queue: mails, at: 2min, for: 15min}]
budgets: [{id: mailed, figure: queueAge, queue: mails, max: 1min}]
`,
    set,
  );
const lastMinutes = { fromMs: 35 * 60_000 };

test("A budget on a queue's age sees the backlog of a fault, however long before the period it began.", async () => {
  const { goals, scale } = await run(mailer(), lastMinutes);
  expect([goals?.[0]?.isKept, scale.notes]).toEqual([false, []]);
  expect(goals?.[0]?.value).toBeGreaterThan(5 * 60_000);
  expect((await run(mailer("queues.mails.consumers=3"), lastMinutes)).goals?.[0]?.isKept).toBe(true);
});

const SLOW_MAILS = "queues.mails={consumers: 4, serviceTime: 7s}";

test.each([
  [
    "an action",
    [SLOW_MAILS, "actions=[{set: queues.mails.consumers, to: 1, at: 1min, for: 20min}]"],
    "actions=[]",
  ],
  [
    "a spike behind a small pool",
    [
      "traffic.order.background=[{rate: 0.5/s}, {from: 1min, to: 2min, rate: 8/s}]",
      "services.mailer={servers: 1, threads: 20, does: [call: smtp], calls: {smtp: {pool: 1, whenFull: wait}}}",
      "partners.smtp={serviceTime: 1600ms}",
      "queues.mails={consumers: 4, calls: mailer}",
    ],
    "services.mailer.calls.smtp.pool=4",
  ],
  [
    "a replica's outage",
    [
      "requests.order.does=[call: docs/save]",
      "requests.help.does=[call: docs/save]",
      "services.docs.does={save: [call: db/save]}",
      "databases.db={primary: main-1, replicas: [{in: main-2, applyRate: 0.7/s}], writes: {save: [wait: 5ms]}}",
      "faults=[{kind: loseIdc, idc: main-2, at: 1min, for: 10min}]",
      "budgets=[{id: fresh, figure: lag, of: db, max: 1min}]",
    ],
    "databases.db.replicas.0.applyRate=5/s",
  ],
])("With a budget on an age or a lag, a part of a run has the backlog of %s.", async (_, set, remedy) => {
  const isMet = async (...more: string[]) =>
    (await run(mailer("faults=[]", ...set, ...more), lastMinutes)).goals?.[0]?.isKept;
  expect([await isMet(), await isMet(remedy)]).toEqual([false, true]);
});

const ACTION = "actions=[{set: queues.mails.consumers, to: 2, at: 10min}]";

test.each([
  ["a budget limits an age", [], 35],
  ["there is no fault", ["faults=[]"], 35],
  ["the run begins later", ["faults=[]", "run.begin=30min"], 6],
  ["the run begins with the period, after a fault", ["run.begin=35min"], 34],
  ["the run begins with the period, after an action", ["faults=[]", ACTION, "run.begin=35min"], 26],
  ["the run begins with the period", ["faults=[]", "run.begin=35min"], 1],
  ["no budget limits an age", ["budgets=[{id: up, figure: availability, min: 99%}]"], 34],
  ["the budget is off, and there is no fault", ["budgets.mailed.severity=off", "faults=[]"], 1],
  ["the budget is off, and an action came earlier", ["budgets.mailed.severity=off", "faults=[]", ACTION], 1],
])("If %s, the warm-up is announced only if it is longer than usual.", (_, set, minutes) => {
  const scenario = mailer(...set);
  expect(worldOptionsOf(scenario, lastMinutes).warmUpMs).toBe(minutes * 60_000);
  expect(longWarmUpNotes(scenario, lastMinutes.fromMs)).toHaveLength(minutes > 1 ? 1 : 0);
});

test("A search keeps a short warm-up, and the overrides of its command repeat it.", () => {
  const scenario = mailer("faults=[]");
  const planned = { ...lastMinutes, scenario, seed: "", k: 1, toMs: scenario.run.to, hasShortWarmUp: true };
  const runs = { isValid: () => true, scenarioAt: (set: string[]) => mailer(...set) } as unknown as Runs;
  const repeated = mailer(...withBegin(runs, planned, ["faults=[]"]));
  expect(worldOptionsOf(scenario, planned).warmUpMs).toBe(60_000);
  expect(worldOptionsOf(repeated, lastMinutes).warmUpMs).toBe(60_000);
});
