import { range, sum } from "d3-array";
import { isCallTo, withoutPlace } from "../../result/component-id.ts";
import { lastPartWindow } from "../../result/derived/last-window.ts";
import { maxSeedDifference } from "../../result/derived/significance.ts";
import { countText, rateText } from "../../result/number-text.ts";
import type { Result } from "../../result/result.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { Doubt } from "../left-open/doubt.ts";

/** Number of windows before the end in which a partner has to be above its limit. */
const WINDOWS = 3;

/** The doubt if services make a partner live on its burst when the run ends, as a standby with a quota does while a fault lasts. */
export function burstRunsOut(
  { partners = {} }: Scenario,
  { series, clock, scale }: Result,
): Doubt | undefined {
  const end = lastPartWindow({ series, clock }) + 1;
  const last = (values: readonly (number | null)[] = []) => values.slice(Math.max(0, end - WINDOWS), end);
  for (const [id, { limit, burst }] of Object.entries(partners)) {
    if (limit === undefined || burst === undefined) continue;
    const { crowdedOutCount } = series.parts.partners?.[id] ?? {};
    const callers = Object.entries(series.parts.calls ?? {}).filter(([call]) =>
      isCallTo(withoutPlace(call), id),
    );
    const rates = range(WINDOWS).map((w) => sum(callers, ([, { callsRps }]) => last(callsRps)[w]));
    const seconds = series.partWindowMs / 1000;
    const allowed = limit * WINDOWS * seconds;
    // A small burst is there to absorb an excess that comes by chance.
    const isUsedUp = burst > allowed || sum(rates) * seconds - allowed > maxSeedDifference(allowed, scale.k);
    if (rates.every((rate) => rate > limit) && isUsedUp && last(crowdedOutCount).every((count) => !count))
      return {
        why: `at the end, ${id} receives more than its limit of ${rateText(limit)}, so its quota of ${countText(burst)} calls will run out`,
        about: [id],
      };
  }
  return undefined;
}
