import { scenarioValue } from "../../result/resolved.ts";
import type { Result, Step } from "../../result/result.ts";

/** Whether a kind of requests comes from clients that wait for an answer before they send the next request. */
export const hasClosedClients = (result: Result, step: Step): boolean =>
  scenarioValue(result, "traffic", step, "closed") !== undefined;
