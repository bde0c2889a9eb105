import { greatest, pairs, sort, sum } from "d3-array";
import { unqualified } from "../result/component-id.ts";
import { oncePer } from "../result/once-per.ts";
import { scenarioList, scenarioValue } from "../result/resolved.ts";
import type { Result } from "../result/result.ts";
import { serversOf } from "../result/servers.ts";

/** The number of servers from a moment on, with those that are still starting. */
interface ServerCount {
  readonly atMs: number;
  readonly count: number;
  /** Servers of `count` that are down, and that a scaling rule removes later. */
  readonly failed: number;
}

/** The servers of a service in all regions together: at the start, and after each change by an operator or a scaling rule. */
export function serverCounts(result: Result, service: string): readonly ServerCount[] {
  const known = knownOf(result);
  const counts = known.get(service) ?? countsOf(result, service);
  known.set(service, counts);
  return counts;
}

/** Whether a scaling rule changed several real servers for each simulated one, so that its counts are rounded. */
export const scalesInSteps = ({ timeline }: Result, service: string): boolean =>
  timeline.some(({ part, serverStep = 1 }) => serverStep > 1 && unqualified(part) === service);

/** The map asks again for each moment of its playback. */
const knownOf = oncePer((_: Result) => new Map<string, ServerCount[]>());

function countsOf(result: Result, service: string): ServerCount[] {
  const initial = serversOf(result, service).count;
  // Older results do not say how many servers a replacement concerned.
  const scalings = result.timeline.filter(
    ({ kind, part, servers, downForMs }) =>
      kind === "scale" && unqualified(part) === service && (servers !== 0 || downForMs),
  );
  const waits = result.timeline.filter(
    ({ kind, part }) => kind === "unstarted" && unqualified(part) === service,
  );
  const outages = scalings.flatMap(({ atMs, downForMs = [], serverStep = 1 }) =>
    downForMs.map((ms) => ({ fromMs: atMs - ms, toMs: atMs, serverStep })),
  );
  const failedAt = (ms: number) =>
    Math.round(sum(outages, ({ fromMs, toMs, serverStep }) => (fromMs <= ms && ms < toMs ? serverStep : 0)));
  const actions = scenarioList(result, "actions")
    .filter(({ set, off }) => off !== true && set === `services.${service}.servers`)
    .map(({ at, for: length = Infinity, to }) => ({
      fromMs: Number(at),
      toMs: Number(at) + Number(length),
      count: Number(to),
    }));

  const countAt = (ms: number): number => {
    const inForce = actions.filter(({ fromMs, toMs }) => fromMs <= ms && ms < toMs);
    const { count = initial, fromMs = 0 } = greatest(inForce.reverse(), (action) => action.fromMs) ?? {};
    const since = scalings.filter(({ atMs }) => fromMs <= atMs && atMs <= ms);
    const unstarted = waits.filter(({ atMs }) => atMs <= ms);
    return Math.round(
      count + sum(since, ({ servers }) => servers) - sum(unstarted, ({ servers }) => servers),
    );
  };
  const moments = [
    ...[...scalings, ...waits].map(({ atMs }) => atMs),
    ...[...actions, ...outages].flatMap(({ fromMs, toMs }) => [fromMs, toMs]),
  ];
  const changes = sort(new Set(moments.filter((ms) => ms < result.clock.toMs)));
  return [
    { atMs: 0, count: initial, failed: 0 },
    ...changes.map((atMs) => ({ atMs, count: countAt(atMs), failed: failedAt(atMs) })),
  ];
}

/** The servers that serve are those that have worked for the whole time that a start takes. */
export function serverPeriods(result: Result, service: string) {
  const startMs = Number(scenarioValue(result, "services", service, "start", "takes") ?? 0);
  const { endedMs } = result.clock;
  const sizes = serverCounts(result, service).map((size) => ({ ...size, working: size.count - size.failed }));
  const edges = sizes.flatMap(({ atMs, working }, i) =>
    working > (sizes[i - 1]?.working ?? working) ? [atMs, atMs + startMs] : atMs,
  );
  return pairs([...sort(new Set(edges.filter((ms) => ms < endedMs))), endedMs], (fromMs, toMs) => {
    const recent = sizes.filter(
      ({ atMs }, i) => atMs <= fromMs && (sizes[i + 1]?.atMs ?? endedMs) + startMs > fromMs,
    );
    const serving = Math.min(...recent.map(({ working }) => working));
    const { working = serving, failed = 0 } = recent.at(-1) ?? {};
    return { fromMs, toMs, serving, starting: working - serving, failed };
  });
}
