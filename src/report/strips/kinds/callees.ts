import { groups } from "d3-array";
import { eventAt } from "../../../findings/moments/moment.ts";
import { withFacts } from "../../../result/derived/event-facts.ts";
import type { Result } from "../../../result/result.ts";

/** The service or partner of "shop > cards:eu", "shop > cards/2" or "cards:eu". */
export const calleeOf = (part: string): string => part.split(" > ").at(-1)?.split(/[:/]/)[0] ?? part;

/** The events of a kind by service or partner, each with its time as a figure. */
export function eventsByCallee(result: Result, kind: "mask" | "breaker") {
  const events = result.timeline.flatMap((event, place) =>
    event.kind === kind ? { ...withFacts(event), at: eventAt(result, place) } : [],
  );
  return new Map(groups(events, ({ part }) => calleeOf(part)));
}
