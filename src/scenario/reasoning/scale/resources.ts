/** The threads, cores, connections, consumers and rate limits that traffic can overload, each with the load of its region, shard or set. */
import { sum } from "d3-array";
import { actsOn } from "../../../result/fault-traits.ts";
import { settingOfQueue } from "../../parts/actions.ts";
import { bucketSize } from "../../parts/requests.ts";
import { accessServers, serversByCarrier } from "../../places/campus-weights.ts";
import { busiestSetShare } from "../../places/sets.ts";
import type { Scenario } from "../../scenario.ts";
import { type ServiceSpec, serverCount } from "../../services/work.ts";
import { hasOnlyCustomRequests } from "../../steps.ts";
import { NO_LIMIT } from "../../units/unit.ts";
import { SETS } from "../failures/reach.ts";
import { busyCores, estimateLoad, inPlaces, type LoadEstimate, type PartLoad, rateOf } from "../flow/flow.ts";
import { movedToPartner, movedToService, movedToSet } from "../flow/moved-load.ts";
import { shardLoads } from "../flow/shard-loads.ts";
import { definedQueues } from "../flow/work-loads.ts";
import { shortestGoalMs } from "./pools.ts";
import { queueFacts } from "./queue-facts.ts";
import { shortestPatienceMs, slowdownOf } from "./services.ts";
import { readRates, slowdownOfSets } from "./set-data.ts";
import { roomOf } from "./stalls.ts";

/** A resource's utilisation, and its requests [1/s]. */
export interface Use {
  readonly load: number;
  readonly rateRps: number;
}

/** The factors by which faults divide the capacity of a resource, and multiply its requests. */
export interface Growth {
  readonly slower: number;
  readonly moved: number;
}

/** A region or shard of a component: its real servers, and the requests that may wait there before it refuses some. */
export interface Group {
  readonly servers: number;
  readonly room: number;
}

/** A component that can be overloaded. */
export interface Overloadable {
  readonly key: string;
  /** The name under which services wait for it, if they do. */
  readonly calledAs?: string;
  /** Whether a sample gets its calls as a smooth flow, unless it has enough whole servers. */
  readonly hasFlow?: boolean;
  readonly groups: readonly Group[];
  /** The load of each group, in a scenario that differs only in its traffic. */
  readonly loadsIn: (scenario: Scenario) => readonly PartLoad[];
  /** The shortest wait that can miss a budget [ms]. */
  readonly patienceMs: number;
  readonly growthIn: (scenario: Scenario) => Growth;
  /** Its first size, the setting with which actions change that, and its autoscaler. */
  readonly size?: { readonly first: number; readonly setting: string; readonly service?: ServiceSpec };
}

/** The use of a component's places, of its cores, and of its rate limit. */
export const usesOf = (part: PartLoad): Use[] =>
  [inPlaces(part), busyCores(part) / part.cores, rateOf(part) / part.limitRps].map((load) => ({
    load,
    rateRps: rateOf(part),
  }));

const UNCHANGED: Growth = { slower: 1, moved: 1 };

/** The gala's requests arrive evenly at access servers and sets, which have rules of their own for them. */
export const overloadables = (scenario: Scenario): Overloadable[] => [
  ...(hasOnlyCustomRequests(scenario) ? [accessOf(scenario), ...setsOf(scenario)] : []),
  ...servicesOf(scenario),
  ...partnersOf(scenario),
  ...queuesOf(scenario),
];

/** A group that has these shares of a component's requests and of its capacity. */
const shareOf = (part: PartLoad, requests: number, capacity: number): PartLoad => ({
  ...part,
  loads: part.loads.map((load) => ({ ...load, rateRps: requests * load.rateRps })),
  places: capacity * part.places,
  cores: capacity * part.cores,
  limitRps: capacity * part.limitRps,
});

const roomWith = ({ kind }: { readonly kind: string }): number => (kind === "none" ? NO_LIMIT : 0);

function accessOf(scenario: Scenario): Overloadable {
  const { access, budgets, regions } = scenario;
  const groups = serversByCarrier(scenario)
    .map((clusters, region) => ({
      servers: sum(clusters),
      users: regions[region]?.users ?? 0,
      room: roomWith(access.overload),
    }))
    .filter(({ servers }) => servers > 0);
  return {
    key: "access",
    groups,
    loadsIn: (other) =>
      groups.map(({ users, servers }) =>
        shareOf(estimateLoad(other).access, users, servers / accessServers(scenario)),
      ),
    patienceMs: shortestGoalMs(budgets),
    growthIn: () => UNCHANGED,
  };
}

