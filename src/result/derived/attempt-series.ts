import type { Result } from "../result.ts";
import type { Attempts } from "../schema/attempts.ts";

type Metrics = Result["series"]["parts"][string][string];

/**
 * The recorded attempts as series of parts, by the gateway and each service: the rate of all attempts, of each status and of each cause, the
 * mean duration, and the rate of attempts longer than each limit. Undefined if the run did not record them.
 */
export function attemptSeries({ attempts, series }: Result): Record<string, Metrics> | undefined {
  if (attempts === undefined) return undefined;
  const { stepWindowMs, partWindowMs } = series;
  const each = partWindowMs / stepWindowMs;
  const seconds = Math.max(0, ...attempts.ended.map((group) => group.attempts.length));
  const windows = Math.ceil(seconds / each);
  const sums = (all: readonly (readonly number[])[]) =>
    Array.from({ length: windows }, (_, w) =>
      all.reduce(
        (total, counts) => counts.slice(w * each, (w + 1) * each).reduce((sum, count) => sum + count, total),
        0,
      ),
    );
  const ratesOf = (all: readonly (readonly number[])[]) =>
    sums(all).map((count) => (1000 * count) / partWindowMs);
  const metricsOf = (ended: Attempts["ended"]): Metrics => {
    const rates = (group: Attempts["ended"]) => ratesOf(group.map((group) => group.attempts));
    const counts = sums(ended.map((group) => group.attempts));
    const tookMs = sums(ended.map((group) => group.tookMs));
    return Object.fromEntries([
      ["attemptsRps", rates(ended)],
      ...[...new Set(ended.map(({ status }) => status))].map((status) => [
        `status${status}Rps`,
        rates(ended.filter((group) => group.status === status)),
      ]),
      ...ended.map((group) => [`${group.cause}Rps`, rates([group])]),
      ["tookMeanMs", counts.map((count, w) => (count === 0 ? null : (tookMs[w] ?? 0) / count))],
      ...attempts.limitsMs.map((limitMs, i) => [
        `longerThan${limitMs}msRps`,
        ratesOf(ended.map(({ longer }) => longer[i] ?? [])),
      ]),
    ]);
  };
  const parts = [...new Set(attempts.ended.map(({ part }) => part))];
  return Object.fromEntries(
    parts.map((part) => [part, metricsOf(attempts.ended.filter((group) => group.part === part))]),
  );
}
