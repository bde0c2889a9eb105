/** Replicas that are further behind show old data to users, and messages that wait longer are late [ms]. */
export const LAG_MIN_MS = { replica: 1000, queue: 5000 };
