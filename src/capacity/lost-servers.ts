import { sum } from "d3-array";
import { isOfDatabase } from "../result/service-key.ts";
import type { Span } from "../result/span.ts";
import { overloadMessage } from "../run/settling/overload.ts";
import type { Failure } from "../scenario/failures/catalogue.ts";
import { TOTAL_MODES } from "../scenario/failures/modes.ts";
import { namedCampuses, serversIn } from "../scenario/places/service-places.ts";
import { withoutPartsGivenUp } from "../scenario/rungs.ts";
import type { Scenario } from "../scenario/scenario.ts";

/** The servers of a service in a region, and how many of them a failure takes. */
interface ServerLoss {
  readonly service: string;
  readonly region: string;
  readonly servers: number;
  readonly lost: number;
}

/** What the loss of a server or a campus takes, for each service and region. Other failures take nothing. */
export function lostServers(
  scenario: Scenario,
  { group, part, mode, faults: [fault] }: Failure,
): ServerLoss[] {
  const services = Object.entries(scenario.services ?? {}).filter(([, spec]) => !isOfDatabase(spec));
  return services.flatMap(([service, spec]) =>
    scenario.regions.map(({ id: region, campuses }, index) => {
      const servers = sum(serversIn(scenario, index, spec));
      const lostHere = (): number => {
        if (!TOTAL_MODES.includes(mode) || servers === 0) return 0;
        if (group === "server")
          return fault?.service === service && (fault.region ?? region) === region ? 1 : 0;
        if (group !== "campus" || !campuses.includes(part)) return 0;
        const named = new Map(namedCampuses(scenario, index, spec));
        // Servers without a place go to the campuses in turn.
        return named.size > 0
          ? (named.get(part) ?? 0)
          : Math.ceil((servers - campuses.indexOf(part)) / campuses.length);
      };
      return { service, region, servers, lost: lostHere() };
    }),
  );
}

/** The message if steady traffic overloads the servers that a failure leaves. A short run may end before their queues show it. */
export function overloadAfter(scenario: Scenario, failure: Failure, span: Span): string | undefined {
  const losses = lostServers(scenario, failure);
  const services = Object.entries(scenario.services ?? {}).map(([name, spec]) => {
    const own = losses.filter(({ service }) => service === name);
    const isReduced = own.some(({ servers, lost }) => lost > 0 && lost < servers);
    if (!isReduced || spec.scaling !== undefined) return [name, spec] as const;
    const servers = Object.fromEntries(own.map(({ region, servers, lost }) => [region, servers - lost]));
    return [name, { ...spec, servers }] as const;
  });
  return overloadMessage(withoutPartsGivenUp({ ...scenario, services: Object.fromEntries(services) }), span);
}
