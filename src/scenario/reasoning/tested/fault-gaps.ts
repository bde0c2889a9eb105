import { memberId } from "../../../result/component-id.ts";
import { hasTrait } from "../../../result/fault-traits.ts";
import { isOfDatabase } from "../../../result/service-key.ts";
import { stopsAnswers } from "../../databases/instances.ts";
import { activeFaults, setNames } from "../../names.ts";
import { faultTarget } from "../../parts/faults.ts";
import { isBuiltIn, queuesByName } from "../../parts/queues.ts";
import { campusesOfSets, campusesTakenBy, regionOfCampus, regionOfPlace } from "../../places/locations.ts";
import { hostOf } from "../../places/service-places.ts";
import type { Fault } from "../../scenario.ts";
import { operationsOf } from "../../services/operations.ts";
import { hasCells } from "../../services/shards.ts";
import { kindsOfWork } from "../../services/work.ts";
import { isBuiltInBank } from "../../steps.ts";
import { carrierLinkKey, isUndescribed, WAYS } from "../../undescribed-sizes.ts";
import { NO_LIMIT } from "../../units/unit.ts";
import { requestsInBusiestSecond } from "../flow/rates.ts";
import { withoutQueries } from "./database-gaps.ts";
import type { Gap } from "./gaps.ts";
import {
  gapUnless,
  KEYS_OF_CALLS_ABROAD,
  withoutCalls,
  withoutCrossing,
  withoutDatabase,
  withoutMessages,
  withoutReplication,
} from "./gaps.ts";
import { linksOfCarriers } from "./links.ts";
import type { PartsInUse } from "./parts-in-use.ts";
import {
  allCrossings,
  campusesInUse,
  crossingsInUse,
  homesInUse,
  joins,
  regionsServing,
} from "./parts-in-use.ts";

type FaultOf<Kind extends Fault["kind"]> = Extract<Fault, { kind: Kind }>;

/**
 * What each kind of fault acts on: a row returns what the file lacks of that. A part that is only a spare, such as a backup line, is in use.
 * The compiler requires a row for each kind.
 */
const ACTS_ON: {
  readonly [Kind in Fault["kind"]]: (fault: FaultOf<Kind>, use: PartsInUse) => Gap | undefined;
} = {
  cutLine: onLine,
  flapLine: onLine,
  degradeLine: onLine,
  partitionRegions: ({ between }, use) => onRoute(between, use),
  cutOffCampus: (fault, use) => onCalledCampus([fault.idc], use) ?? onCallers(fault, use),
  cutCampuses: ({ between }, use) =>
    between.every((campus) => campusesInUse(use).replicas.includes(campus))
      ? undefined
      : onCalledCampus(between, use),
  isolateCampus: onPlace,
  loseIdc: onPlace,
  loseRegion: onPlace,
  crashReplica: onDatabase,
  setDatabaseDown: onDatabase,
  slowDatabase: onDatabase,
  partitionReplicas: onDatabase,
  slowReplicas: (fault, use) =>
    onDatabase(fault, use) ?? ((fault.factor ?? 1) === 1 ? onReplication(fault, use) : undefined),
  graySet: (fault, use) => onCells(use) ?? onSets(fault, use),
  loseCache: (fault, use) =>
    gapUnless(
      use.reads,
      "no request reads from the cache of a set",
      "`read` in `does`, or `kind: loseCallCache` for the cache of a service's calls",
    ) ?? onSets(fault, use),
  grayPartner: ({ partner }, use) =>
    use.hasPackets && isBuiltInBank(partner, use.scenario) ? undefined : withoutCalls(partner, use),
  loseServers: onServers,
  restartServers: onServers,
  grayService: (fault, use) =>
    onServers(fault, use) ??
    onOwnWork(fault, use) ??
    onFrozenFeature(fault) ??
    (stopsAnswers(fault) ? undefined : withoutQueries(fault, use)),
  degradeCalls: ({ from, to, region }, use) =>
    withoutCalls(to, use) ??
    (Object.hasOwn(use.scenario.services ?? {}, from)
      ? onServers({ service: from, region }, use)
      : undefined),
  lockTable: (fault, use) => {
    const kind = memberId(fault.service, fault.work ?? "");
    return (
      onServers(fault, use) ??
      withoutQueries(fault, use) ??
      (fault.work === undefined || use.kinds.has(kind) ? undefined : withoutCalls(kind, use))
    );
  },
  loseCallCache: onServers,
  congestCarrier: (fault, use) => onCarrier(fault, use) ?? onBandwidth(fault, use),
  loseEntry: onCarrier,
  stopConsumers: onQueue,
  loseMessages: onQueue,
  duplicateMessages: onQueue,
  loseBroker: (fault, use) => onQueue(fault, use) ?? onBroker(fault, use),
};

