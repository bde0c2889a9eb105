import { openStream } from "../../kernel/random.ts";
import { curvesOf } from "../../scenario/parts/traffic.ts";
import { serversPerShard } from "../../scenario/places/service-places.ts";
import { callsInARow } from "../../scenario/reasoning/flow/calls-in-a-row.ts";
import { estimateLoad, rateOf } from "../../scenario/reasoning/flow/flow.ts";
import type { CallsOfRequests } from "../../scenario/reasoning/flow/known-calls.ts";
import { spreadWavesOf, weightedCurves } from "../../scenario/reasoning/flow/rates.ts";
import { regionShares } from "../../scenario/reasoning/flow/region-shares.ts";
import { hasFeedback, sharesSample } from "../../scenario/reasoning/scale/equal-shards.ts";
import { kindsWithKnownRate, periodsOfMoves } from "../../scenario/reasoning/scale/known-rates.ts";
import { rareKindsAt, stallsInFeature } from "../../scenario/reasoning/scale/long-work.ts";
import { bundleSize } from "../../scenario/reasoning/scale/sample-size.ts";
import { hasFewCalls } from "../../scenario/reasoning/scale/sampled-services.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { logicMs } from "../../scenario/services/operations.ts";
import { meanMs, timesNeeded } from "../../scenario/services/times.ts";
import { kindsCalled, kindsOfWork, serviceOf, shardShares } from "../../scenario/services/work.ts";
import type { RegionIndex } from "../base/numbers.ts";
import type { WorldParams } from "../parameters/world-params.ts";
import type { ExpectedWork, KnownRate, RareWork } from "../services/sample/sample-host.ts";
import { SeenCalls } from "../services/sample/seen-calls.ts";
import { ExpectedRequests } from "../traffic/expected-requests.ts";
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
  const usual = new Map(
    sampled.flatMap((name) =>
      hasFewCalls(scenario, name, k) ? [...kindsWithKnownRate(scenario, name)] : [],
    ),
  );
  const requests = new Map<string, ExpectedRequests>();
  const requestsOf = (type: string) =>
    requests.getOrInsertComputed(type, () => expectedRequests(params, type));
  const work = kindsOfWork(scenario.services ?? {});
  const names = Object.keys(scenario.services ?? {});
  return {
    during: { fromMs: startMs, toMs },
    peakRps,
    inARow: kinds.map((kind) => callsInARow(scenario).get(kind) ?? 1),
    unseenMs: kinds.map((kind, i) => (peakRps[i] / k < SEEN_RPS ? ofCall(kind) : 0)),
    coreMs: kinds.map((kind) => logicMs(work.get(kind)?.work ?? [])),
    rates: kinds.map((kind, i) => {
      const callsOf = usual.get(kind);
      if (callsOf === undefined || rare.has(kind)) return undefined;
      const name = serviceOf(kind);
      const isZoned = scenario.services?.[name].routing === "sameZone";
      return {
        callsBefore: callCounter(params, callsOf, requestsOf),
        shares: sharesOfKind(scenario, region, kind),
        zones: isZoned ? scenario.regions[region].campuses.length : 1,
        moves: periodsOfMoves(scenario, name),
        seen: new SeenCalls(peakRps[i] / k),
      };
    }),
    rare: kinds.map((kind) => {
      const callsOf = rare.get(kind);
      return callsOf && rareWorkOf(params, region, kind, callsOf);
    }),
    stallsInFeature: names.map((name) => stallsInFeature(scenario, name)),
    sharesSample: names.map((name) => sharesSample(scenario, name, k)),
    hasFeedback: names.map((name) => hasFeedback(scenario, name)),
    bundles: names.map((name) => bundleSize(scenario, name, k)),
  };
}

function expectedRequests({ scenario, startMs, toMs }: WorldParams, type: string): ExpectedRequests {
  const sources = curvesOf(scenario.traffic).flatMap(([first, traffic]) => {
    const waves = spreadWavesOf(first, type, scenario);
    return waves.length === 0 ? [] : { curve: trafficCurve(scenario, traffic), waves };
  });
  return new ExpectedRequests(sources, { fromMs: startMs, toMs });
}

function callCounter(
  { steps }: WorldParams,
  callsOf: CallsOfRequests,
  requestsOf: (type: string) => ExpectedRequests,
): KnownRate["callsBefore"] {
  const types = [...callsOf].map(([type, calls]) => ({
    step: (steps as readonly string[]).indexOf(type),
    calls,
    requests: requestsOf(type),
  }));
  return (atMs, step) => {
    let calls = 0;
    for (let i = 0; i < types.length; i++)
      if (step === undefined || step === types[i].step)
        calls += types[i].calls * types[i].requests.before(atMs);
    return calls;
  };
}

function rareWorkOf(
  params: WorldParams,
  region: RegionIndex,
  kind: string,
  callsOf: CallsOfRequests,
): RareWork {
  const { scenario, seed, steps } = params;
  return {
    curves: weightedCurves(scenario, (request) => callsOf.get(request) ?? 0).map((curve) =>
      trafficCurve(scenario, curve),
    ),
    shares: sharesOfKind(scenario, region, kind),
    step: steps.findIndex((request) => callsOf.has(request)),
    random: openStream(seed, `rare calls/${kind}/${scenario.regions[region].id}`),
  };
}

/** By shard of a region, or by instance of a database: its share of a kind's calls. */
function sharesOfKind(scenario: Scenario, region: RegionIndex, kind: string): readonly number[] {
  const flow = estimateLoad(scenario);
  const name = serviceOf(kind);
  const shares = regionShares(scenario, flow).get(kind) ?? [];
  if (flow.databases.has(name)) return shares;
  const { services = {} } = scenario;
  const spec = services[name];
  return sharesOfShards(serversPerShard(scenario, region, spec), spec.largest).map(
    (share) => share * (shares[region] ?? 0),
  );
}

/** The shards of sets in other regions have no servers here. */
function sharesOfShards(servers: readonly number[], largest: number | undefined): number[] {
  const shares = shardShares(servers.filter((count) => count > 0).length, largest);
  return servers.map((count) => (count > 0 ? (shares.shift() ?? 0) : 0));
}
