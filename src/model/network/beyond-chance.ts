/** A backlog of simulated requests is an overload if it is this many standard deviations above 0. */
const CHANCE_DEVIATIONS = 3.5;

/** Whether a backlog [ms] is too large for a random walk whose steps add up to this variance [ms^2]. */
export const isBeyondChance = (backlogMs: number, variance: number): boolean =>
  backlogMs * backlogMs > CHANCE_DEVIATIONS * CHANCE_DEVIATIONS * variance;
