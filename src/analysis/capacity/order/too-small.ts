/** Layouts that need no run, because the demand shows that they are overloaded. */
import { greatest } from "d3-array";
import { percentText } from "../../../result/number-text.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { countIn, type Layout, type Layouts } from "./layout.ts";
import type { SizeDemand } from "./size-demand.ts";
import { placeText, type Size } from "./sizes.ts";

/** A size, and its demand as a share of its count. */
export interface Shortage {
  readonly size: Size;
  readonly load: number;
}

/** A smaller overload may be an error of the measurement, or pass within the budgets. */
const OVERLOAD_MIN = 1.1;

/** The worst shortage of a layout. A queue may lag, and more servers follow a minimum, so these have none. @param share of the demand */
export function shortageIn(
  layouts: Layouts,
  wanted: Layout,
  demand: SizeDemand,
  share: number,
): Shortage | undefined {
  const layout = layouts.withRoom(wanted);
  const limiting = layouts.sizes.filter(
    (size) => !size.key.startsWith("queues.") && !layouts.isFollowed(size),
  );
  const loads = limiting.map((size) => ({
    size,
    load: (share * demand.of(size, layout)) / countIn(layout, size),
  }));
  return greatest(
    loads.filter(({ load }) => load > OVERLOAD_MIN),
    ({ load }) => load,
  );
}

export function shortageText(scenario: Scenario, { size, load }: Shortage): string {
  const place = placeText(scenario, size);
  return `by arithmetic, the demand is ${percentText(load, 2)} of the ${size.what}${place && ` in ${place}`}`;
}
