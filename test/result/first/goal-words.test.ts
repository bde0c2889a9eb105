import { expect, test } from "vitest";
import { goalWords } from "../../../src/answer/first/goal-words.ts";
import { titleOf } from "../../../src/answer/form/title.ts";
import { plainText } from "../../../src/result/message.ts";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../../laws/small-night.ts";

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
    /^at most 60 in 100 order requests answered from 09:00:20 to 09:00:50: (none|[\d.]+ in 100)$/,
  );
  expect(texts[1]).toBe(
    `at most 1 in 100 order requests unanswered: ${Math.round(100 * (1 - answered / offered))} in 100`,
  );
  expect(texts[2]).toMatch(/^provider at most 90 % busy: 100 %$/);
});

test("Budgets with a minimum read “at least 10 in 100 refused”, or “at most 99 in 100 answered within 900 ms”.", async () => {
  const budgets = `budgets:
  - {id: slow, figure: latency, step: order, quantile: 99%, min: 900ms}
  - {id: mean, figure: meanLatency, step: order, min: 900ms}
  - {id: refused, figure: refused, steps: [order], min: 10%}
  - {id: busy, figure: utilisation, of: partners, parts: [provider], min: 10%}
`;
  const result = await run(scenarioOf(SHOP.slice(0, SHOP.indexOf("budgets:")) + budgets));
  expect((result.goals ?? []).map((_, place) => plainText(goalWords(result, place).text))).toEqual([
    "at most 99 in 100 order requests answered within 900 ms",
    "order requests answered after 900 ms or more on average",
    "at least 10 in 100 order requests refused",
    "provider at least 10 % busy",
  ]);
  // Nobody wishes for it, so that it was not so bad is no bad news.
  expect(plainText(titleOf(result))).not.toMatch(/wait/);
});
