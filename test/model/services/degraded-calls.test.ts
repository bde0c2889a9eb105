import { expect, test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { expectMean } from "../../kernel/expect-mean.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";
import { served } from "./served.ts";

const degrade = (system: ReturnType<typeof served>, extraLoss: number, extraRttMs: number) =>
  system.services.linkOf("web", "db")?.impairments.add({ capacityShare: 1, extraLoss, extraRttMs });

test("If a share p of the calls is lost, p^(1 + r) of them fail after r retries.", () => {
  const failed = Array.from({ length: 50 }, (_, i) => {
    const system = served(
      `
web: {threads: none, does: [call: db], calls: {db: {timeout: 10ms, retries: 2}}}
db: {threads: none, does: [logic: 1ms]}`,
      `loss ${i}`,
    );
    degrade(system, 0.5, 0);
    for (let user = 0; user < 1000; user++) system.call("web", user);
    system.sim.runIdle();
    return 1 - system.answeredShare("web");
  });
  expectMean(failed, 0.5 ** 3, 0.05);
});

test("A slow network blocks the caller's threads, but not those of the called service.", () => {
  const system = served(`
web: {threads: 100, does: [call: db]}
db: {threads: 1, cores: 1, does: [logic: 1ms]}`);
  degrade(system, 0, 200);
  for (let i = 0; i < 10; i++) system.sim.callAt(10 * i, () => system.call("web", i));
  system.sim.runIdle();
  expect([...system.endedMs.values()]).toEqual(Array.from({ length: 10 }, (_, i) => 10 * i + 201));
  const { held } = system.services.servers;
  expect([0, 1].map((group) => held.sumMs(group, system.sim.now))).toEqual([2010, 10]);
});

test("Calls are lost only in the region of the fault, and only while it lasts.", async () => {
  const shop = `
version: 1
name: a bad network
defaults: neutral
run: {to: 40s, scale: 1/1}
regions: [{id: east, users: 50%, campuses: [e]}, {id: west, users: 50%, campuses: [w]}]
client: {retries: 0}
traffic: {look: {background: [{from: 0s, to: 40s, rate: 100/s}]}}
services:
  web: {threads: none, does: [call: db], calls: {db: {timeout: 100ms}}}
  db: {threads: none, does: [wait: 1ms]}
requests: {look: {does: [call: web]}}
faults: [{kind: degradeCalls, from: web, to: db, loss: 100%, region: east, at: 10s, for: 10s}]
`;
  const { series, timeline } = await run(scenarioOf(shop));
  const failing = (region: string) => series.parts.calls?.[`web > db:${region}`]?.failShare;
  // The last lost calls time out in the next window.
  expect(failing("east")).toEqual([0, 1, expect.closeTo(0.02, 1), 0]);
  expect(failing("west")).toEqual([0, 0, 0, 0]);
  expect(timeline).toContainEqual(
    expect.objectContaining({ atMs: 10_000, part: "web > db", text: "all calls dropped" }),
  );
});

const SHOP = `
version: 1
name: a bad network before everything
defaults: neutral
run: {to: 40s, scale: 1/1}
client: {retries: 0, timeout: {wifi: 3s, cellular: 3s}}
carriers: {access: {wifi: {rtt: 10ms, loss: 0%}, 4g: {rtt: 10ms, loss: 0%}}}
traffic:
  look: {background: [{from: 0s, to: 40s, rate: 100/s}]}
  pay: {background: [{from: 0s, to: 40s, rate: 100/s}]}
partners: {provider: {serviceTime: 50ms, timeout: 1s}}
services: {web: {threads: none, does: [wait: 50ms]}}
requests: {look: {does: [call: web]}, pay: {does: [call: provider]}}
`;

test.each([
  ["web", "look", "pay"],
  ["provider", "pay", "look"],
])(
  "When the network between access servers and %s fails, only %s requests are lost or late.",
  async (to, hit, other) => {
    const shares = async (trouble: string) => {
      const fault = `faults=[{kind: degradeCalls, from: access, to: ${to}, ${trouble}, at: 10s, for: 20s}]`;
      const { series, latencyMs } = await run(scenarioOf(SHOP, [fault]));
      const failed = (step: string) => {
        const { offered, full } =
          (series.steps as Readonly<Record<string, typeof series.steps.shake>>)[step] ?? series.steps.shake;
        const sum = (counts: readonly number[]) =>
          counts.slice(12, 26).reduce((total, count) => total + count, 0);
        return 1 - sum(full) / sum(offered);
      };
      return { hit: failed(hit), other: failed(other), slowest: latencyMs[hit]?.client.p99 ?? 0 };
    };
    const lossy = await shares("loss: 30%");
    expect(lossy.hit).toBeCloseTo(0.3, 1);
    expect(lossy.other).toBeCloseTo(0, 2);
    const late = await shares("delay: 400ms");
    expect([late.hit, late.other]).toEqual([expect.closeTo(0, 1), expect.closeTo(0, 1)]);
    expect(late.slowest).toBeGreaterThan(450);
    expect(late.slowest).toBeLessThan(500);
  },
);

test("A call to a partner fails after its timeout if the network is slower than that.", async () => {
  const fault = "faults=[{kind: degradeCalls, from: access, to: provider, delay: 20s, at: 0s}]";
  const { series, totals } = await run(
    scenarioOf(SHOP, [fault, "run.to=5s", "traffic.pay.background.0.to=5s"]),
  );
  const { failed = [] } = (series.steps as Readonly<Record<string, typeof series.steps.shake>>).pay ?? {};
  expect(totals.pay?.answered.full).toBe(0);
  expect([failed[0], (failed[1] ?? 0) > 50]).toEqual([0, true]);
});

test("A call that is lost on the way to a partner counts as a call and as a timeout.", async () => {
  const fault = "faults=[{kind: degradeCalls, from: access, to: provider, loss: 50%, at: 0s}]";
  const { partners, totals } = await run(
    scenarioOf(SHOP, [fault, "run.to=5s", "traffic.pay.background.0.to=3s"]),
  );
  const { calls = 0, timedOut = 0 } = partners?.provider ?? {};
  expect(calls).toBe(totals.pay?.offered);
  expect(timedOut).toBe(calls - (totals.pay?.answered.full ?? 0));
  expect(timedOut / calls).toBeCloseTo(0.5, 1);
});
