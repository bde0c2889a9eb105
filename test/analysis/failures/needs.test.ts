import { expect, test } from "vitest";
import { Gate } from "../../../src/analysis/failures/gate.ts";
import { repairedSurvey } from "../../../src/analysis/failures/repaired-survey.ts";
import { isContained, isSurvived, worstLoss } from "../../../src/analysis/failures/verdict.ts";
import type { FailureRow } from "../../../src/result/ask/failures.ts";
import { allFailures, failuresNamed } from "../../../src/scenario/reasoning/failures/catalogue.ts";
import { requiredFailures } from "../../../src/scenario/reasoning/failures/required.ts";
import type { Scenario } from "../../../src/scenario/scenario.ts";
import { trialsOf } from "./surveyed.ts";

/** Each data centre holds one set, and nothing else. */
const GIFTS = `version: 1
name: Gifts
defaults: neutral
run: {to: 1min}
client: {retries: 0}
regions: [{id: eu, users: 100%, campuses: [a, b]}]
sets: {count: 2, createTries: 1, health: {window: 5s, minCalls: 5}}
services: {gift: {shards: sets, servers: 2, cores: 1, threads: 20, health: {every: 2s, timeout: 1s}, does: [logic: 10ms, write: 1]}}
requests:
  give: {home: new, timeout: 3s, does: [call: gift]}
  claim: {timeout: 3s, does: [call: gift]}
traffic: {give: {background: [{rate: 10/s}]}, claim: {background: [{rate: 5/s}]}}
budgets: [{id: giving, figure: availability, steps: [give], min: 80%}, {id: claiming, figure: availability, steps: [claim], min: 30%}]
`;
const [DATA_CENTRE, CELL, DATABASE] = ["campus/a/down", "cell/set-00/down", "set/set-00/down"];
const TIGHT = ["services.gift.does=[logic: 100ms, write: 1]", "sets.health.byCalls=false"];
const NO_MASKS = "sets.health.maskedMax=0%";
const ONLY_NEW = "requests.claim.home=new";
const withAccount = (servers: string) => [
  `services.account={servers: ${servers}, threads: 20, does: [logic: 1ms]}`,
  "requests.give.does=[call: account, call: gift]",
];

async function rowOf(id: string, ...overrides: string[]) {
  const trials = trialsOf(GIFTS, overrides);
  const failures = failuresNamed(allFailures(trials.scenarioAt([]) as Scenario), id);
  return (await repairedSurvey(trials, { failures })).survey.rows[0] as FailureRow;
}
const neededShares = ({ steps }: FailureRow) => steps.map(({ expected }) => expected);
const about = (share: number) => expect.toSatisfy((found: number) => Math.abs(found - share) < 0.1);

test.each([
  ["only its own claims fail", "no spare", true, []],
  ["its new gifts overload the other set", "spreads", false, TIGHT],
  ["only new gifts arrive, and overload the other set", "spreads", false, [...TIGHT, ONLY_NEW]],
  ["its new gifts do not move", "spare fails", false, [NO_MASKS]],
  ["all its requests move", "short gap", true, [ONLY_NEW]],
])(
  "a data centre with one set gets the verdict of that set if %s",
  async (_, verdict, survives, overrides) => {
    for (const id of [DATA_CENTRE, CELL]) {
      const row = await rowOf(id, ...overrides);
      expect([row.verdict, isSurvived(row), isContained(row)], id).toEqual([
        verdict,
        survives,
        verdict !== "spreads",
      ]);
    }
  },
);

test.each([
  ["has a spare", "no spare", withAccount("2")],
  ["has no spare", "spare fails", withAccount("{a: 1}")],
  ["has a spare, but the other set is overloaded", "spreads", [...withAccount("2"), ...TIGHT]],
  [
    "has no spare, and the other set waits for it",
    "spare fails",
    [
      "services.account={servers: {a: 1}, threads: 20, health: {answeredBy: nobody}, does: [logic: 1ms]}",
      "services.gift.does=[call: account, write: 1]",
      "services.gift.calls={account: {timeout: 2s}}",
    ],
  ],
])("if a shared server in a lost data centre %s, the verdict is '%s'", async (_, verdict, overrides) => {
  expect((await rowOf(DATA_CENTRE, ...overrides)).verdict).toBe(verdict);
});

const shared = (servers: string, logic: string, calls = "call: account, call: gift") => [
  `services.account={servers: ${servers}, cores: 1, threads: 10, queue: 10, does: [logic: ${logic}]}`,
  ...["give", "claim"].map((step) => `requests.${step}.does=[${calls}]`),
];

