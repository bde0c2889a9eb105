import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { run } from "../../../../src/run/run.ts";
import { loadScenario } from "../../../../src/scenario/load.ts";
import { notesOnDefaults } from "../../../../src/scenario/reasoning/notes/inherited.ts";
import { load, SMALL, small } from "../../small.ts";

/** The notes on a scenario's defaults, without the words that all notes share. */
function rulers(text: string, set: readonly string[] = []): string[] {
  const name = fileURLToPath(new URL("../../../../scenarios/under-test.yaml", import.meta.url));
  const loaded = loadScenario({ text, name }, { set });
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  return notesOnDefaults(loaded.scenario, loaded.source.tree).map((note) =>
    note.replace(/^(?:The )?(\w+) .+, above all on (\S+): /, "$1 <- $2 "),
  );
}

const NEUTRAL = small(
  'defaults: neutral\nrun: {from: 2026-01-01 20:00, to: "20:02"}\naccess: {servers: 12}\npopulation: {users: 1M}',
);

test("a note names the default that affects latency most, and the default that affects money most", () => {
  expect(rulers(SMALL)).toEqual([
    "latency <- carriers.mix.2g 10 %",
    expect.stringMatching(/^amounts <- packets.release.rate /),
  ]);
  expect(rulers(NEUTRAL)).toEqual(["latency <- carriers.access.4g.loss 1 %"]);
});

test("no note names a value that the file, its base or a flag sets, even to the default", () => {
  const set = ["carriers.access.4g.loss=1%", "access.serviceTime={exponential: 1ms}", "access.workers=4"];
  expect(rulers(NEUTRAL, set)).toEqual(["latency <- carriers.access.wifi.loss 0.5 %"]);
  expect(rulers("version: 1\nextends: spring-festival-2015.yaml\nname: a night")).toEqual([]);
});

test("without the named value, a run's slowest requests are faster than without any other", async () => {
  const p99 = async (...set: string[]) =>
    (await run(load(NEUTRAL, ["traffic.shake.background.0.rate=300/s", ...set]))).latencyMs.shake.client.p99;
  const networks = ["carriers.access.4g", "carriers.access.wifi"];
  const without = networks.flatMap((at) => [p99(`${at}.loss=0%`), p99(`${at}.rtt=0ms`)]);
  const [named, ...others] = await Promise.all(without);
  expect(named).toBeLessThan(Math.min(...others.map(Number)));
});
