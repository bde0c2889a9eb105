import { expect, test } from "vitest";
import { decodeResult } from "../../../src/result/decode.ts";
import { comparable } from "../../../src/result/diff/comparable.ts";
import { diffResults } from "../../../src/result/diff/diff-results.ts";
import type { Result } from "../../../src/result/result.ts";
import { sampleResult } from "../sample-result.ts";

const FAULT = { atMs: 1000, untilMs: 2000, kind: "fault", part: "main", text: "line cut" } as const;
const TODAY: Result = { ...sampleResult(), timeline: [FAULT], reruns: undefined, cures: undefined };
const OLD = { ...TODAY, version: 1 };

function diffOf(a: object, b: object) {
  const read = (document: object) => {
    const text = JSON.stringify(document);
    return { stored: JSON.parse(text), result: decodeResult(text) };
  };
  return diffResults(...comparable(read(a), read(b)));
}

test("A member that the conversion adds is no difference, on either side.", () => {
  expect([diffOf(OLD, TODAY).equal, diffOf(TODAY, OLD).equal]).toEqual([true, true]);
});

test("A converted value is no difference if the newer result has it.", () => {
  expect(diffOf(OLD, { ...TODAY, timeline: [{ what: FAULT.text, ...FAULT }] }).equal).toBe(true);
});

test("A real difference has the values of the files.", () => {
  const diff = diffOf(OLD, { ...TODAY, timeline: [{ ...FAULT, untilMs: 3000 }] });
  expect(diff).toMatchObject({ differing: 1, first: { path: "timeline[0]", fromMs: 2000 } });
  expect(JSON.parse(diff.first?.a ?? "")).toEqual(FAULT);
});

test("Two old results differ in a member that the conversion moves.", () => {
  expect(diffOf({ ...OLD, runsWithoutCure: 3 }, { ...OLD, runsWithoutCure: 4 }).differing).toBe(1);
});
