import { least, sum } from "d3-array";
import { isDuring } from "../../../findings/form/reactions.ts";
import { scenarioList, scenarioValue } from "../../../result/resolved.ts";
import type { Result, Step } from "../../../result/result.ts";
import { rungSpans } from "../../spans.ts";

/** If the traffic grows by more from one window of a rule to the next, it has jumped over the rule's threshold. */
const GROWTH_MAX = 1.7;

/**
 * The offered load in the window that turned the first feature off [1/s]: about the load that the system is sized for. Undefined if a fault or an
 * operator may be the reason, or if the traffic did not rise gradually.
 */
export function degradationLoad(result: Result, steps: readonly Step[]): number | undefined {
  const { series, timeline, clock, incidents = [] } = result;
  const first = least(rungSpans(timeline, clock.endedMs), ({ fromMs }) => fromMs);
  if (first === undefined) return undefined;
  const isOfAccess = scenarioList(result, "ladder", "access", "rungs").some(
    ({ name }) => name === first.rung,
  );
  const windowMs = Number(scenarioValue(result, "ladder", ...(isOfAccess ? ["access"] : []), "window"));
  const length = Math.ceil(windowMs / series.stepWindowMs);
  const end = Math.round((first.fromMs - series.fromMs) / series.stepWindowMs);
  const hasOtherReason =
    incidents.some((one) => isDuring(one, first.fromMs) || isDuring(one, first.fromMs - windowMs)) ||
    [...scenarioList(result, "ladder", "byHand"), ...scenarioList(result, "actions")].some(
      ({ at }) => Number(at) <= first.fromMs,
    );
  if (hasOtherReason || end < 2 * length) return undefined;
  const rateUntil = (to: number) =>
    (1000 * sum(steps, (step) => sum(series.steps[step].offered.slice(to - length, to)))) /
    (length * series.stepWindowMs);
  const load = rateUntil(end);
  return load < GROWTH_MAX * rateUntil(end - length) ? load : undefined;
}
