import type { Inbox } from "../../kernel/inbox.ts";
import type { SetStatus, StepNumber } from "./numbers.ts";

/**
 * Messages between districts: what the eight numbers of each kind mean, and the int32 that goes with them.
 * A message to another region passes the edge of either region and a line in between.
 */

/** A call of an access server to a set. */
export const MAIL_CALL = 0;
/** The set's answer. */
export const MAIL_REPLY = 1;
/** A packet shown to the members of a group in one region. */
export const MAIL_FAN_OUT = 2;
/** A probe of a path between two regions, and its echo. */
export const MAIL_PROBE = 3;
export const MAIL_ECHO = 4;

/** A round trip to an order's data before the last one, and its return; then those of a handshake. */
export const MAIL_TRIP = 5;
export const MAIL_TRIP_BACK = 6;
export const MAIL_HANDSHAKE = 7;
export const MAIL_HANDSHAKE_BACK = 8;

/** Load for the second line of a detour, of `M_BYTES`. */
export const MAIL_COPY = 9;

/** Confirms to the sending edge that a packet has been shown in another region. */
export const MAIL_RECEIPT = 10;

/** A call to a service in another region, and its answer. Their size is `M_BYTES`; `requests/service-mail.ts` has the other fields. */
export const MAIL_SERVICE_CALL = 11;
export const MAIL_SERVICE_REPLY = 12;

/** MAIL_CALL, MAIL_REPLY and trips: request slot at the edge that called, the call's tag, the set. */
export const M_SLOT = 0;
export const M_TAG = 1;
export const M_SET = 2;
/** MAIL_CALL: the order, or the amount of a new packet [fen]. MAIL_REPLY: the new order, or the amount opened [fen]. */
export const M_VALUE = 3;
/** MAIL_CALL: user or member. MAIL_REPLY: status. */
export const M_MEMBER = 4;
export const M_STATUS = 4;
/**
 * MAIL_CALL: the caller's deadline, if known to the set [ms]; else Infinity. MAIL_REPLY: 1 if the answer is degraded, plus
 * `REPLY_WROTE_NOTHING`, `mailedLevels` and `mailedWait`.
 */
export const M_UNTIL = 5;
export const M_DEGRADED = 5;
/**
 * MAIL_CALL: shares of the new packet, or `mailedPlace` of an own request. MAIL_REPLY: when it left the IDC [ms].
 */
export const M_SHARES = 6;
export const M_PLACE = 6;
export const M_LEFT = 6;
/** Trips and handshakes: number of remaining ones, including this one. */
export const M_TRIPS = 3;
/** MAIL_FAN_OUT: packet, members, number of the first. */
export const M_PACKET = 0;
export const M_MEMBERS = 1;
export const M_FIRST = 2;
/** MAIL_FAN_OUT over a line, if it is repeated: its number, and the oldest number without a receipt. */
export const M_NUMBER = 3;
export const M_OLDEST = 4;
/** MAIL_RECEIPT: number of the received message. */
export const M_RECEIVED = 0;
/** MAIL_PROBE and MAIL_ECHO: index of the path in the sender's route, number of the probe, its size [bytes]. */
export const M_PATH = 0;
export const M_PROBE = 1;
export const M_BYTES = 2;
/** MAIL_SERVICE_CALL and MAIL_SERVICE_REPLY: when the caller gives up [ms]. */
export const M_DUE = 5;
/**
 * Any kind, on a line: when it was put on the line [ms]. If TCP resends it: its stamp (`Resends`). Minus the stamp if the second line of a
 * detour has lost it, and it returns to its sender.
 */
export const M_ON_LINE = 7;

/**
 * The int32 of a message: kind, source region, destination region, step, and index of the line in its route. They take 4, 8, 8, 7
 * and 5 bits.
 */
export function address(kind: number, from: number, to: number, step: StepNumber): number {
  return kind | (from << 4) | (to << 12) | (step << 20);
}
export function onLine(arg: number, line: number): number {
  return arg | (line << 27);
}
export function kindOf(arg: number): number {
  return arg & 15;
}
export function fromRegion(arg: number): number {
  return (arg >> 4) & 255;
}
export function toRegion(arg: number): number {
  return (arg >> 12) & 255;
}
export function stepOf(arg: number): number {
  return (arg >> 20) & 127;
}
export function lineOf(arg: number): number {
  return arg >>> 27;
}

/** The place of an own request in the program, together with its number (`RequestTable.call`). */
export const mailedPlace = (place: number, call: number): number => place + PLACES_MAX * call;
export const placeOf = (mailed: number): number => mailed % PLACES_MAX;
export const callOf = (mailed: number): number => Math.floor(mailed / PLACES_MAX);
const PLACES_MAX = 2 ** 16;

/** Flag of a set's answer: an own request has succeeded without a write. */
export const REPLY_WROTE_NOTHING = 2;

/** The number of priorities that a set rejects, among the flags of its answer. */
export const mailedLevels = (levels: number): number => 4 * levels;
export const levelsOf = (flags: number): number => (flags % FLAGS_MAX) >> 2;

/** How long a caller waits for a broker after a set's answer, in whole milliseconds, above the other flags of the answer. */
export const mailedWait = (waitMs: number): number => FLAGS_MAX * Math.min(WAIT_MAX, Math.ceil(waitMs));
export function waitOf(flags: number): number {
  const waitMs = Math.floor(flags / FLAGS_MAX);
  return waitMs < WAIT_MAX ? waitMs : Number.POSITIVE_INFINITY;
}
const FLAGS_MAX = 2 ** 23;
const WAIT_MAX = 2 ** 29;

/** Whether an inbox contains a packet to be shown to a group, here or in another region. */
export function bringsPacket(inbox: Inbox): boolean {
  return inbox.some((arg) => kindOf(arg) === MAIL_FAN_OUT);
}

/** Status of a set's answer. */
export const STATUS_OK: SetStatus = 0;
/** No share is left. */
export const STATUS_NONE_LEFT: SetStatus = 1;
/** The packet, or the requested share, does not exist or has expired. */
export const STATUS_NOT_THERE: SetStatus = 2;
/** The set's overload control rejected the call. */
export const STATUS_SET_BUSY: SetStatus = 3;
/** Too many of the packet's transactions are in the database. */
export const STATUS_PACKET_BUSY: SetStatus = 4;
/** The database does not take writes. */
export const STATUS_UNAVAILABLE: SetStatus = 5;
/** The set's ladder has given up the requested step. */
export const STATUS_GIVEN_UP: SetStatus = 7;
/** The order's database cannot write now. The user should come back later. */
export const STATUS_LATER: SetStatus = 8;
/** The caller's deadline passed before the call's turn. */
export const STATUS_TOO_LATE: SetStatus = 9;
/** The call waits in the database. Never sent as a message. */
export const STATUS_PENDING: SetStatus = 6;
/** The database hangs, so the call never gets an answer. Never sent as a message. */
export const STATUS_SILENT: SetStatus = 10;

/** Districts and mail handlers of all parts. */
export interface Directory {
  /** By region: district and mail handler of its edge. */
  edgeDistrict: readonly number[];
  edgeHandler: readonly number[];
  /** By set: the region that serves it now, and its IDC's district and mail handler. */
  setRegion: readonly number[];
  setDistrict: readonly number[];
  setHandler: readonly number[];
  /**
   * Whether a call from a line goes directly to its set's campus. Without faults that cut lines or campuses, the edge only adds a
   * delay.
   */
  callsGoStraight: boolean;
}
