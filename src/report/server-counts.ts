import { greatest, pairs, sort, sum } from "d3-array";
import { unqualified } from "../result/component-id.ts";
import { oncePer } from "../result/once-per.ts";
import { isJsonRecord, scenarioList, scenarioValue, setsIn } from "../result/resolved.ts";
import type { Result, TimelineEvent } from "../result/result.ts";
import { serversOf, totalServers } from "../result/servers.ts";

/** The number of servers from a moment on, with those that are still starting. */
interface ServerCount {
  readonly atMs: number;
  readonly count: number;
  /** Servers of `count` that are down, and that a scaling rule removes later. */
  readonly failed: number;
}

/** What is counted: the servers of a service, or the consumers of a queue with an autoscaler. */
export type Section = "services" | "queues";

/** The servers of a service in all regions and sets together: at the start, and after each change by an operator or a scaling rule. */
export const serverCounts = (
  result: Result,
  name: string,
  section: Section = "services",
): readonly ServerCount[] =>
  knownOf(result).getOrInsertComputed(`${section} ${name}`, () => countsOf(result, name, section));

/** Whether a scaling rule changed several real servers for each simulated one, so that its counts are rounded. */
export const scalesInSteps = ({ timeline }: Result, service: string): boolean =>
  timeline.some(({ part, serverStep = 1 }) => serverStep > 1 && unqualified(part) === service);

/** The map asks again for each moment of its playback. */
const knownOf = oncePer((_: Result) => new Map<string, ServerCount[]>());

/** @returns the key that actions set, the number of components that each get its value, and the events that change their sum */
function sourcesOf(result: Result, name: string, section: Section) {
  const events = (kind: TimelineEvent["kind"]) =>
    result.timeline.filter((event) => event.kind === kind && unqualified(event.part) === name);
  if (section === "services")
    return {
      key: `services.${name}.servers`,
      copies: 1,
      initial: serversOf(result, name).count,
      // Older results do not say how many servers a replacement concerned.
      scalings: events("scale").filter(({ servers, downForMs }) => servers !== 0 || downForMs),
      waits: events("unstarted"),
    };
  const consumers = scenarioValue(result, "queues", name, "consumers");
  const isShared = isJsonRecord(consumers) || scenarioValue(result, "queues", name, "in") !== undefined;
  const copies = isShared ? 1 : setsIn(result);
  const scalings = events("scaleConsumers").map((event) => ({ ...event, servers: event.consumers }));
  return {
    key: `queues.${name}.consumers`,
    copies,
    initial: copies * totalServers(consumers),
    scalings,
    waits: [],
  };
}

function countsOf(result: Result, name: string, section: Section): ServerCount[] {
  const { key, copies, initial, scalings, waits } = sourcesOf(result, name, section);
  // An autoscaler continues from the number of an action, even after its end.
  const hasRule = scenarioValue(result, section, name, "scaling") !== undefined;
  const outages = scalings.flatMap(({ atMs, downForMs = [], serverStep = 1 }) =>
    downForMs.map((ms) => ({ fromMs: atMs - ms, toMs: atMs, serverStep })),
  );
  const failedAt = (ms: number) =>
    Math.round(sum(outages, ({ fromMs, toMs, serverStep }) => (fromMs <= ms && ms < toMs ? serverStep : 0)));
  const actions = scenarioList(result, "actions")
    .filter(({ set, off }) => off !== true && set === key)
    .map(({ at, for: length = Infinity, to }) => ({
      fromMs: Number(at),
      toMs: hasRule ? Infinity : Number(at) + Number(length),
      count: copies * Number(to),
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
export function serverPeriods(result: Result, name: string, section: Section = "services") {
  const startMs = Number(scenarioValue(result, section, name, "start", "takes") ?? 0);
  const { endedMs } = result.clock;
  const sizes = serverCounts(result, name, section).map((size) => ({
    ...size,
    working: size.count - size.failed,
  }));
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
