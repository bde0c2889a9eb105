/** A survey in small batches, so that its first rows are final long before its last ones. */
import { groups, sort, sum } from "d3-array";
import type { Failure } from "../../scenario/reasoning/failures/catalogue.ts";
import type { FailureGroup } from "../../scenario/reasoning/failures/modes.ts";
import type { Trials } from "../search/trials.ts";

/** The failures that most often are weak points, the worst first. */
const USUALLY_WORST: readonly FailureGroup[] = ["region", "campus", "database", "leader", "set", "cache"];

/** Far more runs than a failure needs on average. */
const AMPLE_RUNS = 20;

/**
 * A part without a spare should cost no more requests when it hangs or is slow than when it is down. Returns the id of the failure
 * that shows this cost, or else the failure's own id.
 */
export const plainLossOf = ({ id, group, part, mode, share, isOfSets, reachedAs }: Failure): string =>
  share === 1 && !isOfSets && reachedAs !== undefined && (mode === "hangs" || mode === "slow")
    ? `${group}/${part}/down`
    : id;

/** The smallest batches whose rows need no run of another failure, the usually worst first. */
export function batchesOf(failures: readonly Failure[]): Failure[][] {
  const rankOf = ({ group }: Failure) =>
    USUALLY_WORST.includes(group) ? USUALLY_WORST.indexOf(group) : USUALLY_WORST.length;
  return groups(sort(failures, rankOf), plainLossOf).map(([, batch]) => batch);
}

/**
 * Works on the batches in their order, and on enough of them at a time to keep the workers busy. Near the limit on runs it takes one at a
 * time, so that the rows within the limit do not depend on which run ends first. After an interruption, the rest is one batch.
 */
export async function forEachBatch(
  trials: Trials,
  batches: readonly Failure[][],
  workers: number,
  work: (batch: Failure[]) => Promise<void>,
): Promise<void> {
  const { runsMax = Number.POSITIVE_INFINITY } = trials.options;
  // A batch has no run for a worker while it reads its results.
  const openMax = 2 * workers - 1;
  const open = new Map<Failure[], Promise<Failure[]>>();
  const hasRoomFor = (batch: Failure[]) =>
    open.size < openMax &&
    trials.runs + AMPLE_RUNS * sum([...open.keys(), batch], ({ length }) => length) <= runsMax;
  try {
    for (const [i, batch] of batches.entries()) {
      while (open.size > 0 && !hasRoomFor(batch)) open.delete(await Promise.race(open.values()));
      if (trials.end === "interrupted") {
        await work(batches.slice(i).flat());
        break;
      }
      open.set(
        batch,
        work(batch).then(() => batch),
      );
    }
    await Promise.all(open.values());
  } finally {
    // After an error, no batch may go on writing.
    await Promise.allSettled(open.values());
  }
}

/** Waits for the work, and calls `tick` after each second of it. Neither a tick nor a timer outlasts the wait. */
export async function withTicks<Value>(work: Promise<Value>, tick: () => Promise<void>): Promise<Value> {
  const ended = Promise.allSettled([work]);
  for (;;) {
    const second = Promise.withResolvers<"second">();
    const timer = setTimeout(second.resolve, 1000, "second");
    const first = await Promise.race([ended, second.promise]);
    clearTimeout(timer);
    if (first !== "second") return work;
    await tick();
  }
}
