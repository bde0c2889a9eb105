import { openStream } from "../../kernel/random.ts";
import { callsInARow } from "../../scenario/flow/calls-in-a-row.ts";
import { estimateLoad, rateOf } from "../../scenario/flow/flow.ts";
import { weightedCurves } from "../../scenario/flow/rates.ts";
import { regionShares } from "../../scenario/flow/region-shares.ts";
import { meanMs, timesNeeded } from "../../scenario/flow/times.ts";
import { serversPerShard } from "../../scenario/places/service-places.ts";
import { rareKindsAt, stallsInFeature } from "../../scenario/scale/long-work.ts";
import { kindsCalled, serviceOf, shardShares } from "../../scenario/services/work.ts";
import type { RegionIndex } from "../base/numbers.ts";
import type { WorldParams } from "../parameters/world-params.ts";
import type { ExpectedWork, RareWork } from "../services/sample/sample-host.ts";
import { trafficCurve } from "./traffic-curve.ts";

/** With fewer simulated calls of a kind, sample calls may make it long before the first simulated one does [1/s]. */
const SEEN_RPS = 1;

/** What the samples of a region need to know beyond their simulated calls. */
export function expectedWork(params: WorldParams, region: RegionIndex): ExpectedWork {
  const { scenario, k, sampled, startMs, toMs } = params;
  const { services, partners } = estimateLoad(scenario);
  const rates = new Map([
    ...[...services.values()].flatMap(({ loads }) =>
      loads.map(({ kind, rateRps }) => [kind, rateRps] as const),
    ),
    ...[...partners].map(([name, load]) => [name, rateOf(load)] as const),
  ]);
  const kinds = kindsCalled(scenario);
  const peakRps = kinds.map((kind) => rates.get(kind) ?? 0);
  const { ofCall } = timesNeeded(scenario, meanMs);
  const rare = new Map(sampled.flatMap((name) => [...rareKindsAt(scenario, name, k)]));
  return {
    during: { fromMs: startMs, toMs },
    peakRps,
    inARow: kinds.map((kind) => callsInARow(scenario).get(kind) ?? 1),
    unseenMs: kinds.map((kind, i) => (peakRps[i] / k < SEEN_RPS ? ofCall(kind) : 0)),
    rare: kinds.map((kind) => {
      const callsOf = rare.get(kind);
      return callsOf && rareWorkOf(params, region, kind, callsOf);
    }),
    stallsInFeature: Object.keys(scenario.services ?? {}).map((name) => stallsInFeature(scenario, name)),
  };
}

/** @param callsOf by request type: its calls of the kind */
function rareWorkOf(
  params: WorldParams,
  region: RegionIndex,
  kind: string,
  callsOf: ReadonlyMap<string, number>,
): RareWork {
  const { scenario, seed, steps } = params;
  const flow = estimateLoad(scenario);
  const name = serviceOf(kind);
  const { services = {} } = scenario;
  const spec = services[name];
  // For a database, these are the shares of its instances.
  const shares = regionShares(scenario, flow).get(kind) ?? [];
  return {
    curves: weightedCurves(scenario, (request) => callsOf.get(request) ?? 0).map((curve) =>
      trafficCurve(scenario, curve),
    ),
    shares: flow.databases.has(name)
      ? shares
      : sharesOfShards(serversPerShard(scenario, region, spec), spec.largest).map(
          (share) => share * (shares[region] ?? 0),
        ),
    step: steps.findIndex((request) => callsOf.has(request)),
    random: openStream(seed, `rare calls/${kind}/${scenario.regions[region].id}`),
  };
}

/** The shards of sets in other regions have no servers here. */
function sharesOfShards(servers: readonly number[], largest: number | undefined): number[] {
  const shares = shardShares(servers.filter((count) => count > 0).length, largest);
  return servers.map((count) => (count > 0 ? (shares.shift() ?? 0) : 0));
}
