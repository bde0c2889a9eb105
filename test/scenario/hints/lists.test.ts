import { expect, test } from "vitest";
import { load, problems, small } from "../small.ts";

const shop = (more: string) => `version: 1
name: a shop
defaults: neutral
traffic: {buy: {background: [{rate: 5/s}]}}
requests: {buy: {does: [call: card, publish: mails]}}
queues: {mails: {}}
partners: {card: {serviceTime: 9ms}}
${more}
`;

const expectedFor = (text: string): string[] => problems(text).map(({ expected }) => expected);

test.each([
  ["xxxxx: 1", "packets", "services"],
  ["budgets: [{id: a, figure: xxxxx}]", "moneyRight", "queueAge"],
  ["budgets: [{id: a, figure: count, of: xxxxx, max: 1}]", "headline.shakes", "books.NAME.depthPeak"],
  ["faults: [{kind: stopConsumers, queue: xxxxx, at: 1s}]", "wallet", "queue"],
  ["faults: [{kind: grayPartner, partner: xxxxx, delay: 1s, at: 1s}]", "bank", "external service"],
])("Only the gala's files get the gala's words in the list for %s", (wrong, ofGala, ofAll) => {
  expect(expectedFor(small(wrong))).toEqual([expect.stringContaining(ofGala)]);
  expect(expectedFor(shop(wrong))).toEqual([expect.stringContaining(ofAll)]);
  expect(expectedFor(shop(wrong)).join()).not.toContain(ofGala);
});

test("A budget can count in any queue that the file has.", () => {
  const counting = (queue: string) =>
    shop(`budgets: [{id: a, figure: count, of: books.${queue}.depthPeak, max: 1}]`);
  expect(load(counting("mails")).budgets).toMatchObject([{ of: "books.mails.depthPeak" }]);
  expect(problems(counting("mials"))).toMatchObject([{ path: "budgets.a.of", suggestion: "mails" }]);
});

test("A misspelt call reports no cycle of calls, but a real cycle is reported.", () => {
  const calling = (callee: string) =>
    shop(`services: {router: {threads: 1, does: [call: api]}, api: {threads: 1, does: [call: ${callee}]}}`);
  expect(problems(calling("crad")).map(({ kind }) => kind)).toEqual(["bad-reference"]);
  expect(problems(calling("router")).map(({ kind }) => kind)).toEqual(["contradiction", "contradiction"]);
});

test("A unit on a factor gets a whole sentence.", () => {
  expect(problems(shop("client: {backOff: 2x}"))).toMatchObject([{ why: "it takes no unit" }]);
});
