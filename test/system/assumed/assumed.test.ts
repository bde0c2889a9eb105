import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import type { CheckReport } from "../../../src/analysis/check/check-report.ts";
import { checkMarkdown } from "../../../src/analysis/check/output/check-markdown.ts";
import { checkText } from "../../../src/analysis/check/output/check-text.ts";
import { checkAnnotations } from "../../../src/analysis/check/output/github.ts";
import { checkJunit } from "../../../src/analysis/check/output/junit.ts";
import { checkHtml } from "../../../src/cli/check/check-html.ts";
import { runNotes } from "../../../src/findings/form/run-notes.ts";
import { renderReport } from "../../../src/report/report.ts";
import { run } from "../../../src/run/run.ts";
import { notesOn } from "../../../src/scenario/reasoning/notes/notes.ts";
import { scenarioOf } from "../laws/small-night.ts";
import { checked, fileOf } from "./checked.ts";

const read = (name: string, ...set: string[]) => scenarioOf(readFileSync(fileOf(name), "utf8"), set);

const FORMATS = {
  text: (report: CheckReport) => checkText(report, { colour: false }),
  junit: checkJunit,
  markdown: (report: CheckReport) => checkMarkdown(report).replaceAll("\\", ""),
  github: checkAnnotations,
  html: checkHtml,
};

const formatsWithout = (key: string, report: CheckReport): string[] =>
  Object.entries(FORMATS).flatMap(([name, render]) => (render(report).includes(key) ? [] : name));

const IN_SYNC = "queues.orders.brokers.minInsyncReplicas";
const APPLY_RATE = "databases.db.replicas.0.applyRate";
const DECIDED_BY = "sets.storage.failover.decidedBy";
const POOL = "services.web.calls.db";
const CONNECT = "services.nginx.calls.app.connectTimeout";
const SHORT_CUT = ["faults.0.at=10s", "faults.0.for=6s"];

type Case = [file: string, budgets: string[], key: string, real: string[] | undefined, twins: string[][]];

/** A file, the budgets with an assumption, its key, the overrides that state the real system, and those of healthy twins. */
const WITH_USUAL_VALUE: Case[] = [
  [
    "follower",
    ["up"],
    IN_SYNC,
    [`${IN_SYNC}=2`],
    [["budgets.up.min=85%"], ["queues.orders.confirms=false"], ["budgets.up.when={from: 80s}"]],
  ],
  [
    "consumer-timeout",
    ["once"],
    "queues.videos.visibilityTimeout",
    ["queues.videos.visibilityTimeout=30min"],
    [["queues.videos.serviceTime=20min"], ["queues.videos.visibilityTimeout=2h"]],
  ],
  [
    "prefetch",
    ["age"],
    "queues.mails.prefetch",
    ["queues.mails.prefetch=2000"],
    [["queues.mails.prefetch=1"], ["budgets.age.max=3min"], ["actions.0.at=20s"]],
  ],
  [
    "rebalance",
    ["lag"],
    "queues.events.rebalance",
    ["queues.events.rebalance=3s"],
    [["queues.events.rebalance=0s"], ["budgets.lag.max=10s"], ["actions=[]"]],
  ],
  [
    "burst-named",
    ["fresh"],
    APPLY_RATE,
    [`${APPLY_RATE}=23/s`, "databases.db.replicas.1.applyRate=23/s"],
    [["databases.db.writes.insert=[wait: 2ms]"], ["services.web.does.show.0.from=primary"]],
  ],
  [
    "burst-sets",
    ["fresh"],
    "sets.storage.applyRate",
    ["sets.storage.applyRate=23/s"],
    [["sets.storage.applyRate=200/s"], ["traffic.save.background.1.rate=10/s"]],
  ],
  [
    "lost-named",
    ["kept"],
    "databases.db.ackTimeout",
    ["databases.db.ackTimeout=10s"],
    [SHORT_CUT, ["databases.db.ackTimeout=none"]],
  ],
  [
    "lost-sets",
    ["kept"],
    DECIDED_BY,
    [`${DECIDED_BY}=outside`],
    [SHORT_CUT, [`${DECIDED_BY}=copies`], [`${DECIDED_BY}=outside`, "sets.storage.ackTimeout=none"]],
  ],
  [
    "pool-outage",
    ["up"],
    `${POOL}.whenDown`,
    [`${POOL}.whenDown=fail`],
    [
      [`${POOL}.whenDown=wait`],
      [`${POOL}.whenDown=wait`, `${POOL}.whenFull=fail`, `${POOL}.pool=50`],
      ["budgets.up.min=40%"],
      ["budgets.up.when={from: 14s}"],
      ["budgets.up.steps=[page]"],
    ],
  ],
  [
    "silent-host",
    ["up"],
    CONNECT,
    [`${CONNECT}=60s`],
    [[`${CONNECT}=2s`], ["faults.0.for=2s"], ["budgets.up.min=60%"]],
  ],
  [
    "large-responses",
    ["smooth"],
    "network.resend",
    ["network.resend=tcp"],
    [["bytes.prepush=true"], ["network.resend=none"]],
  ],
  [
    "poll-interval",
    ["age", "once"],
    "queues.rows.visibilityTimeout",
    undefined,
    [["queues.rows.batch.size=100"], ["queues.rows.visibilityTimeout=15min"]],
  ],
];

