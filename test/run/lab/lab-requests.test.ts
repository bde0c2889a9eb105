import { expect, test } from "vitest";
import { type LabRequest, labRequestRow } from "../../../src/result/lab/lab-requests.ts";
import { runLab } from "../../../src/run/lab/lab-run.ts";
import type { LabScenario } from "../../../src/scenario/lab/lab-scenario.ts";
import { lab } from "./lab-text.ts";

/** Every way in which a request can end. */
const EVERYTHING = `
run: {requests: 1500, warmup: 100, replications: 2}
sources:
  - {id: plain, arrivals: {poisson: 5/s}, path: [desk, air]}
  - {id: eager, arrivals: {poisson: 5/s}, path: [desk, air, guarded], client: {timeout: 600ms, retries: 2, pause: 50ms, jitter: 20%, withdraw: true}}
  - {id: ways, arrivals: {poisson: 3/s}, path: [{allOf: [[desk], [guarded, air]]}]}
  - {id: masked, arrivals: {poisson: 1/s}, path: [{choose: random, of: [away, away2]}]}
stations:
  - {id: desk, servers: 2, queueMax: 4, service: {exponential: 150ms}, patience: {exponential: 400ms}}
  - {id: guarded, service: {exponential: 90ms}, overload: {kind: concurrencyLimit, limit: 3}}
  - {id: away, service: 1ms, masked: [{from: 20s, to: 40s}]}
  - {id: away2, service: 1ms, masked: [{from: 20s, to: 40s}]}
links:
  - {id: air, bandwidth: 1Mbps, delay: 10ms, loss: 5%, message: 100B}
`;

async function requestsOf(scenario: LabScenario) {
  const requests: LabRequest[] = [];
  const result = await runLab(scenario, { onRequest: (request) => void requests.push({ ...request }) });
  return { result, requests };
}

test("every request is reported once, with the outcome under which the result counts it", async () => {
  const { result, requests } = await requestsOf(lab(EVERYTHING));
  const { replications, warmup, requests: counted, sources } = result;
  expect(requests.length).toBe(replications * (warmup + counted));
  expect(new Set(requests.map(({ replication, number }) => `${replication}/${number}`)).size).toBe(
    requests.length,
  );
  for (const { id, counts } of sources) {
    const { offered, ...outcomes } = counts;
    const listed = requests.filter((request) => request.counts && request.source === id);
    expect(listed.length).toBe(offered);
    for (const [outcome, n] of Object.entries(outcomes))
      expect({ id, outcome, n: listed.filter((request) => request.outcome === outcome).length }).toEqual({
        id,
        outcome,
        n,
      });
  }
});

test("a request ends after its start, takes at least as long as its wait, and names the part at which it failed", async () => {
  const { requests } = await requestsOf(lab(EVERYTHING));
  for (const { endMs, startMs, waitedMs, outcome } of requests) {
    expect(endMs).toBeGreaterThanOrEqual(startMs);
    if (outcome === "done") expect((endMs ?? 0) - startMs).toBeGreaterThanOrEqual((waitedMs ?? 0) - 1e-6);
  }
  const reasons = new Set(requests.map((request) => labRequestRow(request).at(-1)));
  expect([...reasons].sort()).toEqual([
    "",
    "all stations masked",
    "gave up waiting at desk",
    "lost on air",
    "no response in time",
    "queue of desk full",
    "refused by the overload control of guarded",
  ]);
});

test("the same seed gives the same list of requests, and listing them changes no figure", async () => {
  const first = await requestsOf(lab(EVERYTHING));
  const second = await requestsOf(lab(EVERYTHING));
  expect(second.requests).toEqual(first.requests);
  expect(await runLab(lab(EVERYTHING))).toEqual(first.result);
});

test("requests that are under way when a run is stopped are reported as in flight", async () => {
  const scenario = lab(`
run: {requests: 20, warmup: 0, replications: 1}
sources: [{id: users, arrivals: {poisson: 1000/s}, path: [desk]}]
stations: [{id: desk, service: 1ms, outages: [{from: 10ms, to: 1000h}]}]
`);
  const { result, requests } = await requestsOf(scenario);
  const inFlight = result.sources[0]?.counts.inFlight ?? 0;
  expect(requests.length).toBe(result.sources[0]?.counts.offered);
  expect(inFlight).toBeGreaterThan(0);
  const unfinished = requests.filter(({ outcome }) => outcome === "inFlight");
  expect(unfinished.length).toBe(inFlight);
  expect(unfinished.every(({ endMs, attempts }) => endMs === null && attempts === null)).toBe(true);
});
