import { expect, test } from "vitest";
import { hasNoHeadroom, headroomByPart } from "../../src/result/parts/headroom.ts";
import { run } from "../../src/run/run.ts";
import { steady, system } from "../analysis/ask/small-system.ts";
import { scenarioOf } from "../system/laws/small-night.ts";

const LOSING = system(`
traffic: {pay: ${steady(2)}}
requests: {pay: {does: [publish: receipts]}}
partners: {smtp: {serviceTime: 50ms}}
queues: {receipts: {consumers: 2, calls: smtp, retries: 2, retryPause: 1s}}
faults: [{kind: grayPartner, partner: smtp, failures: 100%, at: 10s, for: 40s}]
budgets: [{id: up, figure: availability, min: 90%}]`);

test("Idle consumers whose calls fail are not saturated.", async () => {
  const full = headroomByPart(await run(scenarioOf(LOSING))).filter(hasNoHeadroom);
  expect(full.map(({ load }) => load.name)).not.toContain("receipts");
});

const whole = (text: string, minutes: number): string =>
  `version: 1\nname: whole\ndefaults: neutral\nrun: {from: 2026-11-27 10:00, to: ${minutes}min}\n${text}`;

test("A service that is busy all the time for half a minute has no headroom, however slowly its load rose.", async () => {
  const result = await run(
    scenarioOf(
      whole(
        `client: {timeout: {wifi: 5s, cellular: 5s}, retries: 1}
traffic:
  browse:
    background: [{from: 0s, to: 4min, rate: 40/s}]
    rounds: [{name: TV spot, at: 60s, frames: [{after: 0s, rate: 0/s}, {after: 5s, rate: 120/s}, {after: 60s, rate: 0/s}]}]
  buy: {background: [{from: 0s, to: 4min, rate: 5/s}]}
requests:
  browse: {does: [call: web/browse]}
  buy: {does: [call: web/buy]}
services:
  web:
    servers: 2
    threads: 30
    cores: 2
    does:
      browse: [logic: 8ms, call: db, call: reco]
      buy: [logic: 10ms, call: db, call: psp]
    calls: {db: {pool: 10, whenFull: wait, timeout: 2s}, reco: {timeout: 2s, optional: true}, psp: {timeout: 4s}}
  db: {threads: none, cores: 2, does: [logic: {exponential: 8ms}]}
  reco: {servers: 2, threads: 4, cores: 1, does: [logic: {exponential: 20ms}]}
partners: {psp: {serviceTime: 400ms}}
faults:
  - {name: psp errors, kind: grayPartner, partner: psp, failures: 20%, at: 180s, for: 30s}
budgets:
  - {id: buying, figure: availability, steps: [buy], min: 99%}
  - {id: browsing, figure: availability, steps: [browse], min: 99%}`,
        4,
      ),
    ),
  );
  const full = headroomByPart(result).filter(hasNoHeadroom);
  expect(full.map(({ load }) => load.name)).toContain("reco");
});

test("A single request after the traffic is not the peak of a queue's rejections.", async () => {
  const result = await run(
    scenarioOf(
      whole(
        `traffic: {tick: ${steady(30, 3)}}
requests: {tick: {does: [call: api], timeout: 3s, retries: 0}}
services: {api: {servers: 2, threads: 20, cores: 1, does: [logic: 4ms, publish: kafka]}}
queues: {kafka: {consumers: 8, partitions: 3, serviceTime: 120ms, depthMax: 400, whenFull: refuse}}`,
        3,
      ),
    ),
  );
  expect(result.series.parts.queues?.kafka?.refusedShare).toContain(1);
  expect(Math.max(...headroomByPart(result).map(({ lost }) => lost))).toBeCloseTo(0.23, 1);
});
