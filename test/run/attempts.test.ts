import { expect, test } from "vitest";
import { csvText } from "../../src/result/csv/table.ts";
import { tables } from "../../src/result/csv/tables.ts";
import { encodeResult } from "../../src/result/encode.ts";
import { simulatedFigure } from "../../src/result/measured/simulated-figure.ts";
import type { Result } from "../../src/result/result.ts";
import type { Attempts } from "../../src/result/schema/attempts.ts";
import { run } from "../../src/run/run.ts";
import { scenarioOf, smallNight } from "../system/laws/small-night.ts";

/** A shop whose provider is slow from 20 s on, so that its threads run out. */
const SHOP = `
version: 1
name: a small shop
defaults: neutral
run: {to: 60s}
carriers: {access: {wifi: {loss: 0%}, 4g: {loss: 0%}}}
traffic: {buy: {background: [{from: 0s, to: 60s, rate: 40/s}]}}
requests: {buy: {does: [call: shop]}}
services: {shop: {servers: 2, threads: 20, does: [logic: 10ms, call: provider]}}
partners: {provider: {serviceTime: 300ms}}
faults: [{kind: grayPartner, partner: provider, delay: 20s, at: 20s, for: 20s}]
`;
const LIMITS = [100, 1000, 10_000];
const sum = (counts: readonly number[]) => counts.reduce((total, count) => total + count, 0);
const countOf = ({ ended }: Attempts, part: string, status?: number) =>
  sum(
    ended
      .filter((group) => group.part === part && (status ?? group.status) === group.status)
      .flatMap(({ attempts }) => attempts),
  );

test("Recording attempts changes no other figure, and counts each attempt once", async () => {
  const scenario = scenarioOf(SHOP);
  const { attempts, ...others } = await run(scenario, { attemptLimitsMs: LIMITS });
  expect(encodeResult(others)).toBe(encodeResult(await run(scenario)));
  if (attempts === undefined) throw new Error("no attempts");
  const { buy } = others.totals as Result["totals"] & { buy: Result["totals"]["shake"] };
  expect(countOf(attempts, "gateway")).toBe(buy.attempts);
  expect(countOf(attempts, "gateway", 503)).toBe(others.services?.shop?.refused);
  expect(countOf(attempts, "gateway", 504)).toBe(others.services?.shop?.timedOut);
  expect(countOf(attempts, "gateway", 503)).toBeGreaterThan(100);
  expect(countOf(attempts, "gateway", 504)).toBeGreaterThan(20);
  // The service answers the attempts, too, that were given up at the gateway.
  expect(countOf(attempts, "shop")).toBe(countOf(attempts, "gateway"));
  expect(countOf(attempts, "shop", 504)).toBe(0);
  // Each server counts its own answers, and the gateway all calls until it gives up.
  const countBy = (isOwn: (server: string | null) => boolean) =>
    sum((attempts.calls ?? []).flatMap((call) => (isOwn(call.server) ? call.attempts : [])));
  expect(countBy((server) => server !== null)).toBe(countOf(attempts, "shop"));
  expect(countBy((server) => server === null)).toBe(countOf(attempts, "gateway"));
  expect(attempts.servers?.map(({ server, runs }) => [server, runs])).toEqual([
    ["shop-0", [[0, null]]],
    ["shop-1", [[0, null]]],
  ]);
  const slow = attempts.ended.find(({ part, status }) => part === "shop" && status === 200);
  const [over100ms = [], , over10s = []] = slow?.longer ?? [];
  expect(sum(over100ms)).toBe(countOf(attempts, "shop", 200));
  expect(sum(over10s)).toBeGreaterThan(20);
  expect(sum(over10s.slice(0, 30))).toBe(0);
});

test("Recorded attempts have a table, which --measured compares with the run", async () => {
  const result = await run(scenarioOf(SHOP), { attemptLimitsMs: LIMITS });
  const table = tables(result).find(({ file }) => file === "attempts.csv");
  expect(table?.columns).toEqual(expect.arrayContaining(["part", "status503Rps [1/s]", "timeoutRps [1/s]"]));
  expect(csvText(table ?? { file: "", columns: [], rows: [] }).split("\n")).toHaveLength(2 + 2 * 7);
  const figure = simulatedFigure(result, "gateway 503");
  const rejected = result.services?.shop?.refused ?? 0;
  expect(figure?.unit).toBe("1/s");
  expect(figure?.over(0, 60_000)).toBeCloseTo(rejected / 60, 0);
  expect(simulatedFigure(await run(scenarioOf(SHOP)), "gateway 503")).toBe(undefined);
});

test("Shakes, which have no record of their own, count as attempts", async () => {
  const { attempts, totals, scale } = await run(smallNight(), { attemptLimitsMs: LIMITS });
  const all = Object.values(totals).reduce((total, step) => total + step.attempts, 0);
  const seen = countOf(attempts as Attempts, "gateway");
  expect(seen).toBeGreaterThan(0.97 * all);
  expect(seen).toBeLessThanOrEqual(all + scale.k);
});

test("An attempt that its user gives up counts as 504 once, even if the gateway gets an answer later", async () => {
  const direct = SHOP.replace("call: shop", "call: provider").replace(/^services.*\n/m, "");
  const { attempts, totals } = await run(scenarioOf(direct), { attemptLimitsMs: LIMITS });
  const { buy } = totals as Result["totals"] & { buy: Result["totals"]["shake"] };
  expect(countOf(attempts as Attempts, "gateway", 504)).toBeGreaterThan(500);
  expect(countOf(attempts as Attempts, "gateway", 200)).toBe(buy.answered.full);
  expect(countOf(attempts as Attempts, "gateway")).toBe(buy.attempts);
});
