import { expect, test } from "vitest";
import type { Finding } from "../../../src/answer/findings/finding.ts";
import { columnsOf } from "../../../src/answer/first/columns.ts";
import { faultGroupsOf } from "../../../src/answer/first/fault-groups.ts";
import { faultRows } from "../../../src/report/first/fault-rows.ts";
import { first } from "../../../src/report/first/first.ts";
import { viewOf } from "../../../src/report/view.ts";
import type { FaultHarm, Incident, Result } from "../../../src/result/result.ts";
import { fixtureResult } from "../fixture.ts";

const night = fixtureResult({ seconds: 2700, setCount: 4 });

/** A cut line at a minute of the night, and the number of people whom it hurt. */
function cut(
  minute: number,
  count: number,
  kind: FaultHarm["kind"] = "unanswered",
  part = `line-${minute}`,
): Incident {
  const atMs = 60_000 * minute;
  return {
    ...{ kind: "cutLine", part, text: "line cut", atMs, untilMs: atMs + 30_000 },
    ...{ foundAfterMs: null, avoidedAfterMs: null, recoveredAfterMs: null, returnedAfterMs: null },
    touched: { requests: 0, membersUnseen: 0, attemptsWithoutAccess: 0 },
    harm: { kind, count, fromMs: atMs, windowMs: 1000, counts: [count] },
    blast: null,
    survivors: null,
  };
}

/** The rows of the faults as a reader sees them. */
function rows(...incidents: Incident[]): string[] {
  const result: Result = { ...night, incidents, timeline: [] };
  const [, faults = ""] =
    /<h2>Whom it hurt<\/h2>(.*?)<div class="part">/s.exec(first(viewOf(result)).text) ?? [];
  return faults
    .split('<div class="time-row">')
    .slice(1)
    .map((row) =>
      row
        .replace(/<[^>]*>/g, " ")
        .replace(/\s+/g, " ")
        .trim(),
    );
}

test("each fault has a row that says how many people it hurt, or that no request was lost", () => {
  expect(rows(cut(5, 890_000), cut(9, 0))).toEqual([
    expect.stringMatching(/^1 .*line-5 is cut 890,000 packets not seen or not answered at this time$/),
    expect.stringMatching(/^2 .*line-9 is cut no request lost$/),
  ]);
});

test("if there are thirty faults, the six that affected most requests have a row each, and the others share one", () => {
  const many = Array.from({ length: 30 }, (_, i) => cut(i + 1, 100_000 * (i + 1)));
  const texts = rows(...many);
  expect(texts).toHaveLength(7);
  expect(texts[0]).toContain("line-25");
  expect(texts[6]).toMatch(/^24 more .* the worst fault: 2.4 million packets not seen or not answered$/);
});

test("the areas of all faults have the same scale, and an area thinner than a pixel is left out", () => {
  const result = {
    ...night,
    incidents: [cut(5, 1_000_000), cut(9, 500_000, "putOff"), cut(13, 1000)],
    timeline: [],
  };
  const page = first(viewOf(result)).text;
  const areas = [
    ...page.matchAll(/viewBox="0 0 \d+ (\d+)" preserveAspectRatio="none"><path class="(lost|late)"/g),
  ];
  expect(areas.slice(0, 2).map(([, height, look]) => [look, Number(height)])).toEqual([
    ["lost", 34],
    ["late", 17],
  ]);
});

test("a fault has no area if a run without it shows that another one did most of the harm at this time", () => {
  const lost = 0.05 * night.totals.shake.offered;
  const rerun = (without: number[], share: number) => ({
    set: without.map((place) => `faults.${place}.off=true`),
    ...{ without, k: night.scale.k, missed: [], late: {}, waited: {} },
    ...{ asked: { shake: night.totals.shake.offered }, unanswered: { shake: share * lost } },
  });
  const result = {
    ...night,
    totals: { ...night.totals, shake: { ...night.totals.shake, refused: {}, failed: { timeout: lost } } },
    incidents: [cut(5, lost, "unanswered", "a"), cut(6, lost, "unanswered", "b")],
    reruns: [rerun([], 1), rerun([0], 0.7), rerun([1], 0.3)],
    timeline: [],
  };
  const areas = (page: string) =>
    page
      .split('<div class="time-row">')
      .filter((row) => row.includes("because of it"))
      .map((row) => row.includes('<path class="lost"'));
  expect(areas(first(viewOf(result)).text)).toEqual([false, true]);
});

test("a fault that is hardly a cause is not charged with the losses at its time, nor said to have hurt nobody", () => {
  const result: Result = { ...night, incidents: [cut(5, 890_000), cut(9, 0)] };
  const harmless = { kind: "harmless", faults: [0, 1] } as unknown as Finding;
  const columns = columnsOf(result, "shake", result.clock.endedMs);
  const told = { faults: faultGroupsOf(result), findings: [harmless] };
  const text = faultRows(result, told, columns, []).text.replace(/<[^>]*>/g, " ");
  expect(text).toMatch(/line-5 is cut\s+about as many requests are lost without it/);
  expect(text).toMatch(/line-9 is cut\s+no request lost/);
});
