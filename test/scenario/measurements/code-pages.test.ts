import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import iconv from "iconv-lite";
import { afterEach, beforeEach, expect, test } from "vitest";
import { loadScenario } from "../../../src/scenario/load.ts";
import { formatProblem } from "../../../src/scenario/problem.ts";
import type { Scenario } from "../../../src/scenario/scenario.ts";
import { tableOf, withData } from "./data-files.ts";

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

/** A JMeter file with a request of each label. */
const results = (page: string, ...labels: string[]) =>
  iconv.encode(
    tableOf(
      "timeStamp,elapsed,label,success",
      labels.length,
      (i) => `${1789207200000 + 500 * i},20,${labels[i]},true`,
    ),
    page,
  );
const timed = (page: string, header: string, ...rows: string[]) =>
  iconv.encode(
    `${header}\n${["10:00:00", "10:00:30"].flatMap((time) => rows.map((row) => `${time},${row}\n`)).join("")}`,
    page,
  );

test.for<[string, string, (page: string) => Buffer, Record<string, string>, number[]]>([
  ["the only request type", "gbk", (page) => results(page, "首页", "首页", "下单"), { 下单: "" }, [1]],
  [
    "one of two request types",
    "cp1252",
    (page) => results(page, "Übersicht", "Kasse", "Bild"),
    { übersicht: "", kasse: "" },
    [1, 1],
  ],
  ["the rest of a word", "cp1252", (page) => results(page, "Kontoübersicht", "Konto"), { konto: "" }, [1]],
  ["a unit", "gbk", (page) => timed(page, "时间,请求数(次/分钟)", "60"), { get: "" }, [60]],
  [
    "two places",
    "gbk",
    (page) => timed(page, "time,place,requests", "北京,60", "广州,6"),
    { get: "unit: each" },
    [132],
  ],
  [
    "a row of totals",
    "gbk",
    (page) => timed(page, "time,place,requests", "a,60", "b,6", "合计,66"),
    { get: "unit: each" },
    [132],
  ],
  [
    "a row of totals without a page",
    "gbk",
    (page) => timed(page, "time,place,page,requests", "eu,a,60", "eu,b,6", "合计,,66"),
    { get: "unit: each" },
    [132],
  ],
  [
    "a column",
    "cp1252",
    (page) => timed(page, "time,Übersicht,requests", "6,60"),
    { übersicht: "unit: each" },
    [12],
  ],
])("A name is refused without its encoding if it may be %s", ([_, page, bytesIn, types, requests]) => {
  expect(() => withData(bytesIn(page), { types })).toThrow(/^data:\d+:\d+: .*encoding: /);
  const stated = Object.fromEntries(
    Object.entries(types).map(([name, keys]) => [name, `encoding: ${page}, ${keys}`]),
  );
  expect(withData(bytesIn(page), { types: stated }).requests).toEqual(requests);
  expect(withData(bytesIn("utf-8"), { types }).requests).toEqual(requests);
});

test("Invalid bytes in the labels of a load test do no harm if no name depends on them", () => {
  const bytes = results("gbk", "get", "首页", "put");
  expect(withData(bytes)).toMatchObject({ requests: [1], doubts: 0 });
  expect(withData(bytes, { types: { 下单: "rows: put" } })).toMatchObject({ requests: [1], doubts: 0 });
});

test.for([
  ["time,page,requests,comment", "Home,60,", "Cart,6,geprüft"],
  ["time,comment,page,requests", "schön,Home,60", "geprüft,Cart,6"],
  ["time,page,requests,comment", "Home,60,2 Läufe", "Cart,6,"],
])("Invalid bytes in a comment do no harm: %j", ([header = "", ...rows]) => {
  const bytes = timed("cp1252", header, ...rows);
  const read = (name: string) => withData(bytes, { types: { [name]: "column: requests, unit: each" } });
  expect(read("get")).toMatchObject({ requests: [132], doubts: 0 });
  expect(read("cart")).toMatchObject({ requests: [12], doubts: 0 });
});

test("A label is also refused in a later part of a file, and beside rows that match", () => {
  const joined = Buffer.concat([results("utf-8", ...Array<string>(80).fill("下单")), results("gbk", "下单")]);
  for (const types of [{ 下单: "" }, { get: "rows: 下单" }])
    expect(() => withData(joined, { types })).toThrow(/^data:83:.*encoding: /);
  expect(() => withData(joined, { types: { 下单: "" }, partBytes: 300 })).toThrow(/^data:83:.*encoding: /);
});

test("A distribution is not read from another column because a unit has invalid bytes", () => {
  const bytes = iconv.encode("Dauer [µs],Pause [ms]\n500,20\n700,30\n", "cp1252");
  expect(() => withData(bytes, { wait: "" })).toThrow(/encoding: /);
  expect(() => withData(bytes, { wait: "column: Pause" })).not.toThrow();
});

test.for(["utf-8", "utf-16le", "utf-16be"])("The byte-order mark of %s wins over `encoding`", (page) => {
  const bytes = Buffer.concat([iconv.encode("\ufeff", page), table("Übersicht", page)]);
  expect(measured(bytes, "column: Übersicht, encoding: windows-1252")).toEqual([150, 160]);
});
