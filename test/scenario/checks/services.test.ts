import { expect, test } from "vitest";
import { loadScenario } from "../../../src/scenario/load.ts";
import { formatProblem } from "../../../src/scenario/problem.ts";

const SHOP = `version: 1
name: a shop
defaults: neutral
traffic: {buy: {}}
requests: {buy: {does: [call: front]}}
services:
  front: {threads: 100, does: [logic: 1ms, call: cards/visa], calls: {cards: {timeout: 1s, pool: 5, whenFull: fail}}}
  cards: {servers: 3, threads: 50, does: {visa: [call: store], other: [wait: 1s]}}
  store: {shards: 9, threads: none, does: [logic: 1ms]}
`;

function problems(from: string, to: string): string[] {
  expect(SHOP).toContain(from);
  const loaded = loadScenario({ text: SHOP.replace(from, to), name: "shop.yaml" });
  return loaded.ok ? [] : loaded.problems.map(formatProblem);
}

test.each([
  [
    "threads: 100, ",
    "",
    'services.front: "threads" is missing, expected a whole number such as 12 or 350M, or none',
  ],
  [
    "threads: 100",
    "threads: 0",
    "threads: found 0, expected a whole number such as 12 or 350M, or none: it may not be zero",
  ],
  [
    "[call: front]",
    "[call: frnt]",
    'expected the name of a service or external service: front, cards/visa, cards/other, store (did you mean "front"?)',
  ],
  [
    "call: cards/visa",
    "call: cards",
    "expected the name of a service or external service: front, cards/visa, cards/other, store",
  ],
  ["calls: {cards", "calls: {store", 'found "store", expected the name of a service that front calls: cards'],
  [
    ", whenFull: fail",
    "",
    "calls.cards: found only a pool, expected `whenFull` to be set, too: `wait`, as in most pools, or `fail`, which protects the caller's threads",
  ],
  ["pool: 5, ", "", 'calls.cards.whenFull: found "fail", expected `pool` to be set, too'],
  [
    "[call: store]",
    "[call: front]",
    "expected calls without a cycle, but there is front > cards/visa > front",
  ],
  [
    "threads: 50,",
    "threads: 50, cores: 1, scaling: {min: 1, max: 9, target: 150%},",
    'services.cards.scaling.target: found "150%", expected at most 100%, unless `request` is set',
  ],
  [
    "threads: 50,",
    "threads: 50, scaling: {by: threads, min: 1, max: 9, request: 250m},",
    'services.cards.scaling.request: found "250m", expected by: cores',
  ],
  [
    "threads: 50,",
    "threads: 50, cores: 200m, scaling: {min: 3, max: 9, request: 250m},",
    'services.cards.scaling.request: found "250m", expected at most the limit in cores',
  ],
  ["pool: 5, ", "pool: 5, poolMin: 6, ", "calls.cards.poolMin: found 6, expected at most pool"],
  [
    "services:",
    "faults: [{kind: restartServers, service: front, at: 1min, maxSurge: 0, maxUnavailable: 0}]\nservices:",
    "maxUnavailable: found 0, expected at least 1",
  ],
  [
    "shards: 9",
    "shards: 9, servers: 8",
    "services.store.servers: found 8, expected at least 9: one for each shard in each region",
  ],
  [
    "wait: 1s",
    "{call: store, times: 500}, {call: store, part: a}",
    "found call and part, expected one of logic, wait, call, all, part",
  ],
  [
    "[call: store]",
    "[{call: store, share: 30%}]",
    "found share with call, expected share together with part, as in {part: NAME, share: 30%, does: [call: ...]}",
  ],
  [
    "[call: store]",
    "[read: 1, hit: 0%]",
    "does.visa.1.hit: found hit alone, expected hit together with read or call, as in {read: ..., hit: ...}",
  ],
  [
    "[call: store]",
    "[{call: store, hit: 0%}]",
    'does.visa.0.hit: found "0%", expected `calls.store.cache` to be set, too',
  ],
  ["wait: 1s", "{wait: 1s, times: 2}", "found times with wait, expected times together with call or publish"],
  [
    "does: [call: front]",
    "does: [read: 1, hit: 0%]",
    "does.1.hit: found hit alone, expected hit together with read",
  ],
  ["  store:", "  shake!:", "a name of letters, digits, - and _, a letter first"],
])("changing %s to %s is reported with the place and the reason", (from, to, expected) => {
  const found = problems(from, to);
  expect(found.join("\n")).toContain(expected);
  for (const line of found) expect(line).toMatch(/^shop\.yaml:\d+:\d+: /);
});

test("calls that multiply too much are an error", () => {
  const many = "{call: store, times: 1000}";
  expect(problems("[call: store], other: [wait: 1s]", `[${many}], other: [${many}]`)).toEqual([]);
  const tree = SHOP.replace("call: cards/visa]", "{call: cards/visa, times: 1000}]").replace(
    "[call: store]",
    `[${many}]`,
  );
  const loaded = loadScenario({ text: tree, name: "shop.yaml" });
  expect(loaded.ok ? [] : loaded.problems.map(formatProblem).join()).toContain(
    "at most 100000 calls for a request",
  );
});

test("--set changes a single timeout, and an extending file a single service", () => {
  const loaded = loadScenario(
    { text: SHOP, name: "shop.yaml" },
    { set: ["services.front.calls.cards.timeout=2s", "services.cards.does.other=[{wait: 5s}]"] },
  );
  if (!loaded.ok) throw new Error(loaded.problems.map(formatProblem).join("\n"));
  expect(loaded.scenario.services?.front?.calls.cards?.timeout).toBe(2000);
});
