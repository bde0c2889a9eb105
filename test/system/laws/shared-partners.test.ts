import { expect, test } from "vitest";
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
