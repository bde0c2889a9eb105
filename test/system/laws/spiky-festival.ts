import { sum } from "d3-array";
import { memberId } from "../../../src/result/component-id.ts";
import type { ObservedCount, Result } from "../../../src/result/result.ts";
import { customStep } from "../../../src/result/steps.ts";
import { run } from "../../../src/run/run.ts";
import { load } from "../../scenario/small.ts";

/** Two regions, each with two sets. A spike from 30 s on turns a feature off, and makes messages late and reads stale. */
const FESTIVAL = `version: 1
name: festival
defaults: neutral
run: {to: 100s, drain: 40s}
client: {retries: 0}
regions: [{id: north, users: 50%, campuses: [n1, n2, n3]}, {id: south, users: 50%, campuses: [s1, s2, s3]}]
lines:
  - {id: main, between: [north, south], bandwidth: 100Mbps, delay: 15ms}
  - {id: backup, between: [north, south], bandwidth: 10Mbps, delay: 40ms}
routes: [{id: both, between: [north, south], lines: [main, backup], hello: {every: 100ms, dead: 3}, switchTime: 200ms}]
sets: {count: 4, in: [n1, n2, s1, s2], storage: {replicas: 3, write: 2}, health: {window: 3s, maskedMax: 50%}}
services:
  gift:
    shards: sets
    servers: 8
    cores: 1
    threads: 100
    does:
      give: [logic: 10ms, call: account, write: 1, publish: credits]
      claim: [logic: 10ms, {part: history, does: [logic: {constant: 150ms}]}]
    calls: {account: {timeout: 1s}}
  account: {servers: {north: 3}, threads: 50, does: [logic: 2ms]}
  shop:
    servers: 6
    threads: 50
    does: {buy: [call: db/order, call: tips], look: [{call: db/look, from: replica}]}
    calls: {tips: {timeout: 200ms, whenFailed: goOn}}
partners: {tips: {serviceTime: 10ms}}
databases:
  db:
    primary: n1
    replicas: [{in: n3, applyRate: 35/s}]
    reads: {look: [wait: 1ms]}
    writes: {order: [wait: 1ms]}
queues: {credits: {consumers: 1, serviceTime: 100ms, allowedLag: 5s}}
ladder: {window: 2s, rungs: [{name: history, gives: gift/history, "on": 80%, "off": 10%}]}
requests:
  give: {home: new, does: [call: gift/give]}
  claim: {does: [call: gift/claim]}
  buy: {does: [call: shop/buy], then: [{request: look, after: 2s}]}
  look: {does: [call: shop/look]}
traffic:
  give: &traffic {background: [{rate: 15/s}, {from: 30s, to: 70s, rate: 40/s}]}
  claim: *traffic
  buy: *traffic
`;

export const STEADY = ["give", "claim", "buy"].map((type) => `traffic.${type}.background=[{rate: 12/s}]`);

export const festivalWith = (faults: readonly string[], ...set: string[]): Promise<Result> =>
  run(load(FESTIVAL, [`faults=[${faults}]`, ...set]));

type Kind = ObservedCount["kind"];

/** The late messages, stale reads and degraded responses that are listed under a fault. */
export function effectsUnder({ faultPeriods = [] }: Result, fault: number): ObservedCount[] {
  const kinds: Kind[] = ["late", "stale", "degraded"];
  return faultPeriods
    .filter(({ incidents }) => incidents.includes(fault))
    .flatMap(({ counts }) => counts.filter(({ kind }) => kinds.includes(kind)));
}

/** The size of an effect in the whole run. Late messages are measured by the lag of their sets, because a fault may also prevent messages. */
export function sizeOf({ series, totals }: Result, { kind, of = "", sets }: ObservedCount): number {
  if (kind === "stale") return sum(series.parts.staleness?.all?.oldReads ?? []);
  if (kind === "degraded") return totals[customStep(of)].answered.degraded;
  const queues = sets?.map((set) => memberId(set, of)) ?? [of];
  return sum(queues, (id) => sum(series.parts.queues?.[id]?.peakAgeMs ?? []));
}
