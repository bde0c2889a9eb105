import { capacityAnswer } from "../../../src/findings/capacity/capacity-answer.ts";
import { optionsOf } from "../../../src/findings/capacity/options.ts";
import type { CapacityResult } from "../../../src/result/capacity/capacity-result.ts";
import type { Order } from "../../../src/result/capacity/order.ts";

const place = (number: number) => ({ number, text: String(number) });

/** A search that found this limit for a system with 100 requests a second, without its runs. */
export const searchWithLimit = (limit: number, more: object = {}, system: object = {}): CapacityResult =>
  ({
    axis: "traffic.load",
    from: place(0.5),
    to: place(8),
    status: "found",
    find: "largest",
    limit: { low: place(limit), at: place(1.03 * limit), high: place(1.09 * limit) },
    proven: { at: place(limit), seeds: 20 },
    missed: place(1.05 * limit),
    first: null,
    budgets: [],
    notes: [],
    runs: 0,
    tested: {
      figures: [],
      points: [],
      plan: { scenario: { name: "", description: "" }, engine: {}, flags: [], points: [] },
    },
    system: { own: { load: 1, perSecond: 100 }, parts: [], needs: [], ...system },
    ...more,
  }) as unknown as CapacityResult;

/** The answer and the options that are shown for a plan. */
export function shownPlan(order: Order, limit = 0.5) {
  const result = searchWithLimit(limit, { order });
  return { ...capacityAnswer(result), options: optionsOf(result) };
}
