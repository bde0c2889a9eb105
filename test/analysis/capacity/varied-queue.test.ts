import { expect, test } from "vitest";
import { goalsForQueues } from "../../../src/analysis/experiment/budgets.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";

test.each([
  ["max: 10s", 0],
  ['max: 10s, severity: "off"', 1],
  ["max: 10s, severity: warn", 1],
  ["maxIncrease: 10%", 1],
])("A varied queue gets a budget unless a required maximum covers it: %s", (keys, added) => {
  const scenario = scenarioOf(
    `version: 1
name: shop
defaults: neutral
run: {to: 30s}
traffic: {page: {background: [{rate: 20/s}]}}
requests: {page: {does: [publish: mails]}}
queues: {mails: {consumers: 8, serviceTime: 200ms}}
budgets: [{id: soon, figure: queueAge, queue: mails, ${keys}}]`,
    [],
  );
  expect(goalsForQueues(scenario, ["queues.mails.consumers"])).toHaveLength(added);
});
