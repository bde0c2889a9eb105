import { expect, test } from "vitest";
import { outageLines } from "../../src/findings/form/outages.ts";
import { timelineOf } from "../../src/findings/form/timeline.ts";
import { errorPeriodsOf, outagesOf } from "../../src/result/derived/outages.ts";
import type { Result } from "../../src/result/result.ts";
import { plainText } from "../../src/result/text/message.ts";
import { cellText } from "../../src/result/text/report-table.ts";
import { run } from "../../src/run/run.ts";
import { scenarioOf } from "../system/laws/small-night.ts";

const SHOP = `
version: 1
name: shop
defaults: neutral
run: {from: 2026-01-01 12:00, to: 150s, scale: 1/1}
client: {retries: 0, timeout: {wifi: 30s, cellular: 30s}}
traffic: {pay: {background: [{rate: 20/s}]}}
requests: {pay: {does: [call: shop]}}
services: {shop: {servers: 2, cores: 1, threads: 500, does: [logic: 40ms, call: psp]}}
partners: {psp: {serviceTime: 10ms}}
budgets: [{id: up, figure: availability, min: 99%}]
`;

const withFaults = (...faults: string[]) =>
  run(scenarioOf(SHOP, [`faults=[${faults.map((keys) => `{kind: grayPartner, partner: psp, ${keys}}`)}]`]));

const secondsOf = (result: Result, wanted: string) =>
  timelineOf(result).flatMap(({ event, atMs }) => (event === wanted ? atMs / 1000 : []));

test("A run without errors has no outage and no recovery.", async () => {
  const result = await withFaults();
  expect([outagesOf(result), timelineOf(result)]).toEqual([[], []]);
});

test("Each of three outages has the same times in the opening lines, the timeline and the rows of its budget.", async () => {
  const starts = [20, 65, 110];
  const result = await withFaults(...starts.map((at) => `failures: 100%, at: ${at}s, for: 15s`));
  const spans = starts.map((at) => ({ fromMs: 1000 * at, toMs: 1000 * (at + 15) }));
  expect(outageLines(result)).toMatchObject(spans);
  expect(result.goals?.[0]?.miss?.periods.map(({ when }) => when)).toMatchObject(spans);
  expect(secondsOf(result, "recovery")).toEqual([35, 80, 125]);
  expect(secondsOf(result, "over")).toEqual([]);
});

test.each([20, 115])(
  "A hang at %i s ends when new requests succeed, and its recovery follows the timeouts of the old ones.",
  async (at) => {
    const result = await withFaults(`silent: 100%, at: ${at}s, for: 15s`);
    expect(outagesOf(result)).toMatchObject([{ toMs: 1000 * (at + 15) }]);
    expect(secondsOf(result, "recovery")).toEqual([at + 15 + 30]);
  },
);

const small = (keys: string, ...overrides: string[]) =>
  run(scenarioOf(`version: 1\nname: small\ndefaults: neutral\nclient: {retries: 0}\n${keys}`, overrides));

test("A congested carrier does not recover before its errors, although only its first requests fail.", async () => {
  const result = await small(`run: {to: 90s}
bytes: {other: {up: 1kB, down: 10kB}}
carriers: {downlink: {bandwidth: 8Mbps}}
traffic: {page: {background: [{rate: 60/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 2, threads: 100, does: [logic: 5ms]}}
faults: [{kind: congestCarrier, region: main, carrier: fixed, capacity: 12%, at: 40s, for: 12s}]`);
  expect(outagesOf(result)[0]?.toMs).toBeLessThan(52_000);
  expect(secondsOf(result, "recovery")).toEqual([
    1 + (result.series.steps.page?.failed.findLastIndex(Boolean) ?? 0),
  ]);
});

const IMPATIENT = `run: {to: 20min}
traffic: {visit: {background: [{rate: 10/s}]}}
requests: {visit: {does: [call: door]}}
services:
  door: {servers: 1, threads: none, does: [call: desk], calls: {desk: {pool: 1, whenFull: wait, poolTimeout: 300ms}}}
  desk: {servers: 1, threads: none, does: [wait: {exponential: 100ms}]}`;

test.each([1, 2, 3])(
  "Steady errors that come in bursts are one outage without a recovery (seed %i).",
  async (seed) => {
    const result = await small(IMPATIENT, `run.seed=${seed}`);
    expect([outagesOf(result).length, secondsOf(result, "recovery")]).toEqual([1, []]);
  },
);

