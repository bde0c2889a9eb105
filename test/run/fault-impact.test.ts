import { expect, test } from "vitest";
import { titleOf } from "../../src/findings/form/title.ts";
import { momentsOf } from "../../src/findings/moments/moments.ts";
import { observationsOf } from "../../src/findings/run/impact-at-time.ts";
import { unansweredRequests } from "../../src/result/derived/unanswered.ts";
import type { Incident, Result } from "../../src/result/result.ts";
import { customStep } from "../../src/result/steps.ts";
import { plainText } from "../../src/result/text/message.ts";
import { run } from "../../src/run/run.ts";
import { steady } from "../analysis/ask/small-system.ts";
import { resultOf } from "../system/cases/small-result.ts";
import { scenarioOf, smallNight } from "../system/laws/small-night.ts";

const SHOP = `
version: 1
name: a shop whose store fails
defaults: neutral
run: {from: 2026-01-01 09:00, to: 2min, drain: 5s, scale: 1/1}
traffic: {buy: {background: [{from: 0s, to: 2min, rate: 100/s}]}}
services:
  shop: {servers: 4, threads: 50, does: [call: store], calls: {store: {timeout: 5s}}}
  store: {servers: 4, threads: 50, does: [wait: 10ms]}
requests: {buy: {does: [call: shop]}}
`;
/** Calls fail five seconds later, when their callers give up. */
const SILENT = '{kind: grayService, service: store, silent: 50%, at: "09:00:30", for: 20s}';
/** Answers are lost all the time, and no more than usual during the second fault. */
const LOSSY = '{kind: grayService, service: store, failures: 40%, at: "09:00:00"}';
const HARMLESS = '{kind: grayService, service: shop, delay: 1ms, at: "09:01:00", for: 20s}';

async function faultsOf(...faults: string[]): Promise<{ result: Result; incidents: Incident[] }> {
  const result = await run(scenarioOf(SHOP, [`faults=[${faults.join(", ")}]`]));
  return { result, incidents: result.incidents ?? [] };
}

const sum = (counts: readonly number[] = []) => counts.reduce((total, count) => total + count, 0);
const errorsOf = (result: Result) =>
  observationsOf(result).flatMap(({ kind, count }) => (kind === "unanswered" ? count.value : []));

test("the harm of a fault is the number of unanswered requests that began during it, whenever they ended", async () => {
  const { result, incidents } = await faultsOf(SILENT);
  const { refused, failed } = result.series.steps["buy" as "shake"];
  const lost = sum(refused.slice(30, 60)) + sum(failed.slice(30, 60));
  expect(lost).toBeGreaterThan(500);
  expect(sum(failed.slice(52, 60))).toBeGreaterThan(0);
  expect(incidents[0]?.harm).toMatchObject({ kind: "unanswered", of: "buy", count: lost });
  expect(sum(incidents[0]?.harm?.counts)).toBe(lost);
});

test("an outage that begins 13 s after a fault has ended does not prolong that fault's impact", async () => {
  const failing = (at: string) => `{kind: grayService, service: store, failures: 50%, at: ${at}, for: 10s}`;
  const { result, incidents } = await faultsOf(failing("20s"), failing("43s"));
  const { failed } = result.series.steps["buy" as "shake"];
  expect(incidents.map(({ harm }) => harm?.count)).toEqual([sum(failed.slice(0, 43)), sum(failed.slice(43))]);
  expect(errorsOf(result)).toEqual(incidents.map(({ harm }) => harm?.count));
});

test("a fault has no harm if no more requests fail than before", async () => {
  const { result, incidents } = await faultsOf(LOSSY, HARMLESS);
  const { refused, failed } = result.series.steps["buy" as "shake"];
  expect(sum(refused.slice(60, 80)) + sum(failed.slice(60, 80))).toBeGreaterThan(20);
  expect(incidents[1]?.harm?.count).toBe(0);
});

