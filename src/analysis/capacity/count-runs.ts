import { type Store, Trials } from "../search/trials.ts";
import type { SearchContext } from "./trying.ts";

/** Counts the distinct runs that a search simulates or reuses. All its trials share the store, whatever their scale or period. */
export async function countRuns<Found>(
  searching: SearchContext,
  search: (counted: SearchContext) => Promise<Found>,
): Promise<{ found: Found; runs: number }> {
  const { setup, options } = searching.trials;
  const keys = new Set<string>();
  const store: Store = {
    read: (key) => options.store.read(key),
    result: (key) => options.store.result(key),
    has: async (job) => {
      const isStored = await options.store.has(job);
      if (isStored) keys.add(job.key);
      return isStored;
    },
    keep: (key, outcome) => {
      keys.add(key);
      return options.store.keep(key, outcome);
    },
  };
  const found = await search({ ...searching, trials: new Trials(setup, { ...options, store }) });
  return { found, runs: keys.size };
}
