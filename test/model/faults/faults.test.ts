import { expect, test } from "vitest";
import { World } from "../../../src/model/world.ts";
import { smallNight } from "../../system/laws/small-night.ts";

/** A quiet world under faults. */
function broken(faults: string, ...more: string[]): World {
  const scenario = smallNight("packets.release.rate=0/s", ...more, `faults=[${faults}]`);
  return new World(scenario, { seed: "faults", k: 1000, fromMs: 0, toMs: 60_000, warmUpMs: 0 });
}
const cellsOf = (world: World) => world.idcs.flatMap((idc) => idc.cells);

test("a replica with two faults is up again when both faults have ended", () => {
  const world = broken(
    `{kind: loseIdc, idc: sz-2, at: "20:00:05", for: 20s},
     {kind: crashReplica, set: set-00, replica: 1, at: "20:00:10", for: 30s}`.replaceAll("\n", " "),
  );
  const replicas = cellsOf(world).find(({ parts }) => parts.name === "set-00")?.parts.replicas;
  const up = [4, 6, 15, 26, 41].map((s) => {
    world.runUntil(1000 * s);
    return replicas?.isUp(1);
  });
  expect(up).toEqual([true, false, false, false, true]);
});

test("a database with two overlapping faults is up again when both faults have ended", () => {
  const world = broken(
    `{kind: setDatabaseDown, set: set-01, at: "20:00:05", for: 10s},
     {kind: setDatabaseDown, set: set-01, at: "20:00:10", for: 10s}`.replaceAll("\n", " "),
  );
  const cell = cellsOf(world).find(({ parts }) => parts.name === "set-01");
  const down = [4, 6, 16, 21].map((s) => {
    world.runUntil(1000 * s);
    return cell?.databaseFaults.isDown;
  });
  expect(down).toEqual([false, true, true, false]);
});

test("the timeline lists each fault once, in order of time", () => {
  const world = broken(
    `{kind: stopConsumers, queue: wallet, at: "20:00:07", for: 1s},
     {kind: cutLine, line: sz-sh-main, at: "20:00:03", for: 1s, name: digger}`.replaceAll("\n", " "),
  );
  world.runUntil(10_000);
  const events = world.timelines.flatMap(({ entries }) => entries.filter(({ kind }) => kind === "fault"));
  expect(events.map(({ atMs, part, text }) => `${atMs} ${part}: ${text}`)).toEqual([
    "3000 sz-sh-main: line cut (digger)",
    "7000 wallet: consumers stopped",
  ]);
});

test("a flapping line is cut and repaired in turn until the fault ends, only in its direction", () => {
  const world = broken(
    '{kind: flapLine, line: sz-sh-main, at: "20:00:05", for: 13s, down: 2s, up: 3s, direction: forward}',
  );
  const [sz, sh] = world.edges.map(({ ways }) => ways.find((way) => way !== undefined));
  const cut = [4, 6, 8, 11, 13, 16, 17.5, 19].map((s) => {
    world.runUntil(1000 * s);
    return [sz?.lines[0]?.cuts.isCut, sh?.back[0]?.cuts.isCut];
  });
  expect(cut.map(([out]) => out)).toEqual([false, true, false, true, false, true, false, false]);
  expect(cut.every(([out, back]) => out === back)).toBe(true);
  expect([sz?.back[0]?.cuts.diedIn(0, 20_000), sh?.lines[0]?.lostByCut]).toEqual([false, 0]);
  const events = world.timelines.flatMap(({ entries }) => entries.filter(({ kind }) => kind === "fault"));
  expect(events.map(({ atMs, untilMs, text }) => [atMs, untilMs, text])).toEqual([
    [5000, 18_000, "line flaps, down for 2 s, then up for 3 s"],
  ]);
});

test("a line that degrades in one direction affects messages and hellos in this direction only", () => {
  const world = broken(
    '{kind: degradeLine, line: sz-sh-main, direction: backward, loss: 30%, extraDelay: 20ms, bandwidth: 50%, at: "20:00:05", for: 5s}',
  );
  const [sz, sh] = world.edges.map(({ ways }) => ways.find((way) => way !== undefined));
  const [before, during, after] = [4, 6, 11].map((s) => {
    world.runUntil(1000 * s);
    const ways = [sz?.lines[0], sz?.back[0], sh?.lines[0], sh?.back[0]];
    return {
      losses: ways.map((way) => Number(way?.lossShare.toFixed(9))),
      delaysMs: ways.map((way) => way?.oneWayMs),
      // What a thousand messages of 1.25 MB take at 100 Gbit/s.
      sendingMs: [sz, sh].map((way) =>
        Math.round(1000 * ((way?.lines[0]?.link.send(1000 * s, 1.25e6) ?? 0) - 1000 * s)),
      ),
    };
  });
  expect(during).toEqual({ losses: [0, 0.3, 0.3, 0], delaysMs: [15, 35, 35, 15], sendingMs: [100, 200] });
  const whole = { losses: [0, 0, 0, 0], delaysMs: [15, 15, 15, 15], sendingMs: [100, 100] };
  expect([before, after]).toEqual([whole, whole]);
});

test("a fault removes a set's first cache, its backup cache, or both", () => {
  const tiers = ["first", "backup", "both"];
  const world = broken(
    tiers.map((tier, i) => `{kind: loseCache, sets: [set-0${i}], tier: ${tier}, at: "20:00:05"}`).join(", "),
    "sets.cache.backup={}",
  );
  world.runUntil(6000);
  const away = tiers.map((_, i) =>
    cellsOf(world)
      .find(({ parts }) => parts.name === `set-0${i}`)
      ?.parts.caches.map(({ isAway }) => isAway),
  );
  expect(away).toEqual([
    [true, false],
    [false, true],
    [true, true],
  ]);
});
