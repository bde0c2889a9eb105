import type { Distribution } from "../../../kernel/distribution.ts";

/** Verbs: what a step of the program does. */
export const REQUEST_VERB_END = 0;
/** The access layer calls a service or a partner. The verbs before and after it are two visits to the set. */
export const REQUEST_VERB_CALL = 1;
export const REQUEST_VERB_LOGIC = 2;
export const REQUEST_VERB_READ = 3;
export const REQUEST_VERB_WRITE = 4;
export const REQUEST_VERB_READ_ROW = 5;
export const REQUEST_VERB_WRITE_ROW = 6;
export const REQUEST_VERB_TAKE = 7;
export const REQUEST_VERB_KEEP = 8;
export const REQUEST_VERB_PUBLISH = 9;
/** Only a share of the requests does the verbs inside. All skip them while the ladder has given up their rung. */
export const REQUEST_VERB_PART = 10;
/** A part with a call, on which the access layer decides. */
export const REQUEST_VERB_CALLING_PART = 11;

/** Whether a verb ends a visit to a set, because the access layer does it. */
export const endsVisit = (verb: number): boolean =>
  verb === REQUEST_VERB_END || verb === REQUEST_VERB_CALL || verb === REQUEST_VERB_CALLING_PART;

/** No item, rung or row. */
export const NONE = -1;

/**
 * The steps of all requests that a scenario defines, in one list. A *place* is an index into it, and each request has one. The
 * access layer moves it from visit to visit, a set from verb to verb.
 */
export interface Program {
  /**
   * By place: its verb; the number of pages or rows, or the item, kind of work, queue or rung; the distribution of a time or
   * number.
   */
  readonly verb: Uint8Array;
  readonly which: Int32Array;
  readonly distribution: readonly (Distribution | undefined)[];
  /** By place: the share of pages that caches may hold, or of requests that do a part. */
  readonly share: Float64Array;
  /** By place: where the visit that begins here ends, and where the part does. */
  readonly next: Int32Array;
  readonly afterPart: Int32Array;
  /** By place: 1 for a call that reaches the servers or the data of a cell. */
  readonly entersCell: Uint8Array;
  /** By place: the item that the visit which begins here uses, or `NONE`. */
  readonly item: Int32Array;
  /** By place: 1 if the visit that begins here writes. Its answer then proves that the database works, unless it skipped the writes. */
  readonly changes: Uint8Array;
  /** By place: its request; `NONE` for work that sets do for services. */
  readonly request: Int16Array;
  /** By the first step of a service's visit to a set: where the visit begins. */
  readonly visits: ReadonlyMap<object, number>;
  readonly requests: readonly CustomRequest[];
}

/** One request of the program. */
export interface CustomRequest {
  readonly name: string;
  /** First place of the request. */
  readonly start: number;
  /** Item that the request is for, or `NONE`. */
  readonly item: number;
  /** Whether any set can serve it. */
  readonly isNew: boolean;
  /** Whether it can reach a service with `shards: sets`, and whether it can commit in its set. */
  readonly usesCell: boolean;
  readonly commits: boolean;
  /** Whether it can reach a set or its services. */
  readonly belongsToSet: boolean;
  /** Share of retries that sets take for new requests. */
  readonly unrecognised: number;
  /**
   * The user's next requests after a success. `branch` is 0 unless a request leads to a type that an earlier one in the list leads to. It
   * then tells the user's requests of that type apart.
   */
  readonly then: readonly { request: number; share: number; after: Distribution; branch: number }[];
}

/** Whether the ring and the masks choose a request's set. The row of an item is in one set only. */
export const choosesSet = ({ isNew, item }: CustomRequest): boolean => isNew && item === NONE;

/** A separate probe makes only one visit. Only a write proves that a database works, so it is the next visit that writes, if there is one. */
export function placeOfProbe({ verb, changes }: Program, first: number): number {
  for (let place = first; verb[place] !== REQUEST_VERB_END; place++) if (changes[place] === 1) return place;
  return first;
}