const WITHOUT_USUAL_VALUE: Case[] = [
  [
    "nearest-region",
    ["after"],
    "access.elsewhere",
    ["regions.west.users=45%", "regions.asia.users=0%"],
    [["faults=[]"], ["budgets.after.when={from: 0s, to: 10s}"], ["faults.0.for=3s"]],
  ],
];

test.each(WITH_USUAL_VALUE)("In %s, %j has no verdict, and names %s.", async (file, budgets, key) => {
  const { code, verdicts, report } = await checked(file);
  const open = verdicts.filter(({ verdict, why }) => verdict === "undecided" && why?.includes(key));
  expect([code, open.map(({ id }) => id)]).toEqual([3, budgets]);
  expect(formatsWithout(key, report)).toEqual([]);
});

test.each(WITHOUT_USUAL_VALUE)("In %s, %j passes, and names %s.", async (file, budgets, key) => {
  const { code, assumed, report } = await checked(file);
  expect([code, assumed]).toEqual([0, budgets.map((id) => `${id}: ${key}`)]);
  expect(formatsWithout(key, report)).toEqual([]);
});

describe.each([...WITH_USUAL_VALUE, ...WITHOUT_USUAL_VALUE])(
  "In %s,",
  (file, _budgets, _key, real, twins) => {
    if (real)
      test("the real system misses the budget", async () => {
        const { code, assumed } = await checked(file, ...real);
        expect([code, assumed]).toEqual([1, []]);
      });

    test.each(twins.map((set) => [set]))("the twin with %j passes without an assumption", async (set) => {
      const { code, assumed } = await checked(file, ...set);
      expect([code, assumed]).toEqual([0, []]);
    });
  },
);

test("A batch that exceeds a stated poll interval gives no pass, because Kafka would repeat it forever.", async () => {
  const stated = ["queues.rows.visibilityTimeout=5min", "budgets.once.severity=off", "budgets.age.max=30min"];
  const codeWith = async (...set: string[]) => (await checked("poll-interval", ...stated, ...set)).code;
  const short = "queues.rows.batch.size=100";
  const consumer = (fault: string) => `faults=[{kind: ${fault}, queue: rows, at: 90s, for: 6min}]`;
  expect(await codeWith()).toBe(3);
  expect(await codeWith(short)).toBe(0);
  expect(await codeWith(short, consumer("stopConsumers, slower: 5"))).toBe(3);
  expect(
    await codeWith(short, consumer("stopConsumers, frozen: true"), "queues.rows.sessionTimeout=null"),
  ).toBe(0);
});

