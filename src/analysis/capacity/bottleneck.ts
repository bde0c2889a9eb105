import { greatest, groups, max } from "d3-array";
import { regionName } from "../../findings/first-screen/words.ts";
import type { Bottleneck } from "../../result/capacity/system.ts";
import { nameAndQualifiers, withoutOwner } from "../../result/component-id.ts";
import { headroomByPart } from "../../result/parts/headroom.ts";
import { type PartLoad, partLoads } from "../../result/parts/part-loads.ts";
import { scenarioList } from "../../result/resolved.ts";
import type { Result } from "../../result/result.ts";
import type { MissPeriod } from "../../result/schema/miss.ts";
import type { Span } from "../../result/span.ts";
import { roundFigure } from "../../result/text/round-figure.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { pathOfGoal } from "./goal-path.ts";
import { NEARLY, partName, resourceId, waitingResources } from "./parts-full.ts";

interface Suspect {
  readonly load: PartLoad;
  readonly busy: number;
}

/** The resources behind a budget that a run missed; none if the run has no rows for that miss. */
export function suspectsOfMiss(scenario: Scenario, result: Result, goal: string): Suspect[] {
  const { periods = [] } = result.goals?.find(({ id }) => id === goal)?.miss ?? {};
  const isOnPath = pathOfGoal(scenario, result, goal);
  const named = periods.flatMap((period) => namedIn(result, period)).filter(({ load }) => isOnPath(load));
  return named.length > 0 ? named : periods.flatMap((period) => busiestIn(result, period, isOnPath));
}

/** The components of these resources. */
export function bottlenecksOfMiss(scenario: Scenario, result: Result, goal: string): Bottleneck[] {
  const suspects = suspectsOfMiss(scenario, result, goal);
  return groups(suspects, (suspect) => partName(result, suspect)).map(([part, same]) => {
    const [region, ...others] = new Set(same.map(({ load }) => regionOf(result, load)));
    return {
      part,
      ...(region !== undefined && others.length === 0 && { region }),
      busy: roundFigure(max(same, ({ busy }) => busy) ?? 0, "share"),
    };
  });
}

/** Selects the windows of the series that overlap a period. */
function windowsIn({ series: { fromMs, partWindowMs } }: Result, span: Span): (window: number) => boolean {
  return (window) =>
    fromMs + window * partWindowMs < span.toMs && fromMs + (window + 1) * partWindowMs > span.fromMs;
}

/** Selects the resources that have load in a period, and do not only wait for another. */
function workingIn(result: Result, span: Span): (load: PartLoad) => boolean {
  const rooms = headroomByPart(result, windowsIn(result, span));
  const loaded = new Set(rooms.map(({ load }) => resourceId(load)));
  const waiting = waitingResources(result, rooms);
  return (load) => loaded.has(resourceId(load)) && !waiting.has(resourceId(load));
}

/** The lagging queue, or the components that were saturated through the period and did not only wait for another. */
function namedIn(result: Result, { when, full = [], behind }: MissPeriod): Suspect[] {
  const loads = partLoads(result);
  if (behind !== undefined)
    return loads
      .filter(
        ({ kind, name }) =>
          kind.mayLag && kind.family === behind.family && name === withoutOwner(behind.part),
      )
      .map((load) => ({ load, busy: 1 }));
  if (when === undefined) return [];
  const isWorking = workingIn(result, when);
  const isOfRequests = when.requests !== undefined;
  return full
    .filter(({ busy, refused }) => !isOfRequests || busy >= NEARLY || refused > 0)
    .flatMap(({ family, metric, parts, busy, refused }) =>
      loads
        .filter(
          (load) => load.kind.family === family && load.kind.metric === metric && parts.includes(load.part),
        )
        .map((load) => ({ load, busy: refused > 0 ? 1 : Math.min(1, busy) })),
    )
    .filter(({ load }) => isWorking(load));
}

/** The component with the busiest window, of those that requests wait for. A brief saturation can cause a long miss. */
function busiestIn(
  result: Result,
  { when, behind }: MissPeriod,
  isOnPath: (load: PartLoad) => boolean,
): Suspect[] {
  if (behind !== undefined || when?.requests === undefined) return [];
  const isInPeriod = windowsIn(result, when);
  const isWorking = workingIn(result, when);
  const busiest = greatest(
    partLoads(result)
      .filter((load) => load.kind.mayLag === undefined && isWorking(load) && isOnPath(load))
      .map((load) => ({
        load,
        busy: Math.min(
          1,
          max(
            load.full.filter((_, i) => isInPeriod(i)),
            Number,
          ) ?? 0,
        ),
      })),
    ({ busy }) => busy,
  );
  return busiest ? [busiest] : [];
}

/** The region of a service's servers, if the scenario has several. */
function regionOf(result: Result, { kind, part }: PartLoad): string | undefined {
  const regions = scenarioList(result, "regions");
  const [, place] = nameAndQualifiers(part);
  const isRegion = kind.family === "services" && regions.length > 1 && regions.some(({ id }) => id === place);
  return isRegion ? regionName(result, place ?? "") : undefined;
}
