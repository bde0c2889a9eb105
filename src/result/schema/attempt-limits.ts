/** Upper limits of the buckets of durations: those of Prometheus' client libraries, and 30 s [ms]. */
export const ATTEMPT_LIMITS_MS = [5, 10, 25, 50, 100, 250, 500, 1000, 2500, 5000, 10_000, 30_000] as const;
