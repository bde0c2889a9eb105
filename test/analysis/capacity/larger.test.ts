import { expect, test } from "vitest";
import { largerFor } from "../../../src/analysis/capacity/larger.ts";
import type { SystemFindings } from "../../../src/analysis/capacity/seen.ts";
import type { SearchContext } from "../../../src/analysis/capacity/trying.ts";
import type { SystemPart } from "../../../src/result/capacity/system.ts";
import { shopTrials } from "./order/order-of.ts";

const partOf = (key: string, load: number) =>
  ({ full: { load }, size: { key, count: 100, isCounted: true, each: 10 } }) as SystemPart;
const findings: Pick<SystemFindings, "resized"> = { resized: (key, count) => [`${key}=${count}`] };
const layoutFor = (...parts: SystemPart[]) =>
  largerFor({} as SearchContext, findings as SystemFindings, [...parts, partOf("next", 2)], 1, 1, 0);

test("Two saturated components that share a size need one purchase, the larger of the two.", async () => {
  const first = partOf("sets.count", 1);
  expect(await layoutFor(first, partOf("sets.count", 1.01))).toEqual(await layoutFor(first));
  expect((await layoutFor(first, partOf("access.servers", 1.01)))?.to).toHaveLength(2);
});

/** The advice for a shop in which a size has to grow by a third. */
async function adviceFor(key: string, count: number, ...overrides: string[]) {
  const trials = shopTrials(["services.web.shards=sets", "run.to=20s", ...overrides]);
  const part = { full: { load: 1 }, size: { key, count, isCounted: true } } as SystemPart;
  const seen = { atLimit: await trials.result([]) } as SystemFindings;
  return (await largerFor({ trials } as SearchContext, seen, [part], 1, 1, 0))?.sets;
}

const SERVERS = "services.web.servers";
const regions = (east: number) =>
  `regions=[{id: east, campuses: [e], users: ${east}%}, {id: west, campuses: [w], users: ${100 - east}%}]`;

test.each([
  ["in one region", [], "8"],
  ["only in the busy region", [regions(80)], "{east: 4, west: 2}"],
  [
    "also in named data centres",
    [
      "sets.count=2",
      "regions=[{id: eu, campuses: [a, b, c, d, e], users: 100%}]",
      `${SERVERS}={a: 2, b: 2, c: 2}`,
    ],
    "{a: 3, b: 3, c: 2}",
  ],
])("Each set gets whole servers, %s.", async (_, overrides, servers) => {
  expect(await adviceFor(SERVERS, 4, "sets.count=4", `${SERVERS}=4`, ...overrides)).toEqual([
    `${SERVERS}=${servers}`,
  ]);
});

test.each([
  [[`${SERVERS}=2`], [`${SERVERS}=3`]],
  [[`${SERVERS}=6`], []],
  [[`${SERVERS}=6`, regions(50)], [`${SERVERS}={east: 4, west: 3}`]],
])("More sets get more servers only if today's do not divide among them: %j", async (overrides, servers) => {
  expect(await adviceFor("sets.count", 2, "sets.count=2", ...overrides)).toEqual([
    ...servers,
    "sets.count=3",
  ]);
});
