import { openStream } from "../../../src/kernel/random.ts";

/** A database that is busy for some share of its time, and slow for 20 s. Users who get no answer in time try again. */
export function randomSystem(name: string): string {
  const stream = openStream("recovery-limit", name);
  const between = (low: number, high: number) => low + stream.uniform() * (high - low);
  const pick = <Of>(all: readonly Of[]): Of => all[Math.floor(stream.uniform() * all.length)] as Of;
  const rate = between(10, 30);
  const busy = between(0.3, 0.5);
  return `version: 1
name: ${name}
defaults: neutral
run: {to: 10min}
traffic: {ask: {background: [{from: 0s, to: 10min, rate: ${rate.toFixed(1)}/s}]}}
requests: {ask: {timeout: ${between(1, 4).toFixed(1)}s, retries: ${pick([0, 3, 4])}, retryPause: ${pick(["0s", "1s"])}, does: [call: db]}}
services: {db: {threads: 1, queue: ${pick([100, "1M", "1M"])}, does: [logic: ${((1000 * busy) / rate).toFixed(1)}ms]}}
faults: [{kind: grayService, service: db, slower: ${pick([6, 20])}, at: 3min, for: 20s}]
`;
}
