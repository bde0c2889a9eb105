import type { Database } from "../../sets/database.ts";
import type { IdempotencyStore } from "./idempotency-store.ts";
import type { Rows } from "./rows.ts";

/** Data of a set for the requests that the scenario defines. */
export interface OwnData {
  readonly database: Database;
  /** By page: when the cache and the backup cache stored it [ms]. */
  readonly pageMs: Float64Array;
  readonly backupPageMs: Float64Array;
  /** Rows, by item. */
  readonly rows: readonly Rows[];
  /** By place of the program: results for users, which a retry gets again. */
  readonly done: readonly IdempotencyStore[];
}
