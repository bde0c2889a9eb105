import { expect, test } from "vitest";
import { explanationOf } from "../../../src/findings/form/form.ts";
import { impact } from "../../../src/report/first-screen/impact.ts";
import type { Explanation } from "../../../src/result/schema/form.ts";
import { resultOf } from "../../system/cases/small-result.ts";
import { fixtureResult } from "../fixture.ts";
import { figuresIn } from "./figures-in.ts";

const result = fixtureResult();
const form = explanationOf(result);

test("each counted impact is one labelled number, with its count and its share", () => {
  const html = impact(result, form).text;
  const numbers = [...html.matchAll(/data-impact="(\w+)">.*?<\/div>/g)];
  const counted = form.lines.filter(({ count }) => count !== undefined);
  expect(counted.length).toBeGreaterThan(1);
  expect(numbers.map(([, kind]) => kind)).toEqual(counted.map(({ kind }) => kind));
  counted.forEach(({ kind, count = 0, of }, i) => {
    const values = figuresIn(numbers[i]?.[0] ?? "").map(({ value }) => value);
    expect(values, kind).toEqual(
      expect.arrayContaining(of === undefined ? [count] : [count / of, count, of]),
    );
    expect(html).not.toContain(`data-line="${kind}"`);
  });
});

test("the reason for a missing verdict and each warning stay visible below the numbers", () => {
  const doubted: Explanation = {
    ...form,
    lines: [{ kind: "noVerdict", question: "what", label: "NO VERDICT", text: "the scale is too coarse" }],
    notes: [{ level: "warning", code: "assumption", columns: [], goals: [], text: "the cache is warm" }],
  };
  expect(impact(result, doubted).text).toMatch(/the scale is too coarse.*Warning.*the cache is warm/s);
});

test("an outage is listed although a missed budget dates it, too", async () => {
  const outagesWith = async (min: string) => {
    const shop = await resultOf(`client: {retries: 0}
traffic: {buy: {background: [{rate: 20/s}]}}
requests: {buy: {does: [call: web]}}
services: {web: {servers: 2, threads: 50, does: [logic: 1ms]}}
faults: [{kind: grayService, service: web, failures: 50%, at: 20s, for: 20s}]
budgets: [{id: up, figure: availability, min: ${min}}]`);
    return impact(shop, explanationOf(shop)).text.match(/data-line="outage"/g)?.length;
  };
  expect([await outagesWith("99%"), await outagesWith("50%")]).toEqual([1, 1]);
});
