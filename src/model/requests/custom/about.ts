/**
 * What a request, a call or a message is *about*, as an order number: the set with its data and, if it uses an item, that item and a
 * reference. The reference is 2 x the number of a row in the set, or 2 x the number of a unit + 1.
 */
import type { OrderNumber, SetIndex } from "../../base/numbers.ts";
import { orderNumber, packetOfOrder, setOfOrder } from "../../base/order-number.ts";
import type { ItemPlan } from "./item-plan.ts";
import { NONE } from "./program.ts";

/** Overload priorities reduce order numbers by the same modulus, so they do not depend on the item's number. */
const REFS_MAX = 2 ** 31 - 1;

export const aboutRef = (set: SetIndex, item: number, ref: number): OrderNumber =>
  orderNumber(set, (item + 1) * REFS_MAX + ref);

/** @param row counts the item's rows in all sets */
export const aboutRow = ({ sets }: ItemPlan, item: number, row: number): OrderNumber =>
  aboutRef(sets[row % sets.length], item, 2 * Math.floor(row / sets.length));

export const itemOfAbout = (about: OrderNumber): number =>
  about < 0 ? NONE : Math.floor(packetOfOrder(about) / REFS_MAX) - 1;

export const refOfAbout = (about: OrderNumber): number =>
  packetOfOrder(about) - (itemOfAbout(about) + 1) * REFS_MAX;

/** The first message of a step is about its publisher's row. Further ones share only the set, like the wages of a payroll. */
export const aboutMessage = (publisher: OrderNumber, message: number): OrderNumber =>
  message === 0 || publisher < 0 ? publisher : aboutRef(setOfOrder(publisher), NONE, 0);

const isUnit = (about: OrderNumber): boolean => itemOfAbout(about) !== NONE && refOfAbout(about) % 2 === 1;

/** What a service's task is about after a visit. A row of another item does not replace its unit, which it may still have to keep. */
export const aboutAfterVisit = (before: OrderNumber, visited: OrderNumber): OrderNumber =>
  isUnit(before) && !isUnit(visited) ? before : visited;
