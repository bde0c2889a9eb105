import { sum } from "d3-array";
import { expect, test } from "vitest";
import { partLabel } from "../../src/findings/first-screen/words.ts";
import { brief, formOf } from "../../src/findings/form/form.ts";
import { momentsOf } from "../../src/findings/moments/moments.ts";
import { observationsOf } from "../../src/findings/run/impact-at-time.ts";
import { unansweredRequests } from "../../src/result/derived/unanswered.ts";
import { plainText, type SourcedNumber, sumAt } from "../../src/result/text/message.ts";
import { run } from "../../src/run/run.ts";
import { load } from "../scenario/small.ts";
import { townOf } from "../system/gallery/town.ts";
import { stored } from "./stored.ts";

/** The consumers cannot keep up with the spike. Only the south's calls of `account` use the lines. */
const FESTIVAL = `version: 1
name: festival
defaults: neutral
run: {to: 70s}
client: {retries: 0}
regions: [{id: north, users: 50%, campuses: [n1, n2]}, {id: south, users: 50%, campuses: [s1, s2]}]
lines:
  - {id: main, between: [north, south], bandwidth: 100Mbps, delay: 15ms}
  - {id: backup, between: [north, south], bandwidth: 10Mbps, delay: 40ms}
routes: [{id: both, between: [north, south], lines: [main, backup], hello: {every: 100ms, dead: 3}, switchTime: 200ms}]
sets: {count: 2}
services:
  gift: {shards: sets, servers: 4, threads: 50, does: [call: account, write: 1, publish: credits], calls: {account: {timeout: 300ms}}}
  account: {servers: {north: 2}, threads: 50, does: [logic: 2ms]}
partners: {maps: {serviceTime: 10ms}}
queues: {credits: {consumers: 1, serviceTime: 60ms, allowedLag: 2s}}
requests: {give: {home: new, does: [call: gift]}, find: {does: [call: maps]}}
traffic:
  find: {background: [{rate: 10/s}]}
  give:
    background: [{rate: 10/s}]
    rounds: [{name: spike, at: 10s, frames: [{after: 0s, rate: 50/s}, {after: 20s, rate: 50/s}]}]
`;
const CUT = "{kind: cutLine, line: main, at: 15s, for: 15s}";
const DOWN = "{kind: setDatabaseDown, set: set-00, at: 35s, for: 20s}";

const runWith = (faults: string[], ...set: string[]) => run(load(FESTIVAL, [`faults=[${faults}]`, ...set]));

async function entries(event: string, faults: string[], ...set: string[]): Promise<string[]> {
  const { timeline } = formOf(await runWith(faults, ...set));
  return timeline.flatMap((entry) => (entry.event === event ? plainText(entry.text) : []));
}

test("Late messages are the impact of stopped consumers, but not of a line that they do not use.", async () => {
  const cut = await runWith([CUT]);
  expect(cut.books?.credits?.late).toBeGreaterThan(100);
  expect(cut.incidents?.[0]?.harm).toMatchObject({ kind: "unanswered", of: "give" });
  expect(observationsOf(cut).map(({ kind }) => kind)).not.toContain("late");
  const stopped = await runWith(["{kind: stopConsumers, queue: credits, at: 15s, for: 5s}"]);
  expect(stopped.incidents?.[0]?.harm?.kind).toBe("late");
});

const runGala = (...set: string[]) =>
  run(
    townOf("gala-peak.yaml", "", [
      "run.begin=22:30",
      "run.to=22:30:50",
      "run.drain=20s",
      "budgets=[]",
      ...set,
    ]),
  );

const galaCut = (line: string, more = "") =>
  `{kind: cutLine, line: sz-sh-${line}, at: "22:30:15", for: 15s, ${more}}`;
const GALA_CUTS = [galaCut("main"), galaCut("backup")];
const GALA_DOWN = '{kind: setDatabaseDown, set: set-00, at: "22:30:20", for: 10s, hangs: true}';

const runBlocking = (workers: number, faults: string[], ...set: string[]) =>
  runGala(
    `faults=[${faults}]`,
    `access={blocking: true, servers: {sz: 9, sh: 9}, workers: ${workers}, queueMax: 20, overload: {kind: none}}`,
    "network.callTimeout=10s",
    ...set,
  );

test.each([
  ["cut lines that block all workers", 8, GALA_CUTS],
  ["such lines and a hanging set", 8, [...GALA_CUTS, GALA_DOWN]],
  ["two cut lines of one route", 1000, GALA_CUTS],
  ["such lines with different names", 1000, [galaCut("main", "name: dug up"), galaCut("backup")]],
])(
  "The impact of %s counts each of the gala's errors and unseen packets once.",
  async (_, workers, faults) => {
    const result = await runBlocking(workers, faults);
    const shareOf = (kind: string, total: SourcedNumber) =>
      sum(observationsOf(result), (one) => (one.kind === kind ? one.count.value / total.value : 0));
    expect(shareOf("unanswered", unansweredRequests(result))).toBeCloseTo(1, 1);
    expect(shareOf("unseen", sumAt(result, "totals", "*", "unseen"))).toBeCloseTo(1, 1);
  },
);

