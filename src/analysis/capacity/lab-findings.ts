import { sum } from "d3-array";
import { units } from "../../result/parts/kinds.ts";
import type { SweepResult } from "../../result/sweep/sweep-result.ts";
import { endOfRun, rateAt } from "../../run/settling/arrival-rates.ts";
import type { LabScenario } from "../../scenario/lab/lab-scenario.ts";
import type { SystemFindings } from "./seen.ts";

/** A lab's load, and its arrivals a second at the end of the run. */
export function labTraffic(lab: LabScenario): SystemFindings["own"] {
  const load = lab.traffic?.load ?? 1;
  return { load, perSecond: sum(lab.sources, (source) => rateAt(source, load, endOfRun(lab))) };
}

/** The findings about a lab's stations; undefined with closed sources, whose request rate is unknown. */
export function labFindings(
  lab: LabScenario,
  values: readonly number[],
  tested: SweepResult,
): SystemFindings | undefined {
  const { sources, stations } = lab;
  const { load, perSecond } = labTraffic(lab);
  if (!(perSecond > 0) || sources.some(({ arrivals }) => arrivals.closed !== undefined)) return undefined;
  const figureAt = (place: number, id: string): number | undefined =>
    tested.points[place]?.figures[tested.figures.findIndex((figure) => figure.id === id)]?.estimate;
  const lost = ["refused", "shed", "lost", "abandoned", "timedOut"];
  return {
    own: { load, perSecond },
    goals: {},
    needs: [],
    tried: values.map((value, place) => ({
      load: value,
      parts: new Map(
        stations.flatMap(({ id }) => {
          const busy = figureAt(place, `${id}.utilisation`);
          return busy === undefined ? [] : [[id, { busy: Math.min(1, busy) }] as const];
        }),
      ),
    })),
    answered: values.map((_, place) => {
      const unanswered = sources.map(({ id }) =>
        lost.reduce((sum, how) => sum + (figureAt(place, `${id}.${how}`) ?? 0), 0),
      );
      return 1 - Math.min(1, Math.max(...unanswered));
    }),
    sizeOf: (name) => {
      const station = stations.find(({ id }) => id === name);
      if (station === undefined) return null;
      const { id, servers, copies, price } = station;
      return {
        key: `stations.${id}.servers`,
        ...units("server", ` of ${id}`),
        count: servers,
        isCounted: true,
        each: price === undefined ? null : price.amount * copies,
      };
    },
    resized: (key, count) => [`${key}=${count}`],
  };
}
