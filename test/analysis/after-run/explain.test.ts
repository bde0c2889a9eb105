import { expect, test } from "vitest";
import { explain, type Wanted } from "../../../src/analysis/after-run/explain.ts";
import { changeText, timeoutEdit } from "../../../src/analysis/changes/change.ts";
import { withGenerousTimeouts } from "../../../src/analysis/changes/settings/generous-timeouts.ts";
import { inProcess } from "../../../src/analysis/execute/in-process.ts";
import { withGoals } from "../../../src/analysis/experiment/budgets.ts";
import { memoryStore } from "../../../src/analysis/search/memory-store.ts";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";
import { steady, system } from "../ask/small-system.ts";

const SLOW_ADS = system(`traffic: {page: ${steady(10)}}
requests: {page: {does: [call: web]}}
services:
  web: {threads: 20, does: [logic: 20ms, call: ads], calls: {ads: {optional: true}}}
  ads: {threads: 500, does: [wait: 10ms]}
faults: [{kind: grayService, service: ads, delay: 40s, at: 10s, for: 20s}]
budgets: [{id: pages, figure: availability, min: 95%}]`);

const read = (overrides: readonly string[]) => withGoals(scenarioOf(SLOW_ADS, overrides));
const setup = { read, window: {}, executor: inProcess(), store: memoryStore() };
const own = await run(read([]));
const ALL: Wanted = { hasCauses: true, fixes: "some" };

test("The run, its cause and its fix have the same record, which also counts the seeds that pass.", async () => {
  const { search, reruns, cures } = await explain(own, setup, ALL);
  expect(search).toMatchObject({ causes: "complete", fixes: "complete" });
  expect(search?.unchanged?.goals.pages).toMatchObject({ value: own.goals?.[0]?.value, met: 0 });
  expect(reruns?.[1]?.evidence?.goals.pages).toMatchObject({ met: 3, missed: 0 });
  expect(cures?.[0]?.evidence?.goals.pages).toMatchObject({ met: 20, missed: 0 });
});

test("A search that was not asked for differs from one that a long run cannot afford.", async () => {
  const long = { ...own, events: 1e9 };
  expect((await explain(long, setup, { hasCauses: false, fixes: "none" })).search).toBeUndefined();
  expect((await explain(long, setup, { hasCauses: false, fixes: "some" })).search).toEqual({
    fixes: "tooLong",
  });
});

test.each([
  { events: 300_000, min: "1%", skipsIfMet: true, isSearched: true },
  { events: 300_001, min: "1%", skipsIfMet: true, isSearched: false },
  { events: 300_001, min: "1%", skipsIfMet: false, isSearched: true },
  { events: 300_001, min: "95%", skipsIfMet: true, isSearched: true },
])(
  "A run that meets all budgets gets a search only if it has few events, or on request: %o.",
  async ({ events, min, skipsIfMet, isSearched }) => {
    const readWithLimit = (overrides: readonly string[]) => read([`budgets.0.min=${min}`, ...overrides]);
    const result = { ...(await run(readWithLimit([]))), events };
    const wanted: Wanted = { hasCauses: true, fixes: "none", skipsIfMet };
    const { search } = await explain(result, { ...setup, read: readWithLimit }, wanted);
    expect(search?.causes).toBe(isSearched ? "complete" : "tooLong");
  },
);

test("Runs and searches do not change a scenario, so values that are computed from it can be cached.", async () => {
  const readFrozen = (overrides: readonly string[]) => deepFreeze(structuredClone(read(overrides)));
  const { search } = await explain(own, { ...setup, read: readFrozen, store: memoryStore() }, ALL);
  expect(search).toMatchObject({ causes: "complete", fixes: "complete" });
});

function deepFreeze<Value>(value: Value): Value {
  if (typeof value === "object" && value !== null) Object.values(value).forEach(deepFreeze);
  return Object.freeze(value);
}

test("A large run gets a limited search, which names the kinds of changes that it left out.", async () => {
  const { search } = await explain({ ...own, events: 5e6 }, { ...setup, store: expensiveStore() }, ALL);
  expect(search).toMatchObject({ fixes: "limited", untried: expect.arrayContaining(["settings"]) });
});

/** A store whose runs each use up the events of a search. */
function expensiveStore(): ReturnType<typeof memoryStore> {
  const store = memoryStore();
  return {
    ...store,
    read: async (key) => {
      const run = await store.read(key);
      return run?.kind === "done" ? { ...run, replication: { ...run.replication, events: 1e8 } } : run;
    },
  };
}

test.each([
  ["causes", { causes: "interrupted", fixes: "interrupted" }],
  ["fixes", { causes: "complete", fixes: "interrupted" }],
  ["seeds", { causes: "complete", fixes: "complete" }],
])(
  "An answer that is interrupted at the step %s says so, and keeps the earlier steps.",
  async (step, ends) => {
    const stop = new AbortController();
    const onStep = (next: string) => void (next === step && stop.abort());
    const { search } = await explain(own, { ...setup, signal: stop.signal }, { ...ALL, onStep });
    expect(search).toMatchObject({ ...ends, isInterrupted: true });
  },
);

test("A tight timeout gets generous variants, whatever its words are.", () => {
  const key = "services.web.calls.ads.timeout";
  const tight = { what: timeoutEdit(200, (time) => `Frist: ${time}`), overrides: [`${key}=200ms`] };
  const variants = withGenerousTimeouts(read([]), tight, read(tight.overrides));
  expect(variants.map((one) => [changeText(one), ...one.overrides])).toEqual([
    ["Frist: 1 s", `${key}=1s`],
    ["Frist: 600 ms", `${key}=600ms`],
  ]);
});
