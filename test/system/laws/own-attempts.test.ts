import { expect, test } from "vitest";
import type { Result, Step } from "../../../src/result/result.ts";
import { violatedInvariants } from "../../../src/run/violated-invariants.ts";
import { runWorld, scenarioOf } from "./small-night.ts";

/** One set that can do 300 requests a second is asked for 270, and for 600 during ten seconds. */
const STORM = `
version: 1
name: a burst
defaults: neutral
run: {to: 100s, drain: 30s}
access: {servers: 12, overload: {kind: none}}
sets: {count: 1, logic: {servers: 1, overload: {kind: none}}, health: {maskedMax: 0%}}
network: {callTimeout: 20s}
client: {timeout: {wifi: 1s, cellular: 1s}, retries: 1, retryPause: 0s, jitter: 0%}
carriers: {access: {wifi: {rtt: 10ms, loss: 0%}, 4g: {rtt: 10ms, loss: 0%}}}
traffic: {ask: {background: [{from: 0s, to: 100s, rate: 270/s}, {from: 10s, to: 20s, rate: 330/s}]}}
requests: {ask: {does: [logic: 3.333ms]}}
`;

function night(text: string, ...set: string[]): Result {
  const { world, result } = runWorld(scenarioOf(text, set), { warmUpMs: 0 });
  expect(violatedInvariants(world.snapshot, result)).toEqual([]);
  return result;
}

const sum = (counts: readonly number[]): number => counts.reduce((total, count) => total + count, 0);

/** Answers to a request in some seconds. */
const answered = ({ series }: Result, step: string, from: number, to?: number): number =>
  sum(series.steps[step as Step].full.slice(from, to));

test("each retry adds work, so after a burst a set is busy with requests whose callers have given up", () => {
  const storm = night(STORM);
  expect(answered(storm, "ask", 0, 10)).toBeGreaterThan(2500);
  expect(answered(storm, "ask", 40)).toBe(0);
  const patient = night(STORM, "client.retries=0", "client.timeout={wifi: 12s, cellular: 12s}");
  expect(answered(patient, "ask", 40)).toBeGreaterThan(15_000);
});

test("users give up at their timeout, however late the answer would have been", () => {
  const { series, totals, latencyMs } = night(STORM, "client.retries=0");
  const { offered, failed } = series.steps["ask" as Step];
  // From second 30 on nobody is answered, and who asks is gone a second later.
  expect(failed.slice(32, 90)).toEqual(offered.slice(31, 89).map((count) => expect.closeTo(count, -2)));
  expect(totals["ask" as Step].inFlight).toBe(0);
  expect(latencyMs["ask" as Step].client.max).toBeLessThanOrEqual(1000);
});

const FAILING = `
version: 1
name: a partner that fails
defaults: neutral
run: {to: 60s}
sets: {count: 1}
client: {retries: 3, retryPause: 100ms}
carriers: {access: {wifi: {loss: 0%}, 4g: {loss: 0%}}}
traffic: {pay: {background: [{from: 0s, to: 60s, rate: 100/s}]}}
partners: {provider: {serviceTime: 10ms}}
requests: {pay: {does: [call: provider]}}
faults: [{kind: grayPartner, partner: provider, failures: 30%, at: 0s, for: 2min}]
`;

test("an error is retried as often as `client.retries` says", () => {
  const { offered, attempts, answered: good } = night(FAILING).totals["pay" as Step];
  expect(attempts / offered).toBeCloseTo(1 + 0.3 + 0.3 ** 2 + 0.3 ** 3, 1);
  expect(1 - good.full / offered).toBeGreaterThan(0.3 ** 4 / 2);
  expect(1 - good.full / offered).toBeLessThan(0.3 ** 4 * 1.5);
});

