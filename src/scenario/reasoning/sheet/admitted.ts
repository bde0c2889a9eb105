/** The requests that access servers refuse at once, because of `admit`. */

import { valuesByHand } from "../../names.ts";
import type { Scenario } from "../../scenario.ts";
import type { StartRates } from "../flow/rates.ts";

/** The highest share that a request type has at any time. */
function admittedShare(scenario: Scenario, request: string): number {
  const highest = (key: string, written = 1) => Math.max(written, ...valuesByHand(scenario, key));
  return (
    highest("access.admit", scenario.access.admit) *
    highest(`requests.${request}.admit`, scenario.requests?.[request]?.admit)
  );
}

export const refusesRequests = (scenario: Scenario): boolean =>
  Object.keys(scenario.requests ?? {}).some((request) => admittedShare(scenario, request) < 1);

/** The requests that would follow refused ones still count. */
export const admittedRates = (scenario: Scenario, rates: StartRates): StartRates => ({
  ...rates,
  requests: new Map(
    rates.requests.entries().map(([name, rps]) => [name, rps * admittedShare(scenario, name)]),
  ),
});
