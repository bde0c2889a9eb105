import { sum } from "d3-array";
import type { Times } from "../../result/figures/latency-errors.ts";
import type { LossRule } from "../../result/figures/measures.ts";
import { binOf, withMore } from "../../stats/log-bins.ts";

/** Adds errors to the latencies of responses. Under any rule, they all count if no request got a response, or only a minority of a slice. */
export function withErrors(
  times: Times,
  errors: Readonly<Record<"refused" | "failed", number>>,
  rule: LossRule | undefined,
  isSlice: boolean,
): Times {
  const all = errors.refused + errors.failed;
  const isOutage = times.samples === 0 || (isSlice && times.samples < all);
  const unanswered = sum(["refused", "failed"] as const, (kind) =>
    rule && (isOutage || rule.kinds.includes(kind)) ? errors[kind] : 0,
  );
  const responses = all > unanswered ? { ...times, ignored: all - unanswered } : times;
  if (rule === undefined || unanswered === 0) return responses;
  const bins = withMore(times, rule.asMs, unanswered);
  const unansweredBin = binOf(rule.asMs, times.binsAnOctave);
  return { ...responses, bins, samples: times.samples + unanswered, unanswered, unansweredBin };
}
