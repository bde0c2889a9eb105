import { sum } from "d3-array";
import { hasTrait } from "../../../result/fault-traits.ts";
import { durationText } from "../../../result/number-text.ts";
import { timeOfDay } from "../../../result/text/clock-text.ts";
import { estimateLoad } from "../../../scenario/flow/flow.ts";
import { callsOf } from "../../../scenario/flow/operations.ts";
import { isActiveFault } from "../../../scenario/names.ts";
import { faultTarget } from "../../../scenario/parts/faults.ts";
import type { Fault, Scenario } from "../../../scenario/scenario.ts";
import { affectedShardCount } from "../../../scenario/services/shards.ts";
import { serverCount, serviceOf } from "../../../scenario/services/work.ts";
import { duration } from "../../../scenario/units/unit.ts";
import { changeText, editsOf } from "../change.ts";
import { onlyIf } from "../condition.ts";
import { segmentOf } from "../suspects/suspects.ts";
import type { SettingChange } from "./change.ts";

/** A migration may hold a lock for this long without an impact [ms]. */
const LOCKED_MS = 1000;

/** Restarts, new versions, rules and migrations, each in smaller steps. */
export const gentlerRollouts = (scenario: Scenario): SettingChange[] =>
  scenario.faults.flatMap((fault, place) => {
    if (!isActiveFault(fault)) return [];
    const key = `faults.${segmentOf(scenario, place)}`;
    const isRepeated = scenario.faults.some(
      (other) =>
        isActiveFault(other) &&
        other.at !== fault.at &&
        other.kind === fault.kind &&
        faultTarget(other).part === faultTarget(fault).part,
    );
    const when = isRepeated ? ` (at ${timeOfDay(scenario.run.from, fault.at)})` : "";
    return gentler(scenario, fault, key).map((change) => ({
      ...change,
      what: editsOf(change).map((what, i) => (i === 0 ? `${changeText({ what })}${when}` : what)),
    }));
  });

function gentler(scenario: Scenario, fault: Fault, key: string): SettingChange[] {
  switch (fault.kind) {
    case "restartServers":
      return [...smallerBatches(scenario, fault, key), ...newServersFirst(fault, key)];
    case "grayService":
      return oneServerFirst(scenario, fault, key);
    case "lockTable":
      return shorterLock(fault, key);
    default:
      return [];
  }
}

type FaultOf<Kind> = Extract<Fault, { kind: Kind }>;

/** A restart in more and smaller batches. */
function smallerBatches(
  scenario: Scenario,
  { at, batches, maxUnavailable, service: name, region = "", for: lasts = 0 }: FaultOf<"restartServers">,
  key: string,
): SettingChange[] {
  if (batches === undefined)
    return maxUnavailable === 0
      ? []
      : [
          {
            what: `a rolling update of ${name} that keeps all servers (maxUnavailable: 0)`,
            overrides: [`${key}.maxUnavailable=0`],
          },
        ];
  const service = scenario.services?.[name];
  const { takes = 0, for: slowMs = 0 } = service?.start ?? {};
  const eachMs = Math.max(slowMs, memoryWarmUpMs(scenario, name));
  const inRegion = typeof service?.servers === "object" ? service.servers[region] : undefined;
  const servers = service === undefined ? 0 : Math.min(1000, inRegion ?? serverCount(service, scenario));
  // A batch that begins after the end of the run would prove nothing.
  const fitting = eachMs === 0 ? servers : Math.floor((scenario.run.to - at) / (takes + eachMs));
  const most = Math.min(servers, Math.max(fitting, batches + 1));
  const inBatches = (count: number): SettingChange => {
    const what = `a restart of ${name} in ${count} batches instead of ${batches}`;
    const overrides = [`${key}.batches=${count}`];
    if (eachMs === 0) return { what, overrides };
    // Each batch waits until the last one has warmed up. Servers that are slow at first get fewer requests meanwhile.
    const lastsMs = Math.max(lasts, count * (takes + eachMs));
    const longer = [...overrides, `${key}.for=${duration.print(lastsMs)}`];
    return slowMs === 0
      ? { what: `${what}, over ${durationText(lastsMs)}`, overrides: longer }
      : {
          what: [`${what}, over ${durationText(lastsMs)}`, "a load balancer that prefers less busy servers"],
          overrides: [...longer, `services.${name}.choose=twoChoices`],
        };
  };
  return most > batches ? [{ ...inBatches(most), less: { from: batches, to: most, at: inBatches } }] : [];
}

