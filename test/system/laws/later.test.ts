import { describe, expect, test } from "vitest";
import type { SetCell } from "../../../src/model/sets/set-cell.ts";
import type { World } from "../../../src/model/world.ts";
import { expectLawful } from "./expect-lawful.ts";
import { runWorld, smallNight } from "./small-night.ts";

const cellOf = (world: World, name: string) =>
  world.idcs.flatMap(({ cells }) => cells).find((cell) => cell.parts.name === name) as SetCell;
const DOWN = 'faults=[{kind: setDatabaseDown, set: set-03, at: "20:00:30", for: 40s}]';
const SOON = "client.later.pause={constant: 10s}";

describe("a packet in a set whose database is down", () => {
  const { world, result } = runWorld(smallNight(DOWN, SOON, "client.later.share=100%"));
  const { open, grab } = result.simulated;

  test("is not refused to users who come back, and no request fails", () => {
    expect([open.refused, open.failed, grab.failed, grab.refused]).toEqual([{}, {}, {}, {}]);
  });

  test("is opened later by every user who was asked to come back, and each user counts once", () => {
    const { answered = 0, cameBack = 0 } = result.later ?? {};
    expect(answered / result.scale.k).toBeGreaterThan(10);
    // Some came back more than once.
    expect(cameBack).toBeGreaterThan(answered);
    expect(open.answered.degraded).toBeGreaterThanOrEqual(answered / result.scale.k);
    expect(open.attempts - open.offered).toBe(cameBack / result.scale.k);
    expect(result.money.sharesOpened / result.scale.k).toBe(
      (open.outcomes.opened ?? 0) + (result.simulated.shake.outcomes.won ?? 0),
    );
    expectLawful(world, result);
  });

  test("is not searched for in other sets", () => {
    for (const { cells } of world.idcs)
      for (const { later, parts } of cells)
        expect([parts.name, later.some((count) => count > 0)]).toEqual([parts.name, parts.name === "set-03"]);
  });
});

test("a set that cannot write, but read, shows the packet from a cache or copy", () => {
  const crashes = [0, 1].map(
    (replica) => `{kind: crashReplica, set: set-03, replica: ${replica}, at: "20:00:30", for: 40s}`,
  );
  const { world, result } = runWorld(
    smallNight(`faults=[${crashes.join(", ")}]`, "sets.cache.hit=50%", SOON, "run.drain=5min"),
  );
  const { withPage, withoutPage } = result.later ?? {};
  expect(withPage?.replica).toBeGreaterThan(0);
  expect(withPage?.cache).toBeGreaterThan(0);
  expect(withoutPage).toBeLessThan((withPage?.cache ?? 0) + (withPage?.replica ?? 0));
  expectLawful(world, result);
});

test('handsets never retry after "later"; their users come back', () => {
  const { result } = runWorld(
    smallNight(DOWN, SOON, "run.scale=1/50", "client.retryWhenBusy=true", "client.later.share=0%"),
  );
  const { open } = result.simulated;
  expect(open.refused.later).toBeGreaterThan(10);
  expect(open.attempts).toBe(open.offered);
  expect(result.later?.cameBack).toBe(0);
});

describe("a packet that expires while its set's database is down", () => {
  // Packets live for 30 s; the database is away from the thirtieth second to the ninetieth.
  const night = smallNight(
    'faults=[{kind: setDatabaseDown, set: set-03, at: "20:00:30", for: 60s}]',
    "run.scale=1/50",
    "packets.expiry=30s",
    "client.later.share=100%",
    SOON,
  );
  const refunded: [ms: number, fen: number, elsewhereFen: number][] = [];
  const { world, result } = runWorld(night, { sliceMs: 5000 }, (built) => {
    const run = built.runUntil.bind(built);
    built.runUntil = (ms) => {
      const whole = run(ms);
      refunded.push([
        ms,
        cellOf(built, "set-03").parts.ledger.refundedFen,
        cellOf(built, "set-04").parts.ledger.refundedFen,
      ]);
      return whole;
    };
  });
  const between = (fromMs: number, toMs: number) => refunded.filter(([ms]) => ms >= fromMs && ms <= toMs);

  test("is refunded only when the database is back, because a refund is a write", () => {
    const away = between(30_000, 90_000);
    expect(new Set(away.map(([, fen]) => fen)).size).toBe(1);
    expect(new Set(away.map(([, , fen]) => fen)).size).toBeGreaterThan(3);
    const [, before = 0] = away.at(-1) ?? [];
    expect(between(95_000, 95_000)[0]?.[1]).toBeGreaterThan(before);
  });

  test("is never paid twice: opened, or refunded, to the fen", () => {
    expectLawful(world, result);
    expect(result.money.remainingFen).toBe(0);
    // Users who come back after the packet has expired learn that it is gone.
    expect(result.simulated.open.outcomes.gone).toBeGreaterThan(0);
  });
});
