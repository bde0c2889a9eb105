import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import {
  decidingDefaults,
  narrowDown,
  withDecidingDefaults,
} from "../../../src/analysis/after-run/deciding-defaults.ts";
import type { Executor } from "../../../src/analysis/execute/executor.ts";
import { inProcess } from "../../../src/analysis/execute/in-process.ts";
import { openArchitecture } from "../../../src/cli/subject.ts";
import { runNotes } from "../../../src/findings/form/run-notes.ts";
import type { Result } from "../../../src/result/result.ts";
import type { LiftedDefault } from "../../../src/result/schema/deciding-defaults.ts";
import { cellText } from "../../../src/result/text/report-table.ts";
import { run } from "../../../src/run/run.ts";
import { liftedDefaultsOf } from "../../../src/scenario/reasoning/parameters/lifted-defaults.ts";

/** A file's run, what a search for its defaults needs, and the number of runs that the search makes. */
function started(text: string) {
  const { scenario, source, read } = openArchitecture({ text, name: "f.yaml" });
  const here = inProcess();
  const made = { runs: 0 };
  const execute: Executor["execute"] = (tasks, options) => {
    made.runs += tasks.length;
    return here.execute(tasks, options);
  };
  const setup = {
    defaults: liftedDefaultsOf(scenario, source.tree),
    read,
    window: {},
    executor: { ...here, execute },
  };
  return { scenario, setup, made };
}

async function searched(text: string) {
  const { scenario, setup, made } = started(text);
  const own = await run(scenario);
  return { own, result: await withDecidingDefaults(own, setup), runs: made.runs };
}

const firstFile = (name: string) =>
  readFileSync(new URL(`../ask/first-files/${name}.yaml`, import.meta.url), "utf8");

const keysByBudget = ({ goals = [] }: Result) =>
  Object.fromEntries(
    goals.flatMap(({ id, defaults }) => (defaults ? [[id, defaults.keys.map(({ key }) => key)]] : [])),
  );

test.each([
  ["saas", { up: ["databases.db.maxConnections"] }],
  ["festival", { answered: ["access.blocking"] }],
])("the defaults that decide a budget of %s are named, and no others", async (name, expected) => {
  expect(keysByBudget((await searched(firstFile(name))).result)).toEqual(expected);
});

test("two defaults are named if each alone misses the budget", async () => {
  // Each of the two networks loses a message of over 0.5 % of all requests.
  const { result } = await searched(firstFile("wallet").replace("quantile: 99%", "quantile: 99.7%"));
  expect(keysByBudget(result)).toEqual({ fast: ["carriers.access.wifi.loss", "carriers.access.4g.loss"] });
});

test("a deciding queue has the metric of a run without it, replaces its note, and changes no verdict", async () => {
  const text = firstFile("tickets");
  const { own, result } = await searched(text);
  expect(keysByBudget(result)).toEqual({ ok: ["services.checkout.queue"] });
  const lifted = await run(started(text).setup.read(["services.checkout.queue=1M"]));
  expect(result.goals?.[1]?.defaults?.value).toBe(lifted.goals?.[1]?.value);
  expect(result.goals?.map(({ defaults: _, ...goal }) => goal)).toEqual(own.goals);
  const hasNote = (one: Result) =>
    runNotes(one).some(({ text }) => cellText(text).includes("checkout.queue"));
  expect([hasNote(own), hasNote(result)]).toEqual([true, false]);
});

test("the README's sale misses its budgets for another cause, which two further runs show", async () => {
  const [, sale = ""] =
    /<!-- file: sale.yaml -->\n```yaml\n(.*?)```/s.exec(readFileSync("README.md", "utf8")) ?? [];
  const { own, result, runs } = await searched(sale);
  expect(own.goals?.map(({ isKept }) => isKept)).toEqual([false, false]);
  expect([result, runs]).toEqual([own, 2]);
});

const PAGE = `version: 1
name: page
defaults: neutral
run: {to: 20s}
traffic: {page: {background: [{rate: 40/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {threads: 10, does: [wait: 5ms]}}
`;

test.each([
  ["is met", "{id: fast, figure: latency, step: page, quantile: 50%, max: 1s}"],
  ["expects a failure", "{id: slow, figure: latency, step: page, quantile: 50%, min: 1s}"],
])("a budget that %s costs no further run", async (_, budget) => {
  expect((await searched(`${PAGE}budgets: [${budget}]`)).runs).toBe(0);
});

test("the search makes no more runs than its limit on events allows", async () => {
  const { setup, made } = started(
    `${PAGE}budgets: [{id: fast, figure: latency, step: page, quantile: 50%, max: 20ms}]`,
  );
  const events = 1e8;
  const execute: Executor["execute"] = async (tasks) =>
    (await setup.executor.execute(tasks)).map((one) =>
      one.kind === "done" ? { ...one, replication: { ...one.replication, events } } : one,
    );
  const missed = [{ id: "fast", max: 20, min: null, seed: "1" }];
  const found = await decidingDefaults(missed, events, {
    ...setup,
    executor: { ...setup.executor, execute },
  });
  expect([made.runs, found.get("fast")?.isLimited]).toEqual([3, true]);
});

const LETTERS = [..."abcdefgh"].map((key): LiftedDefault => ({ key, value: "1", lifted: "0" }));

test("halving finds exactly the needed defaults, whichever they are", async () => {
  for (let bits = 1; bits < 2 ** LETTERS.length; bits++) {
    const needed = LETTERS.filter((_, i) => bits & (1 << i));
    const found = await narrowDown(LETTERS, async (lifted) =>
      needed.every((one) => lifted.includes(one)) ? lifted.length : "notMet",
    );
    expect(found).toEqual({ keys: needed, value: needed.length });
  }
});

test("the default timeout of calls to sets is named if waits for a row exceed it, but a written timeout is not", async () => {
  const shop = `version: 1
name: one lock
defaults: neutral
client: {retries: 0}
run: {to: 1min}
traffic: {cart: {background: [{rate: 2/s}, {from: 10s, to: 12s, rate: 15/s}]}}
requests: {cart: {does: [call: web]}}
services: {web: {servers: 4, threads: 16, does: [take: tickets]}}
items: {tickets: {count: 1, stock: 20000, hold: 30min, turn: {constant: 170ms}}}
budgets: [{id: up, figure: availability, min: 99%}]
`;
  expect(keysByBudget((await searched(shop)).result)).toEqual({ up: ["network.callTimeout"] });
  expect(keysByBudget((await searched(`${shop}network: {callTimeout: 1s}`)).result)).toEqual({});
  expect((await searched(`${shop}network: {callTimeout: 50s}`)).own.goals?.[0]?.isKept).toBe(true);
});
