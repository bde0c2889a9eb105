import { compileDistribution } from "../../../src/kernel/compile-distribution.ts";
import { openStream } from "../../../src/kernel/random.ts";
import type { FailoverDelays } from "../../../src/model/replicas/leader.ts";

/** The times until a leader is considered dead, and until another is elected [ms]. */
export function failoverAfter(detectionMs: number, electionMs: number): FailoverDelays {
  return {
    detectionMs: compileDistribution({ kind: "constant", value: detectionMs }),
    electionMs: compileDistribution({ kind: "constant", value: electionMs }),
    stream: openStream("failover", "group"),
  };
}
