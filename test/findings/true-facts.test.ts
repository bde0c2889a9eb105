import { sum } from "d3-array";
import { expect, test } from "vitest";
import { faultGroupsOf } from "../../src/findings/first-screen/fault-groups.ts";
import { reroutingOf } from "../../src/findings/form/reactions.ts";
import { timelineOf } from "../../src/findings/form/timeline.ts";
import { errorStarts } from "../../src/findings/moments/losses.ts";
import { momentsOf } from "../../src/findings/moments/moments.ts";
import { observationsOf } from "../../src/findings/run/impact-at-time.ts";
import { captionsOf } from "../../src/report/map/captions.ts";
import { type ErrorPeriod, errorPeriodsOf } from "../../src/result/derived/outages.ts";
import { unansweredRequests } from "../../src/result/derived/unanswered.ts";
import type { Result } from "../../src/result/result.ts";
import { constant, plainText } from "../../src/result/text/message.ts";
import { steady } from "../analysis/ask/small-system.ts";
import { resultOf } from "../system/cases/small-result.ts";
import { stored } from "./stored.ts";

const night = stored("night");

test("an older result shows the errors of its series, and the stale reads and late messages of its incidents", () => {
  const countOf = (kind: string) =>
    sum(observationsOf(night), (one) => (one.kind === kind ? one.count.value : 0));
  expect(countOf("unanswered") / unansweredRequests(night).value).toBeCloseTo(1, 1);
  expect(["stale", "late"].map(countOf)).toEqual([3, 4].map((at) => night.incidents?.[at]?.harm?.count));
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

const crashed = (replica: number, write: number) =>
  resultOf(`sets: {count: 1, storage: {replicas: 3, write: ${write}}}
traffic: {buy: ${steady(5, 1)}}
requests: {buy: {does: [write: 1]}}
faults: [{kind: crashReplica, set: set-00, replica: ${replica}, at: 30s, for: 15s}]`);

test.each([
  [0, "primary"],
  [1, "replica"],
])("the crash of replica %i is named after its role: %s", async (replica, role) => {
  expect(faultGroupsOf(await crashed(replica, 2))[0]?.called).toContain(role);
});

test.each([
  [2, 1000],
  [3, null],
])("a failover mitigates a crash only if a write quorum is left: W = %i", async (write, avoidedAfterMs) => {
  expect((await crashed(0, write)).incidents).toMatchObject([{ foundAfterMs: 700, avoidedAfterMs }]);
});

test.each([
  [5, 0],
  [50, 1],
])("a period with a low error rate is an event only with enough errors: %i", (errors, events) => {
  const [outage] = errorPeriodsOf(night) as [ErrorPeriod];
  const period = { ...outage, errors: errors * night.scale.k, share: constant(0.005) };
  const earlier = momentsOf(night).map((one) => ({ ...one, atMs: period.fromMs - 60_000 }));
  expect(errorStarts(night, [period], earlier)).toHaveLength(events);
});
