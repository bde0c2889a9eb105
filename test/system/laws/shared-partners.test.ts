import { expect, test } from "vitest";
// Threads run compiled code.
import { encodeResult, run as runCompiled } from "../../../dist/index.js";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "./small-night.ts";

/** Two regions that call one partner, one of them more than the other. */
const TWO = `
version: 1
name: two regions and a partner
defaults: neutral
run: {from: 2026-01-01 09:00, to: 90s}
client: {retries: 0}
regions: [{id: large, users: 80%, campuses: [l]}, {id: small, users: 20%, campuses: [s]}]
access: {elsewhere: 10s}
traffic: {pay: {background: [{from: 0s, to: 90s, rate: 160/s}]}}
requests: {pay: {does: [call: card]}}
partners: {card: {serviceTime: 100ms, timeout: 2s}}
`;

const mean = (values: readonly (number | null)[] = [], from: number, to: number) =>
  values.slice(from, to).reduce<number>((sum, value) => sum + (value ?? 0), 0) / (to - from);

test.each(["limit=200/s", "connections=20"])(
  "When a region is lost, the other region gets a partner's whole capacity (%s).",
  async (takes) => {
    const lost = "faults=[{kind: loseIdc, idc: l, at: 20s}]";
    const { series } = await run(scenarioOf(TWO, [`partners.card.${takes}`, lost]));
    expect(mean(series.steps.pay?.offered, 35, 90)).toBeCloseTo(160, -1);
    expect(mean(series.steps.pay?.full, 35, 90)).toBeGreaterThan(
      0.99 * mean(series.steps.pay?.offered, 35, 90),
    );
    // 160 of 200, or 16 of 20 connections, wherever the calls come from.
    const { limitUtilisation, connectionsUtilisation } = series.parts.partners?.card ?? {};
    const used = limitUtilisation ?? connectionsUtilisation;
    expect(mean(used, 1, 2)).toBeCloseTo(0.8, 1);
    expect(Math.abs(mean(used, 5, 9) - 0.8)).toBeLessThan(0.07);
  },
);

test.each(["limit: 100/s", "connections: 40"])(
  "Callers of several regions together get as many answers of a saturated partner as callers of a single region (%s).",
  async (takes) => {
    const answered = async (text: string) => {
      const { series } = await run(
        scenarioOf(text, [`partners.card={serviceTime: 400ms, whenFull: refuse, ${takes}}`]),
      );
      return mean(series.steps.pay?.full, 20, 90);
    };
    const value = await answered(TWO.replace("80%", "100%").replace(/, {id: small.*}]/, "]"));
    expect(value).toBeGreaterThan(85);
    expect(value).toBeLessThan(102);
    expect(Math.abs((await answered(TWO)) / value - 1)).toBeLessThan(0.05);
  },
);

test("Regions share a partner, too, while many other messages are on their way between them.", async () => {
  // The regions announce their demand for each partner, so the inbox has to grow.
  const others = Array.from({ length: 100 }, (_, i) => `p${i}: {serviceTime: 1ms, limit: 1/s}`);
  const all = `partners={${others}, card: {serviceTime: 100ms, timeout: 2s, limit: 200/s}}`;
  const calls = `requests.rare={does: [${others.map((_, i) => `call: p${i}`)}]}`;
  const rare = "traffic.rare={background: [{from: 0s, to: 90s, rate: 0.1/s}]}";
  const lost = "faults=[{kind: loseIdc, idc: l, at: 20s}]";
  const { series } = await run(scenarioOf(TWO, [all, calls, rare, lost]));
  expect(mean(series.steps.pay?.offered, 35, 90)).toBeCloseTo(160, -1);
  expect(mean(series.steps.pay?.full, 35, 90)).toBeGreaterThan(
    0.99 * mean(series.steps.pay?.offered, 35, 90),
  );
  expect(Math.abs(mean(series.parts.partners?.card?.limitUtilisation, 5, 9) - 0.8)).toBeLessThan(0.07);
});

