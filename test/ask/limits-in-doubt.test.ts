import { expect, test } from "vitest";
import { run } from "../../src/run/run.ts";
import { scenarioOf } from "../laws/small-night.ts";
import { matching } from "../result/findings/claims-of.ts";
import { answerAbout, questioned } from "./every-question.ts";

const system = (rate: number, text: string, seed = "1") => `version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 2min, scale: 1/1, seed: "${seed}"}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 2min, rate: ${rate}/s}]}}
requests: {get: {does: [call: api]}}
${text}`;

/** Once the queue of db outlasts the time-out, retries keep db down. */
const STORM = `
services:
  api: {threads: 1000, cores: 4, does: [logic: 1ms, call: db], calls: {db: {timeout: 500ms, retries: 3}}}
  db: {threads: 1, cores: 1, queue: 5000, does: [logic: {exponential: 10ms}]}
budgets: [{id: up, figure: availability, min: 90%}]`;
const IN_DOUBT =
  /^Near this limit, some runs fare far worse than others\. Within the limit, all 20 runs passed/;

test("A duration near a collapse keeps its margin, even if the first seed is the one that collapses.", async () => {
  const text = system(
    60,
    `${STORM}\nfaults: [{kind: grayService, service: db, slower: 3, at: 20s, for: 5s}]`,
    "2",
  );
  const [limit = "", doubt] = await answerAbout(text, "duration");
  const scenario = scenarioOf(text, [`faults.0.for=${/up to (\d+) ms/.exec(limit)?.[1]}ms`]);
  let collapsed = 0;
  for (let seed = 0; seed < 100; seed++)
    collapsed += Number((await run(scenario, { seed: `n${seed}` })).goals?.[0]?.isKept === false);
  expect(collapsed).toBeLessThan(5);
  expect(doubt).toMatch(IN_DOUBT);
});

test("Headroom near a collapse says in how many runs it held.", async () => {
  expect(await answerAbout(system(60, STORM), "room")).toContainEqual(matching(IN_DOUBT));
});

test("Headroom with and without the faults has the same unit.", async () => {
  const lines = await answerAbout(
    system(
      10,
      `
services: {api: {threads: 4, cores: 1, does: [logic: 35ms]}}
faults: [{kind: grayService, service: api, slower: 2, at: 20s, for: 60s}]
budgets: [{id: up, figure: availability, min: 99%}]`,
    ),
    "room",
  );
  expect(lines.slice(0, 2)).toEqual([
    matching(/ 1\.\d+ times the current load/),
    matching(/ [23](\.\d)? times the current load/),
  ]);
});

test("A setting with which a circuit breaker never opens says so.", async () => {
  const lines = await answerAbout(
    system(
      20,
      `
services:
  api: {threads: 100, does: [call: db], calls: {db: {timeout: 100ms, breaker: {failures: 10%, open: 20s}}}}
  db: {threads: 100, does: [logic: 10ms]}
faults: [{kind: grayService, service: db, slower: 100, at: 20s, for: 2s}]
budgets: [{id: up, figure: availability, min: 95%}]`,
    ),
    "settings",
  );
  expect(lines).toContainEqual(matching(/a failure rate of \d+% instead of 10% \(it then never opens/));
  expect(lines).toContainEqual(matching(/stays open for \S+ \w+ instead of 20 s(?! \(it then never)/));
});

/** After a pause, six consumers exceed the partner's rate limit, and use up the retries of the backlog. */
const CODES = system(
  4,
  `
services: {api: {threads: 20, cores: 2, does: [logic: 30ms, publish: codes]}}
queues: {codes: {consumers: 6, calls: sms, retries: 3, retryPause: 2s}}
partners: {sms: {serviceTime: 400ms, limit: 10/s, whenFull: refuse}}
faults: [{kind: stopConsumers, queue: codes, at: 10s, for: 40s}]
budgets: [{id: soon, figure: queueAge, queue: codes, max: 60s}]`,
);

test("A recovery that throws the backlog away says so.", async () => {
  const { ask, refuted } = questioned(CODES);
  const answer = await ask("edge");
  expect(answer.told).toContainEqual(
    matching(
      /^The system recovers if .+ for 5 min\. .+ [\d,]+ messages were lost or in the dead-letter queue\.$/,
    ),
  );
  expect(await refuted(answer)).toEqual([]);
});

test("Consumers are advised to stay within the rate limit of their partner.", async () => {
  const [first] = await answerAbout(CODES, "cure");
  expect(first).toMatch(
    /^What would help: 4 consumers of codes instead of 6 \(to stay within the rate limit of \w+\)\..* meets the goal “soon”/,
  );
});
