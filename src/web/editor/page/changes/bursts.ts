import type { Span } from "../../../../result/span.ts";
import { curvesOf } from "../../../../scenario/parts/traffic.ts";
import type { Scenario } from "../../../../scenario/scenario.ts";
import { followingRequests, peakRpsIn } from "../../../../scenario/traffic-outline.ts";
import { rate } from "../../../../scenario/units/unit.ts";
import type { Edit } from "../draft.ts";
import { clockOf } from "../run-clock.ts";

export const BURST_FACTORS = [2, 3, 5];

/** The highest rate of a request type in a period, before `traffic.load` [1/s]. Undefined if the rate depends on responses. */
export function peakOfRequest(
  scenario: Scenario,
  request: string,
  { fromMs, toMs }: Span,
): number | undefined {
  const curves = curvesOf(scenario.traffic).flatMap(([name, curve]) => (name === request ? [curve] : []));
  if (curves.some(({ closed }) => closed !== undefined) || followingRequests(scenario).includes(request))
    return undefined;
  return peakRpsIn(curves, fromMs, toMs);
}

/** Adds a steady rate, so that the peak of a period is `times` as high. Undefined if the period has no known peak. */
export function burst(scenario: Scenario, request: string, times: number, span: Span): Edit | undefined {
  const clock = clockOf(scenario);
  const toMs = clock.within(span.toMs);
  const peakRps = peakOfRequest(scenario, request, { fromMs: span.fromMs, toMs });
  if (!peakRps) return undefined;
  const more = rate.print(Number((peakRps * (times - 1)).toPrecision(6)));
  const path = ["traffic", request, "background"];
  return (file) => {
    // The first rate is the usual traffic, which has no bar on the timeline.
    if (file.items(...path).length === 0) file.add(path, { rate: "0/s" });
    file.add(path, { from: clock.text(span.fromMs), to: clock.text(toMs), rate: more });
  };
}
