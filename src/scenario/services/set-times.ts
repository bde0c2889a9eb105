import { sum } from "d3-array";
import { compileDistribution } from "../../kernel/compile-distribution.ts";
import type { DistributionSpec } from "../../kernel/distribution.ts";
import type { Scenario } from "../scenario.ts";
import { commitsOf, type Operation, readsOf, type WorkStep, workParts } from "./operations.ts";
import { isOfSet, splitIntoVisits } from "./work.ts";

/**
 * Mean time that some work waits for its set, apart from computing and from locks of rows [ms].
 *
 * @param service does the work; "" for the access servers
 * @param isLeast counts only the round trips, because a commit that waits for the fastest replicas may take less than their mean time
 */
export function setTimeMs(
  { network, sets }: Scenario,
  work: readonly WorkStep[],
  service: string,
  isLeast: boolean,
): number {
  const roundTripsMs = 2 * network.campusDelay * (service === "" ? visitsOfRequest : visitsOfService)(work);
  if (isLeast || roundTripsMs === 0) return roundTripsMs;
  const { legs, work: statements } = sets.storage;
  const meanMs = (...distributions: DistributionSpec[]) =>
    sum(distributions, (distribution) => compileDistribution(distribution).mean);
  return (
    roundTripsMs +
    commitsOf(work) * meanMs(statements, legs.write, legs.ack) +
    readsOf(work, sets.cache.hit) * meanMs(legs.read, legs.reply)
  );
}

/** A set does all the work of a request except its calls, and everything between two calls in one visit. */
function visitsOfRequest(work: readonly WorkStep[]): number {
  let visits = 0;
  let shareInSet = 0;
  for (const { share, operations } of workParts(work))
    for (const operation of operations) {
      if (isCall(operation)) shareInSet *= 1 - share;
      else {
        visits += Math.max(0, share - shareInSet);
        shareInSet = Math.max(share, shareInSet);
      }
    }
  return visits;
}

const isCall = ({ call, all }: Operation): boolean => (call ?? all) !== undefined;

function visitsOfService(work: readonly WorkStep[]): number {
  const visitsIn = (steps: readonly Operation[]) =>
    splitIntoVisits(steps).filter((visit) => visit.some(isOfSet)).length;
  return visitsIn(work) + sum(work, ({ share = 1, does = [] }) => share * visitsIn(does));
}
