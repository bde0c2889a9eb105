import type { Result } from "../result.ts";
import { timeOfDay } from "./clock-text.ts";

/**
 * A number and its source: the formula that gives it from `result.json`, so that readers can check every sentence.
 * - `totals.*.failed.*` is the sum of all numbers at this path.
 * - `series.steps.shake.failed.60:120` is the sum over the windows from 60 up to, not including, 120.
 * - `max(…)` is the highest of the numbers.
 * - `count(goals.*.isKept < 1)` is how many members at the star have such a number.
 * - `slower(histograms.buy.client > 500)` is how many values of a histogram are in bins from 500 on.
 */
export interface SourcedNumber {
  readonly value: number;
  readonly from: string;
}

/** A number with its text in a sentence. */
export interface FormattedNumber extends SourcedNumber {
  readonly text: string;
}

/** A name from the scenario, which may contain digits. */
interface Name {
  readonly name: string;
}

/** Texts without digits, names and figures. */
export type Sentence = readonly (string | Name | FormattedNumber)[];

type Part = string | Name | FormattedNumber | Sentence;

/** Template tag that makes a sentence: msg`${figure} shakes failed`. */
export function msg(strings: TemplateStringsArray, ...parts: readonly Part[]): Sentence {
  return strings.flatMap((words, i) => {
    const part = parts[i];
    const content = part === undefined || part === "" ? [] : isSentence(part) ? part : [part];
    return [...(words === "" ? [] : [words]), ...content];
  });
}

const isSentence = (part: Part): part is Sentence => Array.isArray(part);

/** The sentence as plain text. */
export function plainText(sentence: Sentence): string {
  return sentence
    .map((part) => (typeof part === "string" ? part : "name" in part ? part.name : part.text))
    .join("");
}

export const capitalised = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);
export const uncapitalised = (text: string): string => text.charAt(0).toLowerCase() + text.slice(1);

/** The sentence with a capital first letter. */
export function capitaliseSentence(sentence: Sentence): Sentence {
  const [first, ...rest] = sentence;
  if (first === undefined) return sentence;
  if (typeof first === "string") return [capitalised(first), ...rest];
  const changed =
    "name" in first ? { name: capitalised(first.name) } : { ...first, text: capitalised(first.text) };
  return [changed, ...rest];
}

/** Joins sentences, by default with a semicolon. */
export function joined(all: readonly Sentence[], between = "; "): Sentence {
  return all.flatMap((sentence, i) => (i === 0 ? sentence : [between, ...sentence]));
}

/** A member's name, an index, `*` for all members, or a range of windows. */
type Key = string | number | readonly [from: number, to: number];

/**
 * The paths from a value to its numbers, or to lists of numbers. Only the names that a scenario chooses, such as those of request types and
 * components, may be any text. So a wrong name of a member does not compile.
 */
export type PathIn<T> = T extends number | boolean
  ? readonly []
  : T extends readonly (infer Item)[]
    ? (Item extends number ? readonly [] : never) | readonly [Exclude<Key, string> | "*", ...PathIn<Item>]
    : T extends object
      ? PathInMembers<T>
      : never;

type PathInMembers<T> = string extends keyof T
  ? readonly [string, ...PathIn<T[string & keyof T]>]
  : T[keyof T] extends number | null | readonly number[]
    ? readonly [keyof T | "*", ...PathIn<T[keyof T]>]
    : { [Name in keyof T]-?: readonly [Name, ...PathIn<T[Name]>] }[keyof T];

/** The resolved scenario has no type, because other versions have other keys. */
export type Path = PathIn<Omit<Result, "scenario">> | readonly ["scenario", "resolved", ...Key[]];

/** The sum of all numbers at a path of the result; missing numbers count as 0. */
export function sumAt(result: Result, ...path: Path): SourcedNumber {
  return { value: numbersAt(result, path).reduce((sum, value) => sum + value, 0), from: pathText(path) };
}

/** The largest number at a path of the result, or 0. */
export function maxAt(result: Result, ...path: Path): SourcedNumber {
  const value = numbersAt(result, path).reduce((most, candidate) => Math.max(most, candidate), 0);
  return { value, from: `max(${pathText(path)})` };
}

/** How many members at the `*` of a path have a number above or below a limit; without a limit, any value. */
export function countAt(
  result: Result,
  path: Path | readonly ["goals", "*"],
  limit?: readonly [sign: ">" | "<", than: number],
): SourcedNumber {
  const star = (path as readonly Key[]).indexOf("*");
  const [members = {}] = valuesAt(result, path.slice(0, star));
  const rest = path.slice(star + 1);
  const isCounted = (member: unknown): boolean => {
    if (limit === undefined)
      return valuesAt(member, rest)
        .flat()
        .some((value) => (value ?? null) !== null);
    const [sign, than] = limit;
    return numbersAt(member, rest).some((value) => (sign === ">" ? value > than : value < than));
  };
  const compared = limit === undefined ? "" : ` ${limit.join(" ")}`;
  return {
    value: Object.values(members ?? {}).filter(isCounted).length,
    from: `count(${pathText(path)}${compared})`,
  };
}

/** A number that is not from the result. */
export const constant = (value: number): SourcedNumber => ({ value, from: String(value) });

export const plus = (a: SourcedNumber, b: SourcedNumber): SourcedNumber => ({
  value: a.value + b.value,
  from: `(${a.from} + ${b.from})`,
});
export const minus = (a: SourcedNumber, b: SourcedNumber): SourcedNumber => ({
  value: a.value - b.value,
  from: `(${a.from} - ${b.from})`,
});
export const times = (a: SourcedNumber, b: SourcedNumber): SourcedNumber => ({
  value: a.value * b.value,
  from: `(${a.from} * ${b.from})`,
});
export const dividedBy = (a: SourcedNumber, b: SourcedNumber): SourcedNumber => ({
  value: a.value / b.value,
  from: `(${a.from} / ${b.from})`,
});

/** Adds a text to a number. */
export const withText = (number: SourcedNumber, text: (value: number) => string): FormattedNumber => ({
  ...number,
  text: text(number.value),
});

/** Shows a moment [ms since the clock's start] as a time of day. */
export const withTimeText = ({ clock }: Result, moment: SourcedNumber): FormattedNumber =>
  withText(moment, (atMs) => timeOfDay(clock.start, atMs));

function valuesAt(root: unknown, path: readonly Key[]): unknown[] {
  const [key, ...rest] = path;
  if (key === undefined) return [root];
  if (typeof root !== "object" || root === null) return [];
  if (key !== "*" && typeof key !== "object") return valuesAt(Reflect.get(root, key), rest);
  const members = key === "*" ? Object.values(root) : (root as readonly unknown[]).slice(...key);
  return rest.length === 0 ? members : members.flatMap((member) => valuesAt(member, rest));
}

function numbersAt(root: unknown, path: readonly Key[]): number[] {
  // A range may have the windows of many hours, for which `flatMap` is slow.
  const numbers: number[] = [];
  for (const value of valuesAt(root, path))
    if (typeof value === "number" || typeof value === "boolean") numbers.push(Number(value));
    else if (Array.isArray(value)) for (const item of value) if (typeof item === "number") numbers.push(item);
  return numbers;
}

/** A path as formulas show it, with names quoted if needed. */
export function pathText(path: readonly Key[]): string {
  return path
    .map((key) =>
      typeof key === "object" ? key.join(":") : /^(?:\w+|\*)$/.test(String(key)) ? key : JSON.stringify(key),
    )
    .join(".");
}