test.each([
  ["are overloaded", DATA_CENTRE, false, shared("{a: 3, b: 1}", "150ms")],
  ["have headroom", DATA_CENTRE, true, shared("{a: 3, b: 1}", "10ms")],
  ["do not exist", DATA_CENTRE, true, shared("{a: 3}", "150ms")],
  ["do not exist, and it is isolated", "campus/a/isolated", true, shared("{a: 3}", "150ms")],
  ["are overloaded without sets", DATA_CENTRE, false, shared("{a: 3, b: 1}", "150ms", "call: account")],
  ["are overloaded by one lost server", "server/account/down", false, shared("2", "100ms")],
])(
  "if the remaining servers of a shared service %s, %s is contained: %s",
  async (_, id, contained, overrides) => {
    const row = await rowOf(id, ...overrides);
    expect([isContained(row), row.overloaded]).toEqual([contained, contained ? undefined : ["account"]]);
  },
);

const waiting = (keys: string, callee = "idp") => [
  ...shared("{a: 3, b: 1}", "1ms").filter((set) => !set.startsWith("services.account=")),
  `services.account={servers: {a: 3, b: 1}, queue: 5, health: {every: 2s}, ${keys}, does: [call: ${callee}]}`,
  "partners.idp={serviceTime: 200ms}",
];
const LOST_DATABASE = "databases.db={primary: a, writes: {save: [wait: 5ms]}}";
const WAITING_POOL = "calls: {db: {pool: 5, whenFull: wait, timeout: 2s}}";
const withAccess = (keys: string) => `access={servers: 2, balancing: region, queueMax: 5, ${keys}}`;

test.each([
  ["too few threads are left", DATA_CENTRE, ["account"], waiting("threads: 2")],
  [
    "too few connections are left",
    DATA_CENTRE,
    ["account"],
    waiting("threads: 50, calls: {idp: {pool: 2, whenFull: wait}}"),
  ],
  [
    "too few access servers are left",
    DATA_CENTRE,
    ["access"],
    [...shared("4", "1ms", "call: account"), withAccess("workers: 1, serviceTime: 110ms")],
  ],
  ["a frozen server leaves too few", "server/account/hangs", ["account"], shared("2", "100ms")],
  [
    "a frozen server stays in rotation",
    "server/account/hangs",
    undefined,
    [...shared("2", "1ms"), "services.account.health.answeredBy=nobody"],
  ],
  [
    "threads wait for a lost database",
    DATA_CENTRE,
    undefined,
    [...waiting(`threads: 2, ${WAITING_POOL}`, "db/save"), LOST_DATABASE],
  ],
  [
    "access servers wait for the callers of a lost database",
    DATA_CENTRE,
    undefined,
    [...waiting(`threads: 200, ${WAITING_POOL}`, "db/save"), LOST_DATABASE, withAccess("workers: 5")],
  ],
  [
    "only a service that the failing requests do not use is saturated",
    DATA_CENTRE,
    undefined,
    [
      ...shared("{a: 3}", "1ms"),
      "services.mailer={servers: {a: 3, b: 1}, threads: 1, queue: 100, does: [logic: 300ms]}",
      "queues.mails={consumers: 4, calls: mailer, in: [b]}",
      "requests.mail={does: [publish: mails]}",
      "traffic.mail={background: [{rate: 5/s}]}",
    ],
  ],
])("if %s after %s, the overloaded components are %j", async (_, id, overloaded, overrides) => {
  const row = await rowOf(id, ...overrides);
  expect([worstLoss(row, "settled") > 0.1, row.overloaded]).toEqual([true, overloaded]);
});

const breakerPer = (per: string) =>
  `{servers: 2, threads: 200, does: [call: gift], calls: {gift: {timeout: 1s, breaker: {per: ${per}, minCalls: 5, failures: 10%, open: 30s}}}}`;

test.each([
  ["has one breaker for all sets", "spreads", breakerPer("service")],
  ["has a breaker for each set", "no spare", breakerPer("shard")],
  ["uses all threads to wait for the lost database", "spreads", "{servers: 2, threads: 2, does: [write: 1]}"],
  [
    "has too few cores left",
    "spare fails",
    "{servers: 2, cores: 1, threads: 50, queue: 0, does: [logic: 90ms, write: 1]}",
  ],
  [
    "is elsewhere, and retries overload it",
    "spreads",
    "{servers: {b: 1}, cores: 1, threads: 50, queue: 0, does: [logic: 45ms, call: gift], calls: {gift: {timeout: 200ms}}}",
    "requests.claim.retries=8",
  ],
])(
  "if a shared service in front of the sets %s, a lost data centre is '%s'",
  async (_, verdict, front, ...more) => {
    const calls = ["give", "claim"].map((step) => `requests.${step}.does=[call: front]`);
    expect((await rowOf(DATA_CENTRE, `services.front=${front}`, ...calls, ...more)).verdict).toBe(verdict);
  },
);

