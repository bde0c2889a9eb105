/** Errors, masks and load count for the users, sets and times that they affect. */
import { describe, expect, test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../laws/small-night.ts";
import { eventsOf, expectWithin } from "./systems.ts";

const PACKETS = `
run: {to: 30s, scale: 1/1, drain: 30s}
population: {users: 100k}
carriers: {mix: {wifi: 100%, 4g: 0%, 3g: 0%, 2g: 0%}}
access: {servers: 18}
packets: {reaction: 1s, shareDelay: 1s, openDelay: 1s, payment: 100ms, group: {members: 4}}
traffic: {shake: {background: [], rounds: []}, send: {background: [{rate: 20/s}], rounds: []}}
sets: {count: 6}`;

const OWN = `
defaults: neutral
run: {to: 40s}
client: {retries: 0}
traffic: {get: {background: [{rate: 40/s}]}}
requests: {get: {does: [write: 1]}}
sets: {count: 4}`;

const runOf = (yaml: string, ...set: string[]) => run(scenarioOf(`version: 1\nname: counts${yaml}`, set));
const valuesOf = async (yaml: string, ...set: string[]) =>
  ((await runOf(yaml, ...set)).goals ?? []).map(({ value }) => value);
const RADIUS = "budgets=[{id: radius, figure: blastRadius, max: 25%}]";

describe("members who never see a packet", () => {
  const grabsOf = (...scopes: string[]) =>
    `budgets=[${scopes.map((scope, i) => `{id: b${i}, figure: availability, steps: [grab], min: 95%, ${scope}}`)}]`;
  const BY_REGION = grabsOf("regions: [sz]", "regions: [sh]");

  test("count in their own region, where they and the grabs add up to the members", async () => {
    const cuts = ["sz-1", "sz-2"].map((idc) => `{kind: cutOffCampus, idc: ${idc}, regions: [sh], at: 0s}`);
    const { goals = [], totals } = await runOf(PACKETS, BY_REGION, `faults=[${cuts}]`);
    expect(goals[0]?.value).toBe(1);
    expectWithin(goals[1]?.value, 0.78, 0.88);
    const members = (await runOf(PACKETS)).totals.grab?.offered;
    expect((totals.grab?.offered ?? 0) + (totals.grab?.unseen ?? 0)).toBe(members);
  });

  test("do not count in a healthy region while their own is down", async () => {
    expect(await valuesOf(PACKETS, BY_REGION, "faults=[{kind: loseRegion, region: sh, at: 0s}]")).toEqual([
      1, 0,
    ]);
  });

  test("count for each carrier, so that listing all carriers equals listing none", async () => {
    const [none, all, one] = await valuesOf(
      PACKETS,
      grabsOf("", "carriers: [telecom, unicom, mobile]", "carriers: [mobile]"),
      "faults=[{kind: partitionRegions, between: [sz, sh], at: 0s}]",
    );
    expect(all).toBe(none);
    expectWithin(one, 0.7, 0.8);
  });

  test("do not include members whose receipts are late", async () => {
    const { totals, network, incidents } = await runOf(
      PACKETS,
      "network.showRetries=1",
      "faults=[{kind: degradeLine, line: sz-sh-main, extraDelay: 1100ms, at: 0s}]",
    );
    expect(network?.showings?.again).toBeGreaterThan(100);
    expect([totals.grab?.unseen, network?.showings?.unseen, incidents?.[0]?.touched.membersUnseen]).toEqual([
      undefined,
      0,
      0,
    ]);
  });
});

describe("the blast radius", () => {
  const SERVICES =
    "services={login: {servers: 4, threads: 200, does: [logic: 1ms]}, api: {servers: 4, threads: 200, does: [write: 1]}, web: {shards: sets, servers: 8, threads: 20, does: [logic: 1ms]}}";
  const down = (service: string) => `faults=[{kind: loseServers, service: ${service}, at: 10s, for: 20s}]`;
  const SET_DOWN = "faults=[{kind: setDatabaseDown, set: set-00, at: 10s, for: 10s}]";

  test.each([
    ["login", "{does: [call: login, call: web]}"],
    ["login", "{home: new, does: [call: login, write: 1]}"],
    ["api", "{does: [call: api]}"],
    ["api", "{does: [call: login, call: api]}"],
    ["login", "{does: [write: 1, call: login]}"],
  ])("has every set while the shared service %s of %s is down", async (service, request) => {
    const system = [SERVICES, `requests.get=${request}`, RADIUS];
    expect(await valuesOf(OWN, ...system, down(service), "budgets.0.hurt=90%")).toEqual([1]);
    expect(await valuesOf(OWN, ...system)).toEqual([0]);
  });

  test("has every set while a service that grabs need is down", async () => {
    const system = [
      "services.login={servers: 4, threads: 200, does: [logic: 1ms]}",
      "chain.calls.grab=login",
    ];
    expect(await valuesOf(PACKETS, ...system, RADIUS, down("login"))).toEqual([1]);
  });

  test.each([1, 4])(
    "has one set at scale 1/%i if a shared service only passes on that set's errors",
    async (k) => {
      const system = [SERVICES, "requests.get={home: new, does: [call: api]}", "sets.createTries=1"];
      expect(await valuesOf(OWN, ...system, RADIUS, SET_DOWN, `run.scale=1/${k}`)).toEqual([0.25]);
    },
  );

  test("has no set if the bank uses up the deadlines of calls", async () => {
    const result = await runOf(
      PACKETS,
      RADIUS,
      "client={timeout: {wifi: 4s, cellular: 4s}, deadlines: {kind: travel}, retries: 0}",
      "faults=[{kind: grayPartner, partner: bank, delay: 3200ms, at: 10s, for: 10s}]",
    );
    expect([result.goals?.[0]?.value, eventsOf(result, "mask")]).toEqual([0, []]);
  });

  test("of an incident counts the requests that succeed with a call after their write", async () => {
    const { incidents } = await runOf(
      OWN,
      "partners.p={serviceTime: 1ms}",
      "requests.get.does=[write: 1, call: p]",
      SET_DOWN,
    );
    expectWithin(incidents?.[0]?.blast?.share, 0.18, 0.32);
    expectWithin(incidents?.[0]?.recoveredAfterMs, 10_000, 11_000);
  });
});

test("a set that is masked by hand and by its health counts as masked once", async () => {
  const { series } = await runOf(
    OWN,
    "requests.get.home=new",
    "faults=[{kind: setDatabaseDown, set: set-01, at: 0s}]",
    "actions=[{set: sets.masked, to: set-00, at: 15s, for: 15s}, {set: sets.masked, to: set-01, at: 20s}]",
  );
  expect(series.parts.sets?.["set-00"]?.maskedShare).toEqual([0, 0.5, 1, 0]);
  expect(series.parts.sets?.["set-01"]?.maskedShare?.at(-1)).toBe(1);
});

test("a cut is avoided over a backup line that is only slower", async () => {
  const { incidents } = await runOf(
    PACKETS,
    "faults=[{kind: degradeLine, line: sz-sh-backup, extraDelay: 1ms, at: 5s}, {kind: cutLine, line: sz-sh-main, at: 10s}]",
  );
  expectWithin(incidents?.[1]?.avoidedAfterMs, 3000, 6000);
});

test.each(["0s", "10s"])(
  "the last seconds of traffic count for the utilisation with a drain of %s",
  async (drain) => {
    const [utilisation] = await valuesOf(
      OWN,
      `run={to: 29s, drain: ${drain}}`,
      "traffic.get.background=[{from: 20s, rate: 90/s}]",
      "requests.get.does=[logic: 10ms]",
      "sets={count: 1, logic: {servers: 1}}",
      "budgets=[{id: busy, figure: utilisation, of: sets, max: 70%}]",
    );
    expectWithin(utilisation, 0.72, 0.9);
  },
);

const availabilityIn = (...periods: [from: number, to: number][]) =>
  `budgets=[${periods.map(([from, to]) => `{id: b${from}, figure: availability, when: {from: ${from}s, to: ${to}s}, min: 95%}`)}]`;

test("the second move of a set takes as long as the first", async () => {
  const values = await valuesOf(
    OWN,
    "requests.get.does=[read: 1]",
    "access.failover=0s",
    "sets={count: 1, elsewhere: 10s, storage: {write: 1, failover: {decidedBy: outside}}}",
    "faults=[{kind: loseIdc, idc: main-1, at: 5s}, {kind: loseIdc, idc: main-2, at: 25s}]",
    availabilityIn([6, 12], [16, 22], [26, 32], [36, 40]),
  );
  expect(values.map((value) => Math.round(Number(value)))).toEqual([0, 1, 0, 1]);
});

test("users stay in a region that is back before they would move", async () => {
  const [availability] = await valuesOf(
    OWN,
    "regions=[{id: eu, users: 100%, campuses: [a]}, {id: us, users: 0%, campuses: [b]}]",
    "access={elsewhere: 20s, failover: 0s}",
    "faults=[{kind: loseRegion, region: eu, at: 5s, for: 10s}, {kind: loseRegion, region: us, at: 20s}]",
    "requests.get.does=[logic: 1ms]",
    availabilityIn([25, 35]),
  );
  expect(availability).toBeGreaterThan(0.99);
});
