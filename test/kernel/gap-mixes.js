/** Distributions of gaps that calendar and ladder queues are known to choke on. */
export const GAP_MIXES = {
  exponential: (s) => s.exponential(1),
  "all equal": () => 1,
  "always now": () => 0,
  "10 us or 60 s": (s) => (s.chance(0.5) ? 0.01 : 60_000),
  "10 us, rarely 4 h": (s) => (s.chance(0.001) ? 14_400_000 : 0.01),
  "one far outlier": (s, i) => (i === 3 ? 14_400_000 : s.exponential(1)),
  "Pareto with infinite mean": (s) => s.pareto(0.001, 0.5),
  "bursts on the second": (s, i) => (i % 3 === 0 ? s.exponential(0.1) : 1000 * s.integer(3)),
  "log-uniform over 12 decades": (s) => 10 ** (12 * s.uniform() - 6),
  triangular: (s) => Math.sqrt(s.uniform()),
};
