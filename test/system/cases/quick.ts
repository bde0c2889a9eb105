/** The cases of the quick tier: cheap ones, of different rules and questions. */
export const QUICK = [
  "causes/faults/larger-fault-first",
  "fixes/autoscaling/pending-scale-down",
  "fixes/pools/bulkhead",
  "fixes/retries-and-hedging/lossy-network",
  "questions/plan/helps-only-during-fault",
  "timeline/reactions/breaker-opens-again",
  "verdicts/other-seeds/leaking-threads-few",
  "verdicts/unsettled/overloaded-shard",
];
