import { expect, test } from "vitest";
import { momentsOf } from "../../../src/findings/moments/moments.ts";
import type { Result } from "../../../src/result/result.ts";
import { plainText } from "../../../src/result/text/message.ts";
import { expectLawful } from "./expect-lawful.ts";
import { runWorld, smallNight } from "./small-night.ts";

/** Steady traffic for two minutes, so that what changes is the operator's doing. */
const STEADY = [
  "run.scale=1/200",
  'traffic.shake.background=[{from: "20:00", to: "20:02", rate: 10k/s}]',
  'traffic.shake.rounds=[{name: round, at: "20:00", frames: [{after: 0s, rate: 10k/s}, {after: 2min, rate: 10k/s}]}]',
  // Two consumers a set are fewer than it takes.
  "queues.wallet.serviceTime={constant: 50ms}",
];

function night(...actions: string[]): Result {
  const set = actions.length === 0 ? [] : [`actions=[${actions.join(", ")}]`];
  const { world, result } = runWorld(smallNight(...STEADY, ...set));
  expectLawful(world, result);
  return result;
}

const plain = night();
const busy = night(
  '{set: access.admit, to: 60%, at: "20:00:10", for: 10s}',
  '{set: population.shakeGap, to: 16s, at: "20:00:26", for: 20s}',
  '{set: packets.release.rate, to: 40/s, at: "20:01", for: 30s}',
  '{set: ladder.byHand, to: avatars, at: "20:00:30", for: 10s}',
  '{set: routes.lines, to: sz-sh-backup, at: "20:00:20", for: 30s, name: away from the main line}',
  '{set: queues.wallet.consumers, to: 2, at: "20:00:20", for: 20s}',
  '{set: sets.masked, to: set-08, at: "20:01:30", for: 20s}',
);

/** Of the seconds from `from` up to `to`. */
const sum = (values: readonly (number | null)[] = [], from = 0, to = values.length) =>
  values.slice(from, to).reduce((total: number, value) => total + (value ?? 0), 0);

test("access servers admit the share of the shakes that an operator sets, while the action lasts", () => {
  const { offered, refused } = busy.series.steps.shake;
  expect(sum(refused, 12, 20) / sum(offered, 12, 20)).toBeCloseTo(0.4, 1);
  expect(sum(refused, 0, 10) + sum(refused, 24)).toBe(0);
  expect(busy.totals.shake.refused).toEqual({ ladder: sum(refused) });
});

test("if an operator makes pauses four times as long, users shake a quarter as often after one old pause", () => {
  const ratio = (from: number, to: number) =>
    sum(busy.series.steps.shake.offered, from, to) / sum(plain.series.steps.shake.offered, from, to);
  expect(ratio(0, 30)).toBeCloseTo(1, 1);
  expect(ratio(30, 62)).toBeCloseTo(0.25, 1);
  expect(ratio(62, 120)).toBeCloseTo(1, 1);
});

test("a set that an operator masks gets no new orders until the action ends", () => {
  const creates = busy.series.parts.sets?.["set-08"]?.createsRps;
  expect(sum(creates, 0, 9)).toBeGreaterThan(0);
  expect(sum(creates, 10, 11)).toBe(0);
  expect(sum(creates, 11)).toBeGreaterThan(0);
});

test("a tenth of the packets are released while an operator sets the rate to a tenth", () => {
  const won = (run: Result) => Object.values(run.series.parts.sets ?? {}).map(({ createsRps }) => createsRps);
  const creates = (run: Result, from: number, to: number) =>
    won(run).reduce((total, values) => total + sum(values, from, to), 0);
  // Of 500 orders a second 100 are sent, the others won.
  expect(creates(busy, 6, 9) / creates(plain, 6, 9)).toBeCloseTo(140 / 500, 1);
  expect(creates(busy, 10, 12) / creates(plain, 10, 12)).toBeCloseTo(1, 1);
});

test("a rung that an operator takes stays taken for the duration of the action", () => {
  const avatars = (run: Result) => run.ladder?.find(({ gives }) => gives === "avatars");
  expect(avatars(busy)).toMatchObject({ parts: 12, taken: 12, heldMs: 12 * 10_000 });
  expect(avatars(plain)).toMatchObject({ taken: 0 });
});

test("traffic between regions goes over the line that an operator prefers, and comes back", () => {
  const switches = (busy.network?.routes ?? []).map((route) => route.switches);
  const there = { atMs: 21_000, from: "sz-sh-main", to: "sz-sh-backup" };
  const back = { atMs: 51_000, from: "sz-sh-backup", to: "sz-sh-main" };
  expect(switches).toEqual([
    [there, back],
    [there, back],
  ]);
});

test("credits are late while an operator reduces the consumers, and catch up afterwards", () => {
  expect(plain.money.rightAgainAtMs).toBe(0);
  expect(busy.money.rightAgainAtMs).toBeGreaterThan(40_000);
  expect(busy.money.rightAgainAtMs).toBeLessThan(60_000);
});

test("an action is listed in the timeline and the summary, with its duration", () => {
  const events = busy.timeline.filter(({ kind }) => kind === "action");
  expect(events.map(({ atMs, untilMs, part, text }) => [atMs, untilMs, part, text])).toEqual([
    [10_000, 20_000, "access servers", "60% of the shakes admitted"],
    [20_000, 50_000, "routes", "sz-sh-backup preferred (away from the main line)"],
    [20_000, 40_000, "wallet", "2 consumers per set"],
    [26_000, 46_000, "clients", "pause of 16s between shakes"],
    [30_000, 40_000, "degradation", "avatars turned off"],
    [60_000, 90_000, "packets", "40/s released"],
    [90_000, 110_000, "set-08", "masked by hand"],
  ]);
  const [first] = momentsOf(busy);
  expect(first?.atMs).toBe(10_000);
  expect(plainText(first?.text ?? [])).toBe("access servers: 60% of the shakes admitted for 10 s");
});

test("an action lasts until the next action on the same setting; after a temporary action, the previous value returns", () => {
  const result = night(
    '{set: access.admit, to: 80%, at: "20:00:10"}',
    '{set: access.admit, to: 20%, at: "20:00:20", for: 10s}',
    '{set: access.admit, to: 100%, at: "20:00:40"}',
  );
  const { offered, refused } = result.series.steps.shake;
  const share = (from: number, to: number) => sum(refused, from, to) / sum(offered, from, to);
  expect(
    [share(12, 20), share(22, 30), share(32, 40), share(44, 120)].map((value) => Math.round(10 * value)),
  ).toEqual([2, 8, 2, 0]);
  expect(result.timeline.filter(({ kind }) => kind === "action").map(({ untilMs }) => untilMs)).toEqual([
    40_000,
    30_000,
    null,
  ]);
});
