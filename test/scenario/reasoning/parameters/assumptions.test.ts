import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { loadScenario } from "../../../../src/scenario/load.ts";
import { assumptionsOf } from "../../../../src/scenario/reasoning/parameters/assumptions.ts";
import { load, SMALL } from "../../small.ts";

const GALA = readFileSync("scenarios/spring-festival-2015.yaml", "utf8");

test("no value of the gala is marked as yours, and each has a mark and a source", () => {
  const assumptions = assumptionsOf(load(GALA));
  expect(assumptions.filter(({ mark }) => mark === "yours")).toEqual([]);
  expect(assumptions.every(({ source, meaning }) => source.length > 3 && meaning.length > 3)).toBe(true);
  expect(new Set(assumptions.map(({ path }) => path)).size).toBe(assumptions.length);
});

test("a changed value is marked as yours, with its unit and the reference's value", () => {
  const changed = assumptionsOf(load(GALA, ["access.servers=500", "lines.sz-sh-main.bandwidth=40Gbps"]));
  expect(changed.filter(({ mark }) => mark === "yours")).toEqual([
    {
      path: "lines.sz-sh-main.bandwidth",
      value: "40Gbps",
      mark: "yours",
      source: "this scenario; reference: 100Gbps",
      meaning: "Bandwidth of the line in each direction",
    },
    {
      path: "access.servers",
      value: "500",
      mark: "yours",
      source: "this scenario; reference: 638",
      meaning: expect.stringContaining("Number of access servers"),
    },
  ]);
});

test("a default that a file repeats is not marked as yours, but own traffic is", () => {
  const marks = new Map(
    assumptionsOf(load(`${SMALL}access: {servers: 638}\n`)).map(({ path, mark }) => [path, mark]),
  );
  expect(marks.get("access.servers")).toBe("published");
  expect(marks.get("traffic.shake.background.0.rate")).toBe("yours");
});

test.each([
  ["access.serviceTime", "exponential, mean 170us"],
  ["packets.reaction", "lognormal, median 8s, 99 % below 10min"],
  ["packets.personal.shares", "1: 45%, 3: 30%, 5: 25%"],
  ["packets.personal.kept", "0"],
  ["sets.storage.asyncLag", "99%: exponential, mean 5ms; 1%: exponential, mean 200ms"],
  ["traffic.shake.rounds.round 23:35.at", "23:35"],
  ["traffic.send.rounds.midnight.frames", "0ms: 0/s, 11min: 7.8k/s, 35min: 0/s"],
  ["regions.sz.campuses", "sz-1, sz-2, sz-3"],
  ["run.scale", "1/1000"],
  ["client.retryWhenBusy", "false"],
])("%s is printed as %s", (path, value) => {
  expect(assumptionsOf(load(GALA)).find((assumption) => assumption.path === path)?.value).toBe(value);
});

test("a calculated amount of money is printed in whole fen", () => {
  const night = load(SMALL, ["packets.won.amount={lognormal: {mean: 5 CNY, sd: 3 CNY}}"]);
  expect(assumptionsOf(night).find(({ path }) => path === "packets.won.amount")?.value).toBe(
    "lognormal, median 429 fen, 99 % below 1558 fen",
  );
});

const REGIONS = `version: 1
name: two regions
defaults: neutral
regions: [{id: east, users: 60%, campuses: [e1]}, {id: west, users: 40%, campuses: [w1]}]
lines: [{id: private, between: [east, west], bandwidth: 1Gbps, delay: 35ms}]
traffic: {read: {background: [{rate: 900/s}]}}
requests: {read: {does: [call: app]}}
services: {app: {servers: 6, threads: 100, queue: 100, does: [logic: 10ms]}}
`;

function withSource(text: string, set: readonly string[] = []) {
  const loaded = loadScenario({ text, name: "f.yaml" }, { set });
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  return assumptionsOf(loaded.scenario, loaded.source.tree);
}

test("exactly the values that a neutral file or --set writes are yours, also if they repeat a default", () => {
  const yours = withSource(REGIONS, ["routes.east-west.switchTime=1s"]).filter(
    ({ mark }) => mark === "yours",
  );
  expect(yours.map(({ path }) => path)).toEqual([
    ...["east", "west"].flatMap((id) => [`regions.${id}.users`, `regions.${id}.campuses`]),
    "traffic.read.background.0.rate",
    ...["servers", "threads", "queue", "does.0.logic"].map((key) => `services.app.${key}`),
    "lines.private.bandwidth",
    "lines.private.delay",
    "routes.east-west.switchTime",
  ]);
});

test("without the source, the defaults of a file's lines and routes are not yours either", () => {
  const yours = assumptionsOf(load(REGIONS)).filter(
    ({ mark, path }) => mark === "yours" && /^(lines|routes)/.test(path),
  );
  expect(yours.map(({ path }) => path)).toEqual(["lines.private.bandwidth", "lines.private.delay"]);
});

test("the gala's file repeats the reference, so its values keep their sources", () => {
  expect(withSource(GALA)).toEqual(assumptionsOf(load(GALA)));
});

test.each([
  ["access.servers", "access.workers=5"],
  ["carriers.access.3g.rtt", "carriers.mix={wifi: 50%, 4g: 40%, 3g: 10%}"],
  ["carriers.interconnect.loss", "faults=[{kind: loseEntry, region: east, carrier: fixed, at: 1s}]"],
  ["network.callTimeout", "services.app.does=[write: 1]"],
])("a neutral file lists the default of %s only if it uses it", (path, set) => {
  const isListed = (overrides: string[]) => withSource(REGIONS, overrides).some((one) => one.path === path);
  expect([isListed([]), isListed([set])]).toEqual([false, true]);
});
