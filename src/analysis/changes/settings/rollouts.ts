import { sum } from "d3-array";
import { hasTrait } from "../../../result/fault-traits.ts";
import { durationText } from "../../../result/number-text.ts";
import { timeOfDay } from "../../../result/text/clock-text.ts";
import { isActiveFault } from "../../../scenario/names.ts";
import { faultTarget } from "../../../scenario/parts/faults.ts";
import { estimateLoad } from "../../../scenario/reasoning/flow/flow.ts";
import type { Fault, Scenario } from "../../../scenario/scenario.ts";
import { callsOf } from "../../../scenario/services/operations.ts";
import { affectedShardCount } from "../../../scenario/services/shards.ts";
import { type ServiceSpec, serverCount, serviceOf } from "../../../scenario/services/work.ts";
import { duration } from "../../../scenario/units/unit.ts";
import { changeText, editsOf } from "../change.ts";
import { onlyIf } from "../condition.ts";
import { segmentOf } from "../suspects/suspects.ts";
import type { SettingChange } from "./change.ts";

/** A migration may hold a lock for this long without an impact [ms]. */
const LOCKED_MS = 1000;

/** A restart is split into at most this many batches. */
const BATCHES_MAX = 1000;

/** Restarts, new versions, rules and migrations, each in smaller steps. The scenario describes them as faults, so these changes edit faults. */
export function gentlerRollouts(scenario: Scenario): SettingChange[] {
  const changes: SettingChange[] = [];
  for (const [place, fault] of scenario.faults.entries()) {
    if (!isActiveFault(fault)) continue;
    const timeNote = isRepeated(scenario, fault) ? ` (at ${timeOfDay(scenario.run.from, fault.at)})` : "";
    for (const change of gentler(scenario, fault, `faults.${segmentOf(scenario, place)}`)) {
      const edits = editsOf(change).map((what, i) => (i === 0 ? `${changeText({ what })}${timeNote}` : what));
      changes.push({ ...change, what: edits });
    }
  }
  return changes;
}

/** Whether the same kind of fault hits the same component at another time, too. */
const isRepeated = ({ faults }: Scenario, fault: Fault): boolean =>
  faults.some(
    (other) =>
      isActiveFault(other) &&
      other.at !== fault.at &&
      other.kind === fault.kind &&
      faultTarget(other).part === faultTarget(fault).part,
  );

/** @param key the path of the fault in overrides */
function gentler(scenario: Scenario, fault: Fault, key: string): SettingChange[] {
  switch (fault.kind) {
    case "restartServers":
      return [
        ...smallerBatches(scenario, fault, key),
        ...noServersDown(fault, key),
        ...newServersFirst(fault, key),
      ];
    case "grayService":
      return oneServerFirst(scenario, fault, key);
    case "lockTable":
      return shorterLock(fault, key);
    default:
      return [];
  }
}

type FaultOf<Kind> = Extract<Fault, { kind: Kind }>;

/** A restart in more and smaller batches, each of which waits until the last one has warmed up. */
function smallerBatches(scenario: Scenario, fault: FaultOf<"restartServers">, key: string): SettingChange[] {
  const { batches, service: name, region = "", for: lastsMs = 0 } = fault;
  const service = scenario.services?.[name];
  if (batches === undefined || service === undefined) return [];
  const { takes: startMs, for: slowMs = 0 } = service.start;
  const warmUpMs = Math.max(slowMs, cacheWarmUpMs(scenario, name, service));
  const batchMs = startMs + warmUpMs;

  const serversInRegion = typeof service.servers === "object" ? service.servers[region] : undefined;
  let batchesMax = Math.min(BATCHES_MAX, serversInRegion ?? serverCount(service, scenario));
  if (warmUpMs > 0) {
    // A batch that begins after the end of the run would prove nothing.
    const batchesInRun = Math.floor((scenario.run.to - fault.at) / batchMs);
    batchesMax = Math.min(batchesMax, Math.max(batchesInRun, batches + 1));
  }
  if (batchesMax <= batches) return [];

  const inBatches = (count: number): SettingChange => {
    const restart = `a restart of ${name} in ${count} batches instead of ${batches}`;
    const overrides = [`${key}.batches=${count}`];
    if (warmUpMs === 0) return { what: restart, overrides };
    const totalMs = Math.max(lastsMs, count * batchMs);
    const longerRestart = `${restart}, over ${durationText(totalMs)}`;
    overrides.push(`${key}.for=${duration.print(totalMs)}`);
    if (slowMs === 0) return { what: longerRestart, overrides };
    // Servers that are slow at first should get fewer requests meanwhile.
    overrides.push(`services.${name}.choose=twoChoices`);
    return { what: [longerRestart, "a load balancer that prefers less busy servers"], overrides };
  };
  return [{ ...inBatches(batchesMax), less: { from: batches, to: batchesMax, at: inBatches } }];
}

