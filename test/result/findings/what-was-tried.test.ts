import { expect, test } from "vitest";
import { renderReport } from "../../../src/index.ts";
import { decodeResult } from "../../../src/result/decode.ts";
import { answerTo, steady } from "../../ask/some-minutes.ts";
import { matching, resultOf, sentencesOf } from "./claims-of.ts";

const pageOf = (result: unknown): string =>
  renderReport(decodeResult(JSON.stringify(result)) as Parameters<typeof renderReport>[0]).replace(
    /<[^>]+>/g,
    "",
  );

test("A busy service behind retries gets other seeds, although its own run shows no trouble.", async () => {
  const all = await sentencesOf(
    `client: {retries: 2, timeout: {wifi: 4s, cellular: 4s}}
traffic: {ride: ${steady(50, 6)}}
requests: {ride: {does: [call: edge]}}
services:
  edge: {servers: 2, threads: 200, cores: 2, does: [logic: 2ms, call: match], calls: {match: {timeout: 1500ms, retries: 2}}}
  match: {servers: 2, threads: 200, cores: 2, does: [logic: 3ms, call: geo], calls: {geo: {timeout: 500ms, retries: 2}}}
  geo: {servers: 2, threads: 2, cores: 2, queue: 100, does: [logic: {exponential: 50ms}]}
budgets: [{id: up, figure: availability, min: 95%}]`,
    "to: 6min",
  );
  expect(all[0]).toMatch(/^The goal was met in this run, /);
  expect(all).toContainEqual(
    matching(/^Chance decides: the scenario misses the goal “up” in \d of \d+ runs/),
  );
}, 120_000);

test("The latency of a busy service gets no range, which would be too narrow.", async () => {
  const result = await resultOf(
    `traffic: {quote: ${steady(30, 5)}}
requests: {quote: {does: [call: pricing]}}
services: {pricing: {threads: 2, cores: 2, does: [logic: {exponential: 50ms}]}}
budgets: [{id: p99, figure: latency, step: quote, clock: service, max: 520ms}]`,
    "to: 5min",
  );
  expect(pageOf(result)).toContain("ms (other runs may differ widely)");
}, 120_000);

const lostCampus = `regions: [{id: eu, users: 100%, campuses: [eu-a, eu-b]}]
sets: {elsewhere: 40s}
traffic: {feed: ${steady(20)}}
requests: {feed: {does: [read: 1]}}
faults: [{kind: loseIdc, idc: eu-a, at: 30s, for: 2min}]
budgets: [{id: up, figure: availability, min: 99%}]`;

test("A replica that takes over at once says when it got requests.", async () => {
  expect(pageOf(await resultOf(lostCampus, "to: 3min"))).toMatch(
    /A replica took over, after 1.s, but got requests only after 40.s/,
  );
}, 120_000);

test("A slow failover to another data centre is made faster.", async () => {
  const [first] = await answerTo("cure", lostCampus);
  expect(first).toMatch(/^What would help: a failover of databases .+ after \d+ s instead of 40 s/);
}, 120_000);

const twoFaults = `client: {retries: 0}
traffic: {search: ${steady(40)}, book: ${steady(10)}}
requests: {search: {does: [call: gw/search]}, book: {does: [call: gw/book]}}
services:
  gw:
    {servers: 2, threads: 40, does: {search: [logic: 3ms, call: index], book: [logic: 5ms, call: airline]},
     calls: {index: {timeout: 2s}, airline: {timeout: 3s}}}
  index: {servers: 3, threads: 4, cores: 1, does: [logic: {exponential: 45ms}]}
partners: {airline: {serviceTime: 400ms}}
faults:
  - {kind: loseServers, service: index, servers: 2, at: 30s, for: 2min}
  - {kind: grayPartner, partner: airline, failures: 25%, at: 1min, for: 1min}
budgets:
  - {id: searching, figure: availability, steps: [search], min: 98%}
  - {id: booking, figure: availability, steps: [book], min: 98%}`;

test("A single run is not told as most of the runs.", async () => {
  const all = await sentencesOf(twoFaults, "to: 3min");
  expect(all).toContainEqual(matching(/^What would help: 9 servers of index /));
  expect(all.join()).not.toContain(" of 1 runs");
}, 120_000);

test("A pair of changes for one goal is joined with the fix of another goal.", async () => {
  expect(await answerTo("cure", twoFaults)).toContainEqual(
    matching(
      /^What would help: three changes together\. First, [^.]+\. Second, [^.]+\. Third, \d retries for calls to airline\. .+ meets the goals “searching” and “booking”/,
    ),
  );
}, 180_000);

test("The page does not charge two faults with more requests than were lost in all.", async () => {
  const result = await resultOf(
    `traffic: {home: ${steady(70)}}
requests: {home: {does: [call: front]}}
services:
  front: {servers: 3, threads: 20, cores: 2, does: [logic: 15ms, call: recs], calls: {recs: {timeout: 600ms, whenFailed: goOn}}}
  recs: {servers: 2, threads: 50, cores: 2, does: [logic: 10ms]}
faults:
  - {kind: grayService, service: recs, delay: 2s, at: 10s, for: 2min}
  - {kind: loseServers, service: front, servers: 2, at: 70s, for: 100s}`,
    "to: 3min",
  );
  expect(pageOf(result).match(/unanswered because of it( and another cause)?/g)).toEqual([
    "unanswered because of it and another cause",
    "unanswered because of it",
  ]);
}, 120_000);
