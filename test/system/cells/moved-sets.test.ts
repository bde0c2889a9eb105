import { expect, test } from "vitest";
import { failoverText } from "../../../src/findings/first-screen/failover-text.ts";
import { plainText } from "../../../src/result/text/message.ts";
import { runObserved } from "../../../src/run/run.ts";
import { notesOn } from "../../../src/scenario/reasoning/notes/notes.ts";
import { notesOnPlaces } from "../../../src/scenario/reasoning/notes/notes-on-places.ts";
import { load } from "../../scenario/small.ts";

const FILE = `version: 1
name: moved
defaults: neutral
run: {to: 70s, drain: 10s, scale: 1/1}
client: {retries: 0}
regions: [{id: north, users: 60%, campuses: [n1, n2, n3]}, {id: south, users: 40%, campuses: [s1, s2]}]
lines: [{id: main, between: [north, south], bandwidth: 100Mbps, delay: 15ms}]
routes: [{id: both, between: [north, south], lines: [main]}]
sets: {count: 5, elsewhere: 10s, storage: {replicas: 3, write: 2}}
services: {gift: {shards: sets, servers: 5, threads: 50, does: [write: 1]}}
requests: {give: {does: [call: gift]}}
traffic: {give: {background: [{rate: 20/s}]}}
faults: [{kind: loseIdc, idc: n2, at: 10s, for: 40s}]
budgets: [{id: back, figure: rto, of: sets, max: 15s}]
`;

const rtoOf = async (...set: string[]) => (await runObserved(load(FILE, set))).result.goals?.[0];
const notesOf = (...set: string[]) =>
  notesOnPlaces(load(FILE, set))
    .flat()
    .map(String)
    .filter((note) => note.startsWith("sets.elsewhere"));

test.each(["loseIdc", "isolateCampus"])(
  "after %s, the RTO of a moved set lasts until its servers work",
  async (kind) => {
    const goal = await rtoOf(`faults.0.kind=${kind}`);
    expect(goal?.isKept).toBe(false);
    expect(goal?.value).toBeCloseTo(40_000, -4);
  },
);

test("a moved set whose servers never return meets no RTO", async () => {
  const goal = await rtoOf("faults=[{kind: loseIdc, idc: n2, at: 10s}]", "budgets.back.max=5min");
  expect(goal?.isKept).toBe(null);
});

test("the note on servers that cannot follow their set gives a line with which the RTO is met", async () => {
  const line = notesOf()[0]?.match(/services\.gift\.servers=.*/)?.[0] ?? "";
  expect(line).toBe("services.gift.servers={n1: 2, n2: 2, n3: 2, s1: 2, s2: 2}");
  expect((await rtoOf(line))?.isKept).toBe(true);
  expect(notesOf(line)).toEqual([]);
  expect(notesOf("sets.elsewhere=none")).toEqual([]);
});

test.each([
  ["s1", true],
  ["n2", false],
])("a set that moves from %s says whether its writes wait for the lost replicas", async (idc, waits) => {
  const scenario = load(FILE, [`faults.0.idc=${idc}`, "faults.0.for=20s", "run.to=40s"]);
  const { result } = await runObserved(scenario);
  expect(result.failovers?.[0]?.awaitsRecovery === true).toBe(waits);
  expect(plainText(failoverText(result, 0)).includes("writes wait")).toBe(waits);
});

test.each([
  [[], true],
  [["regions.south.campuses=[s1, s2, s3]"], false],
  [["sets.elsewhere=none"], false],
  [["sets.storage.ackTimeout=1s"], false],
  [["services.gift.does=[read: 1]"], false],
])("with %j, a check warns of a move without a write quorum: %s", (set, warns) => {
  const notes = notesOn(load(FILE, set), undefined, "check");
  expect(notes.some((note) => note.includes("too few replicas"))).toBe(warns);
});

test("a set that moves without a write quorum writes again as soon as its data centre is back", async () => {
  const goal = await rtoOf("faults.0.idc=s1", "faults.0.for=20s", "budgets.back.max=30s");
  expect(goal?.isKept).toBe(true);
});
