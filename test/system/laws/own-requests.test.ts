import { expect, test } from "vitest";
import { trace } from "../../../src/run/trace/trace.ts";
import { accepts, tracedSteps } from "../../../src/run/trace/wanted.ts";
import { violatedInvariants } from "../../../src/run/violated-invariants.ts";
import { runWorld, scenarioOf } from "./small-night.ts";

const SALE = `
version: 1
name: a small sale
defaults: gala
run: {from: 2026-09-12 10:00, to: "10:00:20", drain: 20s, scale: 1/1}
population: {users: 100k}
sets: {count: 4}
traffic: {buy: {background: [{from: "10:00", to: "10:00:20", rate: 100/s}]}}
items: {seats: {count: 20, stock: 40, hold: 5s}}
partners: {provider: {serviceTime: {exponential: 300ms}, connections: 40}}
queues: {mails: {consumers: 4, serviceTime: {exponential: 5ms}}}
requests:
  buy: {does: [logic: 1ms, read: 1, take: seats], then: [{request: pay, after: {exponential: 2s}}]}
  pay: {does: [call: provider, keep: seats, publish: mails]}
`;

function sale(...set: string[]) {
  const { world, result } = runWorld(scenarioOf(SALE, set));
  expect(violatedInvariants(world.snapshot, result)).toEqual([]);
  const { buy, pay } = result.simulated as unknown as Record<string, typeof result.simulated.shake>;
  const { seats } = result.items ?? {};
  const { mails } = result.books ?? {};
  if (buy === undefined || pay === undefined || seats === undefined || mails === undefined)
    throw new Error("the sale has no such requests");
  return { buy, pay, seats, mails, result };
}

const usual = sale();

test("in a ticket sale a taken seat leads to a payment, and a payment in time to a kept seat and a message", () => {
  const { buy, pay, seats, mails, result } = usual;
  expect(result.steps?.map(({ name }) => name)).toEqual(["buy", "pay"]);
  const { done = 0, noneLeft = 0 } = buy.outcomes;
  expect(done + noneLeft).toBe(buy.offered);
  expect([seats.taken, seats.noneLeft, pay.offered]).toEqual([done, noneLeft, done]);
  expect([seats.kept, seats.tooLate]).toEqual([pay.outcomes.done, pay.failed.lapsed]);
  expect(pay.outcomes.lapsed).toBe(pay.failed.lapsed);
  expect(seats.taken).toBe(seats.kept + seats.held + seats.lapsed);
  expect(mails.published).toBe(seats.kept);
  expect(seats.noneLeft * seats.tooLate).toBeGreaterThan(0);
  expect(seats.kept).toBeLessThanOrEqual(800);
});

test("a repeated request is done once, unless it is not recognised", () => {
  // Answers of a gray set come too late for the access server, which asks again.
  const late = [
    "network.callTimeout=1s",
    "network.callRetries=2",
    'faults=[{kind: graySet, set: set-01, delay: 1200ms, at: "10:00:05", for: 10s}]',
  ];
  const known = sale(...late);
  expect([known.seats.twice, known.mails.published]).toEqual([0, known.seats.kept]);
  const unknown = sale(...late, "requests.buy.unrecognised=100%", "requests.pay.unrecognised=100%");
  expect(unknown.seats.twice).toBeGreaterThan(0);
});

test("adding a kind of request does not change the arrivals of other requests", () => {
  const look = [
    "requests.look={does: [{logic: 0ms}]}",
    'traffic.look={background: [{from: "10:00", to: "10:00:20", rate: 5/s}]}',
  ];
  expect(sale(...look).buy.offered).toBe(usual.buy.offered);
});

test("a slow partner delays only the requests that call it", () => {
  const slow = sale(
    'faults=[{kind: grayPartner, partner: provider, delay: 2s, at: "10:00:05", for: 10s}]',
  ).result;
  const p99 = ({ latencyMs }: typeof slow, step: string) =>
    (latencyMs as Readonly<Record<string, typeof latencyMs.shake>>)[step]?.service.p99 ?? 0;
  expect(p99(slow, "pay")).toBeGreaterThan(2000);
  expect(p99(slow, "buy")).toBeLessThan(1.1 * p99(usual.result, "buy"));
});

test("a trace lists each operation of a request, and the partner that it waits for", async () => {
  const scenario = scenarioOf(SALE);
  const steps = tracedSteps(scenario);
  expect([...steps.keys()]).toContain("pay");
  const wanted = { step: steps.get("pay") ?? 0, fromMs: 0, count: 1, accepts: accepts(new Map(), "done") };
  const { stories } = await trace(scenario, wanted);
  const text = stories.flatMap(({ hops }) => hops.map(({ where, what }) => `${where} ${what}`)).join("\n");
  expect(text).toMatch(
    /provider responds\n[\s\S]*set-\d+ is asked to keep the unit\n[\s\S]*commits[\s\S]*set-\d+ publishes messages\n[\s\S]*reads the response: done/,
  );
});
