import { expect, test } from "vitest";
import { serverCounts } from "../../../src/report/server-counts.ts";
import { fleetAtEnd } from "./fleet-sizes.ts";
import { runOf } from "./systems.ts";

const WEB = "services.web";
const PARALLEL = `${WEB}.start.ordered=false`;
const ONE = "service: web, servers: 1";
const ZONE = "kind: loseIdc, idc: c";
const fault = (keys: string) => `faults=[{at: 5s, ${keys}}]`;
const totalAtEnd = (...set: string[]) => fleetAtEnd("ordered", ...set).total;

/** When the number of servers changed, with those that are starting [s]. */
const changesS = (...set: string[]) =>
  serverCounts(fleetAtEnd("ordered", ...set).result, "web").map(({ atMs }) => atMs / 1000);

test("ordered servers start one after another", () => {
  expect(changesS()).toEqual([0, 20, 25, 30]);
  expect(changesS(PARALLEL)).toEqual([0, 20]);
});

test("at a coarse scale, ordered servers grow as fast as at 1/1", () => {
  const larger = [`${WEB}.servers=20`, "actions.0.to=26"];
  expect(changesS(...larger, "run.scale=1/2")).toEqual(changesS(...larger));
});

test.each([
  ["a zone is down", ZONE, 4],
  ["a zone is isolated", "kind: isolateCampus, idc: c", 6],
  ["a server is down", `kind: loseServers, ${ONE}`, 5],
  ["a server only fails its health checks", `kind: grayService, ${ONE}, frozen: true`, 6],
])("no ordered server is added while %s", (_, keys, running) => {
  expect(totalAtEnd(fault(keys))).toBe(running);
  expect(totalAtEnd(fault(keys), PARALLEL)).toBe(running + 3);
  expect(totalAtEnd(fault(`${keys}, for: 25s`))).toBe(9);
});

test("a slow server that passes its health checks stops no growth", () => {
  expect(totalAtEnd(fault(`kind: grayService, ${ONE}, slower: 2`))).toBe(9);
});

test("a scale-down does not remove the failed server that stops the growth", () => {
  const resize = (at: string, to: number) => `{at: ${at}, set: ${WEB}.servers, to: ${to}}`;
  expect(totalAtEnd(fault(ZONE), `actions=[${resize("10s", 4)}, ${resize("20s", 9)}]`)).toBe(4);
});

test("an update stalls while an ordered server is down", () => {
  const update = "kind: restartServers, service: web, at: 10s, maxSurge: 0, maxUnavailable: 1";
  const afterLoss = (length: string) =>
    fleetAtEnd(
      "ordered",
      "actions=[]",
      `faults=[{kind: loseServers, ${ONE}, at: 5s, for: ${length}}, {${update}}]`,
    );
  expect(afterLoss("10min")).toMatchObject({ isUpdated: false, total: 5 });
  expect(afterLoss("10s")).toMatchObject({ isUpdated: true, total: 6 });
});

test("an ordered service misses its budget if it has to grow while a zone is lost", async () => {
  const spike = [
    "actions=[]",
    `${WEB}.scaling={min: 6, max: 20, request: 1, target: 40%, every: 5s}`,
    "traffic.page.background=[{rate: 2/s}, {from: 10s, rate: 22/s}]",
    "run.to=100s",
    "budgets=[{id: fast, figure: latency, step: page, quantile: 90%, max: 1s, when: {from: 80s}}]",
  ];
  const isMet = async (...set: string[]) => (await runOf("ordered", ...spike, ...set)).goals?.[0]?.isKept;
  expect(await isMet(fault(ZONE))).toBe(false);
  expect(await isMet(fault(ZONE), PARALLEL)).toBe(true);
  expect(await isMet()).toBe(true);
});
