import { expect, test } from "vitest";
import { markdownDocument } from "../../../../src/analysis/check/output/markdown-document.ts";
import { comparisonDocument, figuresTable } from "../../../../src/findings/compare/comparison-document.ts";
import { renderComparison } from "../../../../src/report/compare/compare-report.ts";
import { comparisonSchema } from "../../../../src/result/compare/comparison.ts";
import { changeText, relativeText } from "../../../../src/result/text/figure-text.ts";
import { terminalDocument } from "../../../../src/result/text/terminal-table.ts";
import { sampleCompared, sampleComparison } from "./sample-comparison.ts";

const plain = (comparison = sampleComparison()) =>
  terminalDocument(comparisonDocument(comparison), { colour: false });

test("the sample is a comparison as the schema has it", () => {
  expect(comparisonSchema.safeParse(sampleComparison()).error).toBeUndefined();
});

test("The text has the better side, both sides, the changes and the figures.", () => {
  expect(plain()).toMatchInlineSnapshot(`
    "With 500 servers, the system is worse: the p99 of shake went from 100 ms to 150 ms.
    Perhaps better: the share of grab requests that were refused went from 2 % to 1 %. More seeds would show whether that is chance.
    A: night.yaml: A night (scale 1/319, 5 seeds, starting with gala, hongbao 0.1.0)
    B: night.yaml --set access.servers=500: A night (scale 1/319, 5 seeds, starting with gala, hongbao 0.1.0)
    Options of both: --from 22:29

    Settings that differ
      setting           A    B
      access.servers  638  500

    Metrics of A and B
      result            metric                 A       B    change  relative  95 % confidence interval
      ? perhaps better  grab.refused         2 %     1 %  -1 point     -50 %                         -
      ✗ worse           shake.client.p99  100 ms  150 ms    +50 ms     +50 %          +40 ms to +60 ms
      3 metrics, of which 2 are listed. The others hardly changed, or follow from the listed metrics (--json has all).
      5 pairs of runs. Both runs of a pair had the same seed. "Better" and "worse" are significant at 95 % confidence, after a correction for testing 3 metrics at once. "Perhaps" is significant only without that correction.
    "
  `);
});

test("A budget on a standard figure is not counted as another figure.", () => {
  const figure = sampleCompared();
  const { rows, notes = [] } = figuresTable(
    sampleComparison({ figures: [figure, { ...figure, id: "quick" }] }),
  );
  expect(rows).toHaveLength(1);
  expect(notes[0]).toBe("1 metric.");
});

test("the text says that one run of each side gives no confidence interval", () => {
  const figures = [sampleCompared({ low: null, high: null, p: null, pOfAll: null, move: "not judged" })];
  const text = plain(sampleComparison({ pairs: 1, figures }));
  expect(text).toContain("none of them judged: one run of each side gives no confidence interval.");
  expect(text).toContain("a confidence interval needs several seeds");
});

test("If the sides have no figure in common, the report says that, and not that a run was interrupted.", () => {
  const text = plain(sampleComparison({ figures: [] }));
  expect(text).toContain("Nothing is compared: no metric has enough samples on both sides.");
  expect(text).not.toContain("cut short");
});

test("a scenario compared with itself is not run, and the text says so", () => {
  const text = plain(sampleComparison({ pairs: 0, changes: [], figures: [] }));
  expect(text).toContain("No setting differs.");
  expect(text).toContain(
    "No run was needed: A and B simulate the same system, so every metric is identical.",
  );
});

test("a run that was cut short is named", () => {
  const { a } = sampleComparison();
  const cut = { ...a, incomplete: ["seed gala: more than 5 events"] };
  expect(plain(sampleComparison({ a: cut, complete: false }))).toContain(
    "INCOMPLETE: seed gala: more than 5 events",
  );
});

test("a change of a share is printed in percentage points, and a large one as a factor", () => {
  expect(changeText(-0.0123, "share")).toBe("-1.23 points");
  expect(changeText(0, "ms")).toBe("0 ms");
  expect(changeText(1500, "ms")).toBe("+1.5 s");
  expect([relativeText(null), relativeText(0.1), relativeText(12.4)]).toEqual(["from 0", "+10 %", "13.4 x"]);
});

const HOSTILE = [
  "</script><img src=x onerror=alert(1)>",
  "| a | `b` [c](http://d) @e",
  "\u001b[2Jgone \u202ereversed",
  "一条线断了",
];

test.each(HOSTILE)("a name such as %j harms no output", (name) => {
  const { a } = sampleComparison();
  const hostile = sampleComparison({
    a: { ...a, name, file: name, flags: ["--set", name] },
    changes: [{ path: name, before: name, after: name }],
    leftOut: [{ id: name, text: name, why: name }],
    figures: [sampleCompared({ id: name, text: name })],
    flags: [name],
  });
  const html = renderComparison(hostile);
  expect(html).not.toContain("<img");
  expect(html).not.toContain("</script>");
  expect(html).toContain("default-src 'none'");
  const markdown = markdownDocument(comparisonDocument(hostile));
  expect(markdown).not.toMatch(/<img|<\/script|(?<!\\)\[c\]|(?<!\\)@e/);
  const borders = markdown
    .split("\n")
    .filter((line) => line.startsWith("| ✗"))
    .map((line) => line.match(/(?<!\\)\|/g)?.length);
  expect(borders).toEqual([9]);
  // biome-ignore lint/suspicious/noControlCharactersInRegex: they are what is looked for
  expect(plain(hostile)).not.toMatch(/[\u001b\u202e]/);
});

test("a long list of changes is cut", () => {
  const changes = Array.from({ length: 100 }, (_, i) => ({ path: `value.${i}`, before: "1", after: "2" }));
  expect(plain(sampleComparison({ changes }))).toContain("20 more rows are in the JSON");
});

test("the page has the changed settings and the figures", () => {
  const html = renderComparison(sampleComparison()).replaceAll("\u00a0", " ");
  for (const text of ["access.servers", "638", "500", "p99 of shake", "✗ worse", "+50"])
    expect(html).toContain(text);
});
