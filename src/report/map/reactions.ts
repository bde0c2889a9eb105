import { isUnusedSet } from "../../findings/first-screen/failover-text.ts";
import { faultGroupsOf, incidentsOf } from "../../findings/first-screen/fault-groups.ts";
import { isDuring } from "../../findings/form/reactions.ts";
import { callEnds, mapId, segmentsOf } from "../../result/component-id.ts";
import { type EventWithFacts, withFacts } from "../../result/derived/event-facts.ts";
import { scenarioList, scenarioValue } from "../../result/resolved.ts";
import type { Result } from "../../result/result.ts";
import { rungSpans } from "../spans.ts";
import type { Condition } from "./condition.ts";
import { calledId, linesBetween, regionOfSet, setNames } from "./faults.ts";
import { BUILT_IN_DATABASE } from "./parts.ts";
import { namesIn } from "./places.ts";

/** How the system reacted, and where: masks, breakers, failovers, switched routes and degradation. */
export function reactionConditions(result: Result): Condition[] {
  const sets = setNames(result);
  const events = result.timeline.filter(({ kind }) => kind !== "probe").map(withFacts);
  const faults = faultGroupsOf(result);
  /** A set may be masked for a fault of one of its cells. */
  const numberOfMask = (set: string, ms: number) =>
    faults.findLastIndex(
      (fault) =>
        isDuring(fault, ms) && incidentsOf(result, fault).some(({ maskedSets }) => maskedSets?.includes(set)),
    ) + 1 || undefined;
  const ofEvents = events.flatMap((event): Condition[] => {
    const { kind, part, atMs: fromMs, untilMs } = event;
    // Breakers have no end of their own, nor has any event in older results.
    const until = (...kinds: string[]) => {
      const isEnd = (next: EventWithFacts) =>
        next.atMs > fromMs &&
        next.part === part &&
        next.observer === event.observer &&
        kinds.includes(next.kind);
      return { fromMs, toMs: untilMs ?? events.find(isEnd)?.atMs ?? Infinity };
    };
    // Of all actions, only a mask by hand is about a set.
    if ((kind === "mask" || kind === "action") && sets.includes(part))
      return [mapId("sets", part), ...(sets.length === 1 ? [BUILT_IN_DATABASE] : [])].map((id) => {
        return { id, kind: "mask", text: "masked", number: numberOfMask(part, fromMs), ...until("unmask") };
      });
    if (kind === "join")
      return [
        { id: mapId("sets", part), kind: "role", text: "joins later", fromMs: -Infinity, toMs: fromMs },
      ];
    if (kind === "breaker" && event.openedBy !== undefined) {
      const called = callEnds(part).at(-1) ?? "";
      const id = sets.includes(called) ? mapId("sets", called) : calledId(result, called);
      return [{ id, kind, text: "breaker open", ...until(kind) }];
    }
    if (kind === "failover" && event.instance !== undefined)
      return [
        { id: mapId("databases", part), kind, text: "failover", members: [event.instance], ...until() },
      ];
    if (kind === "alone")
      return [{ id: mapId("databases", part), kind: "warning", text: "no sync replica", ...until() }];
    if (kind !== "switch" && kind !== "switchBack") return [];
    return pathOf(result, event).map((place) => ({
      ...place,
      kind: "route",
      ...until("switch", "switchBack"),
    }));
  });
  return [...ofEvents, ...failoversOfSets(result), ...rungs(result, sets)];
}

/** The backup line that a route has switched to, or the region and the lines of its detour. */
function pathOf(result: Result, { part, to }: EventWithFacts): Pick<Condition, "id" | "text">[] {
  const route = scenarioList(result, "routes").find(({ id }) => id === part);
  const via = namesIn(route?.via).find((region) => to === `via ${region}`);
  if (via === undefined) return [{ id: mapId("lines", to ?? ""), text: "" }];
  const lines = namesIn(route?.between).flatMap((end) => linesBetween(result, [end, via]));
  return [
    { id: mapId("regions", via), text: `detour for ${part}` },
    ...lines.map((id) => ({ id, text: "detour" })),
  ];
}

const failoversOfSets = (result: Result): Condition[] =>
  (result.failovers ?? [])
    .filter(({ set }) => !isUnusedSet(result, set))
    .map(({ set, atMs, servesAfterMs }) => ({
      id: mapId("sets", set),
      kind: "failover",
      text: "failover",
      fromMs: atMs,
      toMs: atMs + servesAfterMs,
    }));

/** The feature that a rung leaves out: "pictures", or "web/tips" for a part of one service. */
const featureOf = ({ ladder }: Result, rung: string): string =>
  ladder?.find((other) => other.rung === rung)?.gives ?? rung;

const hasPart = (work: unknown, name: string): boolean =>
  typeof work === "object" &&
  Object.entries(work ?? {}).some(([key, value]) => (key === "part" ? value === name : hasPart(value, name)));

/** A ladder belongs to a set, to "sz access servers", or to "sz services". */
const rungs = (result: Result, sets: readonly string[]): Condition[] =>
  rungSpans(result.timeline, Infinity).flatMap(({ part, rung, fromMs, toMs }): Condition[] => {
    const [text = "", service] = segmentsOf(featureOf(result, rung)).reverse();
    const condition = { kind: "rung", text, fromMs, toMs } as const;
    const [region = "", owner] = part.split(" ");
    if (owner === "access") return [{ ...condition, id: mapId("access", region) }];
    const doers = ["requests", "services"].flatMap((family) =>
      Object.entries(scenarioValue(result, family) ?? {})
        .filter(([name, settings]) => (service ?? name) === name && hasPart(settings, text))
        .map(([name]) => mapId(family, name)),
    );
    return sets.includes(part)
      ? [mapId("sets", part), ...doers].map((id) => ({
          ...condition,
          id,
          region: regionOfSet(result, part),
          members: [part],
        }))
      : doers.map((id) => ({ ...condition, id, region }));
  });