test.each([
  ["as a whole", (time: string) => `queues.rows.batch={size: 10, serviceTime: ${time}}`],
  [
    "of one message",
    (time: string) => `queues.rows={partitions: 3, readBy: owner, consumers: 3, serviceTime: ${time}}`,
  ],
])(
  "A batch %s that always exceeds the poll interval gives no pass, although it becomes a dead letter.",
  async (_, taking) => {
    const quiet = ["run.to=5min", "traffic.save.background=[{rate: 0.05/s}]", "budgets.once.severity=off"];
    const codeWith = async (time: string) =>
      (await checked("poll-interval", ...quiet, taking(time), "queues.rows.visibilityTimeout=5s")).code;
    expect([await codeWith("6s"), await codeWith("4s")]).toEqual([3, 0]);
  },
);

test("Replicas that one thread could never keep up to date have no usual applyRate, so the pass only names it.", async () => {
  const steady = "traffic.save.background=[{rate: 50/s}]";
  expect(await checked("burst-named", steady)).toMatchObject({ code: 0, assumed: [`fresh: ${APPLY_RATE}`] });
});

test("With the gala's defaults, `ackTimeout: none` assumes no more than an omitted timeout does.", async () => {
  const gala = (ackTimeout: string) =>
    checked(
      "burst-sets",
      "defaults=gala",
      "sets.count=2",
      "traffic.shake={}",
      "traffic.send={}",
      "budgets.fresh.severity=off",
      `sets.storage.ackTimeout=${ackTimeout}`,
    );
  const [omitted, none] = [await gala("null"), await gala("none")];
  expect([none.code, none.lengthsMs]).toEqual([omitted.code, omitted.lengthsMs]);
});

test("A run names an assumption in its result, its summary and, once, its report.", async () => {
  const result = await run(read("follower"));
  expect(result.goals).toMatchObject([{ isKept: true, assumes: [{ key: IN_SYNC }] }]);
  expect(runNotes(result)).toContainEqual(expect.objectContaining({ code: "assumption", goals: ["up"] }));
  const shown = renderReport(result).replace(/<script.*?<\/script>/gs, "");
  expect(shown.split("This assumes that")).toHaveLength(2);
  expect(shown).toContain(IN_SYNC);
});

test("A row of the gate has no verdict if an assumption could break a budget after the time for its recovery.", async () => {
  const gate = (within: string) =>
    checked("follower", "faults=[]", `failures={survive: [broker], within: ${within}}`);
  const { code, report } = await gate("2s");
  expect([code, formatsWithout(IN_SYNC, report)]).toEqual([3, []]);
  expect(await gate("20s")).toMatchObject({ code: 0, assumed: [] });
});

describe("A queue with partitions that loses most of its brokers", () => {
  test("is undecided until the file says how many a write needs", async () => {
    expect((await checked("in-sync")).code).toBe(3);
    // Only the requests of the last 3 s live to see the brokers return.
    const { code, estimate } = await checked("in-sync", `${IN_SYNC}=2`);
    expect([code, estimate < 0.03]).toEqual([1, true]);
    expect(await checked("in-sync", `${IN_SYNC}=1`)).toMatchObject({ code: 0, assumed: [] });
  });

  test("does not pass the gate", async () => {
    const gate = ["faults=[]", "budgets.up.when=null", "failures={survive: [campus/b]}"];
    expect((await checked("in-sync", ...gate, "queues.orders.in=[b, a]")).code).toBe(3);
    expect((await checked("in-sync", ...gate)).code).toBe(0);
  });

  test.each([
    ["if the lost data centre has only one broker", "faults.0.idc=b"],
    ["before the fault", "budgets.up.when={to: 1min}"],
    ["if no request waits for it", "queues.orders.confirms=false"],
  ])("passes %s", async (_, set) => {
    expect(await checked("in-sync", set)).toMatchObject({ code: 0, assumed: [] });
  });
});

