import { expect, test } from "vitest";
import { goalWords } from "../../../src/findings/first-screen/budget-words.ts";
import { plainText } from "../../../src/result/text/message.ts";
import { resultOf } from "../../system/cases/small-result.ts";

/** From 20 s to 30 s, the partner of the consumers fails. */
const shop = (queue: string, budgets: string) =>
  resultOf(`
traffic: {order: {background: [{from: 0s, to: 60s, rate: 20/s}]}}
requests: {order: {does: [publish: mails]}}
partners: {post: {serviceTime: 20ms}}
queues: {mails: {consumers: {all: 4}, calls: post, ${queue}}}
faults: [{kind: grayPartner, partner: post, failures: 100%, at: 20s, for: 10s}]
budgets: [${budgets}]
`);
const GIVING_UP = "retries: 1, retryPause: 100ms";
const FRESH = "id: fresh, figure: queueAge, queue: mails, max: 3s";

test("A message that is given up misses a limit on the age, in the period in which it was published.", async () => {
  const result = await shop(
    GIVING_UP,
    `{${FRESH}}, {id: later, figure: queueAge, queue: mails, max: 3s, when: {from: 40s}}`,
  );
  expect(result.goals).toMatchObject([{ isKept: false }, { isKept: true }]);
  expect(plainText(goalWords(result, 0).value)).toMatch(/ \(\d+ lost messages\)$/);
});

test("A lost message also misses a maximum that has a minimum beside it.", async () => {
  expect((await shop(GIVING_UP, `{${FRESH}, min: 0ms}`)).goals).toMatchObject([{ isKept: false }]);
});

test("A message that a full queue drops misses a limit on the age.", async () => {
  const { goals } = await resultOf(`
traffic: {order: {background: [{from: 0s, to: 60s, rate: 40/s}]}}
requests: {order: {does: [publish: mails]}}
queues: {mails: {consumers: {all: 1}, serviceTime: 50ms, depthMax: 10, whenFull: dropOldest}}
budgets: [{${FRESH}}]
`);
  expect(goals).toMatchObject([{ isKept: false }]);
});

test("A dead letter that is put back counts with its age.", async () => {
  const { goals } = await shop(`${GIVING_UP}, replayAfter: 15s`, `{${FRESH}}`);
  expect(goals?.[0]?.value).toBeGreaterThan(15_000);
  expect(goals?.[0]?.value).toBeLessThan(20_000);
});

test("Lost messages have no age if another budget limits them.", async () => {
  const result = await shop(GIVING_UP, `{${FRESH}}, {id: most, figure: lateRecords, of: mails, max: 50%}`);
  expect(result.goals).toMatchObject([{ isKept: true }, { isKept: true }]);
  expect(plainText(goalWords(result, 0).value)).toMatch(/\(not counting \d+ lost messages\)$/);
});
