/** The cases of the quick tier: cheap ones, of different rules and questions. */
export const QUICK = [
  "causes/bottlenecks/pool-and-database",
  "causes/faults/larger-fault-first",
  "causes/queues/poison-messages",
  "fixes/autoscaling/pending-scale-down",
  "fixes/optional-calls/degraded-answers",
  "fixes/pools/bulkhead",
  "fixes/retries-and-hedging/lossy-network",
  "harm/outages/outlasts-fault",
  "questions/plan/helps-only-during-fault",
  "timeline/reactions/breaker-opens-again",
  "verdicts/other-seeds/leaking-threads-few",
  "verdicts/unsettled/overloaded-shard",
];
