import { expect, test } from "vitest";
import { keysText } from "../../src/scenario/keys.ts";

const text = (place: string): string => keysText(place).lines.join("\n");

test("a place lists its keys with their defaults and meanings, and only the names of deeper keys", () => {
  const calls = text("services.calls");
  expect(calls).toMatch(/^# services\.NAME\.calls\.NAME\n/);
  expect(calls).toMatch(/^retries: 0\n {4}Retries after an attempt/m);
  expect(calls).toMatch(/^timeout: \S+ {4}# optional$/m);
  expect(calls).toMatch(/^cache: \{hit, entries, location, lostByErrors\}$/m);
});

test("a path may contain names from a file, or leave them out", () => {
  expect(text("services.front.calls.store")).toBe(text("services.calls"));
  expect(text("access.overload.codel")).toMatch(/^target: 5ms$/m);
});

test("a single key is shown with its expected value and the source of its default", () => {
  const queue = text("services.queue");
  expect(queue).toMatch(/^services\.NAME\.queue: 100\n/);
  expect(queue).toContain("Expected: a whole number");
  expect(queue).toContain("Apache Tomcat");
});

test("keys that all kinds share are explained once", () => {
  const faults = text("faults");
  expect(faults.match(/Start of the fault/g)).toHaveLength(1);
  expect(faults).toMatch(/^\{kind: cutLine, line, direction\}$/m);
});

test("a default is shown with its value under `defaults: neutral`, if that differs", () => {
  expect(text("access")).toMatch(/^workers: 4 {4}# with defaults: neutral 200$/m);
});

test.each(["grayService", "cutline", "loseMessages"])(
  "A kind of fault is found by its name alone: %s.",
  (kind) => {
    expect(text(kind)).toContain("Start of the fault");
  },
);

test("a word that is no place is searched for in all keys", () => {
  expect(text("retries")).toMatch(/^client\.retries: 1$/m);
  expect(text("retries")).toMatch(/^services\.NAME\.calls\.NAME\.retries: 0$/m);
  expect(keysText("quue")).toMatchObject({ lines: [], meant: "queue" });
});

test("every description fits a terminal", () => {
  const places = ["", "services", "faults", "budgets", "carriers", "queues", "sets.storage"];
  const described = places.flatMap((place) => keysText(place).lines).filter((line) => line.startsWith(" "));
  expect(described.filter((line) => line.length > 80)).toEqual([]);
  expect(described.length).toBeGreaterThan(100);
});

test("a key that takes a pair of names is listed", () => {
  expect(text("faults.partitionRegions")).toMatch(/^between: \[a, b\] {4}# required\n {4}First: A region/m);
});

test("the name of a group of keys finds its keys", () => {
  expect(text("breaker")).toMatch(/^services\.NAME\.calls\.NAME\.breaker\.minCalls: 20$/m);
});