test.each([
  ["5s", false],
  ["35s", true],
])(
  "new orders that began before a late mask count from %s on, although they time out after it",
  async (within, survives) => {
    const row = await rowOf(
      "cell/set-00/hangs",
      "requests.give.timeout=30s",
      "sets.health.byCalls=false",
      "services.gift.health={every: 10s, failures: 3, timeout: 1s}",
      "budgets.giving.min=30%",
      `failures={survive: [cell], within: ${within}}`,
    );
    expect(isSurvived(row)).toBe(survives);
  },
);

test("a budget can require that a lost data centre costs no claims", async () => {
  expect(isSurvived(await rowOf(DATA_CENTRE, "budgets.claiming.min=99%"))).toBe(false);
});

test.each([
  ["logic: 1ms", 0.5],
  ["publish: local", 0.5],
  ["publish: placed", 0],
])("of the requests with only '%s', the share %d needs a data centre", async (work, share) => {
  const queues = "queues={local: {serviceTime: 1ms}, placed: {in: [a, b], serviceTime: 1ms}}";
  const row = await rowOf(DATA_CENTRE, queues, `requests.claim.does=[${work}]`);
  expect(row.steps[1]).toMatchObject({ expected: about(share), settled: about(share) });
});

test("no request needs a data centre whose sets are meant to move", async () => {
  const row = await rowOf(DATA_CENTRE, "sets.elsewhere=5s");
  expect([row.verdict, ...neededShares(row)]).toEqual(["spare fails", 0, 0]);
});

test("errors of new orders are failed redundancy, unless they only probe a masked set", async () => {
  expect(await rowOf(DATABASE, ONLY_NEW, NO_MASKS)).toMatchObject({ verdict: "spare fails", hasSpare: true });
  const masked = await rowOf(DATABASE, ONLY_NEW);
  expect(masked.steps[0]?.settled).toBeGreaterThan(0.01);
  expect(masked).toMatchObject({ verdict: "degrades", hasSpare: true });
});

test.each([
  [DATABASE, 0.8],
  ["shard/gift/down", 0.8],
  ["broker/credits/down", 0.8],
  ["campus/b/down", 0.2],
])("with a hot row in the first set, %s costs the share %d of the claims", async (id, share) => {
  const row = await rowOf(
    id,
    "items={seats: {count: 100, hot: {count: 1, share: 60%}}}",
    "requests.claim.does=[call: gift, write: seats, publish: credits]",
    "queues.credits={consumers: 2, serviceTime: 1ms, confirms: true, brokers: {count: 1}}",
  );
  expect([row.verdict, ...neededShares(row)]).toEqual(["no spare", 0, about(share)]);
});

test("new orders need a set that is alone in its region", async () => {
  const unequal = [
    "regions=[{id: eu, users: 20%, campuses: [a, b]}, {id: us, users: 80%, campuses: [c, d]}]",
    "lines=[{id: main, between: [eu, us], bandwidth: 1Gbps, delay: 10ms}]",
  ];
  for (const [id, share] of [
    [CELL, 0.2],
    ["cell/set-01/down", 0.8],
  ] as const) {
    const row = await rowOf(id, ...unequal);
    expect([row.verdict, ...neededShares(row)]).toEqual(["no spare", about(share), about(share)]);
  }
});

test.each([
  [DATABASE, "no spare", "70%", "pass"],
  [DATABASE, "no spare", "20%", "fail"],
  [DATA_CENTRE, "spare fails", "70%", "pass"],
])("without masking, %s accepted as '%s' up to %s gets a %s", async (id, as, upTo, verdict) => {
  const accept = `{failure: ${id}, as: ${as}, upTo: ${upTo}, why: rare}`;
  const trials = trialsOf(GIFTS, [NO_MASKS, `failures={survive: [${id}], accept: [${accept}]}`]);
  const gate = new Gate(requiredFailures(trials.scenarioAt([]) as Scenario), (flags) => flags.join(" "));
  await gate.addSeed(trials, "1");
  expect(gate.rows.map((row) => gate.verdictOf(row))).toMatchObject([{ verdict, outcome: "spare fails" }]);
});
