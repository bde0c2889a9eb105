import { describe, expect, test } from "vitest";
import { goalWords } from "../../../src/findings/first-screen/budget-words.ts";
import { plainText } from "../../../src/result/text/message.ts";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "./small-night.ts";
import { verdictsOf } from "./verdicts-of.ts";

const HEAD = `
version: 1
defaults: neutral
client: {retries: 0}
run: {from: 2026-01-01 09:00, to: 90s}
`;

describe("a share of requests in a part of the run covers the requests that began in it", () => {
  /** Two desks of 5 x 20/s. In ten seconds 10,000 come. Nobody tells the desks who has left, so the queue lasts until 09:01:15. */
  const TICKETS = `${HEAD}
name: tickets on sale
traffic:
  ask:
    background: [{from: 0s, to: 90s, rate: 20/s}]
    rounds: [{name: sale, at: 20s, frames: [{after: 0s, rate: 1k/s}, {after: 10s, rate: 1k/s}, {after: 10.1s, rate: 0/s}]}]
requests: {ask: {does: [call: desk]}}
services: {desk: {servers: 2, threads: 5, cores: 5, queue: 100k, does: [logic: 50ms]}}
budgets:
  - {id: answered, figure: availability, steps: [ask], min: 90%, when: {phase: sale}}
  - {id: failed, figure: failed, steps: [ask], max: 10%, when: {phase: sale}}
  - {id: later, figure: availability, steps: [ask], min: 90%, when: {from: 80s}}
`;

  test("requests of a rush count as failed in it, even if their users give up after it", async () => {
    expect(await verdictsOf(TICKETS)).toEqual({ answered: "fail", failed: "fail", later: "pass" });
    const { goals = [] } = await run(scenarioOf(TICKETS));
    // Each second adds 4 s to the wait, and users leave after 12 to 15 s. So users who came in the first 3 to 3.8 s are served.
    expect(goals[0]?.value).toBeGreaterThan(0.29);
    expect(goals[0]?.value).toBeLessThan(0.39);
    expect(goals[1]?.value).toBeCloseTo(1 - (goals[0]?.value ?? 0), 5);
  });

  test("a partner that does not respond for 10 s fails all requests of these 10 s, and no later request", async () => {
    const silent = `${HEAD}
name: a silent bank
traffic: {pay: {background: [{from: 0s, to: 90s, rate: 100/s}]}}
requests: {pay: {does: [call: bank]}}
partners: {bank: {serviceTime: 20ms, timeout: 30s}}
faults: [{kind: grayPartner, name: silence, partner: bank, delay: 1min, at: 30s, for: 10s}]
budgets:
  - {id: during, figure: availability, steps: [pay], min: 99%, when: {during: silence}}
  - {id: after, figure: availability, steps: [pay], min: 99%, when: {after: silence}}
  - {id: again, figure: recovery, steps: [pay], fault: silence, good: 90%, max: 11s}
`;
    expect(await verdictsOf(silent)).toEqual({ during: "fail", after: "pass", again: "fail" });
    const { goals = [] } = await run(scenarioOf(silent));
    expect(goals[0]?.value).toBeLessThan(0.01);
    // The recovery lasts until the last of these users has given up.
    expect(goals[2]?.value).toBe(25_000);
  });

  test("requests that still wait at the end of the run count as unanswered", async () => {
    const patient = `${HEAD}
name: patient people
traffic: {ask: {background: [{from: 0s, to: 90s, rate: 20/s}]}}
requests: {ask: {does: [call: desk], timeout: 10h}}
services: {desk: {servers: 1, threads: none, does: [wait: 3h]}}
budgets: [{id: answered, figure: availability, steps: [ask], min: 50%, when: {from: 10s, to: 20s}}]
`;
    expect(await verdictsOf(patient, "run.drain=1min")).toEqual({ answered: "fail" });
  });
});

