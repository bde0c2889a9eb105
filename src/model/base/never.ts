/** The time of an event that does not happen [ms]. It is later than every other time. */
export const NEVER = Number.POSITIVE_INFINITY;
