import { describe, expect, test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";
import { verdictsOf } from "../../system/laws/verdicts-of.ts";

/** A minute or two of steady traffic, judged by whether nearly all are answered. */
const system = (rate: string, parts: string, to = "1min") => `
version: 1
name: a system
defaults: neutral
run: {from: 2026-01-01 09:00, to: ${to}}
traffic: {visit: {background: [{from: 0s, to: ${to}, rate: ${rate}}]}}
requests: {visit: {does: [call: hall]}}
budgets: [{id: answered, figure: availability, min: 95%}]
${parts}
`;
/** Five threads that can do 100/s. */
const HALL = "servers: 1, threads: 5, cores: 5, queue: 100k, does: [logic: 50ms]";
const shop = (rate: string, more = "", to?: string) =>
  system(rate, `services: {hall: {${HALL}${more}}, attic: {servers: 1, threads: 1, does: [logic: 1ms]}}`, to);

describe("a check does not pass if waits still grow at the end of the run", () => {
  test.each([
    ["an autoscaler that has added all it may", shop("106/s", ", scaling: {by: threads, min: 1, max: 1}")],
    [
      "an operator who changes something else",
      `${shop("106/s")}actions: [{set: services.attic.servers, to: 2, at: 40s}]`,
    ],
    [
      "a rate limit that refuses nobody",
      shop("106/s", ", overload: {kind: tokenBucket, rate: 500/s, burst: 50}"),
    ],
    [
      "connections that callers wait for",
      system(
        "106/s",
        `services:
  hall: {servers: 1, threads: none, does: [call: vault], calls: {vault: {pool: 5, whenFull: wait}}}
  vault: {servers: 1, threads: 100, does: [logic: {exponential: 50ms}]}`,
      ),
    ],
  ])("%s", async (_, text) => {
    expect(await verdictsOf(text)).toEqual({ answered: "undecided" });
  });

  test("if the consumers of a queue are too slow", async () => {
    const letters = system(
      "106/s",
      `sets: {count: 1}
queues: {letters: {consumers: 5, serviceTime: 50ms}}`,
    )
      .replace("call: hall", "publish: letters")
      .replace(/budgets.*/, "budgets: [{id: fresh, figure: queueAge, queue: letters, max: 1min}]");
    expect(await verdictsOf(letters)).toEqual({ fresh: "undecided" });
    expect(await verdictsOf(letters, "traffic.visit.background.0.rate=90/s")).toEqual({ fresh: "pass" });
  });

  test("a missed budget still fails", async () => {
    const late = "{id: fast, figure: latency, step: visit, max: 1s}";
    expect(await verdictsOf(shop("130/s"), `budgets=[${late}]`)).toEqual({ fast: "fail" });
  });
});

describe("a healthy system passes a check", () => {
  const round = (at: string, rate: string, lasts: string) =>
    `{name: r${at}, at: ${at}, frames: [{after: 0s, rate: ${rate}}, {after: ${lasts}, rate: ${rate}}]}`;
  const rush = (...rounds: string[]) => `traffic.visit.rounds=[${rounds.join(", ")}]`;
  test.each<[string, string, string[]]>([
    ["nine tenths busy", shop("90/s"), []],
    ["with answers of all lengths", shop("90/s").replace("logic: 50ms", "logic: {exponential: 50ms}"), []],
    ["with a rush that ends", shop("50/s", "", "2min"), [rush(round("70s", "140/s", "10s"))]],
    ["with a rush at its very end", shop("50/s", "", "2min"), [rush(round("110s", "200/s", "10s"))]],
    [
      "with a burst each 20 s",
      shop("30/s", "", "2min"),
      [rush(...[5, 25, 45, 65, 85, 105].map((second) => round(`${second}s`, "300/s", "3s")))],
    ],
    [
      "whose traffic rises all the time",
      shop("1/s", "", "2min"),
      [
        "traffic.visit.rounds=[{name: r, at: 0s, frames: [{after: 0s, rate: 1/s}, {after: 2min, rate: 85/s}]}]",
      ],
    ],
    ["whose autoscaler catches up", shop("115/s", ", scaling: {by: threads, min: 1, max: 5}", "3min"), []],
    [
      "whose partner is slow for a while",
      system("50/s", "partners: {hall: {serviceTime: 100ms, connections: 20}}", "2min"),
      ["faults=[{kind: grayPartner, partner: hall, delay: 1s, at: 70s, for: 10s}]"],
    ],
    [
      "whose work takes minutes",
      system("20/s", "services: {hall: {servers: 1, threads: none, does: [wait: 90s]}}", "2min"),
      ["requests.visit.timeout=1h"],
    ],
  ])("%s", async (_, text, overrides) => {
    expect(await verdictsOf(text, ...overrides)).toEqual({ answered: "pass" });
  });
});

test("Messages in a long pause before a retry are not a growing queue, but a queue without any progress is.", async () => {
  const parcels = (failing: string) =>
    system(
      "20/s",
      `queues: {parcels: {consumers: 2, serviceTime: 5ms, failure: ${failing}, retries: 3, retryPause: 10min}}`,
    )
      .replace("call: hall", "publish: parcels")
      .replace(/budgets.*/, "budgets: [{id: fresh, figure: queueAge, queue: parcels, max: 20min}]");
  expect(await verdictsOf(parcels("2%"))).toEqual({ fresh: "pass" });
  expect(await verdictsOf(parcels("90%"), "run.drain=1min")).toEqual({ fresh: "undecided" });
});

test("A run of a short period begins with the queue that the earlier traffic left.", async () => {
  const night = scenarioOf(
    shop("80/s", "", "5min").replace("does: [call: hall]", "timeout: 1h, does: [call: hall]"),
    [
      "traffic.visit.rounds=[{name: rush, at: 0s, frames: [{after: 0s, rate: 220/s}, {after: 1min, rate: 220/s}]}]",
    ],
  );
  const window = { fromMs: 180_000, toMs: 190_000 };
  const part = await run(night, window);
  // 300/s for a minute leave 12,000; until then 20/s of these are done: 96 s of work.
  expect(part.latencyMs.visit?.client.p50).toBeGreaterThan(90_000);
  expect(part.latencyMs.visit?.client.p50).toBeLessThan(102_000);
  // As in the whole run.
  const whole = (await run(night)).series.latency.visit?.clientP50Ms?.[18] ?? 0;
  expect(Math.abs((part.latencyMs.visit?.client.p50 ?? 0) / whole - 1)).toBeLessThan(0.05);
});
