import type { RequestTrace } from "../../../../src/model/trace/story.ts";
import { TraceRecorder } from "../../../../src/model/trace/story-book.ts";
import { recordTraces } from "../../../../src/model/trace/witness.ts";
import type { Result } from "../../../../src/result/result.ts";
import { stepNames } from "../../../../src/scenario/steps.ts";
import { runWorld, scenarioOf } from "../../../system/laws/small-night.ts";

/** What happens to the service in a short run. Each is a kind of hour that people have a log of. */
export const HOURS = {
  "a calm hour": "",
  "steady traffic": "traffic.browse.background.0.rate=15/s",
  "an overload":
    "traffic.browse.background=[{from: 0s, to: 3min, rate: 10/s}, {from: 70s, to: 110s, rate: 40/s}]",
  "a hang": 'faults=[{kind: grayService, service: shop, frozen: true, at: "10:01", for: 20s}]',
  retries: 'faults=[{kind: grayService, service: shop, failures: 40%, at: "10:01", for: 40s}]',
  "a restart": 'faults=[{kind: restartServers, service: shop, batches: 2, at: "10:01", for: 20s}]',
} as const;
export type Hour = keyof typeof HOURS;

export const MINUTES = 3;
export const START_MS = Date.UTC(2026, 8, 12, 10);
export const CORES = 4;

const SCENARIO = `
version: 1
name: An hour
defaults: neutral
run: {from: 2026-09-12 10:00, to: ${MINUTES}min, zone: "+00:00"}
traffic: {browse: {background: [{from: 0s, to: ${MINUTES}min, rate: 10/s}]}}
requests: {browse: {does: [call: shop]}}
services:
  shop: {servers: 2, threads: 1, cores: 2, queue: 10000, does: [logic: {exponential: 60ms}]}
`;

/** A request as a server sees it, or as the user's device does. Each attempt is one to the server. */
export interface Entry {
  /** [ms since the start] */
  readonly beganMs: number;
  readonly endedMs: number;
  readonly status: number;
}

/** What a run really did, to compare it with what is read of its files. */
export interface Played {
  readonly result: Result;
  readonly attempts: readonly Entry[];
  readonly requests: readonly Entry[];
}

/** Simulates an hour, and follows each of its requests. */
export function play(hour: Hour, seed: string): Played {
  const scenario = scenarioOf(SCENARIO, HOURS[hour] === "" ? [] : [HOURS[hour]]);
  const recorder = new TraceRecorder({
    step: (stepNames(scenario) as readonly string[]).indexOf("browse"),
    fromMs: 0,
    count: 1_000_000,
    accepts: () => true,
  });
  const { result } = runWorld(scenario, { seed, warmUpMs: 0 }, (world) => recordTraces(world, recorder));
  recorder.closeAll();
  const byStart = (a: Entry, b: Entry) => a.beganMs - b.beganMs;
  return {
    result,
    attempts: recorder.stories.flatMap(attemptsOf).sort(byStart),
    requests: recorder.stories
      .map(({ beganMs, endedMs, ending }) => ({ beganMs, endedMs, status: ending === "full" ? 200 : 503 }))
      .sort(byStart),
  };
}

/** The attempts of a request at the load balancer. It writes status 499 if the user gives up. */
function attemptsOf({ hops }: RequestTrace): Entry[] {
  const begun = hops.flatMap((hop, i) => (hop.where.includes("/access/") ? [i] : []));
  return begun.map((from, n) => {
    const own = hops.slice(from, begun[n + 1]);
    const answered = own.findIndex(({ where }) => where.endsWith("downlink"));
    const givenUp = own.find(({ what }) => what.startsWith("gets no response"));
    const isGood =
      own[answered - 1]?.what.startsWith("responds") && !own[answered - 1]?.what.includes("error");
    const end = givenUp ?? own[answered];
    return {
      beganMs: own[0]?.fromMs ?? 0,
      endedMs: end?.fromMs ?? own.at(-1)?.toMs ?? 0,
      status: givenUp !== undefined ? 499 : isGood ? 200 : 503,
    };
  });
}
