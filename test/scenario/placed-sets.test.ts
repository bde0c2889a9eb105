import { describe, expect, test } from "vitest";
import { overloadMessage } from "../../src/run/settling/overload.ts";
import { campusesOfSets } from "../../src/scenario/places/locations.ts";
import { allFailures, failuresNamed } from "../../src/scenario/reasoning/failures/catalogue.ts";
import { notesOn } from "../../src/scenario/reasoning/notes/notes.ts";
import { scaleLimits } from "../../src/scenario/reasoning/scale/scale-notes.ts";
import { scenarioOf } from "../system/laws/small-night.ts";

const SHOP = `version: 1
name: Shop
defaults: neutral
run: {to: 2min}
regions:
  - {id: north, users: 50%, campuses: [n1, n2, n3]}
  - {id: south, users: 50%, campuses: [s1, s2, s3]}
traffic: {buy: {background: [{rate: 6k/s}]}}
requests: {buy: {home: new, does: [write: 1]}}
sets: {count: 6}
`;
const shop = (...set: string[]) => scenarioOf(SHOP, set);
const users = (north: number) => [`regions.north.users=${north}%`, `regions.south.users=${100 - north}%`];

/** The only set of the south gets 3,000 requests a second, and each of the north 600. The mean is 1,000. */
const SKEWED = "sets.in=[n1, n2, n3, n1, n2, s1]";
const AS_DEFAULT = "sets.in=[n1, n2, n3, s1, s2, s3]";

test("further sets continue the list, also those that join", () => {
  const homes = campusesOfSets(shop("sets.in=[n2, s3, n2]", "sets.count=4", "sets.joins=[{at: 1min}]"));
  expect(homes).toEqual(["n2", "s3", "n2", "n2", "s3"]);
});

test("with neutral defaults, a list without a count has a set for each name", () => {
  expect(shop("sets.count=null", "sets.in=[n1, n1, s1]").sets.count).toBe(3);
});

test("the gate tests each data centre if placed sets give them different replicas", () => {
  const tested = (...set: string[]) =>
    failuresNamed(allFailures(shop(...set)), "campus/*/down").map(({ part }) => part);
  expect(tested(AS_DEFAULT)).toEqual(["n1"]);
  expect(tested("sets.in=[n1, s1]", "sets.storage.replicas=2")).toHaveLength(6);
});

describe("the note on unequal sets", () => {
  const proposed = (...set: string[]) =>
    notesOn(shop(...set)).flatMap((note) => /`in: (\[.*\])`/.exec(note)?.[1] ?? []);

  test("appears from about twice the users for each set", () => {
    expect(proposed(...users(60))).toEqual([]);
    expect(proposed(...users(66))).toEqual(["[n1, s1, n2, n3, s2, n1]"]);
    expect(proposed(SKEWED)).toEqual(["[n1, s1, n2, s2, n3, s3]"]);
  });

  test.each([66, 80, 95])(
    "disappears with the list that it gives, if the north has %i percent of the users",
    (north) => {
      const [list] = proposed(...users(north));
      expect(proposed(...users(north), `sets.in=${list}`)).toEqual([]);
    },
  );

  test("leaves a region two sets only if masking needs them", () => {
    const four = [...users(80), "sets.count=4", "sets.in=[n1, s1]"];
    expect(proposed(...four)).toEqual([]);
    expect(proposed(...four, "sets.health.maskedMax=0%")).toEqual(["[n1, s1, n2, n3]"]);
  });

  test("ignores a standby region", () => {
    expect(proposed(...users(100))).toEqual([]);
  });
});

const IN_SETS = "requests.buy.does=[call: shop]";
const QUEUE = [
  "requests.buy.does=[write: 1, publish: mails]",
  "queues.mails={consumers: 400, serviceTime: 10ms}",
];

test.each([
  ["sets.logic", ["sets.logic.servers=40", "requests.buy.does=[logic: 10ms, write: 1]"]],
  ["sets.storage.workers", ["sets.storage.workers={count: 40, read: 10ms, commit: 10ms}"]],
  [
    "services.shop",
    // With a known rate, the limit would not depend on the load.
    [
      IN_SETS,
      "requests.buy.admit=99%",
      "services.shop={shards: sets, servers: 60, cores: 4, threads: 20, does: [logic: 10ms]}",
    ],
  ],
  [
    "queues.mails",
    [
      ...QUEUE,
      "faults=[{kind: stopConsumers, queue: mails, sets: [set-00], at: 30s, for: 1s}]",
      "queues.mails.allowedLag=1s",
    ],
  ],
])("%s needs a finer scale if placed sets have unequal loads", (cause, set) => {
  const limitWith = (...placement: string[]) =>
    Math.min(
      ...scaleLimits(shop(...set, ...placement)).flatMap(([key, limits]) =>
        key.split(/:| in /)[0] === cause ? limits : [],
      ),
    );
  expect(limitWith(SKEWED)).toBeLessThan(limitWith());
  expect(limitWith(AS_DEFAULT)).toBe(limitWith());
});

test("the replicas of the busiest placed set are overloaded, although those of an average set keep up", () => {
  const overloadWith = (placement: string) =>
    overloadMessage(shop("sets.storage.applyRate=2k/s", placement), { fromMs: 0, toMs: 120_000 });
  expect(overloadWith(SKEWED)).toBeDefined();
  expect(overloadWith(AS_DEFAULT)).toBeUndefined();
});
