import { z } from "zod";
import { isJsonRecord } from "../../result/resolved.ts";
import { parsed } from "../schema/leaf.ts";

/** `hongbao ask FILE alerts` checks the figures, because nothing else reads them. */
const figure = parsed(
  "The simulated metric that corresponds to this metric of your Prometheus, for `hongbao ask FILE alerts`",
  { unit: "figure", example: "requests", expected: "requests, or {is: requests, code: status}" },
  (input) => (typeof input === "string" || isJsonRecord(input) ? input : undefined),
);

/** The simulated figures of a team's own metrics, by their names in Prometheus. */
export const metricsSchema = z.strictObject({}).catchall(figure).optional();
