/**
 * Types for the model's codes and handles. At run time all are plain numbers, which fit into typed arrays and events.
 *
 * Each type accepts a plain number, so reading a typed array needs no cast, but rejects the other types.
 */

/** Exists only for the compiler. A symbol cannot collide with the name of a real member. */
declare const BRAND: unique symbol;
type Branded<Name> = number & { readonly [BRAND]?: Name };

/** A request's row in its region's `RequestTable`. */
export type RequestSlot = Branded<"request slot">;
/** One attempt of a call to a service: its row in `Tasks`. */
export type TaskSlot = Branded<"task slot">;
/** A request type: one of the five built-in steps, or a request that the scenario defines. */
export type StepNumber = Branded<"step">;
/** The number of a red packet's order, which contains the index of its set (`orderNumber`). */
export type OrderNumber = Branded<"order">;
/** An index of the plan's sets. */
export type SetIndex = Branded<"set">;
/** An index of the plan's regions. */
export type RegionIndex = Branded<"region">;
/** The index of a server of a service. */
export type ServerIndex = Branded<"server">;
/** A message's place in its queue's `MessageRing`. Ids rise in the order in which messages enter the queue. */
export type MessageId = Branded<"message">;
/** One delivery of a message to a consumer: an index of `Deliveries.all`. A message that is tried again has a new delivery. */
export type DeliveryId = Branded<"delivery">;
/** An attempt's access type and half of its round trip time, packed into one number (`airPathOf`). */
export type AirPath = Branded<"air path">;

/** How an attempt of a call to a service ends: an index of `TRY_ENDINGS`. */
export type CallEnding = Branded<"call ending">;
/** The status in a set's reply. */
export type SetStatus = Branded<"set status">;
/** A column of `RequestCounts`. */
export type CountColumn = Branded<"count column">;
/** The content of a good response: an index of `OUTCOMES`. */
export type AnswerOutcome = Branded<"outcome">;
/** The component that refused a request: an index of `REFUSERS`. */
export type Refuser = Branded<"refuser">;
/** Why a request got no good response in time: an index of `FAILURES`. */
export type FailureReason = Branded<"failure reason">;
/** The kind of response to a client: full, degraded, a busy page or an error page. */
export type AnswerKind = Branded<"answer kind">;
/** Depends on the `AnswerKind`: the outcome of a good response, the refuser of a busy page, or the reason for an error page. */
export type AnswerDetail = AnswerOutcome | Refuser | FailureReason;
