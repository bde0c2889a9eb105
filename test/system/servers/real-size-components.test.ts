import { mean } from "d3-array";
import { describe, expect, test } from "vitest";
import { inProcess } from "../../../src/analysis/execute/in-process.ts";
import { windowOf } from "../../../src/analysis/search/base-run.ts";
import { memoryStore } from "../../../src/analysis/search/memory-store.ts";
import { RunLimitError, Trials } from "../../../src/analysis/search/trials.ts";
import type { Result } from "../../../src/result/result.ts";
import { run } from "../../../src/run/run.ts";
import { coarsestScale } from "../../../src/scenario/scale/scale-notes.ts";
import { expectWithin } from "../cells/systems.ts";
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
const budgetOf = ({ goals }: Result) => goals?.[0];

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

describe("partitions with owners", () => {
  const kafka = (...set: string[]) =>
    shop(
      "items={}",
      "requests.buy={does: [publish: events]}",
      "queues.events={partitions: 48, readBy: owner, consumers: 48, serviceTime: {exponential: 20ms}, brokers: {count: 3, failover: 5s}}",
      "budgets=[{id: lag, figure: queueAge, queue: events, max: 10s}]",
      ...set,
    );
  const owners = (count: number) => [`queues.events.partitions=${count}`, `queues.events.consumers=${count}`];

  /** The mean age at a scale, divided by the real one. */
  async function ageRatio(k: number, ...set: string[]): Promise<number> {
    const scenario = kafka(...set);
    expect(coarsestScale(scenario)).toBeGreaterThanOrEqual(k);
    const ageAt = async (k: number) => {
      const results = await Promise.all(["1", "2", "3"].map((seed) => run(scenario, { k, seed })));
      return mean(results, (result) => budgetOf(result)?.value) ?? Number.NaN;
    };
    return (await ageAt(k)) / (await ageAt(1));
  }

  test("show the messages that a lost broker strands", async () => {
    const fault = "faults=[{kind: loseBroker, queue: events, broker: 0, at: 10s, for: 10s}]";
    expectWithin(await ageRatio(15, ...owners(24), fault), 0.75, 1.25);
  });

  test("show the backlog of overloaded owners", async () => {
    expectWithin(await ageRatio(4, ...owners(12), "queues.events.serviceTime=25ms"), 0.8, 1.25);
  });
});
