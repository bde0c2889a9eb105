import { expect, test } from "vitest";
import { renderReport } from "../../../src/report/report.ts";
import type { Result } from "../../../src/result/result.ts";
import { steady } from "../../analysis/ask/small-system.ts";
import { resultOf } from "../../system/cases/small-result.ts";

const textOf = (page: string) => page.replace(/<[^>]+>/g, "").replace(/\s+/g, " ");

test("The report lists each busy service, and says if a figure is that of one shard.", async () => {
  const result = await resultOf(`client: {retries: 0}
traffic: {query: ${steady(80, 1)}}
requests: {query: {does: [call: search]}}
services:
  search: {servers: 2, threads: 64, cores: 2, does: [logic: 3ms, all: [{call: index, shards: all}]], calls: {index: {timeout: 2s}}}
  index: {shards: 4, servers: 8, threads: 8, cores: 2, does: [logic: {exponential: 12ms}]}
faults: [{kind: grayService, service: index, servers: 1, slower: 10, at: 10s, for: 40s}]`);
  const [section = ""] = /<section id="fullest".+?<\/section>/s.exec(renderReport(result)) ?? [];
  expect(textOf(section)).toMatch(
    /indexcores of the service.+s busiest shard.+ and all its servers.+searchthreads of the service/,
  );
});

const pageOf = (result: Result) => textOf(renderReport(result));

test("The latency of a busy service gets no range, which would be too narrow.", async () => {
  const result = await resultOf(
    `traffic: {quote: ${steady(30, 5)}}
requests: {quote: {does: [call: pricing]}}
services: {pricing: {threads: 2, cores: 2, does: [logic: {exponential: 50ms}]}}
budgets: [{id: p99, figure: latency, step: quote, clock: service, max: 520ms}]`,
    "to: 5min",
  );
  expect(pageOf(result)).toContain("ms (other runs may differ widely)");
});

const lostCampus = `regions: [{id: eu, users: 100%, campuses: [eu-a, eu-b, eu-c]}]
sets: {elsewhere: 40s}
traffic: {feed: ${steady(20, 3)}}
requests: {feed: {does: [read: 1]}}
faults: [{kind: loseIdc, idc: eu-a, at: 30s, for: 2min}]
budgets: [{id: up, figure: availability, min: 99%}]`;

test("A replica that takes over at once says when it got requests.", async () => {
  expect(pageOf(await resultOf(lostCampus, "to: 3min"))).toMatch(
    /a replica takes over after 1.s, but gets requests only after 40.s/,
  );
});