describe("a latency budget", () => {
  /** Two clerks can do 20/s; there is room for two to wait, so that some 60 % are refused at once. */
  const OFFICE = `${HEAD}
name: an office
traffic: {visit: {background: [{from: 0s, to: 90s, rate: 50/s}]}}
requests: {visit: {does: [call: office]}}
services: {office: {servers: 1, threads: 2, cores: 2, queue: 2, does: [logic: 100ms]}}
`;
  const fast = "{id: fast, figure: latency, step: visit, max: 1s}";
  const budgets = (...budgetTexts: string[]) => `budgets=[${budgetTexts.join(", ")}]`;

  test("is missed if most requests are rejected, and the page says why", async () => {
    expect(await verdictsOf(OFFICE, budgets(fast))).toEqual({ fast: "fail" });
    const result = await run(scenarioOf(OFFICE, [budgets(fast)]));
    const { text, value } = goalWords(result, 0);
    expect(plainText(text)).toBe(
      "p99 latency of visit requests (errors count as taking 15 s) must be at most 1 s",
    );
    expect(plainText(value)).toMatch(/^15 s \([34]\d(\.\d)? % of the requests were fast enough\)$/);
  });

  test("on the mean is missed, too, if most requests are rejected", async () => {
    const mean = "{id: mean, figure: meanLatency, step: visit, max: 1s}";
    expect(await verdictsOf(OFFICE, budgets(mean))).toEqual({ mean: "fail" });
  });

  test("covers only answered requests if another budget limits the unanswered requests of the same period", async () => {
    const answered = (more: string) => `{id: answered, figure: availability, min: 20%${more}}`;
    const refused = "{id: refused, figure: refused, max: 80%}";
    const failed = "{id: failed, figure: failed, max: 80%}";
    expect((await verdictsOf(OFFICE, budgets(fast, answered("")))).fast).toBe("pass");
    expect((await verdictsOf(OFFICE, budgets(fast, refused))).fast).toBe("pass");
    // These count others, look elsewhere, or are off.
    expect((await verdictsOf(OFFICE, budgets(fast, failed))).fast).toBe("fail");
    expect((await verdictsOf(OFFICE, budgets(fast, answered(", when: {to: 30s}")))).fast).toBe("fail");
    expect((await verdictsOf(OFFICE, budgets(fast, answered(', severity: "off"')))).fast).toBe("fail");
  });

  test("counts errors towards its maximum even if it has a minimum", async () => {
    const slow = "{id: slow, figure: latency, step: visit, min: 50ms, max: 1s}";
    expect(await verdictsOf(OFFICE, budgets(slow))).toEqual({ slow: "fail" });
  });

  test("is missed in a slice whose requests were all unanswered, and ignores a slice without requests", async () => {
    const kiosk = `${HEAD}
name: a kiosk
traffic: {buy: {background: [{from: 0s, to: 30s, rate: 100/s}, {from: 60s, to: 90s, rate: 100/s}]}}
requests: {buy: {does: [call: kiosk]}}
services: {kiosk: {servers: 2, threads: 10, cores: 10, does: [logic: 10ms]}}
budgets:
  - {id: tens, figure: latency, step: buy, max: 1s, slices: {each: 10s}}
  - {id: answered, figure: availability, steps: [buy], min: 50%}
`;
    expect((await verdictsOf(kiosk)).tens).toBe("pass");
    const broken = "{kind: grayService, service: kiosk, failures: 100%, at: 10s, for: 10s}";
    expect(await verdictsOf(kiosk, `faults=[${broken}]`)).toEqual({ tens: "fail", answered: "pass" });
  });

  test("is missed by latencies of minutes, which the series contains, too", async () => {
    const export_ = `${HEAD}
name: exports
traffic: {save: {background: [{from: 0s, to: 90s, rate: 30/s}]}}
requests: {save: {does: [call: writer], timeout: 1h}}
services: {writer: {servers: 1, threads: none, does: [wait: 5min]}}
budgets: [{id: tens, figure: latency, step: save, max: 4min, slices: {each: 30s}}]
`;
    expect(await verdictsOf(export_)).toEqual({ tens: "fail" });
    const { series } = await run(scenarioOf(export_));
    const { clientP50Ms = [] } = series.latency.save ?? {};
    expect(Math.abs((clientP50Ms[2] ?? 0) / 300_000 - 1)).toBeLessThan(0.03);
  });
});
