import { max } from "d3-array";
import type { History } from "../../model/databases/history.ts";
import type { Refusal } from "../../model/databases/topology.ts";
import { OTHER_LEADER } from "../../result/derived/event-facts.ts";
import type { Result } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import { PART_WINDOW_MS } from "../../scenario/windows.ts";

type TimelineEvent = Result["timeline"][number];

/** A replica has fallen behind if its lag exceeds its key `lag` by this much [ms]. */
const BEHIND_MS = 1000;

const REFUSALS: Readonly<Record<Refusal["rule"], string>> = {
  candidates:
    "no replica is promoted: no synchronous replica with every acknowledged write is left (`promotion.candidates`)",
  lagMax: "no replica is promoted: every replica lags too far (`promotion.lagMax`)",
};

/** Failovers, refused promotions, commits without a synchronous replica, and replicas that fall behind. @param lags by instance and window [ms] */
export function databaseEvents(
  { topology, losses, logs }: History,
  lags: readonly (readonly number[])[],
  run: Span,
  k: number,
): TimelineEvent[] {
  const { name: part, instances, terms } = topology;
  const period = (atMs: number, toMs: number) => ({ part, atMs, untilMs: toMs < run.toMs ? toMs : null });
  const failovers = losses.flatMap(({ term, writes }): TimelineEvent[] => {
    if (term === undefined) return [];
    const instance = instances[term.primary]?.name ?? "";
    const text = `the replica in ${instance} becomes the primary`;
    return [
      {
        ...period(term.failedMs, term.fromMs),
        kind: "failover",
        text,
        what: OTHER_LEADER,
        instance,
        lostWrites: k * writes,
      },
    ];
  });
  const refused = topology.refusals
    .filter(({ atMs }) => atMs < run.toMs)
    .map(({ atMs, rule }): TimelineEvent => ({ part, atMs, kind: "noFailover", text: REFUSALS[rule] }));
  const alone = logs
    .flatMap((log) => log.alone)
    .map(
      ({ fromMs, toMs }): TimelineEvent => ({
        ...period(fromMs, toMs),
        kind: "alone",
        text: "commits without a synchronous replica",
      }),
    );
  const timeOf = (window: number) => run.fromMs + window * PART_WINDOW_MS;
  const behind = instances.flatMap(({ name: instance }, i) => {
    const values = lags[i] ?? [];
    const limitMs = BEHIND_MS + (max(terms, ({ roles }) => roles[i]?.lag) ?? 0);
    const isBehind = (window: number) => (values[window] ?? 0) > limitMs;
    return values.flatMap((firstMs, window): TimelineEvent[] => {
      if (!isBehind(window) || isBehind(window - 1)) return [];
      let end = window;
      while (isBehind(end)) end++;
      // Lag grows by at most a second each second, so it had begun by then.
      const atMs = Math.max(timeOf(window), Math.min(run.toMs, timeOf(window + 1)) - firstMs);
      const text = `the replica in ${instance} starts to lag`;
      return [
        {
          ...period(atMs, timeOf(end)),
          kind: "lag",
          text,
          instance,
          lagMs: max(values.slice(window, end)) ?? 0,
        },
      ];
    });
  });
  return [...failovers, ...refused, ...alone, ...behind];
}
