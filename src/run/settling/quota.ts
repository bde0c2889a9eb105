import { range, sum } from "d3-array";
import { lastPartWindow } from "../../result/derived/last-window.ts";
import { countText, rateText } from "../../result/number-text.ts";
import type { Result } from "../../result/result.ts";
import type { Scenario } from "../../scenario/scenario.ts";

/** Number of windows before the end in which a partner has to be above its limit. */
const WINDOWS = 3;

/** The message if services make a partner live on its burst when the run ends, as a standby with a quota does while a fault lasts. */
export function burstRunsOut({ partners = {} }: Scenario, { series, clock }: Result): string | undefined {
  const end = lastPartWindow({ series, clock }) + 1;
  const last = (values: readonly (number | null)[] = []) => values.slice(Math.max(0, end - WINDOWS), end);
  for (const [id, { limit, burst }] of Object.entries(partners)) {
    if (limit === undefined || burst === undefined) continue;
    const { crowdedOutCount } = series.parts.partners?.[id] ?? {};
    const callers = Object.entries(series.parts.calls ?? {}).filter(([call]) =>
      call.split(":")[0]?.endsWith(` > ${id}`),
    );
    const isAbove = range(WINDOWS).every(
      (w) => sum(callers, ([, { callsRps }]) => last(callsRps)[w]) > limit,
    );
    // A smaller burst would have run out within these windows, if the calls exceeded the limit by much.
    const isLarge = burst > (limit * WINDOWS * series.partWindowMs) / 1000;
    if (isAbove && isLarge && last(crowdedOutCount).every((count) => !count))
      return `at the end, ${id} receives more than its limit of ${rateText(limit)}, so its quota of ${countText(burst)} calls will run out`;
  }
  return undefined;
}