/** Requests call a partner all the time. A queue's consumers call it, too, during a bulk job in the second minute. */
const BULK = `
version: 1
name: requests and consumers
defaults: neutral
run: {from: 2026-01-01 09:00, to: 3min}
client: {retries: 0}
traffic:
  check: {background: [{from: 0s, to: 3min, rate: 12/s}]}
  bulk: {background: [{from: 1min, to: 2min, rate: 25/s}]}
requests: {check: {does: [call: web]}, bulk: {does: [publish: jobs]}}
services:
  web: {threads: 60, does: [call: maps], calls: {maps: {timeout: 2s}}}
  worker: {threads: 60, does: [call: maps]}
queues: {jobs: {consumers: {all: 10}, calls: maps, retries: 5, retryPause: 1s}}
partners: {maps: {serviceTime: 300ms}}
`;

test.each(["limit: 20/s, whenFull: refuse", "limit: 20/s", "connections: 8"])(
  "Consumers take as much of a partner from requests as if they called it through a service, and nothing while they are idle (%s).",
  async (takes) => {
    const runWith = (calls: string) =>
      run(scenarioOf(BULK, [`partners.maps={serviceTime: 300ms, ${takes}}`, `queues.jobs.calls=${calls}`]));
    // All services of a region use one instance of the partner, which is exact.
    const direct = await runWith("maps");
    const exact = await runWith("worker");
    const { full = [], offered = [] } = direct.series.steps.check ?? {};
    expect(mean(full, 0, 58) / mean(offered, 0, 58)).toBeGreaterThan(0.98);
    const answered = ({ totals: { check } }: typeof direct) =>
      (check?.answered.full ?? 0) / (check?.offered ?? 1);
    // The shares follow the demand some seconds late, which loses a few more requests when the job begins.
    expect(Math.abs(answered(direct) - answered(exact))).toBeLessThan(0.1);
  },
);

/** The consumers of each set call a partner, 50 times a second in all. */
const SETS = `
version: 1
name: consumers in sets
defaults: neutral
run: {to: 30s}
client: {retries: 0}
traffic: {get: {background: [{rate: 50/s}]}}
requests: {get: {does: [publish: q]}}
queues: {q: {consumers: 20, calls: p}}
partners: {p: {serviceTime: 100ms}}
`;
const regions = (first: number) =>
  `regions=[{id: eu, users: ${first}%, campuses: [a]}, {id: us, users: ${100 - first}%, campuses: [b]}]`;

test.each(["limit=70/s", "connections=7"])(
  "The set of an idle region takes nothing that other consumers need of a partner (%s).",
  async (takes) => {
    const { books, series } = await run(scenarioOf(SETS, [`partners.p.${takes}`, regions(100)]));
    // Half of the limit would leave a backlog of 13 s.
    expect(books?.q?.lagMs?.p99).toBeLessThan(1000);
    const { limitUtilisation, connectionsUtilisation } = series.parts.partners?.p ?? {};
    expect(mean(limitUtilisation ?? connectionsUtilisation, 0, 3)).toBeCloseTo(50 / 70, 1);
  },
);

const ONE_CAMPUS = "regions=[{id: main, users: 100%, campuses: [a]}]";

test.each(["limit=20/s", "connections=2"])(
  "The consumers of twelve sets together get a partner's capacity, and no more (%s).",
  async (takes) => {
    const drain = async (...set: string[]) => {
      const { books } = await run(
        scenarioOf(SETS, [`partners.p.${takes}`, "sets.count=12", "queues.q.consumers=2", ...set]),
      );
      const workMs = (1000 * (books?.q?.published ?? 0)) / 20;
      expect((books?.q?.lagMs?.mean ?? 0) / ((workMs - 30_000) / 2)).toBeCloseTo(1, 1);
      // Sets do not serve their messages in a common order, so the capacity determines the end of the work, but not the longest lag.
      const idleMs = (books?.q?.rightAgainAtMs ?? 0) - workMs;
      expect(idleMs).toBeGreaterThan(0);
      return idleMs;
    };
    // The partner is idle only until the first messages arrive.
    expect(await drain(ONE_CAMPUS)).toBeLessThan(500);
    // Three data centres average their demand over sqrt(3) x 100 calls, and hear of it within 2 s.
    expect(await drain()).toBeLessThan(Math.sqrt(3) * 5000 + 2000);
  },
);

