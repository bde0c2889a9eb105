import type { TaskSlot } from "../../base/numbers.ts";
import { scattered } from "../scattered.ts";
import type { Tasks } from "../tasks.ts";

/** The table has a place for each call of this time, so that it forgets few before their retries come [s]. */
const KEPT_S = 120;
const PLACES = { min: 1024, max: 2 ** 20 };

/**
 * The recent simulated calls of one kind in a region. If a client or an indirect caller tries again, the call looks like a first try. It adds to
 * the expected calls only if the earlier attempt has come this far, and otherwise takes the place of that attempt's call.
 */
export class SeenCalls {
  private readonly hashes: Uint32Array;

  /** @param rateRps of the simulated calls at their peak */
  constructor(rateRps: number) {
    this.hashes = new Uint32Array(Math.min(PLACES.max, Math.max(PLACES.min, Math.ceil(KEPT_S * rateRps))));
  }

  /** Remembers a call, and returns whether it is the first of its request's attempts. */
  isNew({ user, step, call }: Tasks, task: TaskSlot): boolean {
    const hash = scattered(scattered(scattered(user[task]) + step[task]) ^ call[task]);
    const place = hash % this.hashes.length;
    const isNew = this.hashes[place] !== hash;
    this.hashes[place] = hash;
    return isNew;
  }
}
