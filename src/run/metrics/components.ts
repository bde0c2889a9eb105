import { familyText, utilisationMetric } from "../../result/figures/metric-text.ts";
import { hurtShare, loadOf } from "../../result/figures/part-levels.ts";
import { percentText } from "../../result/number-text.ts";
import type { Span } from "../../result/span.ts";
import { listText } from "../../result/text/listed.ts";
import type { BudgetOn } from "../../scenario/budgets/budget-on.ts";
import { spanInSeries } from "../../scenario/budgets/own-windows.ts";
import { PART_WINDOW_MS } from "../../scenario/windows.ts";
import type { BudgetMeasurements, ObservedRun } from "../observe/observed.ts";
import { periodMeter } from "../observe/period-levels.ts";
import { observeTimeToMask } from "../observe/time-to-mask.ts";
import { observeLevels } from "./levels.ts";
import { type Measurements, ofWholeRun } from "./measurement.ts";
import { afterFaultText } from "./name-parts.ts";

export const OF_COMPONENTS: Measurements<"components"> = {
  utilisation: {
    measure: observeLoad,
    name: ({ parts, of }) => utilisationMetric(parts ? listText(parts, 3) : familyText(of)),
  },
  blastRadius: {
    measure: observeRadius,
    name: ({ of, hurt }) =>
      `share of ${familyText(of)} with over ${percentText(hurt)} errors at the same time`,
  },
  timeToMask: {
    measure: observeTimeToMask,
    name: ({ fault }, scenario) =>
      `time${afterFaultText(fault, scenario)} for which failing sets stayed unmasked`,
  },
};

/** After the last whole window of traffic, parts are partly idle. Their load can still exceed a `max`, but says nothing about a `min`. */
function observeLoad(budget: BudgetOn<"load">, run: ObservedRun, whole: Span): BudgetMeasurements {
  const { min = 0, of } = budget;
  return observeLevels(budget, run, whole, loadOf(of), (seen, _, slice) => {
    const isInDrain = slice.fromMs + PART_WINDOW_MS > run.world.params.toMs;
    const isDiluted = isInDrain && seen.kind === "level" && (seen.value ?? min) < min;
    return isDiluted ? { kind: "level", value: null, samples: 0 } : seen;
  });
}

/** The share of a family's parts that were affected at the same time, in the worst window. */
function observeRadius(
  budget: BudgetOn<"affected parts">,
  { world, result }: ObservedRun,
  whole: Span,
): BudgetMeasurements {
  const span = spanInSeries(budget, whole, world.params);
  const inPeriod = periodMeter(budget, { world, result });
  const radius = inPeriod(span, (view, within) => hurtShare(view, budget.of, budget.hurt, within));
  return ofWholeRun(span, radius);
}