function setsOf(scenario: Scenario): Overloadable[] {
  const { sets, budgets } = scenario;
  const inBusiestSet = (
    partOf: (flow: LoadEstimate) => PartLoad,
    room: number,
    growthIn: Overloadable["growthIn"],
  ): Overloadable => ({
    key: partOf(estimateLoad(scenario)).key,
    calledAs: SETS,
    groups: [{ servers: 1, room }],
    loadsIn: (other) => [shareOf(partOf(estimateLoad(other)), busiestSetShare(scenario), 1 / sets.count)],
    patienceMs: shortestGoalMs(budgets),
    growthIn,
  });
  const ofStorage = (faulty: Scenario) => ({ slower: slowdownOfSets(faulty), moved: movedToSet(faulty) });
  const ofReads = (faulty: Scenario) => {
    const [usualRps = 0, uncachedRps = usualRps] = readRates(faulty, estimateLoad(scenario));
    const { slower, moved } = ofStorage(faulty);
    return { slower, moved: usualRps === 0 ? moved : (moved * uncachedRps) / usualRps };
  };
  return [
    inBusiestSet(
      ({ logic }) => logic,
      roomWith(sets.logic.overload),
      (faulty) => ({ slower: 1, moved: movedToSet(faulty) }),
    ),
    inBusiestSet(({ storage }) => storage, NO_LIMIT, ofStorage),
    inBusiestSet(({ reads }) => reads, NO_LIMIT, ofReads),
  ];
}

const servicesOf = (scenario: Scenario): Overloadable[] =>
  Object.entries(scenario.services ?? {}).map(([name, service]) => {
    const loadsIn = (other: Scenario) => shardLoads(other, estimateLoad(other), name);
    return {
      key: estimateLoad(scenario).services.get(name)?.key ?? name,
      calledAs: name,
      hasFlow: true,
      groups: loadsIn(scenario).map((shard) => ({
        servers: shard.servers,
        room: roomOf(scenario, name, shard),
      })),
      loadsIn,
      patienceMs: shortestPatienceMs(scenario, name),
      growthIn: (faulty) => growthOfService(faulty, name),
      size: { first: serverCount(service, scenario), setting: `services.${name}.servers`, service },
    };
  });

/** A shard that loses servers gets no more calls, but works more slowly. */
function growthOfService(faulty: Scenario, name: string): Growth {
  const perServer = movedToService(faulty, name);
  const others = faulty.faults.filter((fault) => !actsOn(fault, "servers", "dataCentre"));
  const moved = perServer === 1 ? 1 : movedToService({ ...faulty, faults: others }, name);
  return { slower: (slowdownOf(faulty, name) * perServer) / moved, moved };
}

const partnersOf = (scenario: Scenario): Overloadable[] =>
  Object.entries(scenario.partners ?? {}).map(([name, partner]) => ({
    key: `partners.${name}`,
    calledAs: name,
    groups: [
      {
        servers: 1,
        room:
          partner.whenFull !== "refuse"
            ? NO_LIMIT
            : partner.connections === undefined
              ? bucketSize(partner)
              : 0,
      },
    ],
    loadsIn: (other) => [estimateLoad(other).partners.get(name) as PartLoad],
    patienceMs: shortestPatienceMs(scenario, name),
    growthIn: (faulty) => ({ slower: 1, moved: movedToPartner(faulty, name) }),
  }));

/** `queues.ts` has the rules for faults of consumers. */
const queuesOf = (scenario: Scenario): Overloadable[] =>
  definedQueues(scenario).map(([name, spec]) => {
    const { count, busiestShare, allowedAgeMs } = queueFacts(scenario, estimateLoad(scenario), name, spec);
    return {
      key: `queues.${name}`,
      groups: [{ servers: 1, room: spec.depthMax ?? NO_LIMIT }],
      loadsIn: (other) => [
        shareOf(estimateLoad(other).queues.get(name) as PartLoad, busiestShare, 1 / count),
      ],
      patienceMs: allowedAgeMs,
      growthIn: (faulty) => (count === 1 ? UNCHANGED : { slower: 1, moved: movedToSet(faulty) }),
      size: { first: spec.consumers, setting: settingOfQueue(name) },
    };
  });