/** What a file lacks if a fault has no part on which it could act; undefined if it has one. */
export const gapOfFault = (fault: Fault, use: PartsInUse): Gap | undefined =>
  (ACTS_ON[fault.kind] as (fault: Fault, use: PartsInUse) => Gap | undefined)(fault, use);

const endsOf = (line: string, { scenario }: PartsInUse): readonly string[] =>
  scenario.lines.find(({ id }) => id === line)?.between ?? [];

function onLine({ line }: { line: string }, use: PartsInUse) {
  return onRoute(endsOf(line, use), use);
}

function onRoute(ends: readonly string[], use: PartsInUse) {
  return withoutCrossing(joins(allCrossings(use), ends, use), `between ${ends.join(" and ")}`);
}

const inCampus = (isThere: boolean, campuses: readonly string[]) =>
  gapUnless(
    isThere,
    `no component that requests use runs in ${campuses.join(" or ")}`,
    "that data centre in `services.NAME.servers` or `queues.NAME.in`, or a set there (`sets.in`)",
  );

function onCalledCampus(campuses: readonly string[], use: PartsInUse) {
  const { called, replicas } = campusesInUse(use);
  // A set can move to the campus of a replica.
  const all = use.scenario.sets.elsewhere === NO_LIMIT ? called : [...called, ...replicas];
  return inCampus(
    campuses.some((campus) => all.includes(campus)),
    campuses,
  );
}

function onCallers({ idc, regions }: FaultOf<"cutOffCampus">, use: PartsInUse) {
  const own = use.scenario.regions[regionOfCampus(use.scenario, idc)]?.id ?? "";
  if (regions === "all" || regions.includes(own)) return undefined;
  const isCalled = regions.some((region) => joins(crossingsInUse(use).calls, [region, own], use));
  return gapUnless(isCalled, `no call goes from ${regions.join(" or ")} to ${idc}`, KEYS_OF_CALLS_ABROAD);
}

/** A place also has access servers, replicas, and the routers of its region. */
function onPlace(fault: Fault, use: PartsInUse) {
  const campuses = campusesTakenBy(fault, use.scenario);
  const region = regionOfCampus(use.scenario, campuses[0] ?? "");
  if (use.entered.includes(region)) return undefined;
  return allCrossings(use).some((pair) => pair.includes(region)) ? undefined : onCalledCampus(campuses, use);
}

function onSets(fault: Fault, use: PartsInUse) {
  const { names, part } = faultTarget(fault);
  const homes = homesInUse(use);
  const campuses = campusesOfSets(use.scenario);
  const isUsed = setNames(use.scenario).some(
    (name, set) => (names === "all" || names.includes(name)) && homes.includes(campuses[set] ?? ""),
  );
  return gapUnless(
    isUsed,
    `no request goes to ${part}`,
    use.visitsSets ? "users in its region, or `access.elsewhere`" : "`read` or `write` in `does`",
  );
}

/** A fault of a set does not reach the services of its cell. */
function onCells({ scenario, visitsSets }: PartsInUse) {
  return gapUnless(
    visitsSets || !hasCells(scenario),
    "no request reads or writes the data of a set, and this fault does not affect the services in that set",
    "`loseServers` or `grayService` with `cell`",
  );
}

function onDatabase(fault: Fault, use: PartsInUse) {
  return withoutDatabase(use) ?? onSets(fault, use);
}

function onReplication({ replica }: FaultOf<"slowReplicas">, use: PartsInUse) {
  const isPrimary = replica === 0 && use.scenario.sets.storage.mode === "leader";
  return (
    withoutReplication(use) ??
    gapUnless(!isPrimary, "replica 0 is the primary, which has no lag", "`replica` above 0")
  );
}

function onServers({ service, region }: { service: string; region?: string | undefined }, use: PartsInUse) {
  const { scenario } = use;
  const spec = scenario.services?.[service];
  if (region === undefined || spec === undefined || isOfDatabase(spec)) return withoutCalls(service, use);
  const number = regionOfPlace(scenario, region);
  return (
    withoutCalls(service, use) ??
    gapUnless(
      hostOf(scenario, number, spec) === number,
      `${service} has no servers in ${region}`,
      `\`services.${service}.servers.${region}\``,
    ) ??
    gapUnless(
      regionsServing(service, use).has(number),
      `no call of ${service} is served in ${region}`,
      "`servers` of a caller there, or `access.elsewhere`",
    )
  );
}