test("latency is measured from the first attempt", () => {
  const meanMs = (...set: string[]): number => {
    const { latencyMs } = night(FAILING, "client={retries: 1, retryPause: 1s, jitter: 0%}", ...set);
    return latencyMs["pay" as Step].client.mean ?? 0;
  };
  const onceMs = meanMs("faults=[]");
  // Of 91 answers 21 come at the second attempt, a second after the first one failed.
  expect(meanMs() / (onceMs + (21 / 91) * (1000 + onceMs))).toBeCloseTo(1, 1);
});

test("a request's own `retries` and `retryPause` override those of `client`", () => {
  const impatient = ["requests.pay.retries=1", "requests.pay.retryPause=20s", "client.jitter=0%"];
  const { totals, series } = night(
    FAILING.replace("requests: {", "requests: {look: {does: [call: provider]}, ").replace(
      "traffic: {",
      "traffic: {look: {background: [{from: 0s, to: 60s, rate: 100/s}]}, ",
    ),
    ...impatient,
  );
  const triesOf = (step: string) => totals[step as Step].attempts / totals[step as Step].offered;
  expect(triesOf("pay")).toBeCloseTo(1 + 0.3, 1);
  expect(triesOf("look")).toBeCloseTo(1 + 0.3 + 0.3 ** 2 + 0.3 ** 3, 1);
  const { failed, offered } = totals["pay" as Step];
  const lost = Object.values(failed).reduce((all, count) => all + count, 0) / offered;
  expect(lost).toBeGreaterThan(0.3 ** 2 * 0.85);
  expect(lost).toBeLessThan(0.3 ** 2 * 1.15);
  const { attempts } = series.steps["pay" as Step];
  expect(sum(attempts.slice(5, 15)) / 1000).toBeCloseTo(1, 1);
  expect(sum(attempts.slice(30, 40)) / 1000).toBeCloseTo(1.3, 1);
});

test("pauses between retries double up to `client.retryPauseMax`", () => {
  const late = (...set: string[]) => {
    const dead = [
      "faults.0.failures=100%",
      "traffic.pay.background.0.to=10s",
      "client={retries: 4, retryPause: 1s, jitter: 0%}",
    ];
    return sum(night(FAILING, ...dead, ...set).series.steps["pay" as Step].attempts.slice(15));
  };
  // The last retry comes after 1 + 2 + 4 + 8 s, or after 4 x 1 s.
  expect(late()).toBeGreaterThan(900);
  expect(late("client.retryPauseMax=1s")).toBe(0);
});

test("after each failed attempt, the share `client.retryShare` of users retries", () => {
  const dead = ["faults.0.failures=100%", "client.retryShare=60%"];
  const { offered, attempts } = night(FAILING, ...dead).totals["pay" as Step];
  expect(attempts / offered).toBeCloseTo(1 + 0.6 + 0.6 ** 2 + 0.6 ** 3, 1);
});

test("a request can have its own timeout, and the default timeout is longer if its work takes long", () => {
  const slow = ["faults=[]", "partners.provider={serviceTime: 20s, timeout: 1min}"];
  const full = (...set: string[]) => {
    const { answered: good, offered } = night(FAILING, "run.to=20s", ...slow, ...set).totals["pay" as Step];
    return good.full / offered;
  };
  expect(full()).toBe(1);
  expect(full("requests.pay.timeout=19s")).toBe(0);
  expect(full("client.timeout.wifi=10s", "client.timeout.cellular=10s")).toBe(0);
  expect(full("client.timeout.wifi=10s", "client.timeout.cellular=10s", "requests.pay.timeout=21s")).toBe(1);
});

test("a payment fails if the hold on its unit has expired", () => {
  const late = night(
    FAILING,
    "faults=[]",
    "items.seat={stock: 10k, hold: 1s}",
    "requests.take={does: [{take: seat}], then: [{request: pay, after: 2s}]}",
    "requests.pay={does: [{call: provider}, {keep: seat}]}",
    "traffic={take: {background: [{from: 0s, to: 10s, rate: 10/s}]}}",
  ).totals["pay" as Step];
  expect(late.offered).toBeGreaterThan(50);
  expect([late.failed.lapsed, late.attempts]).toEqual([late.offered, late.offered]);
});
