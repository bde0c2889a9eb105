import { expect, test } from "vitest";
import { run } from "../../src/run/run.ts";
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
    expect(mean(series.steps.pay?.full, 35, 90)).toBeGreaterThan(0.98 * 160);
    // 160 of 200, or 16 of 20 connections, wherever the calls come from.
    const { limitUtilisation, connectionsUtilisation } = series.parts.partners?.card ?? {};
    const used = limitUtilisation ?? connectionsUtilisation;
    expect(mean(used, 1, 2)).toBeCloseTo(0.8, 1);
    expect(mean(used, 5, 9)).toBeCloseTo(0.8, 1);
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
  expect(mean(series.steps.pay?.full, 35, 90)).toBeGreaterThan(0.98 * 160);
  expect(mean(series.parts.partners?.card?.limitUtilisation, 5, 9)).toBeCloseTo(0.8, 1);
});
