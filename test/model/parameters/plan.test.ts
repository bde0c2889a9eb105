import { expect, test } from "vitest";
import { makeSitePlan } from "../../../src/model/parameters/plan.ts";
import { smallNight } from "../../system/laws/small-night.ts";

const sum = (values: readonly number[]) => values.reduce((total, value) => total + value, 0);

test("sets are distributed over the campuses in turn, named by number, and belong to their campus' region", () => {
  const { sets, idcs } = makeSitePlan(smallNight("sets.count=13"));
  expect(idcs.map(({ id, region, place }) => `${id} ${region} ${place}`)).toEqual([
    "sz-1 0 0",
    "sz-2 0 1",
    "sz-3 0 2",
    "sh-1 1 0",
    "sh-2 1 1",
    "sh-3 1 2",
  ]);
  expect(sets.map(({ name, idc, region }) => `${name} ${idc} ${region}`)).toEqual(
    sets.map((_, i) => `set-${String(i).padStart(2, "0")} ${i % 6} ${i % 6 < 3 ? 0 : 1}`),
  );
});

test("names of sets have as many digits as the last name needs, at least two", () => {
  expect(makeSitePlan(smallNight("sets.count=101")).sets.at(-1)?.name).toBe("set-100");
  expect(makeSitePlan(smallNight("sets.count=100")).sets[7]?.name).toBe("set-07");
});

test.each([18, 19, 637, 638])(
  "%d access servers are distributed over the clusters as evenly as possible",
  (servers) => {
    const { clusters } = makeSitePlan(smallNight(`access.servers=${servers}`));
    const sizes = clusters.map((cluster) => cluster.servers);
    expect(clusters.length).toBe(18);
    expect(sum(sizes)).toBe(servers);
    expect(Math.max(...sizes) - Math.min(...sizes)).toBeLessThanOrEqual(1);
  },
);

test("the carriers' shares of a region's users add up to 1, and are a third each in the gala", () => {
  const { entryShare, entryWeights } = makeSitePlan(smallNight());
  for (const shares of entryShare) {
    expect(sum(shares)).toBeCloseTo(1, 12);
    for (const share of shares) expect(Math.abs(share - 1 / 3)).toBeLessThan(0.002);
  }
  for (const weights of entryWeights) expect(weights.map((byType) => byType.length)).toEqual([4, 4, 4]);
});

test("a region can have its own mix of access types, and thus other shares of the carriers", () => {
  const { entryShare, entryWeights } = makeSitePlan(
    smallNight("regions.sh.mix={wifi: 100%, 4g: 0%, 3g: 0%, 2g: 0%}"),
  );
  // All of Shanghai by the fixed line; Shenzhen as it was.
  expect(entryShare[1]?.map((share) => Math.round(1000 * share))).toEqual([483, 418, 99]);
  expect(entryShare[0]?.every((share) => Math.abs(share - 1 / 3) < 0.002)).toBe(true);
  expect(entryWeights[1]?.every(([, ...cellular]) => sum(cellular) === 0)).toBe(true);
});

test("access servers can be set for each region, and are placed there", () => {
  const { clusters } = makeSitePlan(smallNight("access.servers={sz: 40, sh: 10}"));
  const sizes = (region: number) =>
    clusters.filter((cluster) => cluster.region === region).map(({ servers }) => servers);
  expect([sum(sizes(0)), sum(sizes(1))]).toEqual([40, 10]);
  for (const own of [sizes(0), sizes(1)]) expect(Math.max(...own) - Math.min(...own)).toBeLessThanOrEqual(1);
  // As the plain number deals them.
  expect(makeSitePlan(smallNight("access.servers={sz: 319, sh: 319}"))).toEqual(
    makeSitePlan(smallNight("access.servers=638")),
  );
});
