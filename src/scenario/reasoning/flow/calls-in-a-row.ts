import { sum } from "d3-array";
import { oncePer } from "../../../result/once-per.ts";
import { cachedShare } from "../../databases/queries.ts";
import type { Scenario } from "../../scenario.ts";
import { traverseCalls } from "../../services/call-graph.ts";
import { callsOfOperation, operationsOf } from "../../services/operations.ts";
import { callsOfKinds } from "../../services/work.ts";
import { estimateLoad } from "./flow.ts";
import type { WorkLoad } from "./work-loads.ts";

/**
 * By kind of work: how many of its calls a request makes one after another, on average over these calls. Calls in a row of its callers
 * multiply that number, and parallel calls count as one.
 */
export const callsInARow = oncePer((scenario: Scenario): ReadonlyMap<string, number> => {
  const { access, services } = estimateLoad(scenario);
  const rows = new Map<string, { rps: number; length: number }[]>();
  const addCallsOf = ({ service, work, rateRps }: WorkLoad, ownLength: number) => {
    const calls = operationsOf(work).flatMap(({ share, operation }) =>
      callsOfOperation(operation).map((call) => ({ ...call, share, operation })),
    );
    for (const [to, same] of Map.groupBy(calls, ({ to }) => to)) {
      const inTurn = new Map(same.map(({ operation, share, inTurn }) => [operation, share * inTurn]));
      const all = sum(inTurn.values());
      const ofCalls = same.map(({ share, times, inTurn, hit }) => {
        const madeShare = 1 - cachedShare(scenario, service, to, hit);
        const others = ownLength * all + (1 - share) * inTurn - 1;
        return { rps: rateRps * share * times * madeShare, length: 1 + madeShare * Math.max(0, others) };
      });
      rows.set(to, [...(rows.get(to) ?? []), ...ofCalls]);
    }
  };
  for (const load of access.loads) addCallsOf(load, 1);
  const loads = new Map(
    [...services.values()].flatMap(({ loads }) => loads.map((load) => [load.kind, load])),
  );
  const lengths = new Map<string, number>();
  for (const kind of traverseCalls(
    loads.keys(),
    callsOfKinds(scenario.services ?? {}),
  ).calledFirst.toReversed()) {
    const load = loads.get(kind);
    if (load === undefined) continue;
    const ofCallers = rows.get(kind) ?? [];
    const length = sum(ofCallers, ({ rps, length }) => rps * length) / sum(ofCallers, ({ rps }) => rps) || 1;
    lengths.set(kind, length);
    addCallsOf(load, length);
  }
  return lengths;
});
