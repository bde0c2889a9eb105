import { groups } from "d3-array";
import { eventAt } from "../../../findings/moments/moment.ts";
import { calleeOf } from "../../../result/component-id.ts";
import type { Result } from "../../../result/result.ts";

/** The events of a kind by service or partner, each with its time as a figure. */
export function eventsByCallee(result: Result, kind: "mask" | "breaker") {
  const events = result.timeline.flatMap((event, place) =>
    event.kind === kind ? { ...event, at: eventAt(result, place) } : [],
  );
  return new Map(groups(events, ({ part }) => calleeOf(part)));
}
