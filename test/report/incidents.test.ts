import { expect, test } from "vitest";
import { faults } from "../../src/report/sections/faults.ts";
import { viewOf } from "../../src/report/view.ts";
import type { Incident, Result } from "../../src/result/result.ts";
import { fixtureResult } from "./fixture.ts";

const result = fixtureResult();

/** The rows of the table, by the names of its columns. */
function rowsOf(result: Result): Record<string, string>[] {
  const [head = "", ...rows] = (faults(viewOf(result))?.text ?? "")
    .replace(/<\/table>.*/s, "")
    .split("<tr>")
    .slice(1);
  const cells = (row: string) =>
    row
      .split(/<t[hd][^>]*>/)
      .slice(1)
      .map((cell) =>
        cell
          .replace(/<[^>]+>/g, "")
          .replaceAll("\u00a0", " ")
          .trim(),
      );
  const names = cells(head);
  return rows.map((row) => Object.fromEntries(cells(row).map((cell, i) => [names[i] ?? "", cell])));
}

test("each fault has a row with the times until it was detected and avoided", () => {
  const [set, line, ...others] = rowsOf(result);
  expect(others).toEqual([]);
  expect(set).toMatchObject({
    began: "21:36:00",
    lasted: "4 min",
    "detected after": "3 s",
    "mitigated after": "4 s",
  });
  expect(line).toMatchObject({
    began: "22:01:30",
    "detected after": "1.2 s",
    "mitigated after": "never",
  });
});

test("a row says how the requests fared that a fault affected", () => {
  const [set] = rowsOf(result);
  expect(set).toMatchObject({
    "affected requests": "0.51 %",
    "their availability": "80.2 %",
  });
});

test("a fault that met no request to a set has no share of affected requests, because it may have met those of services", () => {
  const needed = (change: (blast: Incident["blast"]) => Incident["blast"]) => {
    const incidents = (result.incidents ?? []).map((incident) => ({
      ...incident,
      blast: change(incident.blast),
    }));
    return rowsOf({ ...result, incidents })[0]?.["affected requests"];
  };
  expect(needed((blast) => blast && { ...blast, share: null }) ?? "").toBe("");
  expect(needed(() => null) ?? "").toBe("");
});

test("the table has at most forty faults, and the number of all", () => {
  const [first] = result.incidents as [Incident];
  const incidents = Array.from({ length: 52 }, (_, i) => ({ ...first, atMs: first.atMs + i }));
  expect(rowsOf({ ...result, incidents })).toHaveLength(40);
  expect(faults(viewOf({ ...result, incidents }))?.text).toMatch(/40\sof\s52/);
});

test("the same fault in many parts has one row", () => {
  const [incident] = result.incidents as [Incident];
  const sets = Array.from({ length: 12 }, (_, i) => `set-${String(i + 1).padStart(2, "0")}`);
  const [row, ...others] = rowsOf({ ...result, incidents: sets.map((part) => ({ ...incident, part })) });
  expect(others).toEqual([]);
  expect(row?.fault).toContain("12 sets");
});
