import { expect, test } from "vitest";
import { inProcess } from "../../../src/analysis/execute/in-process.ts";
import { windowOf } from "../../../src/analysis/search/base-run.ts";
import { memoryStore } from "../../../src/analysis/search/memory-store.ts";
import { RunLimitError, Trials } from "../../../src/analysis/search/trials.ts";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../laws/small-night.ts";

/** Four hot rows get a tenth of the writes. */
const SHOP = `version: 1
name: A few hot seats
defaults: neutral
run: {to: 30s, scale: 1/5}
client: {retries: 0}
traffic: {buy: {background: [{rate: 600/s}]}}
requests: {buy: {does: [write: seats]}}
items: {seats: {count: 100, hot: {count: 4, share: 10%}}}
budgets: [{id: up, figure: availability, min: 95%}]
`;

const shop = (...set: string[]) => scenarioOf(SHOP, set);

const trialsOf = (finestK: number) =>
  new Trials(
    { overrides: [], read: (set) => shop(...set), window: windowOf(shop()), seeds: ["1"], finestK },
    { version: "", store: memoryStore(), executor: inProcess() },
  );

test("a search keeps its limit on events, if one variant of several needs a finer scale", async () => {
  const { setup, options } = trialsOf(1);
  const own = await run(shop());
  const trials = new Trials(setup, { ...options, own: { ...own, events: 1e6 }, eventsMax: 3e6 });
  const variants = [[], ["traffic.buy.batch=150"]];
  const search = trials.replications(variants.map((overrides) => ({ overrides, seeds: 1 })));
  await expect(search).rejects.toBeInstanceOf(RunLimitError);
});
