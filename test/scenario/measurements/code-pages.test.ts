import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import iconv from "iconv-lite";
import { afterEach, beforeEach, expect, test } from "vitest";
import { loadScenario } from "../../../src/scenario/load.ts";
import { formatProblem } from "../../../src/scenario/problem.ts";
import type { Scenario } from "../../../src/scenario/scenario.ts";

let folder = "";
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "hongbao-pages-"));
});
afterEach(() => rmSync(folder, { recursive: true }));

type Curves = Record<string, Scenario["traffic"]["shake"]>;

/** The requests measured in a table with the column and the cells of `bytes`, or the problems with it. */
function measured(bytes: Buffer, members: string) {
  writeFileSync(join(folder, "shop.csv"), bytes);
  const text = `version: 1
name: shop
defaults: neutral
run: {from: 2026-09-12 10:00, to: 2min}
traffic: {browse: {file: ${join(folder, "shop.csv")}, unit: /s, ${members}}}
requests: {browse: {does: [logic: 1ms]}}
`;
  const loaded = loadScenario({ text, name: "shop.yaml" });
  const traffic = loaded.ok ? (loaded.scenario.traffic as unknown as Curves) : {};
  return loaded.ok
    ? traffic.browse?.measured?.map(({ rate }) => rate)
    : loaded.problems.map(formatProblem).join("\n");
}

const table = (column: string, page: string, rows = ["2026-09-12 10:00,150", "2026-09-12 10:01,160"]) =>
  iconv.encode(`time,${column},x\n${rows.map((row) => `${row},1`).join("\n")}\n`, page);

test("a number of Windows-1252 with a typographic apostrophe is read alike by each Node.js", () => {
  const before = "time;browse\n2026-09-12 10:00;1";
  const after = "250.50\n2026-09-12 10:01;900\n";
  const bytes = Buffer.concat([Buffer.from(before), Buffer.from([0x92]), Buffer.from(after)]);
  expect(measured(bytes, "column: browse, encoding: windows-1252")).toEqual([1250.5, 900]);
  expect(measured(bytes, "column: browse")).toContain("encoding: ");
});

test("bytes of a code page do no harm outside the columns that are read", () => {
  expect(measured(table("閲覧", "shift_jis"), "column: x")).toEqual([1, 1]);
});

test("rows that are not found in a code page get a message that names `encoding`", () => {
  const bytes = Buffer.from("time,name,x\n10:00,Größe,5\n10:00,b,1\n10:01,Größe,6\n10:01,b,1\n", "latin1");
  expect(measured(bytes, "rows: Größe")).toContain("encoding: ");
  expect(measured(bytes, "rows: Größe, encoding: windows-1252")).toEqual([5, 6]);
});

test("UTF-16 without a byte-order mark is read with `encoding`, which the message names", () => {
  const bytes = table("browse", "utf-16le");
  expect(measured(bytes, "column: browse")).toContain("encoding: utf-16le");
  expect(measured(bytes, "column: browse, encoding: utf-16le")).toEqual([150, 160]);
});

test.for([
  ["Просмотр", "windows-1251"],
  ["閲覧", "shift_jis"],
  ["Übersicht", "cp850"],
] as const)(
  "a column %s is found if the file's code page is set, and the message names `encoding`",
  ([column, page]) => {
    const bytes = table(column, page);
    expect(measured(bytes, `column: ${column}`)).toContain("encoding: ");
    expect(measured(bytes, `column: ${column}, encoding: ${page}`)).toEqual([150, 160]);
    expect(measured(bytes, `column: ${column}, encoding: klingon`)).toContain("expected a code page such as");
  },
);
