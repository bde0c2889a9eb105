import { sum } from "d3-array";
import { isOfDatabase } from "../../result/service-key.ts";
import type { Span } from "../../result/span.ts";
import { serverPlaces } from "../../run/server-places.ts";
import { overloadMessage } from "../../run/settling/overload.ts";
import { setNames } from "../../scenario/names.ts";
import { faultsSchema } from "../../scenario/parts/faults.ts";
import { serversPerShard } from "../../scenario/places/service-places.ts";
import { type Failure, faultsAt } from "../../scenario/reasoning/failures/catalogue.ts";
import { TOTAL_MODES } from "../../scenario/reasoning/failures/modes.ts";
import { coarsestScale } from "../../scenario/reasoning/scale/scale-notes.ts";
import { remember } from "../../scenario/remember.ts";
import { withoutPartsGivenUp } from "../../scenario/rungs.ts";
import type { Scenario } from "../../scenario/scenario.ts";

/** The servers of a service in a region, and how many of them a failure takes. */
interface ServerLoss {
  readonly service: string;
  readonly region: string;
  readonly servers: number;
  readonly lost: number;
  /** For a single server: its shard or set, counted within the region. Only the other servers there take over its load. */
  readonly shard?: { readonly index: number; readonly servers: number };
}

/** Placing servers builds the whole system, and a search asks for the same places at each load. */
const cachedPlaces = remember<ReturnType<typeof serverPlaces>>(16);

/** The places of the servers in a run that loses a data centre. */
function placesOf(scenario: Scenario, failure: Failure) {
  const { run, regions, sets, services } = scenario;
  const withFailure = { ...scenario, faults: faultsSchema.parse(faultsAt(failure, "0s")) };
  const k = run.scale === 1 ? 1 : Math.min(run.scale, coarsestScale(withFailure));
  return cachedPlaces(JSON.stringify([k, regions, sets.count, sets.in, services]), () =>
    serverPlaces(withFailure, k),
  );
}

/** What the loss of a server or a data centre takes, for each service and region. Other failures take nothing. */
export function lostServers(scenario: Scenario, failure: Failure): ServerLoss[] {
  const services = Object.entries(scenario.services ?? {}).filter(([, spec]) => !isOfDatabase(spec));
  const places = failure.group === "campus" && services.length > 0 ? placesOf(scenario, failure) : undefined;
  return services.flatMap(([service, spec]) =>
    scenario.regions.map(({ id: region, campuses }, index): ServerLoss => {
      const byShard = serversPerShard(scenario, index, spec);
      const servers = sum(byShard);
      const noLoss = { service, region, servers, lost: 0 };
      if (!TOTAL_MODES.includes(failure.mode) || servers === 0) return noLoss;
      if (failure.group === "server") {
        const [fault] = failure.faults;
        const isHit = fault?.service === service && (fault.region ?? region) === region;
        return isHit ? { ...noLoss, lost: 1, shard: shardOf(scenario, failure, byShard) } : noLoss;
      }

      // The places are those of a run at some scale, so only their proportions count.
      const byDataCentre = places?.get(service);
      const placedThere = campuses.includes(failure.part) ? (byDataCentre?.get(failure.part) ?? 0) : 0;
      if (placedThere === 0) return noLoss;
      const placedInRegion = sum(campuses, (dataCentre) => byDataCentre?.get(dataCentre));
      return { ...noLoss, lost: Math.round((servers * placedThere) / placedInRegion) };
    }),
  );
}

/** The shard or set that a failure names, or else the first with servers in the region. */
function shardOf(scenario: Scenario, { faults: [fault] }: Failure, byShard: readonly number[]) {
  const sets = setNames(scenario);
  const isNamed = (i: number) => (fault?.cell ? fault.cell === sets[i] : fault?.shard === i + 1);
  const shards = byShard
    .map((servers, i) => ({ servers, isNamed: isNamed(i) }))
    .filter(({ servers }) => servers > 0);
  const namedIndex = shards.findIndex((shard) => shard.isNamed);
  const index = Math.max(0, namedIndex);
  return { index, servers: shards[index]?.servers ?? 0 };
}

/** The message if steady traffic overloads the servers that a failure leaves. A short run may end before their queues show it. */
export function overloadAfter(scenario: Scenario, failure: Failure, span: Span): string | undefined {
  const losses = lostServers(scenario, failure);
  const services = Object.entries(scenario.services ?? {}).map(([name, spec]) => {
    const regions = losses.filter(({ service }) => service === name);
    const isReduced = regions.some(({ servers, lost }) => lost > 0 && lost < servers);
    if (!isReduced || spec.scaling !== undefined) return [name, spec] as const;
    const servers = Object.fromEntries(regions.map(({ region, servers, lost }) => [region, servers - lost]));
    return [name, { ...spec, servers }] as const;
  });
  return overloadMessage(withoutPartsGivenUp({ ...scenario, services: Object.fromEntries(services) }), span);
}
