import { expect, test } from "vitest";
import { coldCachesUnderSuspicion } from "../../../src/ask/safeguard-suspects.ts";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../../laws/small-night.ts";
import { matching, sentencesOf } from "./claims-of.ts";

const withWork = (does: string, more = "") => `client: {retries: 0}
traffic:
  page: {background: [{from: 0s, to: 3min, rate: 40/s}]}
requests:
  page: {does: [call: web]}
services:
  web: {servers: 2, threads: 40, cores: 2, does: [logic: 5ms, call: stock/read]}
  stock: {servers: 2, threads: 20, cores: 1, does: {read: ${does}}}
${more}
budgets:
  - {id: fast, figure: latency, step: page, max: 500ms, clock: service}`;

const TAIL = "{mixture: [{weight: 96%, of: 5ms}, {weight: 4%, of: 600ms}]}";

test.each([
  ["a mixture", withWork(`[wait: ${TAIL}]`), "stock/read"],
  ["a mixture within a part", withWork(`[{part: lookup, does: [logic: 1ms, wait: ${TAIL}]}]`), "stock/read"],
  ["a rare step", withWork("[logic: 5ms, {part: rebuild, share: 4%, does: [wait: 595ms]}]"), "stock/read"],
  ["a partner", withWork("[call: erp]", `partners: {erp: {serviceTime: ${TAIL}, timeout: 5s}}`), "erp"],
])("The slow tail of %s is the cause of a missed percentile.", async (_, text, called) => {
  expect(await sentencesOf(text, "to: 3min")).toContainEqual(
    matching(
      new RegExp(
        `^Cause: the slow tail of ${called} \\(4 % of its calls take 600 ms\\)\\. Without that, no page requests would have taken over 500 ms`,
      ),
    ),
  );
});

test("Wrong records are traced to lost acknowledgements, and both kinds of them are counted.", async () => {
  const all = await sentencesOf(
    `client: {retries: 0}
traffic:
  order: {background: [{from: 0s, to: 3min, rate: 10/s}]}
requests:
  order: {does: [call: api]}
services:
  api: {servers: 2, threads: 10, cores: 2, does: [logic: 10ms, publish: bill]}
queues:
  bill: {consumers: 3, calls: stripe, retries: 10, retryPause: 1s, ackLoss: 3%, unrecognised: 100%}
partners: {stripe: {serviceTime: 200ms, timeout: 2s}}
faults:
  - {kind: loseMessages, queue: bill, share: 5%, at: 100s, for: 20s}
budgets:
  - {id: right, figure: wrongRecords, of: bill, max: 0}`,
    "to: 3min",
  );
  expect(all).toContainEqual(
    matching(
      /^Cause: the loss of 3 % of the acknowledgements of bill\. .+ \d+ messages would still have been missing at the end\./,
    ),
  );
});

test("A scaling rule that counts a lost server as idle says why it starts none.", async () => {
  const text = `client: {retries: 1}
traffic:
  page: {background: [{from: 0s, to: 3min, rate: 50/s}]}
requests:
  page: {does: [call: app]}
services:
  app: {threads: 20, cores: 1, scaling: {min: 3, max: 4, target: 80%, every: 30s}, start: {takes: 40s}, does: [logic: 45ms]}
faults:
  - {kind: loseServers, service: app, servers: 1, at: 30s}
budgets:
  - {id: up, figure: availability, min: 99%}`;
  const missed = /Scaling rule: app starts no server, because servers that are out of use count as idle/;
  expect((await sentencesOf(text, "to: 3min")).filter((one) => missed.test(one))).toHaveLength(1);
  // At its maximum, the rule has another reason.
  expect(await sentencesOf(text.replace("max: 4", "max: 3"), "to: 3min")).not.toContainEqual(
    matching(missed),
  );
});

test("A cause of few losses is no minor one if the outage would have ended without it.", async () => {
  const all = await sentencesOf(
    `traffic:
  page:
    background: [{from: 0s, to: 6min, rate: 40/s}]
    rounds: [{name: tv spot, at: 1min, frames: [{after: 0s, rate: 0/s}, {after: 10s, rate: 120/s}, {after: 3min, rate: 100/s}, {after: 4min, rate: 0/s}]}]
client: {timeout: {wifi: 5s, cellular: 5s}, retries: 1}
requests:
  page: {does: [call: web]}
services:
  web:
    servers: 2
    threads: 30
    cores: 1
    start: {takes: 45s}
    scaling: {min: 2, max: 12, target: 70%}
    does: [logic: 25ms, call: db]
    calls: {db: {pool: 10, whenFull: wait, timeout: 2s}}
  db: {threads: none, cores: 4, maxConnections: 45, does: [logic: {exponential: 8ms}]}
budgets:
  - {id: up, figure: availability, min: 99.5%}
  - {id: fast, figure: latency, step: page, max: 1s}`,
    "to: 6min",
  );
  expect(all).toContainEqual(
    matching(/^Cause: the limit of 45 connections to db\. .+ The outage would then have ended by 12:0[23]:/),
  );
});

test("A cache is only called empty if a fault has replaced its servers.", async () => {
  const scenarioWith = (fault: string) =>
    scenarioOf(`version: 1
name: cached
defaults: neutral
run: {from: 2026-01-01 12:00, to: 1min}
traffic:
  page: {background: [{from: 0s, to: 1min, rate: 100/s}]}
requests:
  page: {does: [call: web]}
services:
  web: {servers: 2, threads: 50, cores: 2, does: [call: cms], calls: {cms: {cache: {hit: 50%, entries: 300, location: server}}}}
  cms: {threads: 10, cores: 1, does: [logic: 40ms]}
faults: [${fault}]`);
  const suspectsOf = async (fault: string) =>
    coldCachesUnderSuspicion(scenarioWith(fault), await run(scenarioWith(fault)));
  expect(await suspectsOf("{kind: restartServers, service: web, at: 10s}")).toHaveLength(1);
  expect(await suspectsOf("{kind: grayService, service: web, at: 10s, for: 5s, slower: 2}")).toEqual([]);
});
