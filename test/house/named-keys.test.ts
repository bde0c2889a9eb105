import { expect, test } from "vitest";
import { ELEMENT, NAMED } from "../../src/scenario/reference/key-defaults.ts";
import { allKeys, LAB } from "../../src/scenario/reference/key-list.ts";
import { sources } from "./sources.ts";

const SEARCHES = [
  "ask",
  "capacity",
  "failures",
  "after-run",
  "fixes",
  "causes",
  "changes",
  "search",
  "experiment",
];

/** Code that recognises or writes overrides. A misspelt key compiles there, and switches its rule off in silence. */
const FILES = [...SEARCHES.map((folder) => `analysis/${folder}`), "findings", "result/parts"]
  .flatMap((folder) => sources(`src/${folder}`))
  // These have patterns for metrics and figures.
  .filter(({ path }) => !/ask\/alerts\/|compare\/noticed/.test(path));

/** A path for each key, and for each map and list above a key. */
const PATHS = [
  ...new Set(
    allKeys().flatMap(({ path }) => {
      const steps = path
        .filter((step) => step !== LAB && !step.includes("="))
        .map((step) => (step === NAMED || step === ELEMENT ? "0" : step));
      return steps.map((_, i) => steps.slice(0, i + 1).join("."));
    }),
  ),
];

/** For each alternative in a group of a pattern: the pattern with only this alternative in that group. */
function choicesOf(pattern: string): string[] {
  const groups = [...pattern.matchAll(/(?<=\((?:\?:)?)[^()?][^()]*(?=\))/g)];
  const choices = groups.flatMap(({ 0: group, index }) =>
    group.split("|").map((one) => pattern.slice(0, index) + one + pattern.slice(index + group.length)),
  );
  return choices.length > 0 ? choices : [pattern];
}

function fitsKey(pattern: string): boolean {
  const expression = new RegExp(pattern);
  // An override has a value, and a key for numbers by place has a further step.
  return PATHS.some((path) => ["", "=true", ".0"].some((end) => expression.test(path + end)));
}

/** The patterns in the code that fit no key, with their files. */
function unknown(literal: RegExp, patternsOf: (text: string) => string[]): string[] {
  const all = FILES.flatMap(({ path, code }) =>
    [...code.matchAll(literal)].flatMap(([, text = ""]) => patternsOf(text).map((one) => ({ path, one }))),
  );
  expect(all.length).toBeGreaterThan(50);
  return all.flatMap(({ path, one }) => (fitsKey(one) ? [] : `${path}: ${one}`));
}

test("each choice in a regular expression for paths fits a key", () => {
  expect(choicesOf(String.raw`\.(retryPause|backoff)\b`).map(fitsKey)).toEqual([true, false]);
  expect(
    unknown(/[ (![]\/([^/\s]*\\\.[^/\s]*)\//g, (text) => (/[a-z]{3}/.test(text) ? choicesOf(text) : [])),
  ).toEqual([]);
});

test("each path with a star or a name in it is a key", () => {
  const path =
    /["`]((?:services|databases|queues|partners|requests|faults)\.(?:\*|\$\{\w+\})(?:\.(?:\w+|\*|\$\{\w+\}))+)["`=]/g;
  const patternOf = (text: string) => `^${text.replaceAll(".", "\\.").replace(/\*|\$\{\w+\}/g, ".+")}$`;
  expect(unknown(path, (text) => [patternOf(text)])).toEqual([]);
});
