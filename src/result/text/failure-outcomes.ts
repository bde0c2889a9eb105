import type { FailureVerdict } from "../ask/failure-verdicts.ts";

interface OutcomeWords {
  readonly heading: string;
  /** A clause that follows the heading. */
  readonly meaning: string;
}

/** The outcomes of a single failure as every output names them. The keys are the values of JSON and of `failures.accept[].as`. */
export const FAILURE_OUTCOMES: Readonly<Record<FailureVerdict, OutcomeWords>> = {
  "stays down": { heading: "No recovery", meaning: "the outage continues after the component is back" },
  "loses data": { heading: "Data loss", meaning: "accepted writes or messages are lost permanently" },
  spreads: { heading: "Cascading failure", meaning: "errors spread to other request types, sets or regions" },
  "spare fails": {
    heading: "Redundancy fails",
    meaning: "the remaining components or the fallback do not cope",
  },
  "short gap": {
    heading: "Brief errors",
    meaning: "errors occur at first, but stop once the system has reacted",
  },
  "no spare": { heading: "No fallback", meaning: "requests that need the component fail until it is back" },
  degrades: { heading: "Degraded", meaning: "responses are slow or incomplete, or messages are late" },
  "no harm": { heading: "No impact", meaning: "users notice nothing" },
  "not in use": {
    heading: "Not in use",
    meaning: "the failure has nothing to act on, so nothing was tested",
  },
};
