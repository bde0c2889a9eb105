import { expect, test } from "vitest";
import { activeFaults } from "../../src/scenario/names.ts";
import { untestedIn } from "../../src/scenario/reasoning/tested/untested.ts";
import { web } from "./web.ts";

test.each([true, false])("a fault of strength 0 is active only if it freezes servers: %s", (isFrozen) => {
  const fault = `faults=[{kind: grayService, service: web, at: 2s, failures: 0%, frozen: ${isFrozen}}]`;
  expect(activeFaults(web(fault))).toHaveLength(Number(isFrozen));
});

test.each([
  ["traffic.b={}", 1],
  ["traffic.b={background: [rate: 0/s]}", 1],
  ["traffic.b={background: [{from: 1min, to: 2min, rate: 1/s}]}", 1],
  ["requests.get.then=[{request: b, share: 0%}]", 1],
  ["requests.get.then=[{request: b, share: 1%}]", 0],
  ["traffic.b={background: [rate: 1/s]}", 0],
  ["traffic.b={closed: {clients: 1}}", 0],
])("a fault is tested only if a request that it affects is sent: %s", (traffic, gaps) => {
  const scenario = web(
    traffic,
    "requests.b={does: [call: a]}",
    "services.a={threads: 5, does: [wait: 1ms]}",
    "faults=[{kind: loseServers, service: a, at: 2s}]",
  );
  expect(untestedIn(scenario)).toHaveLength(gaps);
});
