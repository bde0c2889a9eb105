import type { CaseResult } from "../../../result/capacity/order.ts";

/** A seed with which some sizes missed budgets that larger sizes meet. */
export interface HardSeed {
  readonly seed: string;
  readonly goals: readonly string[];
}

/** What the runs of a plan have shown about its scenario. It steers all later guesses, so stages that run side by side each have their own. */
export interface Lessons {
  /** The latest first. Such seeds usually refute other sizes, too, so each guess tries them. */
  readonly hardSeeds: readonly HardSeed[];
  /** Ids of the failures that guesses try. Without any, they try all. */
  readonly hardFailures: readonly string[];
  /** The budgets that stay undecided in a case, even in an ample system. Nothing more is bought for them. */
  readonly undecidable: readonly { readonly id: string; readonly kind: CaseResult["case"] }[];
  /** Whether a confirmation has refuted a pass of the search. Every further pass then needs a confirmation, too. */
  readonly isSearchTooOptimistic: boolean;
}

export const NO_LESSONS: Lessons = {
  hardSeeds: [],
  hardFailures: [],
  undecidable: [],
  isSearchTooOptimistic: false,
};

export const joined = (earlier: Lessons, later: Lessons): Lessons => ({
  hardSeeds: [...new Set([...later.hardSeeds, ...earlier.hardSeeds])],
  hardFailures: [...new Set([...later.hardFailures, ...earlier.hardFailures])],
  undecidable: [...new Set([...earlier.undecidable, ...later.undecidable])],
  isSearchTooOptimistic: earlier.isSearchTooOptimistic || later.isSearchTooOptimistic,
});

/** Ids of the budgets that are set aside in a case. One that only more work leaves undecided still counts as planned. */
export const undecidableIn = ({ undecidable }: Lessons, kind: CaseResult["case"]): string[] =>
  undecidable.flatMap((one) => (one.kind === kind || one.kind === "planned" ? one.id : []));
