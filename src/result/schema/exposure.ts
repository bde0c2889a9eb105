import type { Result } from "../result.ts";

/** The name of the sets' own storage among the names of databases. */
export const SET_STORAGE = "sets.storage";

/** The databases that acknowledged writes before a replica that survived a failure had them, and for how long at most [ms]. */
export function exposedDatabases({
  databases = {},
  staleness,
}: Result): { name: string; exposedMs: number }[] {
  return [...Object.entries(databases), [SET_STORAGE, staleness] as const].flatMap(([name, { exposedMs }]) =>
    exposedMs ? { name, exposedMs } : [],
  );
}
