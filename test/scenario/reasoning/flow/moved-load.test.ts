import { expect, test } from "vitest";
import { movedToService, movedToSet } from "../../../../src/scenario/reasoning/flow/moved-load.ts";
import { web } from "../../web.ts";

const REGIONS =
  "regions=[{id: a, users: 50%, campuses: [a1, a2]}, {id: b, users: 30%, campuses: [b1]}, {id: c, users: 20%, campuses: [c1]}]";
const MOVES = "access.elsewhere=5s";
const faults = (...all: string[]) => `faults=[${all.map((keys) => `{kind: ${keys}}`).join(", ")}]`;
const lose = (servers: number, period: string) => `loseServers, service: web, servers: ${servers}, ${period}`;
const CACHED = [
  "requests.get.does=[call: front]",
  "services.front={servers: 10, threads: 500, does: [call: web], calls: {web: {cache: {hit: 90%, entries: 1000}}}}",
];

test.each<[string, number, string[]]>([
  ["nothing", 1, []],
  ["lost servers", 4 / 3, [faults(lose(50, "at: 1s"))]],
  ["faults that overlap", 2, [faults(lose(50, "at: 1s, for: 5s"), lose(50, "at: 2s"))]],
  ["faults in turn", 4 / 3, [faults(lose(50, "at: 1s, for: 1s"), lose(50, "at: 2s"))]],
  ["a restart in batches", 5 / 4, [faults("restartServers, service: web, batches: 5, at: 1s, for: 5s")]],
  ["an action that removes servers", 4, ["actions=[{set: services.web.servers, to: 50, at: 1s}]"]],
  ["a lost data centre", 2, [REGIONS, faults("loseIdc, idc: a1, at: 1s")]],
  ["a lost region whose users stay", 1, [REGIONS, faults("loseRegion, region: c, at: 1s")]],
  ["a lost region whose users move", 1.25, [REGIONS, MOVES, faults("loseRegion, region: c, at: 1s")]],
  ["half of a cache", 5.5, [...CACHED, faults("loseCallCache, service: front, share: 50%, at: 1s")]],
])("%s multiplies the load of a server by %d", (_, factor, overrides) => {
  expect(movedToService(web(...overrides), "web")).toBeCloseTo(factor);
});

const WRITES = ["requests.get.does=[write: 1]", "sets.count=4"];
const NEW = "requests.get.home=new";
const DOWN = faults("setDatabaseDown, set: set-00, at: 1s");

test.each<[string, number, string[]]>([
  ["a failed set whose users stay", 1, [DOWN]],
  ["a failed set whose new orders move", 4 / 3, [NEW, DOWN]],
  ["a mask by hand", 4 / 3, [NEW, "actions=[{set: sets.masked, to: set-00, at: 1s}]"]],
  ["a lost region", 2, [REGIONS, MOVES, "sets.in=[a1, a2, b1, c1]", faults("loseRegion, region: a, at: 1s")]],
])("%s multiplies the load of the busiest set by %d", (_, factor, overrides) => {
  expect(movedToSet(web(...WRITES, ...overrides))).toBeCloseTo(factor);
});
