import { expect, test } from "vitest";
import { faultGroupsOf } from "../../src/findings/first-screen/fault-groups.ts";
import { faultSentence, isOfPrimary } from "../../src/findings/first-screen/fault-words.ts";
import { maskingOf } from "../../src/findings/form/reactions.ts";
import { timelineOf } from "../../src/findings/form/timeline.ts";
import { faultConditions } from "../../src/report/map/faults.ts";
import { databaseStrips } from "../../src/report/strips/kinds/failover.ts";
import { maskingStrips } from "../../src/report/strips/kinds/masking.ts";
import { scalingStrips } from "../../src/report/strips/kinds/scaling.ts";
import { serverStrips } from "../../src/report/strips/kinds/servers.ts";
import type { StripSource } from "../../src/report/strips/strip.ts";
import { decodeResult } from "../../src/result/decode.ts";
import type { Incident, Result } from "../../src/result/result.ts";
import { plainText } from "../../src/result/text/message.ts";
import { resultOf } from "../system/cases/small-result.ts";

const REGIONS = `regions: [{id: north, users: 70%, campuses: [n1, n2]}, {id: south, users: 30%, campuses: [s1, s2]}]
lines: [{id: main, between: [north, south], bandwidth: 100Mbps, delay: 15ms}]`;
const CHECKED = "does: [logic: 1ms], health: {every: 2s, failures: 2}";

const system = (web: string, faults: string, more = "", rate = 5) =>
  resultOf(`client: {retries: 0}
traffic: {view: {background: [{rate: ${rate}/s}]}}
requests: {view: {home: new, does: [call: web]}}
services: {web: {threads: 10, ${web}}}
faults: [${faults}]
${more}`);

const incidentOf = (result: Result) => result.incidents?.[0] as Incident;
const stripOf = (source: StripSource, result: Result) => source(result, faultGroupsOf(result))[0];
const entriesOf = (result: Result, kind: string) => timelineOf(result).filter(({ event }) => event === kind);
const withFailingSets = (where: string) =>
  system(
    "servers: 8, shards: sets, does: [logic: 1ms]",
    `{kind: grayService, service: web, ${where}, failures: 100%, at: 20s, for: 20s}`,
    `${REGIONS}\nsets: {count: 4, createTries: 1, health: {window: 3s, maskedMax: 50%}}`,
    60,
  );

test("the chart of masking shows the set that a regional fault hit, with the calls to its services", async () => {
  const result = await withFailingSets("region: south, shards: 1");
  const { hit, avoidedAfterMs } = incidentOf(result);
  const strip = stripOf(maskingStrips, result);
  expect(strip?.figure.value).toMatchObject({ value: avoidedAfterMs });
  expect(hit?.sets).toEqual(["set-02"]);
  const [failed, healthy] = strip?.lanes ?? [];
  // Each set of the south gets about 9 calls a second.
  expect(failed?.columns[0]?.served).toBeGreaterThan(5);
  expect([failed, healthy].map((lane) => lane?.columns.some(({ lost }) => lost))).toEqual([true, false]);
});

test("the masks of a fault are counted, and told once", async () => {
  const result = await withFailingSets("shards: 1");
  expect(faultGroupsOf(result).map((fault) => maskingOf(result, fault)?.sets)).toEqual([2]);
  expect(entriesOf(result, "masking")).toHaveLength(1);
});

test("a fault marks only the shards that it hit, and knows its entry among faults that are off", async () => {
  const slow = (keys: string) => `{kind: grayService, service: web, slower: 5, at: 10s, ${keys}}`;
  const faults = `${slow("shard: 1, off: true")}, ${slow("shard: 2")}`;
  const result = await system("servers: 12, shards: 3, does: [logic: 1ms]", faults, REGIONS);
  expect(faultConditions(result)).toMatchObject([{ shards: ["web:north/1", "web:south/1"] }]);
  expect(incidentOf(result)).toMatchObject({ fault: 1, hit: { portion: { count: 1, of: 3 } } });
});

test("servers that are replaced stay removed, and do not count as serving", async () => {
  const result = await system(
    `servers: 4, ${CHECKED}, start: {takes: 15s}, scaling: {min: 4, max: 4, replaceAfter: 10s}`,
    "{kind: loseServers, service: web, servers: 2, at: 10s}",
  );
  expect(incidentOf(result).avoidedAfterMs).toBeLessThanOrEqual(4100);
  expect(stripOf(serverStrips, result)?.figure.tone).toBe("served");
  for (const source of [serverStrips, scalingStrips]) {
    const { columns = [] } = stripOf(source, result)?.lanes[0] ?? {};
    const served = [5, 25, 35, 55].map((s) => columns.find(({ toMs }) => toMs > 1000 * s)?.served);
    expect(served).toEqual([4, 2, 2, 4]);
  }
});

