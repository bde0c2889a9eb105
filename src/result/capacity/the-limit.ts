import type { CapacityResult, Place } from "./capacity-result.ts";

/** The one limit that answers name: the value that passed a check, or else the safe end of the estimate. */
export const theLimit = ({
  proven,
  limit,
  find,
}: Pick<CapacityResult, "proven" | "limit" | "find">): Place | undefined =>
  proven?.at ?? (find === "largest" ? limit?.low : limit?.high);
