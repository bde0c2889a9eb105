import type { Scenario } from "../../scenario/scenario.ts";
import type { Description } from "../changes/change.ts";
import type { Range } from "./good-range.ts";
import { conditionOf } from "./sizing.ts";

/** Files have "2s" where sentences have "2 s". */
const spaced = (text: string): string => text.replace(/(?<=(?:^| )[\d.]+)(?=(?:ms|s|min|h)\b)/g, " ");

/** The value that was tried, in words: "a queue of 110 calls at each server of web instead of 20" */
export function betterValueText({ dial: { path, text }, better }: Range): string {
  const tried = better?.text ?? text;
  const [what = `${path} of ${tried}`] = WORDS.flatMap(([key, words]) => {
    const found = key.exec(path);
    return found === null ? [] : [words(tried, found[1] ?? "", found[2] ?? "")];
  });
  return spaced(`${what} instead of ${text}`);
}

/** The better value of a setting as a cure describes it. */
export function tunedChange(scenario: Scenario, range: Range): Description {
  const { path } = range.dial;
  const condition =
    (range.better?.factor ?? 1) > 1
      ? conditionOf(scenario, { key: path, name: path.split(".")[1] ?? "" })
      : undefined;
  return { what: tunedText(range), ...(condition && { condition }) };
}

/** The value that was tried, and the values that meet its goals. A range with an open end is left out, because extreme values have other drawbacks. */
function tunedText(range: Range): string {
  const { from, to } = range;
  if (range.isSwitchedOff)
    return `${betterValueText(range)} (it then never opens in this run, as if there were none)`;
  const isRange = from !== undefined && to !== undefined && from.text !== to.text;
  return `${betterValueText(range)}${isRange ? ` (${spaced(amountText(range))} also worked)` : ""}`;
}

const retriesText = (amount: string): string =>
  amount === "0" ? "no retries" : amount === "1" ? "1 retry" : `${amount} retries`;

const WORDS: readonly (readonly [RegExp, (amount: string, name: string, to: string) => string])[] = [
  [
    /^(?:services|databases)\.([^.]+)\.queue$/,
    (amount, name) => `a queue of ${amount} ${amount === "1" ? "call" : "calls"} at each server of ${name}`,
  ],
  [/^services\.([^.]+)\.threads$/, (amount, name) => `${amount} threads in each server of ${name}`],
  [
    /^services\.([^.]+)\.calls\.([^.]+)\.timeout$/,
    (amount, name, to) => `a timeout of ${amount} for calls from ${name} to ${to}`,
  ],
  [
    /^services\.([^.]+)\.calls\.([^.]+)\.connectTimeout$/,
    (amount, name, to) => `a connect timeout of ${amount} for calls from ${name} to ${to}`,
  ],
  [
    /^services\.([^.]+)\.calls\.([^.]+)\.retries$/,
    (amount, name, to) => `${retriesText(amount)} of calls from ${name} to ${to}`,
  ],
  [
    /^services\.([^.]+)\.calls\.([^.]+)\.pool$/,
    (amount, name, to) => `a pool of ${amount} for calls from ${name} to ${to}`,
  ],
  [
    /^services\.([^.]+)\.calls\.([^.]+)\.poolTimeout$/,
    (amount, name, to) => `a wait of up to ${amount} for a connection from ${name} to ${to}`,
  ],
  [
    /^services\.([^.]+)\.calls\.([^.]+)\.breaker\.open$/,
    (amount, name, to) => `a circuit breaker from ${name} to ${to} that stays open for ${amount}`,
  ],
  [
    /^services\.([^.]+)\.calls\.([^.]+)\.breaker\.window$/,
    (amount, name, to) => `a circuit breaker from ${name} to ${to} that counts errors over ${amount}`,
  ],
  [
    /^services\.([^.]+)\.calls\.([^.]+)\.breaker\.minCalls$/,
    (amount, name, to) =>
      `a circuit breaker from ${name} to ${to} that stays closed unless its window has ${amount} calls`,
  ],
  [
    /^services\.([^.]+)\.calls\.([^.]+)\.breaker\.failures$/,
    (amount, name, to) => `a circuit breaker from ${name} to ${to} that opens at an error rate of ${amount}`,
  ],
  [
    /^services\.([^.]+)\.calls\.([^.]+)\.retryPause$/,
    (amount, name, to) => `a pause of ${amount} before retries from ${name} to ${to}`,
  ],
  [
    /^queues\.([^.]+)\.retries$/,
    (amount, name) => `${retriesText(amount)} of each message in the queue ${name}`,
  ],
  [
    /^queues\.([^.]+)\.retryPause$/,
    (amount, name) => `a pause of ${amount} before retries in the queue ${name}`,
  ],
  [/^requests\.([^.]+)\.timeout$/, (amount, name) => `a timeout of ${amount} for ${name} requests`],
  [/^requests\.([^.]+)\.retries$/, (amount, name) => `${retriesText(amount)} of ${name} requests`],
  [/^partners\.([^.]+)\.timeout$/, (amount, name) => `a timeout of ${amount} for calls to ${name}`],
  [/^partners\.([^.]+)\.connections$/, (amount, name) => `${amount} connections to ${name}`],
  [
    /^(?:services|databases)\.([^.]+)\.maxConnections$/,
    (amount, name) => `a limit of ${amount} connections at ${name}`,
  ],
  [
    /^queues\.([^.]+)\.visibilityTimeout$/,
    (amount, name) => `a visibility timeout of ${amount} for the queue ${name}`,
  ],
  [/^network\.callTimeout$/, (amount) => `a timeout of ${amount} for calls to databases`],
  [/^client\.retryPause$/, (amount) => `a pause of ${amount} before clients retry`],
  [/^client\.retries$/, (amount) => `${retriesText(amount)} by clients`],
  [/^client\.timeout\.(\w+)$/, (amount, name) => `a timeout of ${amount} for clients on ${name}`],
];

/** "at most 3.5s", "57 or more", "1.9s to 3.5s" */
export function amountText({ from, to }: Range): string {
  if (from === undefined) return to?.text === "0" ? "0" : `at most ${to?.text}`;
  if (from.text === to?.text) return from.text;
  return to === undefined ? `${from.text} or more` : `${from.text} to ${to.text}`;
}

export const rangesData = (ranges: readonly Range[]) =>
  ranges.map(({ dial, from, to, isGood }) => ({
    key: dial.path,
    meaning: dial.meaning,
    now: dial.text,
    from: from?.text ?? null,
    to: to?.text ?? null,
    isGood,
  }));
