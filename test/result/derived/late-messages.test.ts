import { expect, test } from "vitest";
import { formOf } from "../../../src/findings/form/form.ts";
import { judgementOf } from "../../../src/findings/judgement.ts";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";

/** Two sets with a consumer each, who need a second for a mail: 2 of 3 mails a second. */
const MAILS = `
version: 1
name: too few who send mails
defaults: neutral
run: {from: 2026-01-01 09:00, to: 2min, drain: 5min, scale: 1/1}
sets: {count: 2}
traffic: {order: {background: [{from: 0s, to: 1min, rate: 3/s}]}}
queues: {mails: {consumers: 1, serviceTime: 1s, allowedLag: 10s}}
requests: {order: {does: [{write: 1}, {publish: mails}]}}
budgets: [{id: answered, figure: availability, min: 99%}]
`;

async function verdict(...set: string[]): Promise<string> {
  const result = await run(scenarioOf(MAILS, set));
  return `${judgementOf(result).tone}: ${formOf(result)
    .lines.map(({ kind }) => kind)
    .join(" ")}`;
}

test("If many messages are late, the verdict is a warning, unless a goal allows the delay.", async () => {
  expect(await verdict()).toBe("warn: goals late answered");
  expect(await verdict("queues.mails.consumers=4")).toMatch(/^good: /);
  expect(await verdict("budgets=[{id: soon, figure: lateRecords, of: mails, max: 90%}]")).toMatch(/^good: /);
});
