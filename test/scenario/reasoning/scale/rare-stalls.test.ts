import { expect, test } from "vitest";
import { mayStall } from "../../../../src/scenario/reasoning/scale/rare-stalls.ts";
import { load } from "../../small.ts";

const SITE = `version: 1
name: a rare export blocks the store
defaults: neutral
run: {to: 30min}
client: {retries: 0}
access: {blocking: false}
traffic:
  page: {background: [{rate: 3000/s}]}
  export: {background: [{rate: 0.002/s}]}
requests:
  page: {does: [call: web/page], timeout: 2s}
  export: {does: [call: web/export], timeout: 30s}
services:
  web: {servers: 60, threads: 50, does: {page: [logic: 2ms, call: store/get], export: [call: store/dump]}}
  store: {servers: 1, threads: 1, queue: 100000, does: {get: [logic: 0.05ms], dump: [logic: 8s]}}
budgets: [{id: up, figure: availability, steps: [page], slices: {each: 10s}, min: 90%}]
`;

const BRIEF = "services.store.does.dump=[logic: 500ms]";
const NO_EXPORTS = "traffic.export.background.0.rate=0/s";
const WIDE = "services.store.threads=50";

test.each<[string, boolean, string[]]>([
  ["holds the only thread beyond the timeout", true, []],
  ["is shorter than the timeout", false, [BRIEF]],
  ["outlasts the timeout of a call", true, [BRIEF, "services.web.calls.store.timeout=200ms"]],
  [
    "outlasts a latency budget",
    true,
    [BRIEF, "budgets=[{id: fast, figure: latency, step: page, max: 200ms}]"],
  ],
  ["fills the queue", true, [BRIEF, "services.store.queue=500"]],
  ["leaves enough threads", false, [WIDE]],
  ["leaves too few threads", true, ["services.store.threads=4", "services.store.does.get=[wait: 1.1ms]"]],
  ["blocks an event loop", true, ["services.store.threads=none", "services.store.cores=1"]],
  ["holds the only connection of a pool", true, [WIDE, "services.web.calls.store={pool: 1, whenFull: wait}"]],
  ["never happens", false, [NO_EXPORTS]],
  [
    "is a rare feature",
    true,
    [NO_EXPORTS, "services.store.does.get=[logic: 0.05ms, {part: purge, share: 0.0001%, does: [logic: 8s]}]"],
  ],
  [
    "is the tail of a step's times",
    true,
    [NO_EXPORTS, "services.store.does.get=[logic: {lognormal: {median: 0.005ms, p99: 3ms}}]"],
  ],
  ["holds a service that the budget's requests do not call", false, ["services.web.does.page=[logic: 2ms]"]],
])("Whether long work that %s may stall a budget's path: %s.", (_, expected, overrides) => {
  const scenario = load(SITE, overrides);
  expect(scenario.budgets.map((budget) => mayStall(scenario, budget))).toEqual([expected]);
});
