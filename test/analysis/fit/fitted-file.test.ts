import { expect, test } from "vitest";
import { parse } from "yaml";
import { guessesIn, withFitted } from "../../../src/analysis/fit/fitted-file.ts";
import type { RequestTime } from "../../../src/analysis/fit/times.ts";

const time = (...path: (string | number)[]): RequestTime => ({ path, kind: "wait", owner: "db" });
const LIST = time("db", "list", 0, "wait");
const BUY = time("db", "buy", 0, "wait");
const FITTED = { lognormal: { median: "90ms", p99: "181ms" } };
const SOURCE = "shop.csv, Friday";

/** Text in which both times are fitted. */
const fitted = (text: string, ...times: RequestTime[]) =>
  withFitted(
    text,
    { distributions: new Map(times.map((time) => [time, { median: 90, sigma: 0.3 }])), ranges: new Map() },
    SOURCE,
  );

const LAW = "{lognormal: {median: 90ms, p99: 181ms}}";
const files: [string, string, string][] = [
  [
    "block style, with comments and odd order",
    "# our shop\ndb:\n  buy:   # rare\n    - wait: 40ms   # a guess\n  list:\n    - wait: 30ms\n\n    - call: x\n",
    `# our shop\ndb:\n  buy:   # rare\n    - wait: ${LAW} # a guess; fitted to ${SOURCE}\n  list:\n    - wait: ${LAW}  # fitted to ${SOURCE}\n\n    - call: x\n`,
  ],
  [
    "flow style on one line, with a sign that begins no comment",
    `db: {list: [wait: 30ms], buy: [wait: "40ms", call: "a #1"]}\n`,
    `db: {list: [wait: ${LAW}], buy: [wait: ${LAW}, call: "a #1"]}  # fitted to ${SOURCE}\n`,
  ],
  [
    "flow style over lines",
    "db: {list: [wait: 30ms,\n  call: x], buy: [wait: 40ms]}",
    `db: {list: [wait: ${LAW},  # fitted to ${SOURCE}\n  call: x], buy: [wait: ${LAW}]}  # fitted to ${SOURCE}`,
  ],
  [
    "lines that end as on Windows",
    "db:\r\n  list: [wait: 30ms]  # x\r\n  buy: [wait: 40ms]\r\n",
    `db:\r\n  list: [wait: ${LAW}]  # x; fitted to ${SOURCE}\r\n  buy: [wait: ${LAW}]  # fitted to ${SOURCE}\r\n`,
  ],
  [
    "an anchor that nobody uses",
    "db:\n  list: &l\n    - wait: &w 30ms\n  buy: [wait: 40ms]\n",
    `db:\n  list: &l\n    - wait: &w ${LAW}  # fitted to ${SOURCE}\n  buy: [wait: ${LAW}]  # fitted to ${SOURCE}\n`,
  ],
];
test.each(files)("Fitted times change nothing else in a file of %s.", (_, before, after) => {
  expect(fitted(before, LIST, BUY)).toBe(after);
  const { db } = parse(after);
  expect([db.list[0].wait, db.buy[0].wait]).toEqual([FITTED, FITTED]);
  // The next time replaces the source.
  expect(fitted(after, LIST, BUY)).toBe(after);
});

test("A wait that the file lacks is added behind the work that it belongs to, in the style of the file.", () => {
  const added: RequestTime = { ...time("db", "list"), isAdded: true };
  const block = "db:\r\n  list:\r\n    - logic: 5ms # a\r\n  buy: []\r\n";
  expect(fitted(block, added)).toBe(
    `db:\r\n  list:\r\n    - logic: 5ms # a\r\n    - wait: ${LAW}  # fitted to ${SOURCE}\r\n  buy: []\r\n`,
  );
  expect(fitted("db: {list: [logic: 5ms]}", added)).toBe(
    `db: {list: [logic: 5ms, wait: ${LAW}]}  # fitted to ${SOURCE}`,
  );
});

test("The range of each kind of work is written behind the work of its service, and replaced the next time.", () => {
  const withRange = (text: string, browse: number) => {
    const range = [
      new Map([
        ["shop/browse", browse],
        ["shop/buy", 2],
      ]),
      new Map([
        ["shop/browse", 1],
        ["shop/buy", 60.04],
      ]),
    ];
    return withFitted(text, { distributions: new Map(), ranges: new Map([["shop", range]]) }, SOURCE);
  };
  const range = (browse: number) => `workRange: [{browse: ${browse}ms, buy: 2ms}, {browse: 1ms, buy: 60ms}]`;
  const block =
    "services:\n  shop:\n    does:\n      browse: [logic: 1ms]\n      buy: [logic: 1ms] # a\n  db: {}\n";
  const after = block.replace("# a\n", `# a\n    ${range(4)}  # fitted to ${SOURCE}\n`);
  expect(withRange(block, 4)).toBe(after);
  expect(withRange(after, 5)).toBe(after.replace(range(4), range(5)));
  expect(withRange("services: {shop: {cores: 1}}", 4)).toBe(
    `services: {shop: {cores: 1, ${range(4)}}}  # fitted to ${SOURCE}`,
  );
});

test("Single numbers and fitted times count as guesses, but distributions and times shared by an alias count as known.", () => {
  const isGuess = (text: string, requestTime = LIST) => guessesIn(text).isUnknown(requestTime);
  expect(isGuess("db: {list: [wait: 30ms]}")).toBe(true);
  expect(isGuess(`db: {list: [wait: ${LAW}]}`)).toBe(false);
  expect(isGuess(fitted("db: {list: [wait: 30ms]}", LIST))).toBe(true);
  for (const shared of ["list: [wait: &t 30ms], buy: [wait: *t]", "list: &t [wait: 30ms], buy: *t"])
    expect([isGuess(`db: {${shared}}`), isGuess(`db: {${shared}}`, BUY)]).toEqual([false, false]);
});

test("a line break in the name of the measurements stays within the comment", () => {
  const source = "shop.csv\nversion: 9; x";
  const distributions = new Map([[LIST, { median: 90, sigma: 0.3 }]]);
  const text = withFitted("db:\n  list: [wait: 30ms]\n", { distributions, ranges: new Map() }, source);
  expect(text).toBe(`db:\n  list: [wait: ${LAW}]  # fitted to shop.csv version: 9, x\n`);
});