test("A budget on a database does not depend on a queue of the same name.", async () => {
  const queue = "queues={db: {partitions: 3, brokers: {count: 3}}}";
  const lost = [0, 1].map(
    (broker) => `{kind: loseBroker, name: b${broker}, queue: db, broker: ${broker}, at: 5s}`,
  );
  const { goals } = await run(
    read(
      "slow-replay",
      "run.to=30s",
      queue,
      `faults=[${lost}]`,
      "requests.save.does=[call: app/save, publish: db]",
    ),
  );
  expect(goals).toMatchObject([{ isKept: true }]);
});

test("A cluster of six brokers that loses three assumes six copies.", async () => {
  const six = [`${IN_SYNC}=2`, "queues.orders.brokers.count=6"];
  expect(await checked("in-sync", ...six)).toMatchObject({
    code: 0,
    assumed: ["up: queues.orders.brokers.count"],
  });
  const one = "faults=[{kind: loseBroker, queue: orders, broker: 0, at: 1min}]";
  expect(await checked("in-sync", ...six, one)).toMatchObject({ code: 0, assumed: [] });
});

test.each([6, 1])(
  "With in-sync replicas, all %i partitions wait for a lost broker until its failover.",
  async (partitions) => {
    const { code, estimate } = await checked(
      "follower",
      `${IN_SYNC}=2`,
      `queues.orders.partitions=${partitions}`,
    );
    // Requests fail for 9 s less their timeout of 3 s, in a run of 120 s.
    expect(estimate).toBeCloseTo(1 - 6 / 120, 1.7);
    expect(code).toBe(1);
  },
);

test.each([[`${IN_SYNC}=4`], [`${IN_SYNC}=2`, "queues.orders.partitions=none", "queues.orders.readBy=any"]])(
  "In-sync replicas that a queue cannot have are an error: %s %s",
  (...set) => expect(() => read("follower", ...set)).toThrow(/minInsyncReplicas/),
);

test.each([[[]], [[`${DECIDED_BY}=outside`]]])(
  "A set without a timeout has no verdict, with %j.",
  async (set) => {
    const { code, verdicts } = await checked("lost-sets", "sets.storage.ackTimeout=null", ...set);
    expect([code, verdicts.at(-1)?.why]).toEqual([3, expect.stringContaining("sets.storage.ackTimeout")]);
  },
);

test.each([
  [[]],
  [
    [
      "queues.rows.calls=api",
      "queues.rows.serviceTime=null",
      "services={api: {servers: 3, threads: 1, does: [wait: 1s]}}",
    ],
  ],
  [["faults=[{kind: stopConsumers, queue: rows, slower: 2, at: 9min}]"]],
])("A message in a fetched batch ages until it is acknowledged, with %j.", async (set) => {
  const { goals, books } = await run(read("batch-age", ...set));
  expect(goals?.[0]?.isKept).toBe(false);
  expect((goals?.[0]?.value ?? 0) / (books?.rows?.lagMs.max ?? 0)).toBeCloseTo(1, 1);
});

test("Batches that are acknowledged in time meet a budget on their age.", async () => {
  expect(await checked("batch-age", "queues.rows.serviceTime=500ms")).toMatchObject({ code: 0, assumed: [] });
});

describe("A fault that slows a replica", () => {
  const UNREAD = "services.app.does.show.0.from=primary";

  test.each([[[]], [[UNREAD]]])("divides its applyRate, with %j", async (set) => {
    const { code, estimate } = await checked("slow-replay", ...set);
    expect([code, Math.abs(estimate - 180_000) < 10_000]).toEqual([1, true]);
    expect(notesOn(read("slow-replay", ...set)).filter((note) => note.includes("applyRate"))).toEqual([]);
  });

  test("does no harm if the replica is still fast enough", async () => {
    const fast = "databases.db.replicas.1.applyRate=200/s";
    expect(await checked("slow-replay", fast)).toMatchObject({ code: 0, assumed: [] });
  });

  test("is tested with one thread if the replica has no applyRate", async () => {
    const slower = (factor: number) =>
      checked("slow-replay", "databases.db.replicas.1.applyRate=null", `faults.0.slower=${factor}`);
    expect([await slower(4), await slower(40)]).toMatchObject([{ code: 0, assumed: [] }, { code: 3 }]);
  });
});
