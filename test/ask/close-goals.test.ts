import { expect, test } from "vitest";
import { matching, sentencesOf } from "../result/findings/claims-of.ts";
import { questioned } from "./every-question.ts";
import { answerTo, steady } from "./some-minutes.ts";

/** Servers that are 78 % busy. The p99 of a run is between 0.5 s and 1 s, by chance. */
const busy = (limit: string) => `client: {retries: 0}
traffic: {get: ${steady(60)}}
requests: {get: {does: [call: web]}}
services: {web: {servers: 2, cores: 1, threads: 20, does: [logic: {exponential: 26ms}]}}
budgets: [{id: fast, figure: latency, step: get, max: ${limit}}]`;

const MOSTLY_MISSED = /^The scenario misses the goal “fast” in 1\d of 20 runs\. This answer is about /;

test("Three lucky seeds do not hide a goal that most runs miss, and a busy service is its cause.", async () => {
  const [first, second] = await answerTo("why", busy("640ms"));
  expect(first).toMatch(MOSTLY_MISSED);
  expect(second).toMatch(/^Cause: too few servers of web\. /);
}, 120_000);

test("A goal that three seeds meet by far, and other seeds miss, gets a fix.", async () => {
  const [first, second] = await answerTo("cure", busy("740ms"));
  expect(first).toMatch(/^The scenario misses the goal “fast” in \d of 20 runs\. /);
  expect(second).toMatch(/^What would help: 3 servers of web instead of 2\. /);
}, 120_000);

test("A run that is close to a limit says how other seeds fare.", async () => {
  expect(await sentencesOf(busy("640ms"), "to: 3min")).toContainEqual(
    matching(/^This run was lucky: the scenario misses the goal “fast” in 1\d of 20 runs\. /),
  );
}, 120_000);

test.each(["room", "settings"] as const)(
  "The answer to %s begins by saying that the run was lucky.",
  async (question) => {
    const { ask, refuted } = questioned(
      `version: 1\nname: small\ndefaults: neutral\nrun: {from: 2026-05-04 10:00, to: 3min}\n${busy("640ms")}`,
    );
    const answer = await ask(question);
    expect(answer).toMatchObject({ tone: "warn", headline: matching(/^This run was lucky: /) });
    expect(await refuted(answer)).toEqual([]);
  },
  120_000,
);

/** Without a queue, the figure hardly varies, so that no run misses the limit clearly. */
const steadyWork = (limit: string) => `traffic: {get: ${steady(20)}}
requests: {get: {does: [call: web]}}
services: {web: {threads: 200, does: [wait: {exponential: 100ms}]}}
budgets: [{id: fast, figure: latency, step: get, clock: service, max: ${limit}}]`;

test.each([
  ["490ms", /^The scenario narrowly misses the goal “fast” in [1-3] of 20 runs\.$/],
  ["465ms", /^The scenario misses the goal “fast” in \d+ of 20 runs\. This answer is about /],
  ["2s", /^No goal was missed in any run\.$/],
])(
  "Narrow misses of a limit of %s are counted.",
  async (limit, words) => {
    const [first] = await answerTo("why", steadyWork(limit));
    expect(first).toMatch(words);
  },
  120_000,
);
