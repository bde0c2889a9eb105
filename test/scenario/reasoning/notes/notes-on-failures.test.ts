import { expect, test } from "vitest";
import { loadScenario } from "../../../../src/scenario/load.ts";
import { notesOnIdle } from "../../../../src/scenario/reasoning/notes/idle-keys.ts";
import { notesOn } from "../../../../src/scenario/reasoning/notes/notes.ts";

function system(name: string, ...set: string[]) {
  const loaded = loadScenario({ file: `scenarios/start/${name}.yaml` }, { set });
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  return loaded;
}

const advisedTimeouts = (...file: Parameters<typeof system>): string[] =>
  notesOn(system(...file).scenario).flatMap((note) => /\S+\.timeout=\S+/.exec(note)?.[0] ?? []);

test.each([
  [
    "a pool",
    "web-shop",
    ["services.shop.calls.payments={pool: 12, whenFull: fail}"],
    "services.shop.calls.payments",
  ],
  ["consumers", "bank-transfer", [], "partners.clearing-house"],
  [
    "consumers behind a service",
    "bank-transfer",
    ["services.relay={threads: none, does: [call: clearing-house]}", "queues.transfers.calls=relay"],
    "partners.clearing-house",
  ],
])("a note advises a timeout for %s until the file has one", (_, name, set, key) => {
  const advice = advisedTimeouts(name, ...set);
  expect(advice).toEqual([`${key}.timeout=15s`]);
  expect(advisedTimeouts(name, ...set, ...advice)).toEqual([]);
});

test("the number of brokers has an effect if a broker is lost", () => {
  const idle = (...set: string[]) => {
    const { scenario, source } = system("web-shop", "queues.mails.brokers.count=1", ...set);
    return notesOnIdle(scenario, source.tree).flat();
  };
  expect(idle()).toHaveLength(1);
  expect(idle("faults=[{kind: loseBroker, queue: mails, broker: 0, at: 30s}]")).toEqual([]);
});
