/** Families of keys that real software has, which are added to a random system. */
import type { Budget } from "../budgets.ts";
import type { Dice } from "../dice.ts";
import type { Fault } from "../faults.ts";
import type { Outline, Section, Wishes } from "../outline.ts";

/** A system before it is written. */
export interface Draft {
  readonly outline: Outline;
  readonly sections: Section;
  readonly faults: Fault[];
  readonly budgets: Budget[];
}

export interface Settings {
  readonly name: string;
  /** The share of the mixed systems that have them. */
  readonly share: number;
  /** The components that they need. Another family may overrule these. */
  wishes(dice: Dice): Wishes;
  /** Adds keys, faults and budgets. */
  add(draft: Draft, dice: Dice): void;
}
