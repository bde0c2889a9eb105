import { describe, expect, test } from "vitest";
import { serversPerShard } from "../../../src/scenario/places/service-places.ts";
import { expectWithin, figureOf, runOf, system } from "./systems.ts";

describe("an action keeps the proportions of unequal sets", () => {
  const SYSTEM = "unequal-sets";

  test("more servers take none from the larger sets", async () => {
    expect((await runOf(SYSTEM)).goals?.[0]).toMatchObject({ value: 1, isKept: true });
  });

  test("the same total does not relieve an overloaded region", async () => {
    const set = [
      "regions.north.users=50%",
      "regions.south.users=50%",
      "services.web.servers={north: 8, south: 4}",
      "services.web.does=[logic: 48ms]",
      "actions.0.at=1s",
    ];
    expect((await runOf(SYSTEM, ...set)).goals?.[0]?.isKept).toBe(false);
  });

  test.each([
    ["{north: 8, south: 2}", 20, [8, 8, 2, 2]],
    ["{north: 8, south: 2}", 5, [2, 2, 1, 1]],
    ["{n1: 4, n2: 4, s1: 1, s2: 1}", 20, [8, 8, 2, 2]],
    ["{north: 8}", 12, [3, 3, 3, 3]],
    ["8", 12, [3, 3, 3, 3]],
  ])("servers: %s and a total of %i give the sets %j", (servers, total, bySet) => {
    const scenario = system(SYSTEM, `services.web.servers=${servers}`);
    const [north = [], south = []] = Object.values(scenario.services ?? {}).flatMap((web) =>
      [0, 1].map((region) => serversPerShard(scenario, region, web, total)),
    );
    expect(north.map((count, set) => count + (south[set] ?? 0))).toEqual(bySet);
  });
});

describe("moved users keep their networks", () => {
  const SYSTEM = "moved-phones";
  const SLOW = "{wifi: 5%, 4g: 5%, 3g: 90%, 2g: 0%}";
  const FAST = "{wifi: 50%, 4g: 50%, 3g: 0%, 2g: 0%}";

  test("users on 3G stay slow", async () => {
    expectWithin(await figureOf(SYSTEM), 200, 250);
  });

  test("users on fast networks stay fast in a region with slow ones", async () => {
    const { goals } = await runOf(SYSTEM, `regions.a.mix=${FAST}`, `regions.b.mix=${SLOW}`);
    expect(goals?.[0]?.isKept).toBe(true);
  });
});

describe("traffic that was measured in a standby", () => {
  const SYSTEM = "measured-standby";
  const IN_STANDBY = "traffic.pay.measured.1.rate=10/s";

  test("adds nothing if its rate is 0", async () => {
    const { totals, goals } = await runOf(SYSTEM);
    expectWithin(totals.pay?.offered, 150, 250);
    expect(goals?.[0]?.isKept).toBe(true);
  });

  test("is left out with a warning, and no budget passes", async () => {
    expect(system(SYSTEM, IN_STANDBY).doubts).toHaveLength(1);
    expect((await runOf(SYSTEM, IN_STANDBY)).goals?.[0]?.isKept).toBe(null);
  });

  test("is simulated once the region has users", async () => {
    const { totals, goals } = await runOf(SYSTEM, IN_STANDBY, "regions.a.users=99%", "regions.b.users=1%");
    expectWithin(totals.pay?.offered, 330, 470);
    expect(goals?.[0]?.isKept).toBe(true);
  });
});
