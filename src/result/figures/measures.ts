import { z } from "zod";
import { canonicalJson, type Json } from "../json/canonical-json.ts";

/** How a time counts the requests or messages that have none, because they were never served. */
const lossRuleSchema = z.strictObject({
  /** The kinds that no other budget limits. The others count only in an outage, which leaves too little to measure. */
  kinds: z.array(z.enum(["refused", "failed", "lost"])),
  /** The time with which they count [ms]. A message counts at least as long as the run. */
  asMs: z.number(),
});

/** The complete description of what a budget measures. Its other members are the budget's keys for the metric, its scope and its period. */
export const measuresSchema = z.looseObject({
  /** Absent if losses never count. */
  losses: lossRuleSchema.optional(),
  /** A limit that decides which slices and parts have enough data. */
  threshold: z.number().optional(),
});

export type LossRule = z.infer<typeof lossRuleSchema>;
export type Measures = z.infer<typeof measuresSchema>;

/** The description of a metric, with the time that stands in for its losses if its runs counted any [ms]. */
export interface Described {
  readonly measures?: Measures | undefined;
  readonly lossesCountAsMs?: number | undefined;
}

/** Whether two descriptions have the same metric, scope and period. */
export function isSameScope(a: Measures | undefined, b: Measures | undefined): boolean {
  const scopeOf = ({ losses: _, threshold: __, ...scope }: Measures = {}) => canonicalJson(scope as Json);
  return scopeOf(a) === scopeOf(b);
}

/** Whether a difference of two values comes from the systems. Rules for losses may differ as long as that changes neither value. */
export function isComparable(a: Described, b: Described): boolean {
  if (!isSameScope(a.measures, b.measures) || a.measures?.threshold !== b.measures?.threshold) return false;
  const times = new Set([a, b].flatMap(({ lossesCountAsMs }) => lossesCountAsMs ?? []));
  const kindsOf = ({ measures }: Described) => measures?.losses?.kinds.join();
  return times.size === 0 || (times.size === 1 && kindsOf(a) === kindsOf(b));
}
