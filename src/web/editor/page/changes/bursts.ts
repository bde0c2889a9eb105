import { sum } from "d3-array";
import type { Span } from "../../../../result/span.ts";
import { curvesOf } from "../../../../scenario/parts/traffic.ts";
import type { Scenario } from "../../../../scenario/scenario.ts";
import { rate } from "../../../../scenario/units/unit.ts";
import type { Edit } from "../draft.ts";
import { clockOf } from "../run-clock.ts";

export const BURST_FACTORS = [2, 3, 5];

/** Adds requests to the background traffic, so that there are `times` as many; undefined if it has none at that time. */
export function burst(
  scenario: Scenario,
  request: string,
  times: number,
  { fromMs, toMs }: Span,
): Edit | undefined {
  const periods = curvesOf(scenario.traffic).flatMap(([name, { background }]) =>
    name === request ? background : [],
  );
  const usual = sum(periods, (period) => (period.from <= fromMs && fromMs < period.to ? period.rate : 0));
  if (usual === 0) return undefined;
  const clock = clockOf(scenario);
  const more = rate.print(Number((usual * (times - 1)).toPrecision(6)));
  return (file) =>
    file.add(["traffic", request, "background"], {
      from: clock.text(fromMs),
      to: clock.text(clock.within(toMs)),
      rate: more,
    });
}
