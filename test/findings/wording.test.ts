import { expect, test } from "vitest";
import { markdownDocument } from "../../src/analysis/check/output/markdown-document.ts";
import { formOf } from "../../src/findings/form/form.ts";
import { NOTE_LEVELS } from "../../src/findings/form/note-codes.ts";
import { findingRecords } from "../../src/findings/form/records.ts";
import { formDocument } from "../../src/findings/form/tables.ts";
import { EVENT_LABELS } from "../../src/findings/form/timeline.ts";
import { titleOf } from "../../src/findings/form/title.ts";
import { opening, summary } from "../../src/findings/summary.ts";
import { explanationMarkup } from "../../src/report/form-markup.ts";
import type { Result } from "../../src/result/result.ts";
import { plainText } from "../../src/result/text/message.ts";
import { textOf } from "../manual/pages.ts";
import { STORED, stored } from "./stored.ts";

const MEDIA: Readonly<Record<string, (result: Result) => string>> = {
  terminal: (result) => summary(result, { colour: false }),
  page: (result) => explanationMarkup(formOf(result)).text,
  markdown: (result) => markdownDocument(formDocument(result)),
  findings: (result) =>
    findingRecords(result)
      .map(({ text }) => `${text}\n`)
      .join(""),
};

// After a change of words, renew the files with `npm run unit -- test/findings/wording -u`, and read the difference.
test.each(STORED)("The title and the summary of %s have the words of their file.", async (name) => {
  const result = stored(name);
  await expect(`${plainText(titleOf(result))}\n\n${MEDIA.terminal?.(result)}`).toMatchFileSnapshot(
    `stored/${name}.txt`,
  );
});

test.each(["markdown", "findings"])("The shop as %s has the words of its file.", async (medium) => {
  await expect(MEDIA[medium]?.(stored("shop"))).toMatchFileSnapshot(`stored/shop.${medium}.txt`);
});

test.each(Object.entries(MEDIA))("An interrupted answer is marked in the %s.", (_, draw) => {
  const shop = stored("shop");
  expect(draw(shop)).not.toContain("INCOMPLETE");
  expect(draw({ ...shop, search: { ...shop.search, isInterrupted: true } })).toContain("INCOMPLETE");
});

test("The opening does not change with the search for causes and fixes.", () => {
  const shop = stored("shop");
  const { reruns, cures, search, ...run } = shop;
  expect(opening(run, false)).toBe(opening(shop, false));
});

test("The page on troubleshooting has a paragraph on each code of a warning or note.", () => {
  const paragraphs = textOf("docs/how-to/troubleshooting.md").matchAll(/^`(warning|note)\[(.+?)\]`: /gm);
  expect(Object.fromEntries([...paragraphs].map(([, level, code]) => [code, level]))).toEqual(NOTE_LEVELS);
});

test("The reference of outputs names each entry of the timeline.", () => {
  const page = textOf("docs/reference/outputs.md");
  expect(Object.values(EVENT_LABELS).filter((label) => !page.includes(`\`${label}\``))).toEqual([]);
});
