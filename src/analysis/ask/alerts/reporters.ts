import { groups, mean, range, sum } from "d3-array";
import type { Result } from "../../../result/result.ts";
import type { Attempts } from "../../../result/schema/attempts.ts";
import { serversOf } from "../../../result/servers.ts";
import type { Role } from "./labels.ts";
import { partsOf } from "./levels.ts";
import type { Metric } from "./metrics.ts";

/**
 * The processes that count: the gateway all requests, or the requests to each service behind it; each server its own answers; the proxies on both
 * sides of a call; or parts with a level, such as queues.
 */
export type View = "gateway" | "backends" | "services" | "mesh" | "parts";

export type Ended = Omit<Attempts["ended"][number], "part">;

/** A process with metrics of its own. */
export interface Reporter extends Readonly<Record<Role, string>> {
  /** Whether it stands for several servers, whose own figures are unknown. */
  readonly isJoined: boolean;
  /** Attempts that it counts. */
  readonly ended: readonly Ended[];
  /** The seconds in which it runs, from the first to before the last; undefined: always. */
  readonly runs: readonly (readonly [fromS: number, toS: number | null])[] | undefined;
}

const GATEWAY = "gateway";

/** The processes that report a metric in a run. Empty if the system has no such part. */
export function reportersOf(metric: Metric, view: View, result: Result): Reporter[] {
  if (metric.is === "level")
    return partsOf(metric, result).flatMap((service) => {
      const whole = reporter({ service, server: service }, []);
      if (metric.per !== "instance") return [whole];
      return (
        evenServers(service, result)?.map((server) => ({ ...whole, server })) ?? [
          { ...whole, isJoined: true },
        ]
      );
    });
  // Callers, and the servers of a large service, count under the name of their service.
  return countersOf(view, result).map((one) => ({
    ...one,
    isJoined: hasSeveralServers(view === "backends" ? one.service : one.server, result),
  }));
}

export const namesOf = (reporters: readonly Reporter[], role: Role): string[] => [
  ...new Set(reporters.map((reporter) => reporter[role])),
];

const recordedServers = (name: string, { attempts }: Result) =>
  (attempts?.servers ?? []).filter(({ service }) => service === name);

export function hasSeveralServers(service: string, result: Result): boolean {
  const servers = recordedServers(service, result);
  return servers.length > 1 || servers[0]?.server === service || serversOf(result, service).count > 1;
}

/** Servers are evenly loaded if their requests in progress stay this close to the mean of all, in each window. */
const EVEN = { share: 0.25, requests: 0.1, windowS: 60 };

/** The servers of a service, if its mean level is that of each: all run throughout, and are evenly loaded. */
function evenServers(service: string, result: Result): string[] | undefined {
  const servers = recordedServers(service, result);
  const isComplete = servers.length === serversOf(result, service).count;
  if (!isComplete || servers.some(({ runs: [first] }) => first?.[0] !== 0 || first[1] !== null))
    return undefined;
  const calls = servers.map(({ server }) =>
    (result.attempts?.calls ?? []).filter((call) => call.server === server),
  );
  const { windowS, share, requests } = EVEN;
  const isEven = range(0, (result.clock.toMs - result.clock.fromMs) / 1000, windowS).every((fromS) => {
    // By Little's law.
    const busy = calls.map(
      (own) => sum(own, ({ tookMs }) => sum(tookMs.slice(fromS, fromS + windowS))) / (1000 * windowS),
    );
    const usual = mean(busy) ?? 0;
    return busy.every((one) => Math.abs(one - usual) <= Math.max(requests, share * usual));
  });
  return isEven ? servers.map(({ server }) => server) : undefined;
}

function countersOf(view: View, result: Result): Reporter[] {
  const { ended = [], calls = [], servers = [] } = result.attempts ?? {};
  const ofGateway = ended.filter(({ part }) => part === GATEWAY);
  const runsOf = (name: string) => servers.find(({ server }) => server === name)?.runs;
  if (view === "gateway") return [reporter({ service: GATEWAY, server: GATEWAY }, ofGateway)];
  if (view === "backends")
    return grouped(
      calls.filter(({ from, server }) => from === GATEWAY && server === null),
      ({ to }) => ({ service: to, server: GATEWAY }),
      () => undefined,
    );
  if (view === "services") {
    // A service does not count requests that it rejects before a thread takes them, or whose callers have given up.
    const counted = calls.filter(({ cause }) => cause !== "refused" && cause !== "cancelled");
    return grouped(
      counted.filter(({ server }) => server !== null),
      ({ to, server }) => ({ service: to, server: server ?? "" }),
      ({ server }) => runsOf(server),
    );
  }
  if (calls.length === 0) return [reporter({ service: GATEWAY, server: GATEWAY }, ofGateway)];
  return grouped(
    calls,
    ({ from, to, server }) => ({
      caller: from,
      service: to,
      ...(server === null
        ? { reporter: "source", direction: "outbound", server: from }
        : { reporter: "destination", direction: "inbound", server }),
    }),
    ({ server }) => runsOf(server),
  );
}

const reporter = (names: Partial<Record<Role, string>>, ended: readonly Ended[]): Reporter => ({
  service: "",
  server: "",
  caller: GATEWAY,
  reporter: "destination",
  direction: "inbound",
  system: "simulated",
  ...names,
  ended,
  runs: undefined,
  isJoined: false,
});

function grouped<Call extends Ended>(
  calls: readonly Call[],
  namesOf: (call: Call) => Partial<Record<Role, string>>,
  runsOf: (names: Reporter) => Reporter["runs"],
): Reporter[] {
  return groups(calls, (call) => JSON.stringify(namesOf(call))).map(([key, group]) => {
    const one = reporter(JSON.parse(key), group);
    return { ...one, runs: runsOf(one) };
  });
}
