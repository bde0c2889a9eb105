import { expect, test } from "vitest";
import { decodeResult, ResultFormatError } from "../../src/result/decode.ts";
import { encodeResult } from "../../src/result/encode.ts";
import { sampleResult } from "./sample-result.ts";

const cases: [title: string, text: string, message: RegExp][] = [
  ["an empty text", " \n", /^is empty/],
  ["text that is no JSON", "hello", /^is not JSON/],
  ["cut JSON", encodeResult(sampleResult()).slice(0, 500), /^is not JSON( at \d+:\d+)?$/],
  ["a list", "[]", /^is not a hongbao result/],
  ["null", "null", /^is not a hongbao result/],
  ["another document", '{"format":"other"}', /^is not a hongbao result/],
];

for (const [title, text, message] of cases)
  test(`${title} is refused with a clear message`, () => {
    expect(() => decodeResult(text)).toThrow(ResultFormatError);
    expect(() => decodeResult(text)).toThrow(message);
  });

test("the error for a missing field names it, and the error for broken JSON has its place or token", () => {
  const { seed: _, ...rest } = sampleResult();
  expect(() => decodeResult(JSON.stringify(rest))).toThrow("\n  seed: expected string, but it is missing");
  expect(() => decodeResult('{"a": 1,\n "b": 2,\n}')).toThrow(/^is not JSON at 3:1$/);
  expect(() => decodeResult('{"a": NaN}')).toThrow(/^is not JSON: unexpected token 'N'/);
});

test("a result of another version names both versions and the program that wrote it", () => {
  const text = JSON.stringify({
    ...sampleResult(),
    version: 3,
    engine: { name: "hongbao", version: "9.1.0" },
  });
  expect(() => decodeResult(text)).toThrow(
    "is a result of version 3, but this hongbao reads version 2: read it with the hongbao that wrote it (9.1.0)",
  );
});

test("a broken contract names the places, the first few of many", () => {
  const text = JSON.stringify({ ...sampleResult(), seed: 7 });
  expect(() => decodeResult(text)).toThrow(/is not a valid result:\n {2}seed: /);
  const many = JSON.stringify({ format: "hongbao-result", version: 1 });
  expect(() => decodeResult(many)).toThrow(/and \d+ more$/);
});

test.each([-1, "7", null])("a count of %s in a long list is named", (broken) => {
  const result = sampleResult();
  const offered: unknown[] = result.series.steps.shake.offered;
  offered[1] = broken;
  expect(() => decodeResult(JSON.stringify(result))).toThrow("series.steps.shake.offered.1: ");
});

test("an unknown member is refused: a strict contract has no silent extras", () => {
  expect(() => decodeResult(JSON.stringify({ ...sampleResult(), extra: 1 }))).toThrow(/extra/);
});
