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
  /** Ids of the budgets that stay undecided even in an ample system. Nothing is bought for them. */
  readonly undecidable: readonly string[];
}

export const NO_LESSONS: Lessons = { hardSeeds: [], hardFailures: [], undecidable: [] };

export const joined = (earlier: Lessons, later: Lessons): Lessons => ({
  hardSeeds: [...new Set([...later.hardSeeds, ...earlier.hardSeeds])],
  hardFailures: [...new Set([...later.hardFailures, ...earlier.hardFailures])],
  undecidable: [...new Set([...earlier.undecidable, ...later.undecidable])],
});