test("Errors that come in bursts recover while their traffic is low.", async () => {
  const traffic = "[{rate: 1/s}, {to: 2min, rate: 9/s}, {from: 3min, rate: 9/s}]";
  const result = await small(IMPATIENT, "run.to=5min", `traffic.visit.background=${traffic}`);
  expect(secondsOf(result, "recovery")).toHaveLength(1);
});

test("A burst of one second has its own time and rate, not those of its ten seconds.", async () => {
  const result = await small(
    IMPATIENT,
    "run.to=1min",
    "traffic.visit.background=[{rate: 2/s}, {from: 34s, to: 35s, rate: 800/s}]",
  );
  const spike = timelineOf(result).find(({ event }) => event === "rush");
  const rates = spike?.text.flatMap((part) =>
    typeof part === "object" && "value" in part ? part.value : [],
  );
  expect([spike?.atMs, rates?.at(-1)]).toEqual([34_000, result.series.steps.visit?.offered[34]]);
});

test("Each of two spikes has its overload and its recovery.", async () => {
  const spikes = [20, 90].map((at) => `{from: ${at}s, to: ${at + 20}s, rate: 80/s}`);
  const result = await run(
    scenarioOf(SHOP, [
      `traffic.pay.background=[{rate: 20/s}, ${spikes}]`,
      "services.shop.threads=20",
      "services.shop.queue=20",
    ]),
  );
  expect(outagesOf(result)).toHaveLength(2);
  expect(secondsOf(result, "overload")).toEqual([20, 90]);
  expect(secondsOf(result, "recovery")).toEqual(outagesOf(result).map(({ toMs }) => toMs / 1000));
});

test("The label of a period depends on its error rate, not on its length.", async () => {
  const result = await withFaults("failures: 30%, at: 10s, for: 10s", "failures: 5%, at: 70s, for: 60s");
  expect(outageLines(result).map(({ label }) => label)).toEqual(["Outage", "Errors"]);
});

test("A stray error long after the others does not hide their end.", async () => {
  const result = await withFaults();
  const isOpenEnded = (...seconds: number[]) => {
    const pay = Array.from({ length: 150 }, (_, second) => Number(seconds.includes(second)));
    return errorPeriodsOf({ ...result, series: { ...result.series, unanswered: { pay } } }).at(-1)
      ?.isOpenEnded;
  };
  expect([isOpenEnded(70, 75, 80, 125), isOpenEnded(20, 55, 90, 125)]).toEqual([false, true]);
});

test("The share of failing calls leaves out the calls after an outage.", async () => {
  const result = await withFaults("failures: 100%, at: 20s, for: 15s");
  expect(result.goals?.[0]?.miss?.periods[0]?.lost?.share).toBeCloseTo(1, 1);
});

test("An overload that outlasts a fault of its component does not read as a new overload.", async () => {
  const overloadOf = async (faults: string) => {
    const spike = "traffic.pay.background=[{rate: 20/s}, {from: 20s, to: 150s, rate: 50/s}]";
    const result = await run(scenarioOf(SHOP, [spike, `faults=[${faults}]`]));
    return plainText(timelineOf(result).find(({ event }) => event === "overload")?.text ?? []);
  };
  expect(await overloadOf("{kind: loseServers, service: shop, servers: 1, at: 20s, for: 5s}")).toContain(
    "still",
  );
  expect(await overloadOf("")).not.toContain("still");
});

test.each([
  [150, 0],
  [140, 1],
])(
  "Follow-up requests meet a fault at %i s of 150 s, which gives %i claims that the system did not recover.",
  async (at, claims) => {
    const result = await run(
      scenarioOf(SHOP, [
        "run.to=200s",
        "requests={pay: {does: [call: shop], then: [{request: confirm, after: 10s}]}, confirm: {does: [call: shop]}}",
        `faults=[{kind: grayPartner, partner: psp, failures: 100%, at: ${at}s}]`,
      ]),
      { toMs: 150_000 },
    );
    const texts = outageLines(result).map(({ text }) => cellText(text));
    expect(texts).not.toEqual([]);
    expect(Number(texts.some((text) => text.includes("NOT RECOVERED")))).toBe(claims);
    expect(secondsOf(result, "unrecovered")).toHaveLength(claims);
  },
);
