import { cachedShare } from "../databases/queries.ts";
import type { LoadEstimate } from "../flow/flow.ts";
import { callsOf } from "../flow/operations.ts";
import { regionShares } from "../flow/region-shares.ts";
import type { ReadSource } from "../parts/services.ts";
import type { Scenario } from "../scenario.ts";
import { serviceOf } from "../services/work.ts";

/** The calls that one kind of work makes to another, from one region. */
export interface RegionalCalls {
  /** The calling service; "" for the access servers, whose `kind` is a request type. */
  readonly service: string;
  readonly kind: string;
  readonly to: string;
  readonly source: ReadSource | undefined;
  readonly region: number;
  readonly rateRps: number;
}

/** All calls that leave a server, and so take a connection and perhaps a line. */
export function callsByRegion(scenario: Scenario, flow: LoadEstimate): RegionalCalls[] {
  const shares = regionShares(scenario, flow);
  const users = scenario.regions.map((region) => region.users);
  const ofServices = [...flow.services].flatMap(([name, { loads }]) =>
    flow.databases.has(name) ? [] : loads,
  );
  return [...flow.access.loads, ...ofServices].flatMap(({ service, kind, work, rateRps }) => {
    const origins = service === "" ? users : (shares.get(kind) ?? []);
    return callsOf(work).flatMap(({ to, times, hit, from: source }) => {
      const { made = 1 } = scenario.services?.[service]?.calls[serviceOf(to)] ?? {};
      const callsRps = rateRps * times * made * (1 - cachedShare(scenario, service, to, hit));
      return origins.map((share, region) => ({
        service,
        kind,
        to,
        source,
        region,
        rateRps: share * callsRps,
      }));
    });
  });
}
