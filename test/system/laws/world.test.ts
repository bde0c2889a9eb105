import { describe, expect, test } from "vitest";
import type { PacketStore } from "../../../src/model/red-packets/storage/packet-store.ts";
import { STEPS, type StepCounts } from "../../../src/result/result.ts";
import { collect } from "../../../src/run/collect/collect.ts";
import { runWorld, smallNight } from "./small-night.ts";

const sum = (values: Iterable<number>) => [...values].reduce((total, value) => total + value, 0);
const figures = ({
  answered,
  refused,
  failed,
  outcomes,
  again = 0,
  waited = 0,
  unseen = 0,
  ...rest
}: StepCounts) => [
  again,
  waited,
  unseen,
  ...Object.values(rest),
  ...[answered, refused, failed, outcomes].flatMap((some) => Object.values(some)),
];

const night = smallNight();
const { world, result } = runWorld(night);

describe("every offered request", () => {
  test("is answered, refused, failed or in flight, cumulatively at the end of every window", () => {
    for (const step of STEPS) {
      const { offered, full, degraded, refused, failed, inFlight } = result.series.steps[step];
      let left = 0;
      offered.forEach((count, i) => {
        left += count;
        for (const ended of [full, degraded, refused, failed]) left -= ended[i] as number;
        expect(inFlight[i]).toBe(left);
      });
      expect(Math.min(...inFlight)).toBeGreaterThanOrEqual(0);
      expect(sum(offered)).toBe(result.totals[step].offered);
    }
  });

  test("is counted in one region and one window, including shakes in transit", () => {
    const regions = Object.values(result.series.parts.regions ?? {});
    const { offered } = result.series.steps.shake;
    for (let window = 0; window < 12; window++) {
      const shakes = sum(regions.map(({ offeredShakesRps }) => 10 * (offeredShakesRps?.[window] ?? 0)));
      expect(shakes).toBeCloseTo(sum(offered.slice(10 * window, 10 * (window + 1))), 3);
    }
  });

  test("is counted in the totals by how it ended and why", () => {
    for (const step of STEPS) {
      const { offered, answered, refused, failed, inFlight, outcomes } = result.totals[step];
      const answers = answered.full + answered.degraded;
      expect(answers + sum(Object.values(refused)) + sum(Object.values(failed)) + inFlight).toBe(offered);
      expect(sum(Object.values(outcomes))).toBe(answers);
    }
  });

  test("has ended by the end of the run", () => {
    expect(STEPS.map((step) => result.totals[step].inFlight)).toEqual([0, 0, 0, 0, 0]);
    expect(world.edges.map((edge) => edge.requests.size)).toEqual([0, 0]);
    expect(world.atRest()).toBe(true);
  });

  test("is a whole number in the simulation, and k times this number in the totals", () => {
    for (const step of STEPS) {
      expect(figures(result.simulated[step]).every(Number.isSafeInteger)).toBe(true);
      expect(figures(result.totals[step])).toEqual(
        figures(result.simulated[step]).map((n) => n * result.scale.k),
      );
    }
  });

  test("leads to the next step: winners and senders share, granted members open, and openings are owed", () => {
    const { shake, send, share, grab, open } = result.simulated;
    expect(share.offered).toBe((shake.outcomes.won ?? 0) + (send.outcomes.sent ?? 0));
    expect(open.offered).toBeGreaterThan(0.95 * (grab.outcomes.granted ?? 0));
    expect(open.offered).toBeLessThanOrEqual(grab.outcomes.granted ?? 0);
    const kept = shake.outcomes.won ?? 0;
    expect(result.money.sharesOpened).toBe(result.scale.k * ((open.outcomes.opened ?? 0) + kept));
    expect(sum(world.edges.map((edge) => edge.mail.shown))).toBe(grab.offered);
  });
});

describe("money", () => {
  test("that was created is opened, refunded or still in packets, and what was opened is credited or owed", () => {
    const { createdFen, openedFen, refundedFen, remainingFen, creditedFen, owedFen } = result.money;
    expect(createdFen).toBeGreaterThan(0);
    expect(openedFen + refundedFen + remainingFen).toBe(createdFen);
    expect(creditedFen + owedFen).toBe(openedFen);
    expect(owedFen).toBe(0);
    expect(result.money.violations).toEqual([]);
  });

  test("that is paid twice appears in the result's violations", () => {
    const { world: broken } = runWorld(smallNight("run.to=20:00:40"));
    const packets = broken.idcs.flatMap((idc) => idc.cells.map((cell) => cell.parts.packets));
    const grantedTwo = (store: PacketStore) =>
      Array.from({ length: store.slots }, (_, slot) => store.granted(slot)).findIndex((shares) => shares > 1);
    const store = packets.find((each) => grantedTwo(each) >= 0) as PacketStore;
    const slot = grantedTwo(store);
    store.claimed.setMember(store.claimAt(slot, 1), store.claimed.member(store.claimAt(slot, 0)));
    expect(collect(broken.snapshot, [], "0.0.0").money.violations).toEqual([
      expect.stringMatching(/granted member -?\d+ two shares/),
    ]);
  });
});
