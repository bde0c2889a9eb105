import { range, sum } from "d3-array";
import { describe, expect, test } from "vitest";
import { AccessCampuses } from "../../../src/model/places/access-campuses.ts";
import { frameOf } from "../../../src/model/world.ts";
import { locationOfCampus } from "../../../src/scenario/places/locations.ts";
import { expectLawful } from "./expect-lawful.ts";
import { runWorld, smallNight } from "./small-night.ts";

const CUT = 'faults=[{kind: cutCampuses, between: [sz-1, sz-2], at: "20:00:01"}]';
const night = (...set: string[]) =>
  runWorld(smallNight("sets.createTries=1", "sets.health.maskedMax=0%", "run.to=20:01:30", ...set), {
    warmUpMs: 0,
  });

describe("two campuses that cannot reach each other", () => {
  const { world, result } = night(CUT);
  const { send } = result.totals;

  test("lose their calls to each other: two ninths of all calls in a city of three equal campuses", () => {
    // Half of the orders are Shenzhen's; a sixth of them more would be the whole campus.
    const exact = 2 / 9 / 2;
    const failed = (send.failed.call ?? 0) / send.offered;
    const error = 4 * Math.sqrt((exact * (1 - exact)) / (send.offered / world.params.k));
    // The ring gives sets a few percent more or less.
    expect(Math.abs(failed - exact)).toBeLessThan(error + 0.15 * exact);
    expectLawful(world, result);
  });

  test("are the only ones whose lost calls the result lists", () => {
    expect(result.network?.campuses?.map(({ id }) => id)).toEqual(["sz-1", "sz-2"]);
    const [one, other] = result.network?.campuses ?? [];
    const ratio = (one?.lost.calls ?? 0) / (other?.lost.calls ?? 1);
    expect(ratio).toBeGreaterThan(0.75);
    expect(ratio).toBeLessThan(1.33);
    expect(result.incidents?.[0]?.touched.requests).toBeGreaterThan(0);
    expect(result.incidents?.[0]?.blast?.theory).toBeCloseTo(4 / 12, 9);
  });

  test("cannot write if all three copies must acknowledge, but the third campus can", () => {
    const all = night(CUT, "sets.storage.write=3").result.totals.send;
    // Two thirds of Shenzhen's, as a call that is not lost finds a database that cannot.
    const failed = (all.failed.call ?? 0) / all.offered;
    const storage = (all.failed.storage ?? 0) / all.offered;
    expect(failed + storage).toBeGreaterThan(0.85 / 3);
    expect(failed + storage).toBeLessThan(1.15 / 3);
    expect(storage).toBeGreaterThan(failed);
    expect(send.failed.storage ?? 0).toBe(0);
  });

  test("have their sets masked after failed calls, like any set that does not answer", () => {
    const found = night(CUT, "sets.health={minCalls: 3, failures: 25%, maskedMax: 50%}").result;
    expect(found.incidents?.[0]?.foundAfterMs).toBeGreaterThan(1000);
    expect(found.incidents?.[0]?.foundAfterMs).toBeLessThan(60_000);
  });

  test("are not affected before the cut and after the repair", () => {
    const late = 'faults=[{kind: cutCampuses, between: [sz-1, sz-2], at: "20:00:40", for: 10s}]';
    const { result: short } = night(
      late,
      'traffic.send.background=[{from: "20:00", to: "20:02", rate: 1k/s}]',
    );
    const failures = short.series.steps.send.failed;
    const sum = (from: number, to: number) =>
      failures.slice(from, to).reduce((total, failure) => total + failure, 0);
    expect(sum(0, 40)).toBe(0);
    expect(sum(40, 53)).toBeGreaterThan(0);
    expect(sum(53, failures.length)).toBe(0);
  });
});

test("requests have their access servers in the campuses that are present, in proportion to the servers", () => {
  const scenario = smallNight("faults=[{kind: isolateCampus, idc: sz-3, at: 1min}]");
  const { params } = frameOf(scenario, { seed: "1", k: 100, fromMs: 0, toMs: 120_000, warmUpMs: 0 });
  const campuses = new AccessCampuses(params, 0);
  const shareIn = (campus: string, fromMs: number) =>
    sum(range(20_000), (i) =>
      Number(campuses.locationOf(0, fromMs + i * 1.73205081) === locationOfCampus(scenario, campus)),
    ) / 20_000;
  expect(shareIn("sz-1", 0)).toBeCloseTo(1 / 3, 1);
  expect(shareIn("sz-1", 60_000)).toBeCloseTo(1 / 2, 1);
  expect(shareIn("sz-3", 60_000)).toBe(0);
});
