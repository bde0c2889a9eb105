import { expect, test } from "vitest";
import type { WorldSnapshot } from "../../../src/model/world-snapshot.ts";
import {
  changesOfLeaders,
  collectFailovers,
  failoverEvents,
} from "../../../src/run/collect/collect-parts.ts";
import { load } from "../../scenario/small.ts";

const FILE =
  "version: 1\nname: one set\ndefaults: neutral\ntraffic: {put: {}}\nrequests: {put: {does: [write: 1]}}";

test("a replica that is elected again after a failure is reported as leading again, not as a change of leaders", () => {
  const times = { goneMs: 1000, detectedMs: 1700, servesMs: 3000 };
  const replicas = { failovers: [0, 1].map((to) => ({ from: 0, to, ...times })) };
  const world = {
    params: { scenario: load(FILE) },
    idcs: [{ cells: [{ parts: { name: "set-00", replicas } }] }],
  };
  const failovers = collectFailovers(world as unknown as WorldSnapshot);
  expect(failoverEvents(failovers).map(({ untilMs, text }) => [untilMs, text])).toEqual([
    [3000, "set-00/0 is the primary again"],
    [3000, "set-00/1 replaces set-00/0 as the primary (failure detected after 700 ms)"],
  ]);
  expect(changesOfLeaders(failovers).map(({ to }) => to)).toEqual(["set-00/1"]);
});