test.each([
  [1, 0],
  [4, 1],
])(
  "a lost server of %i is taken out of rotation %i times, but never in an older result",
  async (servers, times) => {
    const fault = "{kind: loseServers, service: web, servers: 1, at: 10s, for: 8s}";
    const result = await system(`servers: ${servers}, ${CHECKED}`, fault);
    expect(entriesOf(result, "health")).toHaveLength(times);
    const incidents = [{ ...incidentOf(result), hit: undefined, removals: undefined }];
    const older = decodeResult(JSON.stringify({ ...result, version: 1, incidents }));
    expect([entriesOf(older, "health"), stripOf(serverStrips, older)?.lanes[0]?.faults]).toEqual([[], []]);
  },
);

test.each([
  ["50%", false],
  ["100%", true],
])(
  "a fault is mitigated only if its server stays out of rotation: %s of calls fail",
  async (share, staysOut) => {
    const fault = `{kind: grayService, service: web, servers: 1, failures: ${share}, at: 10s, for: 40s}`;
    const { removals, avoidedAfterMs } = incidentOf(await system(`servers: 4, ${CHECKED}`, fault));
    expect(removals).toMatchObject([{ isTemporary: !staysOut }]);
    expect(avoidedAfterMs !== null).toBe(staysOut);
  },
);

test("the mitigation of a lost data centre is the removal of its last server", async () => {
  const result = await system(`servers: 12, ${CHECKED}`, "{kind: loseIdc, idc: n2, at: 10s}", REGIONS);
  const [removal] = incidentOf(result).removals ?? [];
  const firstMask = result.timeline.find(({ kind, part }) => kind === "mask" && part === "web");
  expect(10_000 + Number(removal?.afterMs)).toBeGreaterThan(Number(firstMask?.atMs));
  expect(entriesOf(result, "health")).toMatchObject([{ atMs: 10_000 }]);
});

const withDatabase = (fault: string) =>
  system(
    "servers: 8, does: [call: db/put]",
    fault,
    `${REGIONS}\ndatabases: {db: {primary: n1, replicas: [{in: n2}, {in: s1}], failover: 10s, writes: {put: [wait: 2ms]}}}`,
  );

test.each([
  ["n1", 10_000],
  ["n2", null],
])("the loss of a database's instance in %s is mitigated by a failover after %s ms", async (campus, ms) => {
  const result = await withDatabase(`{kind: loseServers, service: db, in: ${campus}, at: 12s, for: 30s}`);
  expect(incidentOf(result).avoidedAfterMs).toBe(ms);
});

test("an outage of writes within one window is drawn at its own time", async () => {
  const result = await withDatabase("{kind: loseServers, service: db, servers: 1, at: 22s, for: 4s}");
  const { outages = [] } = stripOf(databaseStrips, result)?.lanes[0] ?? {};
  expect(outages).toEqual([{ fromMs: expect.closeTo(22_000, -3), toMs: expect.closeTo(26_500, -3) }]);
});

test.each([
  ["kind: grayService, service: db, servers: 1, slower: 2", /^1 of 3 /],
  ["kind: grayService, service: web, servers: 1, region: south, slower: 2", /^1 of 2 /],
  ["kind: loseServers, service: web, servers: 2, in: n1, region: north", /^2 servers .* down$/],
])("the fault {%s} states how much it hit", async (fault, text) => {
  const result = await withDatabase(`{${fault}, at: 22s, for: 4s}`);
  expect(faultSentence(result, incidentOf(result))).toMatch(text);
  expect(result.databases?.db?.outages).toBeUndefined();
});

test.each([
  { replica: 0, detection: "2s", foundAfterMs: 2000, avoidedAfterMs: 3000 },
  { replica: 0, detection: "60s", foundAfterMs: null, avoidedAfterMs: null },
  { replica: 1, detection: "2s", foundAfterMs: null, avoidedAfterMs: null },
])(
  "a crash of replica $replica with a detection of $detection has its role and its failover",
  async ({ replica, detection, ...times }) => {
    const result = await system(
      "servers: 3, does: [write: 1]",
      `{kind: crashReplica, set: set-00, replica: ${replica}, at: 10s, for: 20s}`,
      `sets: {count: 1, storage: {replicas: 3, write: 1, failover: {detection: ${detection}, election: 1s}}}`,
    );
    expect(incidentOf(result)).toMatchObject(times);
    expect(isOfPrimary(result, incidentOf(result))).toBe(replica === 0);
    expect(entriesOf(result, "failover")).toHaveLength(replica === 0 ? 1 : 0);
  },
);

test("an admission limit and a fallback do not get the counts of the whole run", async () => {
  const result = await resultOf(`traffic: {view: {background: [{rate: 10/s}]}}
requests: {view: {does: [call: web]}}
services:
  web: {threads: 9, servers: 2, does: [call: tips], calls: {tips: {whenFailed: goOn}}}
  tips: {threads: 9, servers: 2, does: [logic: 1ms]}
actions: [{set: access.admit, to: 50%, at: 5s, for: 10s}]
faults: [{kind: loseServers, service: tips, at: 30s, for: 20s}]`);
  const entries = [...entriesOf(result, "operator"), ...entriesOf(result, "fallback")];
  expect(entries.map(({ text }) => plainText(text).match(/\d+/g))).toEqual([["50", "10"], null]);
});
