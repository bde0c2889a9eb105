import { mean, sum } from "d3-array";
import { cachedShare } from "../../scenario/databases/queries.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { traverseCalls } from "../../scenario/services/call-graph.ts";
import { callsOf, logicMs, type WorkStep } from "../../scenario/services/operations.ts";
import { callsOfKinds, kindsOfWork, serviceOf } from "../../scenario/services/work.ts";
import { type Gauge, measuredIn, type Row } from "./dashboard.ts";
import { explanations, type Point } from "./least-squares.ts";

/** Mean computing time of a call of each kind [ms]. */
export type Work = ReadonlyMap<string, number>;

/** Calls of each kind of work that a request causes, by request. */
type CallsOfRequests = ReadonlyMap<string, ReadonlyMap<string, number>>;

/** Higher CPU use is ignored, because near 100 % it no longer shows how much work there is. */
const FULL = 0.9;
/** Standard deviation of the CPU use of idle servers, before any is measured. */
const IDLE = 0.01;

export function callsOfRequests(scenario: Scenario): CallsOfRequests {
  const { requests = {}, services = {} } = scenario;
  const kinds = kindsOfWork(services);
  const callersFirst = traverseCalls(kinds.keys(), callsOfKinds(services)).calledFirst.toReversed();
  return new Map(
    Object.entries(requests).map(([name, { does }]) => {
      const calls = new Map<string, number>();
      const add = (work: readonly WorkStep[], times: number, from = "") => {
        for (const call of callsOf(work)) {
          const hit = cachedShare(scenario, from, call.to);
          calls.set(call.to, (calls.get(call.to) ?? 0) + times * call.times * (1 - hit));
        }
      };
      add(does as readonly WorkStep[], 1);
      for (const kind of callersFirst)
        add(kinds.get(kind)?.work ?? [], calls.get(kind) ?? 0, serviceOf(kind));
      return [name, calls];
    }),
  );
}

/** Calls of a kind of work a second. */
export const callRate = (calls: CallsOfRequests, { rates }: Pick<Row, "rates">, kind: string): number =>
  sum(rates, ([request, rate]) => rate * (calls.get(request)?.get(kind) ?? 0));

/**
 * The work that explains a service's CPU use: idle use, and the work of each call.
 *
 * @param most the largest possible work of each kind [ms]
 * @param coresMs computing time that the service has in a second [ms]
 * @returns for each kind two explanations, in which its work is as small and as large as the measurements allow
 */
export function workExplaining(
  scenario: Scenario,
  rows: readonly Row[],
  gauge: Gauge,
  { most, calls, coresMs }: { most: Work; calls: CallsOfRequests; coresMs: number },
): Work[] {
  const unknown = [...most.keys()];
  const known = [...kindsOfWork(scenario.services ?? {})].filter(
    ([kind, { service }]) => service === gauge.whose && !unknown.includes(kind),
  );
  const used = rows.flatMap((row) => {
    const value = measuredIn([row], gauge);
    return value === undefined || value > FULL ? [] : [{ row, value }];
  });
  const step = stepOf(used.map(({ value }) => value));
  const points = used.map(({ row, value }): Point => {
    const requests = (row.load * (row.toMs - row.fromMs)) / 1000;
    return {
      value: value - sum(known, ([kind, { work }]) => callRate(calls, row, kind) * logicMs(work)) / coresMs,
      of: [...unknown.map((kind) => callRate(calls, row, kind)), 1],
      // The work of single requests varies about as much as an exponential distribution.
      variance: step ** 2 / 12 + value ** 2 / Math.max(1, requests),
    };
  });
  const idle = { value: 0, of: [...unknown.map(() => 0), 1], variance: IDLE ** 2 };
  const bounds = [...[...most.values()].map((ms) => ms / coresMs), 1];
  const found = explanations([...points, idle], bounds).slice(0, unknown.length);
  // With two kinds, the lowest work of one goes with the highest work of the other.
  return (unknown.length === 2 ? found.slice(0, 1) : found)
    .flat()
    .map((weights) => new Map(unknown.map((kind, i) => [kind, (weights[i] ?? 0) * coresMs])));
}

/** The explanation in the middle of others. Where requests cannot be told apart, each gets a part of the work. */
export const middleOf = (range: readonly Work[]): Work =>
  new Map([...(range[0]?.keys() ?? [])].map((kind) => [kind, mean(range, (work) => work.get(kind)) ?? 0]));

/** The unit in which values were rounded: 0.01 for whole per cents. */
function stepOf(values: readonly number[]): number {
  const isWhole = (step: number) =>
    values.every((value) => Math.abs(value / step - Math.round(value / step)) < 1e-6);
  return [0.01, 0.001, 0.0001].find(isWhole) ?? 0;
}