/** `slower` stretches only the time that a service takes itself. */
function onOwnWork(
  { service, delay = 0, failures = 0, silent = 0, frozen = false }: FaultOf<"grayService">,
  use: PartsInUse,
) {
  if (frozen || delay + failures + silent > 0) return undefined;
  const takesTime = [...kindsOfWork(use.scenario.services ?? {})].some(
    ([kind, own]) =>
      own.service === service &&
      use.kinds.has(kind) &&
      operationsOf(own.work).some(({ operation: { logic, wait } }) => (logic ?? wait) !== undefined),
  );
  return gapUnless(
    takesTime,
    `${service} has no logic or wait of its own that could get slower`,
    `\`logic\` in \`services.${service}.does\`, or \`delay\` in the fault`,
  );
}

/** Health checks may remove a frozen server, but would miss a feature that hangs. So the run says nothing about that feature. */
function onFrozenFeature({ part, frozen }: FaultOf<"grayService">): Gap | undefined {
  if (part === undefined || !frozen) return undefined;
  return {
    why: `\`frozen\` stops whole servers, and not only their feature ${part}`,
    key: "`slower: 1000` instead of `frozen` for a feature that hangs, or no `part` for frozen servers",
    isPartial: true,
  };
}

function onCarrier(
  { region, carrier }: FaultOf<"congestCarrier" | "loseEntry">,
  { scenario, entered }: PartsInUse,
) {
  const { carriers, regions } = scenario;
  const number = regionOfPlace(scenario, region);
  const { wifi = 0, cellular = 0 } = carriers.entries.find(({ id }) => id === carrier) ?? {};
  const onWifi = (regions[number]?.mix ?? carriers.mix).wifi;
  // The users of a lost entry come in through another one.
  const isSpare = activeFaults(scenario).some(
    (other) => hasTrait(other, "cuts carrier") && other.carrier !== carrier,
  );
  return (
    gapUnless(
      entered.includes(number),
      `no user connects to ${region}`,
      "users there, or `access.elsewhere`",
    ) ??
    gapUnless(
      isSpare || wifi * onWifi + cellular * (1 - onWifi) > 0,
      `no user in ${region} has the carrier ${carrier}`,
      "a share for it in `carriers.entries` and `carriers.mix`",
    )
  );
}

/** A link with this many times the bandwidth that all users need at the peak delays nothing, even with bursts and retries. */
const SPARE_BANDWIDTH = 100;

/** The default bandwidth stands for no limit, so a share of it says nothing about a real carrier. */
function onBandwidth(
  { region, carrier, extraRtt = 0, loss = 0 }: FaultOf<"congestCarrier">,
  use: PartsInUse,
) {
  const entry = use.scenario.carriers.entries.find(({ id }) => id === carrier);
  const hasDefaultLinks = WAYS.every(
    (way) => entry?.[`${way}link`] === undefined && isUndescribed(use.scenario, carrierLinkKey(way)),
  );
  if (extraRtt + loss > 0 || !hasDefaultLinks) return undefined;
  const peakRps = requestsInBusiestSecond(use.scenario);
  return gapUnless(
    linksOfCarriers(use).some(
      ({ name, bandwidth, bytes }) =>
        name === memberId(region, carrier) && bandwidth < SPARE_BANDWIDTH * peakRps * 8 * bytes,
    ),
    `the carrier has the default bandwidth, and what remains of it is over ${SPARE_BANDWIDTH} times the traffic`,
    "`carriers.uplink.bandwidth` and `carriers.downlink.bandwidth`, or `extraRtt` or `loss` in the fault",
  );
}

function onQueue(
  { queue, sets = "all" }: { queue: string; sets?: "all" | readonly string[] },
  use: PartsInUse,
) {
  const { isShared = false } = queuesByName(use.scenario.queues).get(queue) ?? {};
  const isNamed = !isShared || sets === "all" || sets.includes(setNames(use.scenario)[0] ?? "");
  return (
    withoutMessages(queue, use) ??
    gapUnless(isNamed, `all sets share one queue ${queue}`, "`sets: all` in the fault")
  );
}

function onBroker({ queue, broker }: FaultOf<"loseBroker">, { scenario }: PartsInUse) {
  const spec = queuesByName(scenario.queues).get(queue);
  // Writes wait for an in-sync replica, even if it leads no partition.
  if (spec === undefined || spec.brokers.minInsyncReplicas !== undefined) return undefined;
  // Each broker of a queue without partitions can lead it. So can a spare one, once another is lost.
  const mayLead =
    spec.consumersMax === undefined ||
    activeFaults(scenario).some(
      (other) => hasTrait(other, "stops broker") && other.queue === queue && other.broker < spec.partitions,
    );
  return gapUnless(
    broker < spec.partitions || (mayLead && !isBuiltIn(queue, spec)),
    `broker ${broker} has no partition of ${queue}`,
    `\`queues.${queue}.partitions\` above ${broker}`,
  );
}
