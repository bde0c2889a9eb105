import { figureText } from "../../result/figure-text.ts";
import type { Figure } from "../../result/figures/figure.ts";
import { REPORTED_MIN } from "../../result/loss-windows.ts";
import { durationText } from "../../result/number-text.ts";
import type { Budget } from "../../scenario/scenario.ts";
import { comparedValue, isKeptWell, isMissed } from "../goals.ts";
import { observeRequests } from "../observe/observe-requests.ts";
import { figuresOf, type ObservedRun } from "../observe/observed.ts";
import { trafficSteadySince } from "./steady-span.ts";

/** The shortest time at the end of a run that is judged alone. Each further one is twice as long. */
const LAST_MS = 5000;

/**
 * A sentence if a share of requests meets its budget only because the run ends during an outage. The outage must reach the end, and the traffic must
 * be steady: a peak would end by itself.
 */
export function lastingLosses(budget: Budget, figure: Figure, seen: ObservedRun): string | undefined {
  if (budget.figure !== "availability" && budget.figure !== "failed" && budget.figure !== "refused")
    return undefined;
  if (budget.when !== undefined || budget.slices !== undefined || !isKeptWell(budget, figure))
    return undefined;
  const { fromMs, toMs } = seen.world.params;
  const longestMs = toMs - Math.max((fromMs + toMs) / 2, ...trafficSteadySince(seen.world));
  const inLast = (ms: number) =>
    figuresOf(budget, observeRequests(budget, seen, { fromMs: toMs - ms, toMs })).find(
      ({ id }) => id === figure.id,
    );
  for (let ms = LAST_MS; ms <= longestMs; ms *= 2) {
    const last = inLast(ms);
    const value = last && comparedValue(budget, last);
    if (last === undefined || typeof value !== "number" || isKeptWell(budget, last)) return undefined;
    if (isMissed(last, budget) && lossesIn(last) >= REPORTED_MIN)
      return `“${figure.id}” is met over the whole run, but not in its last ${durationText(ms)} (${figureText(value, last.unit)} ${budget.figure === "availability" ? `answered${budget.answers === "full" ? " in full" : ""}` : budget.figure}), so a longer run may miss it`;
  }
  return undefined;
}

/** Simulated requests that count against a share. */
const lossesIn = ({ parts, better }: Figure): number =>
  Math.max(
    ...parts.flatMap(({ slices }) =>
      slices.map((one) => (one.kind !== "ratio" ? 0 : better === "more" ? one.whole - one.part : one.part)),
    ),
  );
