import { expect, test } from "vitest";
import { culprit, faultClause, faultSentence } from "../../../src/findings/first-screen/fault-words.ts";
import { momentsOf } from "../../../src/findings/moments/moments.ts";
import { plainText } from "../../../src/result/text/message.ts";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";

const GAME = `
version: 1
name: a game whose store gets slow
defaults: neutral
run: {from: 2026-01-01 09:00, to: 10s, drain: 5s, scale: 1/1}
traffic: {play: {background: [{from: 0s, to: 10s, rate: 20/s}]}}
services: {store: {shards: 9, threads: 20, queue: 100, does: [wait: 10ms]}}
requests: {play: {does: [call: store]}}
faults: [{kind: grayService, service: store, shards: 1, slower: 50, at: "09:00:02", for: 5s}]
`;

test.each([
  ["", "the slow shard of store", "1 of 9 shards of store is slow"],
  ["slow shard", "the fault “slow shard”", "Slow shard: 1 of 9 shards of store is slow"],
  ["slow store", "the fault “slow store”", "Slow store: 1 of 9 shards of store is slow"],
  ["Disk hangs", "the fault “Disk hangs”", "Disk hangs: 1 of 9 shards of store is slow"],
])(
  "the fault named %j is %s, and its sentence has the number of affected parts",
  async (name, by, happens) => {
    const result = await run(scenarioOf(GAME, name === "" ? [] : [`faults.0.name=${name}`]));
    const [incident] = result.incidents ?? [];
    if (incident === undefined) throw new Error("the fault struck nothing");
    expect(culprit(result, incident)).toBe(by);
    expect(faultSentence(result, incident)).toBe(happens);
  },
);

test.each([
  [1, "the slow server of store", "a server of store was slow", "1 of 4 servers of store", "is"],
  [2, "the slow servers of store", "2 servers of store were slow", "2 of 4 servers of store", "are"],
  [4, "the slow service store", "store was slow", "store", "is"],
])("a fault of %i of 4 servers is called %s", async (servers, by, clause, part, verb) => {
  const set = ["services.store.shards=1", "services.store.servers=4", "faults.0.shards=1"];
  const result = await run(scenarioOf(GAME, [...set, `faults.0.servers=${servers}`]));
  const [incident] = result.incidents ?? [];
  if (incident === undefined) throw new Error("the fault struck nothing");
  expect([culprit(result, incident), faultClause(result, incident)]).toEqual([by, clause]);
  expect(faultSentence(result, incident).toLowerCase()).toBe(`${part} ${verb} slow`);
  expect(plainText(momentsOf(result)[0]?.text ?? [])).toBe(
    `${part} ${verb} slow for 5 s: 50 times slower than normal`,
  );
});
