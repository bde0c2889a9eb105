import { sum } from "d3-array";
import type { Scenario } from "../../scenario.ts";
import { callsOfOperation, operationsOf, type WorkStep } from "../../services/operations.ts";
import { kindsOfWork } from "../../services/work.ts";

/** The number of commits in sets that a request waits for, one after another, if it needs all its parts. A built-in request counts as one. */
export function commitsOfRequest({ requests = {}, services = {} }: Scenario, request: string): number {
  const kinds = kindsOfWork(services);
  const known = new Map<string, number>();
  const ofCall = (to: string): number => {
    if (!known.has(to)) {
      // A call cycle counts once.
      known.set(to, 0);
      known.set(to, ofWork(kinds.get(to)?.work ?? []));
    }
    return known.get(to) ?? 0;
  };
  const ofWork = (work: readonly WorkStep[]): number =>
    sum(operationsOf(work), ({ operation }) => {
      const { write, take, keep } = operation;
      const own = typeof write === "number" ? write : Number((write ?? take ?? keep) !== undefined);
      return own + Math.max(0, ...callsOfOperation(operation).map(({ to, inTurn }) => inTurn * ofCall(to)));
    });
  return ofWork(requests[request]?.does ?? [{ write: 1 }]);
}
