import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { PAGES, textOf } from "../manual/pages.ts";
import { ROOT, sources } from "./sources.ts";
import { literalsOf, type Text } from "./texts.ts";

/** Words that the glossary replaces: by budget, data centre, degradation rule, impact, client, spike and refused. */
const REPLACED =
  /\b(?:goals?|campus(?:es)?|rungs?|harm(?:s|ed|less|ful)?|handsets?|rush(?:es)?|busy pages?)\b/i;

/** Released keys and names keep these words. */
const CODE_AND_NAMES = [
  /`[^`]*`/g,
  /“[^”]*”/g,
  // Attributes of HTML that are not read out
  /\b(?:class|id|href|for|data-[\w-]+)="[^"]*"/g,
  // A path of keys, a file, an id or a selector
  /[\w…*\]]*[./#_=-][\w…*][\w…*./=-]*/g,
  // A key of YAML with the start of its value
  /\b(?:campus(?:es)?|rungs?): (?=[[{…])|(?<=[{,] ?)\w+: /g,
];

/** A value of `failures.accept[].as`, and a column of `failures.csv`. */
const RELEASED = ["no harm", "goals missed"];

/** The file that reads the texts of older versions. */
const WITH_OLDER_TEXTS = /\/migration\/budgets\.ts$/;

const hasReplacedWord = (text: string): boolean =>
  REPLACED.test(CODE_AND_NAMES.reduce((rest, code) => rest.replace(code, "X"), text));

/** A single word in lower case is a key or a kind. */
const isForUsers = (literal: string): boolean => !/^[a-z]\S*$/.test(literal) && !RELEASED.includes(literal);

const offending = (texts: readonly Text[]): string[] =>
  texts.flatMap(({ place, text }) => (hasReplacedWord(text) ? `${place}: ${text}` : []));

const tracked = (...patterns: string[]): Text[] =>
  execFileSync("git", ["ls-files", ...patterns], { cwd: ROOT, encoding: "utf8" })
    .trim()
    .split("\n")
    .map((place) => ({ place, text: readFileSync(join(ROOT, place), "utf8") }));

const matches = (pattern: RegExp) => (file: Text) =>
  [...file.text.matchAll(pattern)].map(([, text = ""]) => ({ place: file.place, text }));

test.each(["2 goals missed", "Harm", "RUSH", "in campus b", "a busy page", "<b>The rung</b>", "a goal."])(
  "a replaced word is found in: %s",
  (text) => expect(hasReplacedWord(text)).toBe(true),
);

test.each([
  "the data centres (`campuses`)",
  "--set ladder.access.rungs=[]",
  "the fault “lunch rush”",
  '<li class="goal missed">',
  "campuses: [a, b]",
])("code and names may keep a replaced word: %s", (text) => expect(hasReplacedWord(text)).toBe(false));

test("the texts of the program use no word that the glossary replaces", () => {
  const files = sources("src").filter(
    ({ path, code }) => REPLACED.test(code) && !WITH_OLDER_TEXTS.test(path),
  );
  expect(offending(files.flatMap(literalsOf).filter(({ text }) => isForUsers(text)))).toEqual([]);
});

test("the fixed texts of pages use no word that the glossary replaces", () => {
  const styles = tracked("src/*.css").flatMap(matches(/\bcontent: "(.*)"/g));
  expect(offending([...styles, ...tracked("src/*.html")])).toEqual([]);
});

test("the comments and descriptions of the examples use no word that the glossary replaces", () => {
  const examples = tracked("scenarios/*.yaml");
  const descriptions = examples.map(({ place, text }) => ({ place, text: parse(text).description ?? "" }));
  expect(offending([...examples.flatMap(matches(/(?:^| )# (.*)/gm)), ...descriptions])).toEqual([]);
});

/** The page that translates the older words. */
const WITH_OLDER_WORDS = /\/glossary\.md$/;

test.each(PAGES.filter((page) => !WITH_OLDER_WORDS.test(page)))(
  "%s uses no word that the glossary replaces",
  (page) => {
    const prose = textOf(page).replace(/^```.*?^```$/gms, (block) => block.match(/ # .*/g)?.join("\n") ?? "");
    expect(prose.split("\n").filter(hasReplacedWord)).toEqual([]);
  },
);
