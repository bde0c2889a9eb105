import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../laws/small-night.ts";

/** Users in `a`. What stands in `c` is reached over the line `ac`, or else through `b`. */
export const THREE_REGIONS = `version: 1
name: three regions
defaults: neutral
run: {from: 2027-03-01 10:00, to: 40s}
client: {retries: 0}
regions: [{id: a, users: 100%, campuses: [a-1]}, {id: b, users: 0%, campuses: [b-1]}, {id: c, users: 0%, campuses: [c-1]}]
lines:
  - {id: ac, between: [a, c], bandwidth: 100Mbps, delay: 8ms}
  - {id: ab, between: [a, b], bandwidth: 100Mbps, delay: 4ms}
  - {id: bc, between: [b, c], bandwidth: 100Mbps, delay: 5ms}
traffic: {page: {background: [{from: 0s, to: 40s, rate: 10/s}]}}
requests: {page: {does: [call: web], timeout: 1min}}
services:
  web: {servers: {a: 1}, threads: 500, does: [call: api]}
  api: {servers: {c: 1}, threads: 500, does: [wait: 1ms]}
`;

export const NONE = "network.resend=none";
export const faults = (...all: string[]) => `faults=[${all.map((fault) => `{kind: ${fault}}`).join(", ")}]`;
export const runWith = (...set: string[]) => run(scenarioOf(THREE_REGIONS, set));

/** The value of a budget in one run. */
export const figureWith = async (budget: string, ...set: string[]) =>
  (await runWith(`budgets=[{id: it, figure: ${budget}}]`, ...set)).goals?.[0]?.value ?? Number.NaN;

export const ANSWERED = "availability, min: 1%";
export const latency = (quantile: string) => `latency, step: page, quantile: ${quantile}, max: 1h`;

/** Each request writes 50 kB to a log that goes to `c`: 4 Mbit/s. */
export const LOG = [
  "databases={db: {primary: a-1, replicas: [{in: c-1}], logBytes: 50kB, writes: {put: [wait: 1ms]}}}",
  "services.web.does=[call: db/put]",
];
export const LAG = "lag, of: db, max: 1h";

/** Each request publishes 50 kB to a queue in `c`. */
export const QUEUE = ["queues.events={in: [c-1], bytes: 50kB}", "services.web.does=[publish: events]"];
export const AGE = "queueAge, queue: events, max: 1h";
