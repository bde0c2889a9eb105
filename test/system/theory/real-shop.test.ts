import { expect, test } from "vitest";
import type { Step } from "../../../src/result/result.ts";
import { runWorld, scenarioOf } from "../laws/small-night.ts";

/**
 * A shop of ordinary parts was measured at a light load, described, and then measured under trouble, twice each:
 *
 *     front: Node, 48 workers, a queue of 100 -> undici, 12 connections to each server -> store: Node, 2 servers
 *       `- buy only: undici, 12 connections -> payment provider                             `- pg, 8 each -> PostgreSQL 15
 *
 * Of the times of its queries and payments these percentiles are kept [ms].
 */
const PERCENT = [0, 10, 20, 30, 40, 50, 60, 70, 80, 90, 95, 98, 99, 100];
const LIST = [23, 52, 64, 73, 82, 91, 102, 116, 132, 161, 187, 228, 249, 394];
const RESERVE = [43, 74, 87, 99, 110, 125, 141, 159, 183, 223, 254, 292, 302, 314];
const PROVIDER = [80, 125, 142, 155, 165, 178, 194, 211, 235, 265, 290, 329, 361, 419];

const histogram = (edges: readonly number[]) =>
  `{histogram: [${edges.map((ms, i) => `{le: ${ms}ms, count: ${PERCENT[i]}}`).join(", ")}]}`;

const NGINX = [
  "services.front.calls.store.pool=24",
  "services.front.calls.store.poolTo=shard",
  "services.store.health.passive.timeouts=false",
  "services.store.health.passive.rule=nginx",
];
/** A killed store needs that to start, so nginx finds it dead once more, and leaves it out for 10 s longer. */
const START = "services.store.start.takes=1.5s";
const at20 = (fault: string) => `faults=[{${fault}, at: 20s, for: 20s}]`;
const KILLED = at20("kind: loseServers, service: store, servers: 1");
const STOPPED = at20("kind: grayService, service: store, servers: 1, frozen: true");

function shop(rate: number, seconds: number, set: readonly string[]) {
  const scenario = scenarioOf(
    `
version: 1
name: Small shop
defaults: neutral
run: {from: 2026-12-21 20:00, to: ${seconds}s}
traffic:
  browse: {background: [{from: 0s, to: ${seconds}s, rate: ${0.8 * rate}/s}]}
  buy: {background: [{from: 0s, to: ${seconds}s, rate: ${0.2 * rate}/s}]}
requests: {browse: {does: [call: front/browse]}, buy: {does: [call: front/buy]}}
services:
  front:
    servers: 1
    threads: 48
    queue: 100
    does: {browse: [call: store/list], buy: [call: store/reserve, call: provider]}
    calls: {store: {timeout: 1s, pool: 12, poolTo: server, whenFull: wait}}
  store:
    servers: 2
    threads: none
    does: {list: [call: db/list], reserve: [call: db/reserve]}
    calls: {db: {pool: 8, whenFull: wait}}
    health: {answeredBy: nobody, passive: {failures: 1, rest: 10s}}
  db:
    servers: 1
    threads: 100
    does: {list: [wait: ${histogram(LIST)}], reserve: [wait: ${histogram(RESERVE)}]}
partners: {provider: {serviceTime: ${histogram(PROVIDER)}, connections: 12, timeout: 5s}}
client: {timeout: {wifi: 10s, cellular: 10s}, retries: 0}
carriers:
  mix: {wifi: 100%, 4g: 0%}
  entries: [{id: lan, wifi: 100%, cellular: 100%}]
  access: {wifi: {rtt: 0.5ms, loss: 0%}}
  cityRtt: 0.5ms
`,
    set,
  );
  return runWorld(scenario).result;
}

test.each([
  // Measured: share answered, then p50 and p99 of those who browse [%, ms].
  ["twice the load", 70, 45, [], [100, 100], [98, 98], [256, 257]],
  ["90 % of its limit", 127, 70, [], [100, 100], [111, 111], [294, 294]],
  ["130 % of its limit", 184, 45, [], [77.4, 81.1], [923, 958], [1116, 1159]],
  ["a store killed for 20 s", 100, 55, [KILLED], [89.8, 90], [103, 112], [273, 393]],
  ["a store stopped for 20 s", 100, 60, [STOPPED], [90.9, 91.5], [149, 163], [1560, 1590]],
  // Half of the answers come before the trouble, and half during it: a second more of it moves the median by a tenth.
  ["a store killed behind nginx", 100, 55, [KILLED, ...NGINX, START], [85.8, 86], undefined, [2097, 2118]],
  ["a store stopped behind nginx", 100, 60, [STOPPED, ...NGINX], [64.5, 64.9], [135, 145], [2158, 2192]],
])(
  "The simulation of a real shop is within 3 points and a tenth of what was measured: %s.",
  (_, rate, seconds, set, answered, p50, p99) => {
    const { totals, latencyMs } = shop(rate, seconds, set);
    const browse = totals["browse" as Step];
    const buy = totals["buy" as Step];
    const share = (100 * (browse.answered.full + buy.answered.full)) / (browse.offered + buy.offered);
    const near = (value: number, [least = 0, most = 0]: readonly number[], off: (x: number) => number) => {
      expect(value).toBeGreaterThan(least - off(least));
      expect(value).toBeLessThan(most + off(most));
    };
    const tenth = (x: number) => x / 10;
    near(share, answered, () => 3);
    const { client } = latencyMs["browse" as Step];
    if (p50 !== undefined) near(client.p50 ?? 0, p50, tenth);
    near(client.p99 ?? 0, p99, tenth);
  },
);
