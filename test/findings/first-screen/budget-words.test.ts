import { expect, test } from "vitest";
import { goalWords } from "../../../src/findings/first-screen/budget-words.ts";
import { titleOf } from "../../../src/findings/form/title.ts";
import { percentText } from "../../../src/result/number-text.ts";
import { plainText } from "../../../src/result/text/message.ts";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";

const SHOP = `
version: 1
name: a provider that half of the orders have to do without
defaults: neutral
run: {from: 2026-01-01 09:00, to: 1min, drain: 5s, scale: 1/1}
traffic: {order: {background: [{from: 0s, to: 1min, rate: 50/s}]}}
partners: {provider: {serviceTime: 1s, connections: 20}}
requests: {order: {does: [call: provider]}}
budgets:
  - {id: collapse, figure: availability, when: {from: "09:00:20", to: "09:00:50"}, max: 60%}
  - {id: people, figure: availability, min: 99%}
  - {id: room, figure: utilisation, of: partners, parts: [provider], max: 90%}
`;

test("the text of a goal has the kind of request, the period, and whether the limit is a minimum or a maximum", async () => {
  const result = await run(scenarioOf(SHOP));
  const texts = (result.goals ?? []).map((_, place) => {
    const { text, value } = goalWords(result, place);
    return `${plainText(text)}: ${plainText(value)}`;
  });
  const { answered, offered } = {
    answered: result.totals.order?.answered.full ?? 0,
    offered: result.totals.order?.offered ?? 1,
  };
  expect(texts[0]).toMatch(
    /^availability of order requests from 09:00:20 to 09:00:50 must be at most 60 %: [\d.]+ %$/,
  );
  expect(texts[1]).toBe(
    `availability of order requests must be at least 99 %: ${percentText(answered / offered)}`,
  );
  expect(texts[2]).toBe("peak utilisation of provider must be at most 90 %: 100 %");
});

test("A budget with a minimum says “at least”, also if lower values are better.", async () => {
  const budgets = `budgets:
  - {id: slow, figure: latency, step: order, quantile: 99%, min: 900ms}
  - {id: mean, figure: meanLatency, step: order, min: 900ms}
  - {id: refused, figure: refused, steps: [order], min: 10%}
  - {id: busy, figure: utilisation, of: partners, parts: [provider], min: 10%}
`;
  const result = await run(scenarioOf(SHOP.slice(0, SHOP.indexOf("budgets:")) + budgets));
  expect((result.goals ?? []).map((_, place) => plainText(goalWords(result, place).text))).toEqual([
    "p99 latency of order requests must be at least 900 ms",
    "mean latency of order requests must be at least 900 ms",
    "share of order requests that were refused must be at least 10 %",
    "peak utilisation of provider must be at least 10 %",
  ]);
  // Nobody wishes for it, so that it was not so bad is no bad news.
  expect(plainText(titleOf(result))).not.toMatch(/wait/);
});
