import { sum } from "d3-array";
import { expect, test } from "vitest";
import { faultGroupsOf } from "../../src/findings/first-screen/fault-groups.ts";
import { faultHarmsOf } from "../../src/findings/form/fault-impacts.ts";
import { reroutingOf } from "../../src/findings/form/reactions.ts";
import { timelineOf } from "../../src/findings/form/timeline.ts";
import { momentsOf } from "../../src/findings/run/findings.ts";
import { harmAtTimeOf } from "../../src/findings/run/impact-at-time.ts";
import { captionsOf } from "../../src/report/map/captions.ts";
import type { Incident, Result } from "../../src/result/result.ts";
import { plainText } from "../../src/result/text/message.ts";
import { steady } from "../analysis/ask/small-system.ts";
import { resultOf } from "../system/cases/small-result.ts";
import { stored } from "./stored.ts";

const night = stored("night");
const withIncident = (kind: string, change: (incident: Incident) => Partial<Incident>): Result => ({
  ...night,
  incidents: night.incidents?.map((one) => (one.kind === kind ? { ...one, ...change(one) } : one)),
});
const outcomesOf = (result: Result) =>
  faultGroupsOf(result).map((fault) =>
    harmAtTimeOf(result, fault)?.parts?.map(({ outcomes }) => outcomes.join(" or ")),
  );

test("the harm at a broken part has each outcome that its count includes, and other harms have none", () => {
  // Of the 111,300 requests that met the hanging disk, 83,740 were postponed, and 63,600 answered later.
  expect(outcomesOf(night)).toEqual([
    undefined,
    ["unanswered", "unseen"],
    ["unanswered", "postponed"],
    undefined,
    undefined,
  ]);
  const allPostponed = withIncident("setDatabaseDown", ({ harm, blast }) => ({
    harm: harm && { ...harm, count: blast?.inside.later ?? 0 },
  }));
  expect(outcomesOf(allPostponed)[2]).toEqual(["postponed"]);
});

test("the counts of a harm's outcomes add up to it", () => {
  const [, line, disk] = faultGroupsOf(night).map((fault) => harmAtTimeOf(night, fault));
  expect(disk?.parts?.map(({ count }) => count.value)).toEqual([111_300 - 83_740, 83_740]);
  expect(sum(line?.parts ?? [], ({ count }) => count.value)).toBe(line?.count.value);
});

test("a line's harm is not divided if the counts of its outcomes may include a later fault", () => {
  const later = withIncident("cutLine", ({ touched }) => ({
    touched: { ...touched, membersUnseen: 10 * touched.membersUnseen },
  }));
  expect(outcomesOf(later)[1]).toEqual(["unanswered or unseen"]);
});

test("a carrier's unanswered requests of several kinds are not called packets", () => {
  const mixed = withIncident("congestCarrier", ({ harm }) => ({ harm: harm && { ...harm, of: undefined } }));
  expect(plainText(faultHarmsOf(mixed)[0]?.what ?? [])).toBe("errors");
});

const twoRegions = (faults: string) => `
regions: [{id: east, users: 50%, campuses: [e]}, {id: west, users: 50%, campuses: [w]}]
traffic: {page: ${steady(5, 1)}}
requests: {page: {does: [call: app]}}
services: {app: {servers: {east: 2}, threads: 50, does: [wait: 20ms]}}
faults: [${faults}]`;
const CUT = "{kind: cutLine, line: east-west-main, at: 10s}";

test.each([
  [
    "operators leave a flapping line",
    `${twoRegions("{kind: flapLine, line: east-west-main, down: 2s, up: 6s, at: 10s}")}
actions: [{set: routes.lines, to: east-west-backup, at: 30s}]`,
    "east-west-backup",
  ],
  [
    "the backup is lossy",
    twoRegions(`${CUT}, {kind: degradeLine, line: east-west-backup, loss: 1%, at: 5s}`),
    "east-west-backup",
  ],
  ["the backup is cut, too", twoRegions(`${CUT}, {kind: cutLine, line: east-west-backup, at: 11s}`), null],
])("a route has a working line unless that line is cut: %s", async (_, text, to) => {
  const result = await resultOf(text);
  const fault = faultGroupsOf(result).find(({ atMs }) => atMs === 10_000);
  expect(fault && reroutingOf(result, fault)?.to).toBe(to);
});

test.each([
  ["wait for a worker that a long job blocks", "2%", "10/s", false],
  ["fail", "60%", "0/s", true],
])(
  "failures explain late messages only if they can be most of them: messages %s",
  async (_, failure, jobs, isTold) => {
    const result = await resultOf(
      `traffic:
  notice: ${steady(5, 2)}
  export: {background: [{from: 20s, to: 21s, rate: ${jobs}}]}
requests: {notice: {does: [publish: notices]}, export: {does: [publish: exports], core: false}}
services: {worker: {servers: 1, threads: 4, queue: 100k, does: {mail: [wait: 100ms], export: [wait: 30s]}}}
queues:
  notices: {consumers: none, calls: worker/mail, failure: ${failure}, retryPause: 6s}
  exports: {consumers: none, calls: worker/export, allowedLag: 2min}`,
      "to: 2min, drain: 1min",
    );
    expect(result.books?.notices?.byRetry).toBeGreaterThan(0);
    const late = momentsOf(result).filter(({ event }) => event === "queueLag");
    expect(late.map(({ detail }) => detail.length > 0)).toEqual([isTold]);
  },
);

const lostCampus = (does: string) =>
  resultOf(`regions: [{id: eu, users: 100%, campuses: [a, b, c]}]
traffic: {buy: ${steady(5, 1)}}
requests: {buy: {does: [call: shop]}}
services: {shop: {servers: 3, threads: 20, does: [${does}]}}
databases: {db: {primary: a, replicas: [in: b], failover: 10s, writes: {order: [wait: 5ms]}}}
queues: {mails: {in: [b, c], consumers: 4}}
faults: [{kind: loseIdc, idc: a, at: 30s}]`);
const failoversIn = (result: Result) => timelineOf(result).filter(({ event }) => event === "failover");

test("a built-in database that no request uses has no failover in the timeline, nor beside the map", async () => {
  const result = await lostCampus("call: db/order, publish: mails");
  expect(result.failovers).toHaveLength(1);
  expect(failoversIn(result).map(({ atMs }) => atMs)).toEqual([40_000]);
  expect(captionsOf(result).map(([atMs]) => atMs)).not.toContain(31_000);
});

test("the failover of a set that is never served elsewhere names no time beyond the run", async () => {
  const result = await lostCampus("write: 1");
  const commits = result.series.parts.sets?.["set-00"]?.commitsRps ?? [];
  expect(commits.slice(4).some(Boolean)).toBe(false);
  const [ofSet] = failoversIn(result);
  const timesMs = ofSet?.text.flatMap((part) =>
    typeof part === "object" && "value" in part ? part.value : [],
  );
  expect(timesMs).toEqual([result.failovers?.[0]?.servesAfterMs]);
  expect(plainText(ofSet?.text ?? [])).toContain("no requests");
});
