import { describe, expect, test } from "vitest";
import type { Result } from "../../../src/result/result.ts";
import { expectLawful } from "./expect-lawful.ts";
import { runWorld, smallNight } from "./small-night.ts";

const night = (...faults: string[]) =>
  runWorld(smallNight("sets.health.minCalls=5", "queues.allowedLag=5s", `faults=[${faults.join(", ")}]`), {
    warmUpMs: 0,
  });
const WHEN = 'at: "20:00:40", for: 30s';

const over = ({ series }: Result, family: string, part: string, metric: string): number[] =>
  (series.parts[family]?.[part]?.[metric] ?? []).map(Number);
/** Windows of ten seconds that lie within the fault. */
const during = (values: number[]): number[] => values.slice(4, 7);
const eventsOf = ({ timeline }: Result, kind: string) => timeline.filter((event) => event.kind === kind);

describe("two regions that work but cannot reach each other", () => {
  const apart = night(`{kind: partitionRegions, between: [sz, sh], ${WHEN}}`);

  test("have the same result as a cut of every line between them", () => {
    const lines = ["sz-sh-main", "sz-sh-backup"].map((line) => `{kind: cutLine, line: ${line}, ${WHEN}}`);
    const cut = night(...lines);
    expect(apart.result.totals).toEqual(cut.result.totals);
    expect(apart.result.network).toEqual(cut.result.network);
    expect(eventsOf(apart.result, "fault").map(({ part, text }) => [part, text])).toEqual([
      ["sz-sh", "regions partitioned"],
    ]);
    expect(eventsOf(cut.result, "fault").length).toBe(2);
    expectLawful(apart.world, apart.result);
  });

  test("notice that no line is left, and create new orders as before", () => {
    const [incident] = apart.result.incidents ?? [];
    // Four hellos of a second each, then no line is in use.
    expect(incident?.foundAfterMs).toBeGreaterThan(3000);
    expect(incident?.foundAfterMs).toBeLessThanOrEqual(4040);
    expect(
      apart.result.network?.routes.every(({ switches }) => switches.some(({ to }) => to === "no line")),
    ).toBe(true);
    expect(apart.result.totals.send.failed).toEqual({});
    expect(incident?.blast?.inside.availability).toBeLessThan(0.05);
    expect(incident?.blast?.outside.availability).toBe(1);
    // Silence from behind a line says nothing about a set.
    expect(eventsOf(apart.result, "mask")).toEqual([]);
  });

  test("can be disconnected in one direction, whichever region is named first", () => {
    const to = night(`{kind: partitionRegions, between: [sz, sh], direction: forward, ${WHEN}}`);
    const from = night(`{kind: partitionRegions, between: [sh, sz], direction: backward, ${WHEN}}`);
    expect(to?.result.network).toEqual(from?.result.network);
    const lost = (way: string) =>
      to?.result.network?.lines.find(({ id }) => id === `sz-sh-main:${way}`)?.lost;
    expect(lost("sz>sh")?.cut).toBeGreaterThan(100);
    expect(lost("sh>sz")).toMatchObject({ cut: 0, inFlight: 0 });
  });
});

describe("a campus that works but is cut off", () => {
  const cut = (more = "") => night(`{kind: cutOffCampus, idc: sz-2, ${WHEN}${more}}`);
  const both = cut();
  const names = both.world.idcs.flatMap(({ idc, cells }) =>
    idc.id === "sz-2" ? cells.map(({ parts }) => parts.name) : [],
  );
  const created = ({ result }: typeof both) =>
    names.reduce(
      (sum, name) => sum + during(over(result, "sets", name, "createsRps")).reduce((a, b) => a + b),
      0,
    );

  test("is masked by its own region, as if it were down", () => {
    expect(names.length).toBe(2);
    expect(new Set(eventsOf(both.result, "mask").map(({ part }) => part))).toEqual(new Set(names));
    expect(both.result.incidents?.[0]?.foundAfterMs).toBeLessThan(15_000);
    expect(both.result.network?.campuses?.map(({ id }) => id)).toEqual(["sz-2"]);
    expect(both.result.incidents?.[0]?.blast?.inside.availability).toBeLessThan(0.6);
    expect(both.result.incidents?.[0]?.blast?.outside.availability).toBeGreaterThan(0.999);
    expect(created(both)).toBe(0);
    expectLawful(both.world, both.result);
  });

  test("finishes the credits that it has already taken, all of them in time", () => {
    const { money } = both.result;
    expect([money.lateCredits, money.missingCredits, money.rightAgainAtMs]).toEqual([0, 0, 0]);
  });

  test("executes requests whose callers get no answer if only answers are lost", () => {
    const deaf = cut(", direction: in");
    const mute = cut(", direction: out");
    expect(created(deaf)).toBe(0);
    expect(created(mute)).toBeGreaterThan(0);
    const lost = ({ result }: typeof both) => result.network?.campuses?.[0]?.lost;
    expect([lost(deaf)?.answers, lost(mute)?.calls]).toEqual([0, 0]);
    for (const single of [deaf, mute]) expectLawful(single.world, single.result);
  });

  test("still answers the access servers of other regions if only its own region is cut off", () => {
    const far = cut(", regions: [sh]");
    expect(eventsOf(far.result, "mask")).toEqual([]);
    expect(far.result.totals.send.failed).toEqual({});
    expect(created(far)).toBeGreaterThan(0);
    expect(far.result.incidents?.[0]?.blast?.inside.availability).toBeLessThan(0.05);
    expect(far.result.incidents?.[0]?.blast?.outside.availability).toBe(1);
  });
});