/** The time until the caches in a new server's memory are half full [ms]; 0 if it has none. */
function cacheWarmUpMs(scenario: Scenario, name: string, service: ServiceSpec): number {
  const loads = estimateLoad(scenario).services.get(name)?.loads ?? [];
  const timesMs = Object.entries(service.calls).map(([callee, { cache } = {}]) => {
    const callsRps = sum(loads, ({ rateRps, work }) => {
      const calls = callsOf(work).filter((call) => serviceOf(call.to) === callee);
      return rateRps * sum(calls, (call) => call.times);
    });
    if (cache?.location !== "server" || callsRps === 0) return 0;
    return (1000 * Math.LN2 * cache.entries * serverCount(service, scenario)) / callsRps;
  });
  return 1000 * Math.ceil(Math.max(0, ...timesMs) / 1000);
}

/** For a rolling update that may take servers away: one that may not. */
function noServersDown(
  { batches, maxUnavailable, service }: FaultOf<"restartServers">,
  key: string,
): SettingChange[] {
  if (batches !== undefined || maxUnavailable === 0) return [];
  const what = `a rolling update of ${service} that keeps all servers (maxUnavailable: 0)`;
  return [{ what, overrides: [`${key}.maxUnavailable=0`] }];
}

/** Batches take servers away, however small they are, and so does a rolling update without a surge. An update with a surge does not. */
function newServersFirst(
  { batches, maxSurge, service }: FaultOf<"restartServers">,
  key: string,
): SettingChange[] {
  const hasBatches = batches !== undefined;
  if (!hasBatches && maxSurge !== 0) return [];
  const overrides = hasBatches ? [`${key}.batches=null`, `${key}.for=null`] : [];
  overrides.push(`${key}.maxSurge=1`, `${key}.maxUnavailable=0`);
  const what = `a rolling update of ${service} that starts each new server before it stops an old one`;
  return [{ what, overrides, condition: onlyIf("hasRoomToSurge", service) }];
}

/**
 * A canary release. It applies if a slowdown of all servers looks like a release: it begins during a restart, or concerns a single feature, such as
 * a new rule.
 */
function oneServerFirst(scenario: Scenario, fault: FaultOf<"grayService">, key: string): SettingChange[] {
  const { service: name, part: feature, servers, at } = fault;
  const service = scenario.services?.[name];
  const slowsAllServers = servers === undefined && affectedShardCount(fault) === undefined;
  if (service === undefined || !slowsAllServers || serverCount(service, scenario) < 2) return [];
  const restart = scenario.faults.find(
    (other) =>
      hasTrait(other, "restarts servers") &&
      isActiveFault(other) &&
      other.service === name &&
      at >= other.at &&
      at <= other.at + (other.for ?? 0),
  );

  const givenName = restart?.name ?? fault.name;
  const canary = (defaultName: string): SettingChange => ({
    what: `trying ${givenName === undefined ? defaultName : `“${givenName}”`} on one server of ${name} first`,
    overrides: [`${key}.servers=1`],
  });
  if (restart !== undefined) return [canary("the new version")];
  if (feature !== undefined) return [{ ...canary("the change"), condition: onlyIf("isOwnChange", feature) }];
  return [];
}

/** An online schema change, which works on a copy of the table, and locks it only to swap the two. */
function shorterLock({ service, work, for: lastsMs }: FaultOf<"lockTable">, key: string): SettingChange[] {
  if (lastsMs !== undefined && lastsMs <= LOCKED_MS) return [];
  const tables = work === undefined ? "the tables" : `the table for “${work}”`;
  const instead = lastsMs === undefined ? "" : ` instead of ${durationText(lastsMs)}`;
  const what = `locking ${tables} in ${service} for only ${durationText(LOCKED_MS)}${instead}`;
  return [{ what, overrides: [`${key}.for=${duration.print(LOCKED_MS)}`], condition: onlyIf("shorterLock") }];
}
