/** What a budget is about. Its metric decides which key names that, and what the key means. */

import { queueOfCount } from "../derived/counts.ts";
import type { Step } from "../result.ts";
import { traitsOf } from "./budget-figures.ts";

/** A group of request types, or a list of them. */
type RequestTypes = "core" | "won" | "packets" | "whole" | Step[];

export type Target =
  | { readonly about: "requests"; readonly steps: RequestTypes }
  | { readonly about: "messages"; readonly queue: string }
  /** Without a name, all databases and sets. `readers` are the request types whose reads count, by default all. */
  | {
      readonly about: "database";
      readonly name: string | undefined;
      readonly readers: RequestTypes | undefined;
    }
  | { readonly about: "components"; readonly family: string }
  /** An item, a queue or the path of a counter; undefined for the ledger. */
  | { readonly about: "records"; readonly name: string | undefined };

/** A budget of a scenario, or of a stored result. */
type AnyBudget =
  Partial<Readonly<Record<"figure" | "of" | "queue" | "book" | "step" | "steps", unknown>>> | undefined;

/** Undefined for the budget of a lab. */
export function targetOf(budget: AnyBudget): Target | undefined {
  const { of, queue, book, step, steps } = (budget ?? {}) as Partial<
    Record<"of" | "queue" | "book", string> & { step: Step; steps: RequestTypes }
  >;
  const about = traitsOf(budget)?.about;
  switch (about) {
    case "requests":
      return { about, steps: step === undefined ? (steps ?? "core") : [step] };
    case "messages":
      return { about, queue: queue ?? book ?? of ?? "" };
    case "database":
      return { about, name: of, readers: steps };
    case "components":
      return { about, family: of ?? "sets" };
    case "records":
      return { about, name: of };
    default:
      return undefined;
  }
}

/** The request types that a budget counts; undefined for a budget on something else. */
export function countedSteps(budget: AnyBudget): RequestTypes | undefined {
  const target = targetOf(budget);
  return target?.about === "requests" ? target.steps : undefined;
}

/** Like `countedSteps`, or the request types whose reads a budget on a database counts. */
export function namedSteps(budget: AnyBudget): RequestTypes | undefined {
  const target = targetOf(budget);
  return target?.about === "database" ? target.readers : countedSteps(budget);
}

/** The queue whose messages must be in time for a budget; undefined for a budget on something else. */
export function timedQueue(budget: AnyBudget): string | undefined {
  const target = targetOf(budget);
  return target?.about === "messages" ? target.queue : undefined;
}

/** Like `timedQueue`, or the queue whose records or counter a budget limits; "" if there is none. An item or a database may have the same name. */
export function limitedQueue(budget: AnyBudget): string {
  const target = targetOf(budget);
  if (target?.about !== "records") return timedQueue(budget) ?? "";
  const { name = "" } = target;
  return traitsOf(budget)?.subject === "wrong records" ? name : (queueOfCount(name) ?? "");
}
