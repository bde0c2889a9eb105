import { expect, test } from "vitest";
import { loadScenario } from "../../../src/scenario/load.ts";
import { allKeys, isKindKey } from "../../../src/scenario/reference/key-list.ts";
import { keysText } from "../../../src/scenario/reference/keys.ts";

const text = (place: string): string => keysText(place).lines.join("\n");

test("a place lists its keys with their defaults and meanings, and only the names of deeper keys", () => {
  const calls = text("services.calls");
  expect(calls).toMatch(/^# services\.NAME\.calls\.NAME\n/);
  expect(calls).toMatch(/^retries \(count.*\)\n {4}Maximum number of retries/m);
  expect(calls).toContain("Default: without a limit. Example: 1s");
  expect(calls).toMatch(/^cache: \{hit, entries, location, in, lostByErrors\}$/m);
});

test("a path may contain names from a file, or leave them out", () => {
  expect(text("services.front.calls.store")).toBe(text("services.calls"));
  expect(text("access.overload.codel")).toContain("Default: 5ms.");
});

test("a path may leave out the kind of a map, as a path of --set does", () => {
  expect(text("services.api.overload.burst")).toBe(text("services.overload.tokenBucket.burst"));
  expect(text("sets.grab.engine")).toContain("cas");
});

test("a single key is shown with its expected value and the source of its default", () => {
  const queue = text("services.queue");
  expect(queue).toMatch(/^services\.NAME\.queue .*Default: 100, /s);
  expect(queue).toContain("Expected: a whole number");
  expect(queue).toContain("Apache Tomcat");
});

test("keys that all kinds share are explained once", () => {
  const faults = text("faults");
  expect(faults.match(/Start of the fault/g)).toHaveLength(1);
  expect(faults).toMatch(/^\{kind: cutLine, line, direction\}$/m);
});

test("a default is shown with its value under `defaults: neutral`, if that differs", () => {
  expect(text("access")).toContain('Default: 4. With "defaults: neutral": 200.');
});

test.each(["grayService", "cutline", "loseMessages"])(
  "A kind of fault is found by its name alone: %s.",
  (kind) => {
    expect(text(kind)).toContain("Start of the fault");
  },
);

test("a word that is no place is searched for in all keys", () => {
  expect(text("retries")).toMatch(/^client\.retries /m);
  expect(text("retries")).toMatch(/^services\.NAME\.calls\.NAME\.retries /m);
  expect(keysText("quue")).toMatchObject({ lines: [], meant: "queue" });
});

test("every description fits a terminal", () => {
  const places = ["", "services", "faults", "budgets", "carriers", "queues", "sets.storage"];
  const described = places.flatMap((place) => keysText(place).lines).filter((line) => line.startsWith(" "));
  expect(described.filter((line) => line.length > 80)).toEqual([]);
  expect(described.length).toBeGreaterThan(100);
});

test("a key that takes a pair of names is listed", () => {
  expect(text("faults.partitionRegions")).toMatch(/^between \(pair of region ids\)\n {4}First: A region/m);
});

test("the name of a group of keys finds its keys", () => {
  expect(text("breaker")).toMatch(/^services\.NAME\.calls\.NAME\.breaker\.minCalls /m);
});

test.each([
  ["zone", "regions[].campuses"],
  ["zone", "run.zone"],
  ["cell", "# sets"],
  ["SLO", "# budgets"],
  ["goal", "# budgets"],
  ["campus", "regions[].campuses"],
  ["data centre", "regions[].campuses"],
  ["rung", "ladder.rungs"],
  ["degradation rule", "ladder.rungs"],
  ["spike", "rounds"],
  ["rush", "rounds"],
  ["lab.stations", "patience"],
  ["replace", "not inherited"],
])("%s finds %s", (word, found) => expect(text(word)).toContain(found));

test("every key has a meaning", () => {
  expect(allKeys().filter(({ meaning }) => meaning === "")).toEqual([]);
});

test.each(["gala", "neutral"] as const)(
  "writing down the stated defaults of %s changes no value",
  (defaults) => {
    const load = (set: string[]) => {
      const text = `{version: 1, name: a, defaults: ${defaults}, traffic: {shake: {}, send: {}}}`;
      const loaded = loadScenario({ text, name: "a.yaml" }, { set });
      if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
      // `silent` is no value: it lists the keys that the file omits.
      return { ...loaded.scenario, silent: undefined };
    };
    const usual = load([]);
    const set = allKeys().flatMap((key) => {
      const path = isKindKey(key) ? key.path.filter((part) => !part.includes("=")) : key.path;
      const [, value] = /^`"?([^`"][^`]*?)"?`/.exec(key[defaults] ?? key.gala ?? "") ?? [];
      const exists = path.reduce<unknown>((above, part) => Object(above)[part], usual) !== undefined;
      return exists && value !== undefined && path[0] !== "defaults" ? [`${path.join(".")}=${value}`] : [];
    });
    expect(set.length).toBeGreaterThan(150);
    // A file that sets `workers` has a core for each, without this key.
    const cores = usual.access.cores === undefined ? [] : [`access.cores=${usual.access.cores}`];
    expect(load([...new Set(set), ...cores])).toEqual(usual);
  },
);

test.each([
  ["redis", /^\S*(?:cache|\.is)\b/m],
  ["Kafka", /^queues\./m],
  ["hpa", /^services\.NAME\.scaling\.target /m],
  ["sharding", /^services\.NAME\.shards /m],
])("A word that names no key is searched for in descriptions: %s.", (word, key) => {
  expect(text(word)).toMatch(key);
});

test("a key that several kinds have alike is described once", () => {
  expect(text("faults.0.at").match(/^faults.*/gm)).toEqual(["faults[].at (moment)"]);
});

test("A description that states a default in a clause of its own marks it.", () => {
  const clause = /[;.] (?:by default|default|without it)\b|[;.] [^,;.]+ by default(?:$|[;.] )/i;
  const unmarked = allKeys().filter(({ gala, meaning }) => gala === "not set" && clause.test(meaning));
  expect(unmarked.map(({ path }) => path.join("."))).toEqual([]);
});
