/** What the search for a purchase needs from its caller. */
import type { Layout, Layouts } from "./layout.ts";
import type { Size } from "./size.ts";

/** A layout, and how it fared. */
export interface Trial {
  readonly layout: Layout;
  readonly isEnough: boolean;
  /** If it is not: the sizes behind that, each with the factor by which its load asks it to grow. */
  readonly behind: ReadonlyMap<Size, number>;
}

export interface PurchaseSearch<Tried extends Trial = Trial> {
  readonly layouts: Layouts;
  /** The purchase includes this one. */
  readonly floor: Layout;
  readonly isCheap: boolean;
  /** @param lowered the sizes in which it differs from a layout that is enough, if there is one */
  tryOut(layout: Layout, lowered?: readonly Size[]): Promise<Tried>;
  /** The count at which a size would be just saturated, beside the other sizes of a layout that is enough. */
  saturatingCount(size: Size, enough: Tried): number;
  /** Whether a run of a smaller layout would take far longer than that of a layout which is enough. */
  isTooSlow(smaller: Layout, enough: Tried): boolean;
}
