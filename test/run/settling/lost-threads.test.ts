import { expect, test } from "vitest";
import { simulate } from "../../../src/run/simulate.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";
import { verdictsOf } from "../../system/laws/verdicts-of.ts";

/** A shop with 40 threads. One call in 50 to the post office is never answered. */
const shop = (more = "", post = "timeout: none") => `
version: 1
name: A shop that waits for the post
defaults: neutral
run: {from: 2026-03-02 10:00, to: 2min}
client: {retries: 0}
traffic: {order: {background: [{from: 0s, to: 2min, rate: 10/s}]}}
requests: {order: {does: [call: shop]}}
services:
  shop: {servers: 2, threads: 20, cores: 4, does: [logic: 2ms, call: post]${more}}
partners: {post: {serviceTime: 50ms, ${post}}}
faults: [{kind: grayPartner, partner: post, silent: 2%, at: 0s}]
budgets: [{id: orders, figure: availability, steps: [order], min: 90%}]
`;

const whyOf = async (text: string): Promise<string | undefined> => {
  const { budgets } = await simulate(scenarioOf(text), {}, { version: "test" });
  return budgets[0]?.unsettled?.why;
};

test("A short run passes no check if calls that are never answered will block all threads, and the reason says when.", async () => {
  expect(await verdictsOf(shop())).toEqual({ orders: "undecided" });
  // 0.2 threads a second are lost, so 40 threads last for 200 s, of which the run has 120.
  const why = (await whyOf(shop())) ?? "";
  const [, minutes = "0", seconds = "0"] =
    /^shop runs out of threads (?:(\d+) min )?(?:(\d+) s )?after the run’s end, /.exec(why) ?? [];
  expect(60 * Number(minutes) + Number(seconds)).toBeGreaterThan(0);
  expect(60 * Number(minutes) + Number(seconds)).toBeLessThan(180);
  expect(why).toContain("`services.shop.calls.post.timeout`");
});

test("Calls without an answer also block the callers of their callers.", async () => {
  const through = shop()
    .replace("does: [call: shop]", "does: [call: front]")
    .replace("services:", "services:\n  front: {servers: 1, threads: 10, cores: 4, does: [call: shop]}");
  expect(await whyOf(through)).toMatch(
    /^front has run out of threads, because calls from shop to post keep waiting/,
  );
});

test.each([
  ["callers give up before all threads are blocked", shop(", calls: {post: {timeout: 30s}}")],
  ["a partner answers slowly, but always", shop().replace("silent: 2%", "delay: 1s")],
  ["the calls without an answer have ended", shop().replace("at: 0s}]", "at: 0s, for: 30s}]")],
  ["the service has no limit on threads", shop().replace("threads: 20", "threads: none")],
])("Threads do not run out if %s.", async (_, text) => {
  expect(await whyOf(text)).toBeUndefined();
});

test("Threads are not lost permanently if health checks restart a server without free threads.", async () => {
  const restarted = shop(", health: {restart: true, answeredBy: threads}");
  expect(await whyOf(restarted)).toMatch(/^shop runs out of threads/);
  expect((await whyOf(restarted.replaceAll("2min", "12min"))) ?? "").not.toContain("out of threads");
  expect(await whyOf(shop(", health: {restart: true}").replaceAll("2min", "3min"))).toMatch(/^shop runs out/);
});

test("A run passes if the number of busy threads grows only with the traffic.", async () => {
  const morning = shop()
    .replace(
      "background: [{from: 0s, to: 2min, rate: 10/s}]",
      "rounds: [{name: m, at: 0s, frames: [{after: 0s, rate: 10/s}, {after: 2min, rate: 20/s}]}]",
    )
    .replace("silent: 2%", "delay: 900ms");
  expect(await verdictsOf(morning)).toEqual({ orders: "pass" });
});

test("Without a limit on threads, calls that are never answered block the connections of a pool.", async () => {
  const pooled = shop(", calls: {post: {pool: 20, whenFull: wait}}").replace("threads: 20", "threads: none");
  expect(await whyOf(pooled)).toMatch(
    /^shop runs out of connections to post (\d+ s|[12] min).* after the run’s end/,
  );
});