test.each([
  // Erlang's loss formula for 8 connections and a load of 5.
  ["one data centre are refused as often as those of one queue", [ONE_CAMPUS], 0.07],
  // A known error: each data centre has a pool of its own, of 3 connections with a load of 5/3 x 9/8.
  ["three data centres are refused as often as by three pools", [], 0.192],
])("The calls of twelve sets in %s.", async (_, set, share) => {
  const refusing = ["partners.p.connections=8", "partners.p.whenFull=refuse", "queues.q.retries=0"];
  const { books } = await run(scenarioOf(SETS, [...refusing, "sets.count=12", ...set]));
  // Three standard deviations of 1,500 calls.
  expect(Math.abs((books?.q?.dead ?? 0) / (books?.q?.published ?? 0) - share)).toBeLessThan(0.03);
});

test.each(["set-00", "set-01"])(
  "Requests share a partner with the consumers that still work, if those of %s have stopped.",
  async (set) => {
    const { series, books, totals } = await run(
      scenarioOf(SETS, [
        "sets.count=2",
        "partners.p.limit=70/s",
        "requests.pay={does: [call: p]}",
        "traffic.pay={background: [rate: 30/s]}",
        `faults=[{kind: stopConsumers, queue: q, sets: [${set}], at: 0s}]`,
      ]),
    );
    const callsRps = ((books?.q?.written ?? 0) + (totals.pay?.offered ?? 0)) / 30;
    expect(Math.abs(mean(series.parts.partners?.p?.limitUtilisation, 1, 3) - callsRps / 70)).toBeLessThan(
      0.1,
    );
    expect(books?.q?.lagMs?.p50).toBeLessThan(500);
  },
);

test.each([
  ["80/s", "one data centre", [ONE_CAMPUS], 0, true],
  // A known error: a data centre without sets has almost no share at first. That can delay only the packets of the last second.
  ["80/s", "three data centres", [], 1 / 60, true],
  ["30/s", "three data centres", [], 1 / 60, false],
])(
  "Sets that join later take none of the bank's credits before (%s, %s).",
  async (credits, _, set, lateMax, isMet) => {
    const { goals } = await run(
      scenarioOf(
        `
version: 1
name: about 52 credits a second
run: {to: 60s, scale: 1/1, drain: 60s}
population: {users: 100k}
access: {servers: 18}
packets: {reaction: 1s, shareDelay: 1s, openDelay: 1s, payment: 100ms, group: {members: 4}}
traffic: {shake: {background: [], rounds: []}, send: {background: [{rate: 20/s}], rounds: []}}
sets: {count: 2, joins: [{at: 59s, count: 2}]}
bank: {credits: ${credits}}
budgets: [{id: late, figure: lateCredits, max: 5%}]
`,
        set,
      ),
    );
    expect(goals?.[0]?.isKept).toBe(isMet);
    expect((goals?.[0]?.value ?? 1) <= lateMax).toBe(isMet);
  },
);

test("Consumers that share a partner, or work in the sets of another region, give the same bytes on two threads.", async () => {
  const scenario = scenarioOf(SETS, [
    regions(70),
    "run.to=10s",
    "sets.count=4",
    "partners.p={serviceTime: 100ms, limit: 90/s, connections: 9}",
    "items.s={count: 10, turn: 1ms}",
    "services.w={servers: 4, threads: 10, does: [write: 1, write: s]}",
    "queues.shared={consumers: 10, calls: w, in: [b]}",
    "requests.get.does=[publish: q, call: p, {publish: shared, times: 1.4}]",
  ]);
  const bytes = async (threads: number) => encodeResult(await runCompiled(scenario, { threads }));
  expect(await bytes(2)).toBe(await bytes(1));
});
