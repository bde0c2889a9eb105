import { STEP_WINDOW_MS } from "../../scenario/windows.ts";
import { WindowedCounts } from "../../stats/time-series.ts";
import type { RequestSlot, SetIndex } from "../base/numbers.ts";
import { setOfOrder } from "../base/order-number.ts";
import type { RequestTable } from "../base/request-table.ts";
import type { Ring } from "../base/ring.ts";

/** Groups of requests. A bound request can be served only by a set that the fault hit. */
export const GROUP_BOUND = 0;
/** New orders of such a set, which another set could take. They began while the set was in use, or while it was masked and got only probes. */
export const GROUP_UNMASKED = 1;
export const GROUP_MASKED = 2;
/** Requests that belong to other sets. */
export const GROUP_OTHER = 3;
const GROUPS = 4;

/** The column that counts a group's requests of one type. The next column counts their errors. */
export const columnOfGroup = (step: number, group: number): number => 2 * (GROUPS * step + group);

/** A fault of some sets, which lasts from `fromMs` to `untilMs`. */
export interface SetFault {
  readonly fromMs: number;
  readonly untilMs: number;
  /** By set: 1 if the fault hit it. */
  readonly isHit: Uint8Array;
}

interface SetRequestsOptions {
  requests: RequestTable;
  /** By fault; undefined if it hit no set. */
  faults: readonly (SetFault | undefined)[];
  /** By request type: whether it needs a set. */
  usesSets: readonly boolean[];
  /** The order or row with which a request began; negative if any set can serve the request. */
  orderOf: (slot: RequestSlot) => number;
  /** The sets that take this region's new orders, and the router that chooses among them. */
  ownSets: readonly SetIndex[];
  router: { readonly ring: Ring; wasMaskedAt(node: number, ms: number): boolean };
}

/**
 * Counts which of a region's requests needed the sets that a fault hit. Unlike `BlastCounts`, which counts calls to sets, it counts each
 * request once, with the outcome that its user sees, and in the second in which it began. So its errors are those that budgets count.
 */
export class SetRequests {
  /** By fault, from its start. */
  readonly counts: readonly (WindowedCounts | undefined)[];
  private readonly options: SetRequestsOptions;

  constructor(options: SetRequestsOptions) {
    const columns = columnOfGroup(options.usesSets.length, 0);
    this.options = options;
    this.counts = options.faults.map((fault) => fault && new WindowedCounts(columns, STEP_WINDOW_MS));
  }

  /** Counts a request that has ended. */
  count(slot: RequestSlot, isError: boolean): void {
    const { requests, faults, usesSets } = this.options;
    const step = requests.step(slot);
    if (!usesSets[step]) return;
    const beganMs = requests.askedMs(slot);
    for (let i = 0; i < faults.length; i++) {
      const fault = faults[i];
      if (fault === undefined || beganMs < fault.fromMs || beganMs >= fault.untilMs) continue;
      const column = columnOfGroup(step, this.groupOf(slot, fault.isHit));
      if (isError) this.counts[i]?.addTwo(column, beganMs - fault.fromMs);
      else this.counts[i]?.add(column, beganMs - fault.fromMs);
    }
  }

  private groupOf(slot: RequestSlot, isHit: Uint8Array): number {
    const { requests, orderOf, ownSets, router } = this.options;
    const order = orderOf(slot);
    if (order >= 0) return isHit[setOfOrder(order)] === 1 ? GROUP_BOUND : GROUP_OTHER;
    const home = router.ring.lookup(requests.ringKey(slot));
    if (isHit[ownSets[home]] !== 1) return GROUP_OTHER;
    for (let node = 0; node < router.ring.nodes; node++)
      if (isHit[ownSets[node]] === 0)
        return router.wasMaskedAt(home, requests.askedMs(slot)) ? GROUP_MASKED : GROUP_UNMASKED;
    return GROUP_BOUND;
  }
}
