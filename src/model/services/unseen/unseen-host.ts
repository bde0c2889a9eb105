import type { Simulation } from "../../../kernel/simulation.ts";
import type { CallEnding } from "../../base/numbers.ts";
import type { UnseenTerms } from "../../overload/unseen-calls.ts";
import { ENDING_OK, ENDING_TIMED_OUT } from "../link.ts";
import type { Servers } from "../servers.ts";
import type { Tasks } from "../tasks.ts";
import type { SingleCalls } from "./single-calls.ts";

/** What the scenario tells about the unseen calls of a region's services. */
export interface UnseenServiceTerms extends UnseenTerms {
  /** When frozen servers continue [ms]. */
  readonly thawsMs: readonly number[];
  /** Whether the outcome of a call can depend on the data centres of its ends. */
  readonly hasPaths: boolean;
}

export interface UnseenHost extends UnseenServiceTerms {
  readonly sim: Simulation;
  readonly tasks: Tasks;
  readonly servers: Servers;
  readonly singles: SingleCalls;
}

/** Whether a call that ends now has failed at one instant with many others: a server that continues after a freeze refuses most calls that it has kept. */
export function failsInBurst({ sim, thawsMs }: UnseenHost, ending: CallEnding, calledMs: number): boolean {
  if (ending === ENDING_OK || ending === ENDING_TIMED_OUT) return false;
  for (let i = 0; i < thawsMs.length; i++) if (calledMs < thawsMs[i] && thawsMs[i] <= sim.now) return true;
  return false;
}
