/** A *sampled* service keeps its real size at a coarse scale, and so sets none of the limits that a k-th of it would. */

import { least } from "d3-array";
import type { Scenario } from "../../scenario.ts";
import { requestsInBusiestSecond } from "../flow/rates.ts";
import type { ExplainedLimit, ScaledComponent } from "./pools.ts";
import { sampledLimits } from "./sampled-services.ts";

/** Simulated requests of the whole system at its peak [1/s]. Without the limits of sampled components, a run could have none. */
const REQUESTS_MIN = 10;

/** The limit on the scale at which a component may keep its real size. */
export function realSizeLimit(scenario: Scenario, { name }: ScaledComponent): ExplainedLimit {
  const ofRequests = {
    k: requestsInBusiestSecond(scenario) / REQUESTS_MIN,
    why: "a run needs enough requests",
  };
  return least([ofRequests, ...sampledLimits(scenario, name)], ({ k }) => k) ?? ofRequests;
}