test("the harm of a fault that only slows answers down is the number of answers delayed by more than a second", async () => {
  const slow = '{kind: grayService, service: store, delay: 2s, at: "09:00:30", for: 10s}';
  const { incidents } = await faultsOf(slow);
  expect(incidents[0]?.harm).toMatchObject({ kind: "slow" });
  expect(incidents[0]?.harm?.count).toBeGreaterThan(400);
  expect(incidents[0]?.harm?.count).toBeLessThanOrEqual(1100);
});

test.each([
  '{kind: cutLine, line: sz-sh-main, at: "20:00:20"}',
  '{kind: setDatabaseDown, set: set-00, at: "20:00:20"}',
  '{kind: loseIdc, idc: sz-1, at: "20:00:20"}',
])("the gala counts all errors, and apart from them the unseen packets, during %s", async (fault) => {
  const result = await run(smallNight(`faults=[${fault}]`));
  const count = unansweredRequests(result).value;
  const [{ harm, unanswered = harm } = {} as Incident] = result.incidents ?? [];
  expect(unanswered).toMatchObject({ kind: "unanswered", count });
  expect(errorsOf(result)).toEqual([count]);
  const unseen = result.faultPeriods?.[0]?.counts.find(({ kind }) => kind === "unseen");
  expect(unseen?.count).toBe(result.totals.grab.unseen);
});

test("the harm of a slow partner counts the messages that it delays", async () => {
  const bank = `
version: 1
name: a bank whose clearing house is slow
defaults: neutral
run: {from: 2026-01-01 09:00, to: 5min, drain: 1min, scale: 1/1}
traffic: {pay: {background: [{from: 0s, to: 5min, rate: 20/s}]}}
partners: {clearing: {serviceTime: 20ms}}
queues: {transfers: {calls: clearing, consumers: 4}}
requests: {pay: {does: [publish: transfers]}}
faults: [{kind: grayPartner, partner: clearing, delay: 2s, at: "09:01:00", for: 1min}]
`;
  const { incidents = [], books = {} } = await run(scenarioOf(bank));
  expect(books.transfers?.late).toBeGreaterThan(0);
  expect(incidents[0]?.harm).toMatchObject({ kind: "late", of: "transfers", count: books.transfers?.late });
});

test("the harm of a cut line ends when the backup has taken over, whatever fails later", async () => {
  const cut = '{kind: cutLine, line: sz-sh-main, at: "20:00:05"}';
  const down = '{kind: graySet, set: set-00, failures: 100%, at: "20:00:45", for: 10s}';
  const [alone] = (await run(smallNight(`faults=[${cut}]`))).incidents ?? [];
  const [first, second] = (await run(smallNight(`faults=[${cut}, ${down}]`))).incidents ?? [];
  expect(second?.harm?.count).toBeGreaterThan(0);
  expect(first?.harm).toEqual(alone?.harm);
  expect(first?.recoveredAfterMs).toBeLessThan(10_000);
});

const SENDS = `
version: 1
name: sends
run: {from: 2015-02-18 22:30, to: 3min, drain: 1min, scale: 1/1000}
traffic: {send: {background: [{from: 0s, to: 3min, rate: 10.4k/s}]}}
`;

test("answers that are always slow are no harm of a fault with which the run begins", async () => {
  const idle = scenarioOf(SENDS, ["faults=[{kind: cutLine, line: sz-sh-backup, at: 60s, for: 60s}]"]);
  expect(observationsOf(await run(idle, { fromMs: 60_000 }))).toEqual([]);
});

