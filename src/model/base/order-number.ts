import type { OrderNumber, SetIndex } from "./numbers.ts";

/**
 * An order's number contains the number of its set in its last digits, like WeChat's own numbers since 2017. So orders are found
 * without a table, and sets can be added without moving data.
 */
const SETS_MAX = 1024;

export function orderNumber(set: SetIndex, packet: number): OrderNumber {
  return packet * SETS_MAX + set;
}

export function setOfOrder(order: OrderNumber): SetIndex {
  // V8 does not inline `order % SETS_MAX`.
  return order - Math.floor(order / SETS_MAX) * SETS_MAX;
}

/** The packet's number within its set. */
export function packetOfOrder(order: OrderNumber): number {
  return Math.floor(order / SETS_MAX);
}

/** Number of a group member as a user. The same member number means another user in each packet. */
export function userOfMember(order: OrderNumber, member: number): number {
  const number = packetOfOrder(order) * MEMBERS + member + MEMBERS;
  // V8 does not inline `number % USERS`.
  return number - Math.floor(number / USERS) * USERS;
}

const MEMBERS = 1024;
const USERS = 2 ** 30;
