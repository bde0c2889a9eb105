import { cross } from "d3-array";
import { expect, test } from "vitest";
import { encodeResult } from "../../../src/result/encode.ts";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "./small-night.ts";

const FAULTS = ["loseServers", "grayService, frozen: true"];
const TERMS = [
  "{}",
  "{pool: 5, whenFull: wait}",
  "{hedge: 5ms}",
  "{cache: {hit: 50%, entries: 20}}",
  "{breaker: {inARow: 2}}",
];

// A window in which a part has no server, or does nothing, must not divide zero by zero.
test.each(cross(FAULTS, ["web", "db"]))(
  "With %s for all of %s, every figure is a number.",
  async (kind, part) => {
    for (const [terms, limit] of cross(TERMS, ["", ", maxConnections: 20"])) {
      const result = await run(
        scenarioOf(`version: 1
name: total outage
defaults: neutral
run: {from: 2026-01-01 12:00, to: 50s, drain: 10s}
traffic: {get: {background: [{from: 0s, to: 50s, rate: 3/s}]}}
requests: {get: {does: [call: web]}}
services:
  web: {servers: 2, threads: 10, cores: 1, does: [logic: 2ms, call: db], calls: {db: ${terms}}}
  db: {servers: 2, threads: none, cores: 1${limit}, does: [logic: 5ms]}
faults: [{kind: ${kind}, service: ${part}, at: 9s, for: 25s}]`),
      );
      expect(() => encodeResult(result), `${terms}${limit}`).not.toThrow();
    }
  },
);
