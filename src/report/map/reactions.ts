import { isUnusedSet } from "../../findings/first-screen/failover-text.ts";
import { faultGroupsOf, incidentsOf } from "../../findings/first-screen/fault-groups.ts";
import { isDuring } from "../../findings/form/reactions.ts";
import { callEnds, mapId, segmentsOf } from "../../result/component-id.ts";
import { scenarioList, scenarioValue } from "../../result/resolved.ts";
import type { Result, TimelineEvent } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import { rungSpans } from "../spans.ts";
import type { Condition } from "./condition.ts";
import { calledId, linesBetween, regionOfSet, setNames } from "./faults.ts";
import { BUILT_IN_DATABASE } from "./parts.ts";
import { namesIn } from "./places.ts";

/** How the system reacted, and where: masks, breakers, failovers, switched routes and degradation. */
export function reactionConditions(result: Result): Condition[] {
  const sets = setNames(result);
  const events = result.timeline.filter(({ kind }) => kind !== "probe");
  const faults = faultGroupsOf(result);
  const conditionsOf = (event: TimelineEvent): Condition[] => {
    const { kind, part, atMs, instance } = event;
    const until = (...endKinds: string[]) => spanOf(event, events, endKinds);
    switch (kind) {
      // Of all actions, only a mask by hand is about a set.
      case "action":
      case "mask": {
        if (!sets.includes(part)) return [];
        // An only set may have no box, so the database shows its mask too.
        const ids = sets.length === 1 ? [mapId("sets", part), BUILT_IN_DATABASE] : [mapId("sets", part)];
        const number = faultNumberOfMask(result, faults, event);
        return ids.map((id) => ({ id, kind: "mask", text: "masked", number, ...until("unmask") }));
      }
      case "join":
        return [
          { id: mapId("sets", part), kind: "role", text: "joins later", fromMs: -Infinity, toMs: atMs },
        ];
      case "breaker": {
        if (event.openedBy === undefined) return [];
        const callee = callEnds(part).at(-1) ?? "";
        const id = sets.includes(callee) ? mapId("sets", callee) : calledId(result, callee);
        return [{ id, kind, text: "breaker open", ...until("breaker") }];
      }
      case "failover":
        if (instance === undefined) return [];
        return [{ id: mapId("databases", part), kind, text: "failover", members: [instance], ...until() }];
      case "alone":
        return [{ id: mapId("databases", part), kind: "warning", text: "no sync replica", ...until() }];
      case "switch":
      case "switchBack":
        return pathOf(result, event).map((place) => ({
          ...place,
          kind: "route",
          ...until("switch", "switchBack"),
        }));
      default:
        return [];
    }
  };
  return [...events.flatMap(conditionsOf), ...failoversOfSets(result), ...degradations(result, sets)];
}

/** How long an event lasts. If it has no end of its own, as for breakers, a later event of one of `endKinds` ends it. */
function spanOf(
  { atMs, untilMs, part, observer }: TimelineEvent,
  events: readonly TimelineEvent[],
  endKinds: readonly string[],
): Span {
  const isEnd = (next: TimelineEvent) =>
    next.atMs > atMs && next.part === part && next.observer === observer && endKinds.includes(next.kind);
  return { fromMs: atMs, toMs: untilMs ?? events.find(isEnd)?.atMs ?? Infinity };
}

/** The number, from 1, of the latest fault for which a set was masked. It may be a fault of one of the set's services. */
function faultNumberOfMask(
  result: Result,
  faults: ReturnType<typeof faultGroupsOf>,
  { part, atMs }: TimelineEvent,
): number | undefined {
  const index = faults.findLastIndex(
    (fault) =>
      isDuring(fault, atMs) &&
      incidentsOf(result, fault).some(({ maskedSets }) => maskedSets?.includes(part)),
  );
  return index < 0 ? undefined : index + 1;
}

/** The backup line that a route has switched to, or the region and the lines of its detour. */
function pathOf(result: Result, { part, to }: TimelineEvent): Pick<Condition, "id" | "text">[] {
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

/** The feature that a degradation rule (`rung`) turns off: "pictures", or "web/tips" for a part of one service. */
const featureOf = ({ ladder }: Result, rung: string): string =>
  ladder?.find((other) => other.rung === rung)?.gives ?? rung;

const hasFeature = (work: unknown, name: string): boolean =>
  typeof work === "object" &&
  Object.entries(work ?? {}).some(([key, value]) =>
    key === "part" ? value === name : hasFeature(value, name),
  );

/** The features that were turned off, on the parts that have them. A rule belongs to a set, to "sz access servers", or to "sz services". */
const degradations = (result: Result, sets: readonly string[]): Condition[] =>
  rungSpans(result.timeline, Infinity).flatMap(({ part, rung, fromMs, toMs }): Condition[] => {
    const [text = "", service] = segmentsOf(featureOf(result, rung)).reverse();
    const condition = { kind: "rung", text, fromMs, toMs } as const;
    const [region = "", owner] = part.split(" ");
    if (owner === "access") return [{ ...condition, id: mapId("access", region) }];
    const affectedIds = (service === undefined ? ["requests", "services"] : ["services"]).flatMap((family) =>
      Object.entries(scenarioValue(result, family) ?? {})
        .filter(([name, settings]) => (service ?? name) === name && hasFeature(settings, text))
        .map(([name]) => mapId(family, name)),
    );
    return sets.includes(part)
      ? [mapId("sets", part), ...affectedIds].map((id) => ({
          ...condition,
          id,
          region: regionOfSet(result, part),
          members: [part],
        }))
      : affectedIds.map((id) => ({ ...condition, id, region }));
  });
