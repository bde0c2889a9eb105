import { expect, test } from "vitest";
import { ScalingEvents } from "../../src/model/services/scaling-events.ts";
import { scalesInSteps, serverCounts } from "../../src/report/server-counts.ts";
import { decodeResult } from "../../src/result/decode.ts";
import type { TimelineEvent } from "../../src/result/result.ts";
import { run } from "../../src/run/run.ts";
import { scenarioOf } from "../system/laws/small-night.ts";

const SYSTEM = `version: 1
name: small
defaults: neutral
run: {to: 10s, drain: 1s}
traffic: {get: {background: [{rate: 1/s}]}}
requests: {get: {does: [call: web]}}
services: {web: {servers: 30, threads: 10, does: [logic: 1ms]}}
`;

/** At 1/8, each of four simulated servers represents 7.5 real ones. Two more start, and then a failed one is replaced. */
function scalings(): TimelineEvent[] {
  const timeline: TimelineEvent[] = [];
  const events = new ScalingEvents({
    service: "web",
    set: undefined,
    sink: (entry) => void timeline.push(entry),
    serverSize: 7.5,
  });
  events.resized(1000, 4, 5, true, "busy");
  events.resized(2000, 5, 6, true, "busy");
  events.replaced(5000, [1000], 1, true);
  return timeline;
}

/** The same events as older results have them, with simulated servers. */
const older = (size: { serverSize?: number }) =>
  scalings().map(({ serverStep: _, servers = 0, ...event }) => ({
    ...event,
    ...size,
    servers: Math.sign(servers),
  }));

test("The timeline counts real servers, whose rounding errors do not add up.", () => {
  expect(scalings().map(({ servers }) => servers)).toEqual([8, 7, 0]);
});

test.for([
  ["real servers", scalings(), true],
  ["simulated servers and their size", older({ serverSize: 7.5 }), true],
  ["only simulated servers", older({}), true],
] as const)("A stored result with %s shows real servers.", async ([, timeline, isRounded]) => {
  const result = await run(scenarioOf(SYSTEM));
  const stored = decodeResult(
    JSON.stringify({ ...result, version: 1, scale: { ...result.scale, k: 8 }, timeline }),
  );
  expect(serverCounts(stored, "web").map(({ count, failed }) => [count, failed])).toEqual([
    [30, 0],
    [38, 0],
    [45, 0],
    [45, 8],
    [45, 0],
  ]);
  expect(scalesInSteps(stored, "web")).toBe(isRounded);
});
