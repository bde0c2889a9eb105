import { expect, test } from "vitest";
import { withRequired } from "../../src/ask/goals.ts";
import { type FailureCase, failureCases } from "../../src/capacity/failure-cases.ts";
import { peakWindow } from "../../src/capacity/peak.ts";
import { overloadAfter } from "../../src/experiment/lost-servers.ts";
import type { Scenario } from "../../src/scenario/scenario.ts";
import { scenarioOf } from "../laws/small-night.ts";

const SHOP = `version: 1
name: shop
defaults: neutral
run: {to: 10min, scale: 1/1}
traffic: {page: {background: [{from: 0s, to: 10min, rate: 2k/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 4, cores: 1, threads: 10, queue: 100k, does: [logic: 1ms]}}
`;
const CAMPUSES = "regions: [{id: eu, users: 100%, campuses: [a, b]}]";
const rush = (at: string) =>
  `traffic.page.rounds=[{name: sale, at: ${at}, frames: [{after: 0s, rate: 0/s}, {after: 10s, rate: 9k/s}, {after: 20s, rate: 0/s}]}]`;

const casesOf = (more = "", ...sets: string[]) =>
  failureCases(withRequired(scenarioOf(SHOP + more, sets)) as Scenario, {}) as [
    FailureCase,
    ...FailureCase[],
  ];

test("The cases are the failures to survive, or else the largest campus, or else a server.", () => {
  expect(casesOf()).toMatchObject([{ id: "server/web/down", isRequired: false }]);
  expect(casesOf(CAMPUSES, "services.web.servers={a: 1, b: 3}")).toMatchObject([{ campus: "b" }]);
  expect(casesOf(`${CAMPUSES}\nfailures: {survive: [server], contain: [campus]}`)).toMatchObject([
    { id: "server/web/down", isRequired: true },
    { id: "server/web/hangs", isRequired: true },
  ]);
});

test("A failure strikes before the peak, and the peak is judged even if it comes too early for the spare.", () => {
  expect(casesOf("", rush("5min"))).toMatchObject([{ atMs: 280_000, judgedFromMs: 310_000 }]);
  expect(casesOf("failures: {survive: [server], within: 5s}", rush("5min"))[0].atMs).toBe(305_000);
  expect(casesOf("", rush("0s"))).toMatchObject([{ atMs: 0, judgedFromMs: 10_000 }]);
});

test.each([
  ["[]", []],
  ["[{id: up, figure: availability, min: 99%}]", []],
  [
    "[{id: back, figure: recovery, fault: loseServers, max: 9s}, {id: money, figure: ledgerError, max: 0 fen}]",
    ["back"],
  ],
  ["[{id: late, figure: availability, min: 99%, when: {from: 9min}}]", ["late"]],
])(
  "With the budgets %s, requests must be answered after the failure, which replaces the file's faults.",
  (budgets, unjudged) => {
    const more = `faults: [{kind: loseServers, service: web, at: 5min, for: 9s}]\nbudgets: ${budgets}`;
    const [one] = casesOf(more);
    const failing = scenarioOf(SHOP + more, one.sets);
    expect(one.unjudged).toEqual(unjudged);
    expect(failing.faults).toMatchObject([{ servers: 1, at: 10_000 }]);
    expect(failing.budgets[0]).toMatchObject({ figure: "availability", when: { from: 40_000 } });
  },
);

test("A single server is simulated at scale 1/1.", () => {
  expect(casesOf("", "run.scale=1/10", "services.web.servers=400")[0].window.k).toBe(1);
});

test.each([
  ["", 1.5],
  [CAMPUSES, 1],
])("An overload of the remaining servers by 1 percent is found without a run: %s", (more, full) => {
  const [{ failure, window }] = casesOf(more);
  const at = (load: number) =>
    overloadAfter(scenarioOf(SHOP + more, [`traffic.load=${load}`]), failure, window);
  expect([at(0.99 * full), at(1.01 * full)]).toEqual([undefined, expect.any(String)]);
});

test("Guesses use the peak alone, unless a fault at another time may decide.", () => {
  expect(peakWindow(scenarioOf(SHOP, [rush("5min")]), {})).toEqual({ fromMs: 308_000, toMs: 340_000 });
  expect(peakWindow(scenarioOf(`${SHOP}faults: [{kind: loseServers, service: web, at: 9min}]`), {})).toEqual(
    {},
  );
});