test("unanswered requests count beside a larger harm, and the recovery follows them", async () => {
  const result = await run(
    scenarioOf(SENDS, [
      "faults=[{kind: grayPartner, partner: bank, silent: 100%, at: 30s, for: 60s}]",
      "traffic.shake.background=[{from: 0s, to: 3min, rate: 100k/s}]",
      // The shares of earlier packets are opened during the outage. With many of them, more credits are late than sends fail.
      "packets.personal.shares=10",
    ]),
  );
  expect(result.incidents?.[0]).toMatchObject({ harm: { kind: "late" }, unanswered: { of: "send" } });
  const lastSecond = result.series.unanswered?.send?.findLastIndex((count) => count > 0) ?? 0;
  expect(result.incidents?.[0]?.recoveredAfterMs).toBe(1000 * (lastSecond + 1 - 30));
  expect(observationsOf(result).map(({ kind }) => kind)).toEqual(
    expect.arrayContaining(["late", "unanswered"]),
  );
});

test("requests that overlapping faults have both counted stand once", async () => {
  const { result, incidents } = await faultsOf(
    SILENT,
    '{kind: grayService, service: shop, failures: 90%, at: "09:00:45", for: 30s}',
  );
  const lost = unansweredRequests(result).value;
  expect(sum(incidents.map(({ harm }) => harm?.count ?? 0))).toBeGreaterThan(lost);
  expect(sum(errorsOf(result))).toBe(lost);
  expect(observationsOf(result).at(-1)?.ongoing).toEqual([1]);
});

const TWO_STORES = `client: {retries: 0}
traffic: {see: ${steady(10, 2)}, book: ${steady(10, 2)}}
requests: {see: {does: [call: rooms]}, book: {does: [call: ledger]}}
services:
  rooms: {servers: 2, threads: 50, health: {every: 2s}, does: [call: login]}
  ledger: {servers: 2, threads: 50, health: {every: 2s}, does: [call: login]}
  login: {servers: 2, threads: 50, does: [logic: 1ms]}`;

test("the harm of a lasting fault ends with the recovery, whatever fails later", async () => {
  const result = await resultOf(
    `${TWO_STORES}
faults:
  - {kind: grayService, service: login, delay: 1ms, at: 5s}
  - {kind: loseServers, service: rooms, servers: 1, at: 20s}
  - {kind: loseServers, service: ledger, servers: 1, at: 70s}`,
    "to: 2min",
  );
  const lost = ["see", "book"].map((step) => unansweredRequests(result, step).value);
  expect(result.incidents?.map(({ harm }) => harm?.count)).toEqual([0, ...lost]);
  expect(result.incidents?.[1]?.recoveredAfterMs).toBeLessThan(10_000);
});

test("requests stand once if one fault counts their type, and another fault counts all types", async () => {
  const result = await resultOf(
    `${TWO_STORES}
faults:
  - {kind: grayService, service: login, failures: 30%, at: 20s, for: 60s}
  - {kind: loseServers, service: ledger, at: 15s, for: 90s}
  - {kind: loseServers, service: rooms, at: 50s, for: 10s}`,
    "to: 2min",
  );
  expect(sum(errorsOf(result))).toBe(unansweredRequests(result).value);
});

test.each([
  { servers: 1, at: "20s", isHit: true },
  { servers: 2, at: "20s", isHit: true },
  { servers: 2, at: "40s", isHit: false },
])("a fault after the last request began gets those in progress: %o", async ({ servers, at, isHit }) => {
  const result = await resultOf(`client: {retries: 0, timeout: {wifi: 30s, cellular: 30s}}
traffic: {job: {background: [{from: 10s, to: 15s, rate: 20/s}]}}
requests: {job: {does: [call: worker]}}
services: {worker: {servers: 2, threads: 500, does: [wait: 20s]}}
faults: [{kind: loseServers, service: worker, servers: ${servers}, at: ${at}, for: 10s}]`);
  const count = unansweredRequests(result).value;
  expect(errorsOf(result)).toEqual(isHit ? [count] : []);
  if (isHit) expect(result.incidents?.[0]?.harm).toMatchObject({ kind: "unanswered", count });
});

