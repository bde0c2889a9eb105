import type { Purpose } from "../../result/capacity/order.ts";
import { InputError } from "../../scenario/input-error.ts";
import type { Case, Cells, Outcome } from "./cells.ts";
import { countIn, type Layout, type Layouts, withCounts } from "./layout.ts";
import { PRECISION, smallest } from "./smallest.ts";
import type { Proof } from "./verdict.ts";

/** The smallest layout for a case, or else the largest that was tried. */
export interface Purchase {
  readonly purpose: Exclude<Purpose, "nothing">;
  readonly column: Case;
  readonly layout: Layout;
  readonly outcome: Outcome;
}

/** The share by which a size grows at least, if the first seed misses a goal. */
const FIRST_STEP = 0.06;

/** Finds purchases, and judges them in other cases. */
export class Purchases {
  readonly cells: Cells;
  readonly layouts: Layouts;

  constructor(cells: Cells, layouts: Layouts) {
    this.cells = cells;
    this.layouts = layouts;
  }

  outcome(layout: Layout, column: Case, proof: Proof): Promise<Outcome> {
    return this.cells.outcome(this.layouts.overridesOf(layout), column, proof);
  }

  times(layout: Layout, factor: number): Layout {
    return withCounts(layout, this.layouts.sizes, (size) => factor * countIn(layout, size));
  }

  /** Searches with one seed, and goes on from there until a check passes. */
  async find(purpose: Purchase["purpose"], column: Case, least: Layout, ceiling: Layout): Promise<Purchase> {
    const search = async (floor: Layout, proof: Proof, step: number): Promise<Purchase> => {
      const read = (layout: Layout) => this.outcome(layout, column, proof);
      const isValid = (layout: Layout) => this.isValid(layout);
      const layout = await smallest({ sizes: this.layouts.sizes, floor, ceiling, step, read, isValid });
      return { purpose, column, layout, outcome: await read(layout) };
    };
    const guess = await search(least, "guess", FIRST_STEP);
    return guess.outcome.isEnough ? search(guess.layout, "check", PRECISION / 2) : guess;
  }

  private isValid(layout: Layout): boolean {
    try {
      this.cells.read(this.layouts.overridesOf(layout));
      return true;
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      return false;
    }
  }
}