/** Batches take servers away, however small they are, and so does an update without a surge. */
const newServersFirst = (
  { batches, maxSurge, service }: FaultOf<"restartServers">,
  key: string,
): SettingChange[] =>
  batches === undefined && maxSurge !== 0
    ? []
    : [
        {
          what: `a rolling update of ${service} that starts each new server before it stops an old one`,
          overrides: [
            ...(batches === undefined ? [] : ["batches=null", "for=null"]),
            "maxSurge=1",
            "maxUnavailable=0",
          ].map((set) => `${key}.${set}`),
          condition: onlyIf("hasRoomToSurge", service),
        },
      ];

/** The time until a new server's memory holds half of the answers that it keeps [ms]; 0 if it keeps none. */
function memoryWarmUpMs(scenario: Scenario, name: string): number {
  const service = scenario.services?.[name];
  if (service === undefined) return 0;
  const loads = estimateLoad(scenario).services.get(name)?.loads ?? [];
  const times = Object.entries(service.calls).map(([to, { cache } = {}]) => {
    const callsRps = sum(loads, ({ rateRps, work }) => {
      const calls = callsOf(work).filter((call) => serviceOf(call.to) === to);
      return rateRps * sum(calls, (call) => call.times);
    });
    if (cache?.location !== "server" || callsRps === 0) return 0;
    return (1000 * Math.LN2 * cache.entries * serverCount(service, scenario)) / callsRps;
  });
  return 1000 * Math.ceil(Math.max(0, ...times) / 1000);
}

/**
 * A change that slows all servers down from one moment on, tried on one of them first. Such a change came with a restart, or it concerns a part of
 * the work, such as a rule.
 */
function oneServerFirst(scenario: Scenario, fault: FaultOf<"grayService">, key: string): SettingChange[] {
  const { service: name, part, servers, at } = fault;
  const service = scenario.services?.[name];
  if (service === undefined || servers !== undefined || affectedShardCount(fault) !== undefined) return [];
  const deploy = scenario.faults.find(
    (other) =>
      hasTrait(other, "restarts servers") &&
      isActiveFault(other) &&
      other.service === name &&
      at >= other.at &&
      at <= other.at + (other.for ?? 0),
  );
  if ((deploy === undefined && part === undefined) || serverCount(service, scenario) < 2) return [];
  const change = deploy?.name ?? fault.name;
  const called =
    change === undefined ? (deploy === undefined ? "the change" : "the new version") : `“${change}”`;
  return [
    {
      what: `trying ${called} on one server of ${name} first`,
      overrides: [`${key}.servers=1`],
      ...(deploy === undefined && { condition: onlyIf("isOwnChange", String(part)) }),
    },
  ];
}

/** An online schema change, which works on a copy of the table, and locks it only to swap the two. */
const shorterLock = ({ service, work, for: lasts }: FaultOf<"lockTable">, key: string): SettingChange[] =>
  lasts !== undefined && lasts <= LOCKED_MS
    ? []
    : [
        {
          what: `locking ${work === undefined ? "the tables" : `the table for “${work}”`} in ${service} for only ${durationText(LOCKED_MS)}${lasts === undefined ? "" : ` instead of ${durationText(lasts)}`}`,
          overrides: [`${key}.for=${duration.print(LOCKED_MS)}`],
          condition: onlyIf("shorterLock"),
        },
      ];
