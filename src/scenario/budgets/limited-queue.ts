import { queueOfCount } from "../../result/derived/counts.ts";
import type { Budget } from "../scenario.ts";

/** The queue whose messages a budget limits; "" if there is none. A database may have the same name. */
export function limitedQueue(budget: Budget): string {
  switch (budget.figure) {
    case "queueAge":
      return budget.queue;
    case "lateRecords":
    case "allRight":
    case "wrongRecords":
      return budget.of;
    case "count":
      return queueOfCount(budget.of) ?? "";
    default:
      return "book" in budget ? budget.book : "";
  }
}
