import type { Demand } from "../../../result/capacity/demand.ts";
import { curvesOf } from "../../../scenario/parts/traffic.ts";
import { requestsInBusiestSecond } from "../../../scenario/reasoning/flow/rates.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { demandOf } from "../demand.ts";
import type { CaseSimulator } from "./cases.ts";

/** The planned traffic over time; null for closed clients, whose rate depends on the responses. */
export function plannedDemand({ read, trials }: CaseSimulator, growth: number): Demand | null {
  const scenario = read([]);
  const { traffic } = scenario;
  if (curvesOf(traffic).some(([, { closed }]) => closed !== undefined)) return null;
  // Like all rates of a search, the peak is a multiple of today's.
  const today = { ...scenario, traffic: { ...traffic, load: (traffic.load ?? 1) / growth } } as Scenario;
  return demandOf(scenario, trials.setup.window, growth * requestsInBusiestSecond(today));
}
