import { bisectLeft, max } from "d3-array";
import type { RandomStream } from "../../kernel/random.ts";
import type { Span } from "../../result/span.ts";
import { NEVER } from "../base/never.ts";
import type { History } from "./history.ts";

/** The rate of writes is measured over this time before a failure [ms]. */
const RATE_MS = 10_000;
/** More writes than this on their way at one failure do not change the lag. */
const WRITES_MAX = 1000;

/**
 * A write that is on its way when the primary fails keeps a replica behind until there is a primary again. At scale 1/k, such a write is
 * rarely among the simulated writes, so the other k - 1 in k are drawn here. Returns, by instance, the periods in which it lacks one of them.
 */
export function unsampledLags(history: History, k: number, stream: RandomStream): Span[][] {
  const { topology, logs, keepers } = history;
  const { terms, instances } = topology;
  const lags = instances.map((): Span[] => []);
  if (k === 1) return lags;
  for (const { term: number, commitMs } of logs) {
    const term = terms[number];
    const later = terms.slice(number + 1);
    const heirs = later[0]?.heirs ?? keepers;
    const paths = instances.map((_, i) => topology.logPath(term, term.primary, i));
    const reachedMs = instances.map((_, i) =>
      Math.min(...later.map((next) => topology.path(next, next.primary, i).arrivalMs(next.fromMs))),
    );
    for (const { fromMs: failedMs } of topology.usable[term.primary].periodsOf(0)) {
      const recent = bisectLeft(commitMs, failedMs) - bisectLeft(commitMs, failedMs - RATE_MS);
      if (recent === 0 || failedMs >= term.toMs) continue;
      const wayMs = max(paths, (path) => max(path.values)) ?? 0;
      const gapMs = Math.max(RATE_MS / recent / (k - 1), wayMs / WRITES_MAX);
      const after = (atMs: number) => atMs + stream.exponential(gapMs);
      for (let fromMs = after(failedMs - wayMs); fromMs < failedMs; fromMs = after(fromMs)) {
        const arrivalsMs = paths.map((path) => path.arrivalMs(fromMs));
        if (heirs.every((i) => arrivalsMs[i] === NEVER)) continue;
        for (const [i, arrivalMs] of arrivalsMs.entries())
          lags[i].push({ fromMs, toMs: Math.min(arrivalMs, reachedMs[i]) + (term.roles[i]?.lag ?? 0) });
      }
    }
  }
  return lags;
}
