import { expect, test } from "vitest";
import { type Result, STEPS } from "../../../src/result/result.ts";
import { expectLawful } from "./expect-lawful.ts";
import { runWorld, smallNight } from "./small-night.ts";

/** A small night with access servers that can do half of what is asked in the round, and no bound to their queues. */
function slowAccess(set: readonly string[], overload = "kind: none"): Result {
  const scenario = smallNight(
    "run.scale=1/40",
    "run.drain=10min",
    "access.servers=18",
    "access.workers=1",
    "access.serviceTime=1.8ms",
    "access.queueMax=10M",
    `access.overload={${overload}}`,
    ...set,
  );
  const { world, result } = runWorld(scenario);
  expectLawful(world, result);
  return result;
}

const answered = ({ simulated: { shake } }: Result) => shake.answered.full + shake.answered.degraded;
const unanswered = ({ simulated: { shake } }: Result) =>
  [...Object.values(shake.refused), ...Object.values(shake.failed)].reduce((sum, count) => sum + count, 0);

const NAIVE = ["client.retries=4", "client.retryPause=0s", "client.jitter=0%"];
const naive = slowAccess(NAIVE);

test("no request lasts longer than its handset's timeouts, however long it waits in a queue", () => {
  // Twice 15 s, and a pause of 1.5 s at most.
  const { latencyMs } = slowAccess(["client.retries=1"]);
  for (const step of STEPS) expect(latencyMs[step].client.max ?? 0).toBeLessThan(31_500);
});

test("No request lasts longer than its handset's timeouts, however long the radio takes.", () => {
  const congested = (carrier: string) =>
    `{kind: congestCarrier, region: sz, carrier: ${carrier}, at: "20:00:10", for: 90s, capacity: 100%, loss: 80%}`;
  const { world, result } = runWorld(
    smallNight("run.drain=10min", `faults=[${["telecom", "unicom", "mobile"].map(congested).join()}]`),
  );
  expectLawful(world, result);
  for (const step of STEPS) expect(result.latencyMs[step].client.max ?? 0).toBeLessThan(31_500);
});

test("users shake again after a lost shake as often as `client.again` says", () => {
  const result = slowAccess(["client.retries=0", "client.again.afterFailure=50%"]);
  const { again = 0, offered } = result.simulated.shake;
  expect(naive.simulated.shake.again).toBe(undefined);
  expect(again).toBeGreaterThan(500);
  // But for those whose turn would come when the night is over.
  expect(again / unanswered(result)).toBeGreaterThan(0.35);
  expect(again / unanswered(result)).toBeLessThan(0.51);
  expect(offered - again).toBe(naive.simulated.shake.offered);
});

test("After a busy page, only users who do not retry after busy pages stop.", () => {
  const busy = (afterBusy: string) =>
    slowAccess([`client.again.afterBusy=${afterBusy}`], "kind: tokenBucket, rate: 200/s").simulated.shake;
  const stopped = busy("0%");
  const not = busy("90%");
  expect(stopped.again).toBe(undefined);
  expect(not.again).toBeGreaterThan(0.5 * (stopped.refused.access ?? 0));
});

test("a retry budget limits the load that retries add, even if all attempts fail", () => {
  const { shake } = slowAccess([
    ...NAIVE,
    "client.retryBudget={kind: shared, share: 10%, burst: 20}",
  ]).simulated;
  const all = naive.simulated.shake;
  expect(all.attempts / all.offered).toBeGreaterThan(2);
  expect(shake.attempts / shake.offered).toBeLessThan(1.11);
  expect(shake.attempts / shake.offered).toBeGreaterThan(1.05);
});

test("with deadlines that travel, servers do no work for handsets that have given up", () => {
  const result = slowAccess([...NAIVE, "client.deadlines.kind=travel"]);
  expect(answered(result)).toBeGreaterThan(1.3 * answered(naive));
  expect(result.latencyMs.shake.client.max ?? 0).toBeLessThan(5 * 15_000);
});

test("DAGOR at the access servers decides by user, so a user who was admitted once is admitted again.", () => {
  const dagor = slowAccess(["client.retries=0"], "kind: dagor, window: 200ms");
  expect(dagor.simulated.shake.refused.access).toBeGreaterThan(500);
  expect(dagor.latencyMs.shake.client.p50 ?? 0).toBeLessThan(1000);
  // A grab is more important than a shake, and an opening than a grab.
  const share = (step: "shake" | "grab" | "open") =>
    (dagor.simulated[step].refused.access ?? 0) / dagor.simulated[step].offered;
  expect(share("open")).toBeLessThanOrEqual(share("grab"));
});