test("An earlier overload is observed during a set's fault, but is not its estimated impact.", async () => {
  const result = await runBlocking(
    1000,
    [GALA_DOWN],
    'traffic.shake.background=[{from: "22:30:05", to: "22:30:45", rate: 2400/s}]',
    "access.overload={kind: tokenBucket, rate: 80/s, burst: 20}",
  );
  const [errors] = observationsOf(result);
  expect(errors?.before?.value).toBeGreaterThan(0);
  expect(result.incidents?.[0]?.harm?.count).toBeLessThan((errors?.count.value ?? 0) / 10);
});

test("Requests that still wait when the run ends are no errors at a later time.", async () => {
  const result = await runGala("run.to=22:30:10", "run.drain=0s", "traffic.load=20");
  expect(momentsOf(result).map(({ event }) => event)).toContain("unrecovered");
  expect(momentsOf(result).filter(({ atMs }) => atMs > result.clock.endedMs)).toEqual([]);
});

const STEADY = ["traffic.give.rounds=[]", "traffic.give.background=[{rate: 24/s}]"];

test.each([
  [
    "cut lines",
    [CUT, "{kind: cutLine, line: backup, at: 15s, for: 15s}"],
    ["services.gift.calls.account.timeout=20s", "services.gift.threads=500"],
  ],
  [
    "a lost carrier",
    ["{kind: loseEntry, region: north, carrier: red, at: 20s, for: 15s}"],
    [
      "client.retries=3",
      "carriers.entries=[{id: red, wifi: 90%, cellular: 90%}, {id: blue, wifi: 10%, cellular: 10%}]",
    ],
  ],
])("The burst after %s makes messages late.", async (_, faults, set) => {
  expect((await runWith([], ...STEADY, ...set)).books?.credits?.late).toBe(0);
  const { incidents, books } = await runWith(faults, ...STEADY, ...set);
  expect(incidents?.[0]?.harm).toMatchObject({ kind: "late", count: books?.credits?.late });
});

test("A short fault reaches other requests through the workers of blocking access servers.", async () => {
  const harmOf = async (blocking: boolean) => {
    const slow = "{kind: grayPartner, partner: maps, delay: 4s, at: 27s, for: 5s}";
    return (
      await runWith(
        [slow],
        ...STEADY,
        `access={blocking: ${blocking}, servers: 8, workers: 2}`,
        "queues.credits.consumers=9",
      )
    ).incidents?.[0]?.harm;
  };
  const [apart, coupled] = [await harmOf(false), await harmOf(true)];
  expect(apart?.of).toBe("find");
  expect(coupled?.count).toBeGreaterThan(2 * (apart?.count ?? 0));
});

test("The fault of a set gets the late messages of other sets only if they can take over its publishers.", async () => {
  const setsWith = async (home: string) => {
    const result = await runWith(
      ["{kind: setDatabaseDown, set: set-00, at: 15s, for: 20s}"],
      ...STEADY,
      "sets.count=4",
      "queues.credits.serviceTime=110ms",
      `requests.give.home=${home}`,
    );
    return observationsOf(result).flatMap(({ sets }) => sets.filter((set) => set !== "set-00"));
  };
  expect(await setsWith("null")).toEqual([]);
  expect(await setsWith("new")).toHaveLength(1);
});

test("Each of two overlapping faults gets only the errors of the requests that it can reach.", async () => {
  const { incidents } = await runWith([
    DOWN,
    "{kind: grayPartner, partner: maps, failures: 50%, at: 36s, for: 20s}",
  ]);
  expect(incidents?.map(({ harm }) => harm?.of)).toEqual(["give", "find"]);
});

test("An outage continues after a fault only if it had begun by then.", async () => {
  expect(await entries("over", [CUT, DOWN])).toEqual([]);
  expect(await entries("over", [CUT, DOWN.replace("35s", "25s")])).not.toEqual([]);
});

test("The timeline names holdDown if a repaired line waits for it.", async () => {
  expect((await entries("route", [CUT])).join()).toContain("holdDown");
  expect((await entries("route", [CUT], "routes.both.holdDown=0s")).join()).not.toContain("holdDown");
});

test("The only set of a region has no mitigation.", async () => {
  expect(await entries("masking", [DOWN])).toEqual([expect.stringMatching(/^none/)]);
  expect((await entries("masking", [DOWN], "sets.count=4")).join()).not.toMatch(/^none/);
});

test("A set keeps its name, and a call has the region of its caller.", async () => {
  const result = await runWith([]);
  expect(partLabel(result, "set-01")).toBe("set-01");
  expect(partLabel(result, "gift > account:south")).toBe("gift in south to account");
});

test("A cause and a fix name the missed budgets that their runs meet.", () => {
  const result = stored("small-pool");
  const missed = result.goals?.flatMap(({ id, isKept }) => (isKept === false ? id : []));
  for (const kind of ["explains", "meets"])
    expect(formOf(result).lines.find((line) => line.kind === kind)?.goals).toEqual(missed);
});

test("A terminal leaves out a count that is equal in all runs.", () => {
  const result = stored("small-pool");
  const { reruns = [] } = result;
  const unchanged = reruns.find(({ set }) => set.length === 0);
  const same = reruns.map((rerun) => ({
    ...rerun,
    evidence: { ...rerun.evidence, people: unchanged?.evidence.people },
  }));
  const form = formOf({ ...result, cures: [], reruns: same });
  expect(form.rows.map(({ kind }) => kind)).toContain("unanswered");
  expect(brief(form).rows.map(({ kind }) => kind)).not.toContain("unanswered");
});
