import { expect, test } from "vitest";
import { steady } from "../../ask/some-minutes.ts";
import { matching, sentencesOf } from "./claims-of.ts";

test("A server is not said to fail its checks when its fault ends.", async () => {
  const all = await sentencesOf(
    `traffic: {product: ${steady(25)}}
requests: {product: {does: [call: web]}}
services:
  web: {servers: 2, threads: 50, cores: 2, does: [logic: 5ms, call: reviews], calls: {reviews: {timeout: 2s, whenFailed: goOn}}}
  reviews: {servers: 2, threads: 10, cores: 2, does: [logic: 10ms]}
faults: [{kind: grayService, service: reviews, frozen: true, at: 1min, for: 1min}]`,
    "to: 3min",
  );
  expect(all.filter((text) => text.includes(" fails its health checks"))).toEqual([matching(/^12:01:20 /)]);
}, 120_000);

test("Busy cores are not blamed on a later wait, and smaller pools are named before the effect of more servers.", async () => {
  const all = await sentencesOf(
    `traffic:
  order:
    background: [{from: 0s, to: 4min, rate: 15/s}]
    rounds: [{at: 1min, name: rush, frames: [{after: 0s, rate: 0/s}, {after: 10s, rate: 55/s}, {after: 70s, rate: 55/s}, {after: 80s, rate: 0/s}]}]
requests: {order: {does: [call: app]}}
services:
  app:
    {servers: 2, threads: 20, cores: 1, start: {takes: 10s}, scaling: {min: 2, max: 8, target: 50%},
     does: [logic: 40ms, call: pg], calls: {pg: {pool: 10, whenFull: wait, timeout: 2s}}}
  pg: {servers: 1, threads: 30, cores: 4, maxConnections: 30, does: [logic: 5ms]}
budgets: [{id: up, figure: availability, min: 99%}]`,
    "to: 4min",
  );
  expect(all).toContainEqual(matching(/^12:01:10 app is saturated; nearly all of its cores busy/));
  expect(all).toContainEqual(
    matching(/ servers of app instead of 2\. The change includes a pool of only 3 /),
  );
}, 120_000);
