/**
 * With `routing: sameZone`, the servers of a data centre get the calls that begin there, so they may be saturated while the others are idle. This
 * file names the data centre whose servers got more calls than the others, by more than chance.
 */
import { greatest, sum } from "d3-array";
import { EVEN_ZONE_CALLS, ZONE_CALLS } from "../../model/assembly/watch/zones.ts";
import type { WorldSnapshot } from "../../model/world-snapshot.ts";
import type { Result } from "../../result/result.ts";

/** The simulated calls to a data centre in each window, and those that equally busy servers would have got. */
interface ZoneLoad {
  readonly dataCentre: string;
  readonly calls: readonly number[];
  readonly evenCalls: readonly number[];
}

/** A smaller difference from the mean is left out. */
const FACTOR_MIN = 1.05;
/** An excess of this many standard deviations is no chance: in the whole run, and in one of its many windows. */
const DEVIATIONS_MIN = { run: 3, window: 4.5 };

export function busiestDataCentres({ series }: WorldSnapshot): Pick<Result["topology"], "busiest"> {
  const found = series.flatMap(({ values }) =>
    Array.from(values.get(ZONE_CALLS) ?? []).flatMap(([part, byDataCentre]) => {
      const loads = Array.from(byDataCentre, ([dataCentre, calls]) => ({
        dataCentre,
        calls: calls.map(Number),
        evenCalls: (values.get(EVEN_ZONE_CALLS)?.get(part)?.get(dataCentre) ?? []).map(Number),
      }));
      const busiest = greatest(loads.filter(isClearlyBusier), factorOf);
      return busiest ? [[part, { dataCentre: busiest.dataCentre, factor: factorOf(busiest) }] as const] : [];
    }),
  );
  return found.length === 0 ? {} : { busiest: Object.fromEntries(found) };
}

const factorOf = ({ calls, evenCalls }: ZoneLoad): number => sum(calls) / sum(evenCalls);

const isClearlyBusier = ({ calls, evenCalls }: ZoneLoad): boolean =>
  isExcess(sum(calls), sum(evenCalls), DEVIATIONS_MIN.run) ||
  calls.some((count, window) => isExcess(count, evenCalls[window] ?? 0, DEVIATIONS_MIN.window));

const isExcess = (calls: number, evenCalls: number, deviations: number): boolean =>
  calls >= FACTOR_MIN * evenCalls && calls - evenCalls > deviations * Math.sqrt(calls);
