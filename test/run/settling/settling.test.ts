import { expect, test } from "vitest";
import { runLabObserved } from "../../../src/run/lab/lab-run.ts";
import { lab } from "../lab/lab-text.ts";

const DESK = "stations: [{id: desk, service: {exponential: 10ms}}]";

/** Why each budget's figure would differ in a longer run; undefined if it would not. */
async function unsettled(text: string, run = "requests: 5k, warmup: 5k, replications: 4") {
  const { budgets } = await runLabObserved(lab(`run: {${run}}\n${text}`));
  return budgets.map((figure) => figure.unsettled);
}

const WHY = "desk receives 110/s and can serve 100/s, so its queue grows without limit";

test("If a station is overloaded, its waits and queue are marked as growing without end, and other figures as unsettled.", async () => {
  const found = await unsettled(
    `
sources: [{id: a, arrivals: {poisson: 110/s}, path: [desk, next]}]
stations: [{id: desk, service: {exponential: 10ms}}, {id: next, service: 1ms}]
budgets:
  - {id: mean, of: a, figure: response.mean, max: 20s}
  - {id: queue, of: desk, figure: queue, max: 1M}
  - {id: rate, of: a, figure: throughput, min: 50}
  - {id: next, of: next, figure: wait.mean, max: 1s}
`.replace("1M", "1000000"),
  );
  expect(found).toEqual([true, true, false, false].map((endless) => ({ why: WHY, endless })));
});

test("Figures of requests that avoid an overloaded station, or are served first there, are settled.", async () => {
  const found = await unsettled(`
sources:
  - {id: apart, arrivals: {poisson: 30/s}, path: [other]}
  - {id: urgent, arrivals: {poisson: 30/s}, path: [desk]}
  - {id: late, arrivals: {poisson: 80/s}, path: [desk], priority: 1}
stations: [{id: desk, discipline: priority, service: {exponential: 10ms}}, {id: other, service: {exponential: 10ms}}]
budgets:
  - {id: apart, of: apart, figure: response.mean, max: 1s}
  - {id: urgent, of: urgent, figure: response.mean, max: 1s}
  - {id: late, of: late, figure: response.mean, max: 1000s}
`);
  expect(found.map((part) => part?.why)).toEqual([undefined, undefined, WHY]);
});

test("If clients time out, an overload makes waits at the server grow without end, but not the clients' response times.", async () => {
  const found = await unsettled(`
sources: [{id: a, arrivals: {poisson: 110/s}, path: [desk], client: {timeout: 2s}}]
${DESK}
budgets: [{id: answers, of: a, figure: response.mean, max: 3s}, {id: wait, of: desk, figure: wait.mean, max: 1000s}]
`);
  expect(found.map((part) => part?.endless)).toEqual([false, true]);
});

test.each([
  [
    "retries cause the overload",
    `sources: [{id: a, arrivals: {poisson: 90/s}, path: [desk], client: {timeout: 100ms, retries: 3}}]\n${DESK}`,
    /^desk receives 3\d\d\/s and serves 1\d\d\/s: its queue is still growing at the end of the run$/,
  ],
  [
    "customers may give up before they reach the full station",
    `sources: [{id: a, arrivals: {poisson: 120/s}, path: [gate, desk]}]
stations: [{id: gate, patience: 1s, service: {exponential: 5ms}}, {id: desk, service: {exponential: 10ms}}]`,
    /^desk receives 1[12]\d\/s and serves (?:9\d(?:\.\d)?|10\d)\/s: its queue is still growing/,
  ],
  [
    "grabs of one packet wait for its database row",
    `sources: [{id: a, arrivals: {poisson: 1.3k/s}, path: [desk]}]
sets: [{id: s, grab: {engine: db}, database: {work: {exponential: 1ms}, commits: 1G/s, deadlockCheck: 0ms}, packets: [{id: desk, shares: 1M}]}]`,
    /^desk receives 1\.\d+ k\/s and serves (?:9\d\d|1(?:\.0\d)? k)\/s: its queue is still growing/,
  ],
])(
  "An overload that does not follow from the file is found by a growing queue: %s.",
  async (_, text, why) => {
    const budgets = "budgets: [{id: any, of: desk, figure: response.mean, max: 1000s}]";
    const [found] = await unsettled(`${text}\n${budgets}`);
    expect(found).toEqual({ why: expect.stringMatching(why), endless: false });
    const calm = text.replace(/poisson: [\d.]+(k?)/, (_, k) => (k === "" ? "poisson: 20" : "poisson: 500"));
    expect(await unsettled(`${calm}\n${budgets}`)).toEqual([undefined]);
  },
);

test("A figure at a fixed moment is settled even if the station is overloaded.", async () => {
  const text = `
sources: [{id: a, arrivals: {poisson: 110/s}, path: [desk]}]
${DESK.replace("desk,", "desk, presentAt: [10s],")}
budgets: [{id: then, of: desk, figure: present, at: 10s, max: 1000}]
`;
  expect(await unsettled(text)).toEqual([undefined]);
});
