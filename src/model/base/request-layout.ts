/**
 * The memory layout of a request in the `RequestTable`: a struct of 64 bytes, which is one cache line.
 *
 *     bytes     view            fields
 *      0 - 39   Float64Array    F64_...
 *     40 - 55   Int32Array      I32_...
 *     56 - 59   Uint8Array      U8_...
 *     60 - 63   Uint16Array     U16_...
 *
 * Offsets count the elements of their view, and a field's index is `(slot << shift) | offset`. Fields with the same offset form a
 * union, as in C: no request needs two of them. The table's accessors describe each field.
 *
 * These constants have their own file because the bundler replaces only imported constants by their values.
 */

/** Base-2 logarithm of the number of elements that a record has in each view. */
export const F64_SHIFT = 3;
export const I32_SHIFT = 4;
export const U16_SHIFT = 5;
export const U8_SHIFT = 6;

export const F64_FIRST_MS = 0;
export const F64_ATTEMPT_MS = 1;
/** A service's visit to a set stores its task here instead. */
export const F64_ENTERED_MS = 2;
export const F64_AIR_PATH = 3;
export const F64_ORDER = 4;

export const I32_MEMBER = 10;
/** Union: for a request that creates a packet; for a user who came back later; for a request type that the scenario defines. */
export const I32_AMOUNT_FEN = 11;
export const I32_ASKED_MS = 11;
export const I32_CALL_AND_DEGRADED = 11;
export const I32_GENERATION = 12;
/** Union: in a used slot; in a free slot. */
export const I32_RING_KEY = 13;
export const I32_NEXT_FREE = 13;

export const U8_STEP = 56;
export const U8_ENTRY = 57;
export const U8_ATTEMPTS = 58;
/** One `STATE_...` and any number of `FLAG_...`. */
export const U8_STATUS = 59;

/** Union: for a request that creates a packet; for a request type that the scenario defines. */
export const U16_SHARES = 30;
export const U16_PLACE = 30;
export const U16_SET = 31;

/** The state of the current attempt, in the two lowest bits of the status. */
export const STATE_MASK = 0b11;
export const STATE_RESTING = 0;
export const STATE_PROBE = 1;
export const STATE_AWAITED = 2;
export const STATE_LEFT = 3;

export const FLAG_FOLLOWS = 0b00100;
export const FLAG_OF_SERVICE = 0b01000;
export const FLAG_BACK = 0b10000;
/** `FLAG_FOLLOWS` and `FLAG_BACK`, which apply to all attempts of a request. */
export const FLAGS_OF_ALL_ATTEMPTS = 0b10100;