test.each([
  [5, "again"],
  [0, "unanswered"],
])("with %i retries, the harm of a lost data centre is of the kind %s", async (retries, kind) => {
  const { incidents } = await resultOf(`regions: [{id: eu, users: 100%, campuses: [a, b, c]}]
client: {retries: ${retries}}
traffic: {pay: {background: [{rate: 20/s}]}}
requests: {pay: {does: [logic: 1ms]}}
faults: [{kind: loseIdc, idc: a, at: 20s, for: 20s}]`);
  expect(incidents?.[0]?.harm?.kind).toBe(kind);
});

test("postponed requests are the harm if their users come back and succeed", async () => {
  const down = 'faults=[{kind: setDatabaseDown, set: set-00, at: "20:00:40", for: 20s}]';
  const [fault] = (await run(smallNight(down, "client.later={share: 100%, pause: 25s}"))).incidents ?? [];
  expect(fault?.harm).toMatchObject({ kind: "putOff", count: fault?.blast?.inside.later });
});

/** Only `pay` crosses the line. Both request types share `web`, and a spike of `look` overloads `pages`. */
const twoRegions = (fault: string, threads: number) =>
  resultOf(`client: {retries: 0}
regions: [{id: east, users: 50%, campuses: [e]}, {id: west, users: 50%, campuses: [w]}]
lines: [{id: sea, between: [east, west], bandwidth: 1Gbps, delay: 10ms}]
traffic:
  pay: {background: [{rate: 20/s}]}
  look: {background: [{rate: 20/s}, {from: 22s, to: 28s, rate: ${threads > 100 ? 100 : 1}/s}]}
requests: {pay: {does: [call: web/pay]}, look: {does: [call: web/look]}}
services:
  web:
    servers: 2
    threads: ${threads}
    queue: 1
    does: {pay: [call: till], look: [call: pages]}
    calls: {till: {timeout: ${threads > 100 ? "100ms" : "5s"}}}
  till: {servers: {east: 1}, threads: 200, does: [wait: 5ms]}
  pages: {servers: 2, threads: 4, queue: 4, does: [wait: {constant: 100ms}]}
faults: [{${fault}, at: 20s, for: 10s}]`);
const typesWithErrors = (result: Result) =>
  observationsOf(result).flatMap(({ kind, parts }) =>
    kind === "unanswered" ? parts.map(({ of }) => of) : [],
  );

test.each([
  "kind: cutLine, line: sea",
  "kind: partitionRegions, between: [east, west]",
  "kind: grayService, service: till, frozen: true",
])(
  "a fault is shown with another type's errors only if its requests crowd that type out: %s",
  async (fault) => {
    const apart = await twoRegions(fault, 500);
    expect(unansweredRequests(apart, customStep("look")).value).toBeGreaterThan(50);
    expect(typesWithErrors(apart)).toEqual(["pay"]);
    expect(typesWithErrors(await twoRegions(fault, 10)).sort()).toEqual(["look", "pay"]);
  },
);

test("a feature that a spike turns off follows that spike in the timeline, and not a line that its requests never cross", async () => {
  const festival = "version: 1\nextends: start/festival.yaml\n";
  const result = await run(scenarioOf(festival, ["faults=[{kind: cutLine, line: main, at: 45s, for: 10s}]"]));
  expect(observationsOf(result).map(({ kind, of }) => [kind, of])).toEqual([["unanswered", "give"]]);
  expect(momentsOf(result).map(({ event }) => event)).toEqual(
    expect.arrayContaining(["rush", "degradation"]),
  );
});

test("a budget that tests nothing does not take a fault out of the title, but a fault without effect does", async () => {
  const titleWith = async (...sets: string[]) => {
    const budget = "{id: up, figure: availability, min: 50%}";
    const result = await run(scenarioOf(SHOP, [`budgets=[${budget}]`, `faults=[${HARMLESS}]`]));
    const untested = sets.map((path) => ({ path, text: "", goals: [] }));
    return plainText(titleOf({ ...result, untested }));
  };
  const title = await titleWith();
  expect([await titleWith("budgets.1"), await titleWith("faults.0")].map((one) => one === title)).toEqual([
    true,
    false,
  ]);
});
