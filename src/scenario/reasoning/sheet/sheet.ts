/** The sizing sheet: what each component needs and has, by arithmetic. */

import { greatest, groups, max, sort, sum } from "d3-array";
import { rowNameOf, type Sheet, type SheetRow } from "../../../result/capacity/sheet.ts";
import type { Span } from "../../../result/span.ts";
import { roundFigure } from "../../../result/text/round-figure.ts";
import { withoutUndefined } from "../../../result/without-undefined.ts";
import { DESCRIBED_BY, isImplied } from "../../implied-components.ts";
import { curvesOf } from "../../parts/traffic.ts";
import type { Fault, Scenario } from "../../scenario.ts";
import { NO_LIMIT } from "../../units/unit.ts";
import { requestsInBusiestSecond } from "../flow/rates.ts";
import { type Demand, degraded, demandsOf } from "./demands.ts";
import { type Disturbance, disturbanceOf } from "./during-faults.ts";
import { capacityOf, keyOf, type Resource } from "./resource.ts";
import { resourcesAt } from "./resources.ts";
import { mostServersOf } from "./servers.ts";
import { type Traffic, trafficIn } from "./traffic.ts";

/** The demand is calculated again at this multiple of the load, to see how it grows. Less growth than the minimum counts as none. */
const MORE_LOAD = 1.1;
const GROWTH_MIN = 0.01;

/** Whether the real demand may be far lower: closed clients send less while responses are slow, and requests end early once a stock is sold out. */
const isUpperBound = ({ traffic, items = {} }: Scenario): boolean =>
  curvesOf(traffic).some(([, { closed }]) => closed !== undefined) ||
  Object.values(items).some(({ stock }) => stock !== undefined);

/** @param growth the scenario's load as a factor on today's */
export function sheetOf(scenario: Scenario, period: Span, growth: number): Sheet {
  const traffic = trafficIn(scenario, period);
  const { load = 1 } = scenario.traffic;
  const heavier = { ...scenario, traffic: { ...scenario.traffic, load: MORE_LOAD * load } } as Scenario;
  const lighter = degraded(scenario);
  const variants: Variants = {
    heavier: resourcesAt(heavier, trafficIn(heavier, period).peaks),
    degraded: lighter === scenario ? undefined : resourcesAt(lighter, traffic.peaks),
    losses: lossesOf(scenario).map((loss) => disturbanceOf(scenario, [loss], traffic)),
  };
  const rows = groups(demandsOf(scenario, traffic).values(), rowNameOf)
    .map(([, places]) => rowOf(scenario, places, variants, growth))
    .filter(({ needs, afterLoss }) => needs > 0 || afterLoss);
  return withoutUndefined<Sheet>({
    growth: roundFigure(growth, "factor"),
    perSecond: roundFigure(Math.min(requestsInBusiestSecond(scenario), highestRps(traffic)), "rate"),
    isUpperBound: isUpperBound(scenario) || undefined,
    losesSets: losesSets(scenario, variants) || undefined,
    rows: sort(rows, ({ utilisation }) => -utilisation),
  });
}

/** The requests of all types in the busiest step. */
function highestRps({ startsMs, shapes }: Traffic): number {
  const totals = shapes.map(({ rates }) => sum([...rates.requests.values(), ...Object.values(rates.steps)]));
  return (
    max(startsMs, (_, step) => sum(shapes, ({ shares }, i) => (totals[i] ?? 0) * (shares[step] ?? 0))) ?? 0
  );
}

interface Variants {
  readonly heavier: ReadonlyMap<string, Resource>;
  readonly degraded: ReadonlyMap<string, Resource> | undefined;
  readonly losses: readonly Disturbance[];
}

/** The loss of each data centre, if the file describes several. */
function lossesOf(scenario: Scenario): Fault[] {
  const campuses = scenario.regions.flatMap((region) => region.campuses);
  return campuses.length < 2 || isImplied(scenario, DESCRIBED_BY.campuses)
    ? []
    : campuses.map((idc) => ({ kind: "loseIdc", idc, at: 0 }) as Fault);
}

const losesSets = ({ sets }: Scenario, { losses, heavier }: Variants): boolean =>
  losses.length > 0 &&
  sets.elsewhere === NO_LIMIT &&
  heavier.values().some(({ isInSets, demand }) => isInSets && demand > 0);

function rowOf(scenario: Scenario, places: readonly Demand[], variants: Variants, growth: number): SheetRow {
  const capacityIn = (place: Demand) => capacityOf(place, mostServersOf(scenario, place));
  const busiest = greatest(places, (place) => place.peak / capacityIn(place)) as Demand;
  const { component, resource, unit, place, peak } = busiest;
  const utilisation = peak / capacityIn(busiest);
  const factorIn = (other: ReadonlyMap<string, Resource>) =>
    (other.get(keyOf(busiest))?.demand ?? 0) / busiest.demand;
  const slope = (factorIn(variants.heavier) - 1) / (MORE_LOAD - 1);
  const relief = variants.degraded && factorIn(variants.degraded);
  const afterLoss = max(variants.losses, (loss) =>
    max(places, (one) => utilisationAfter(scenario, one, loss)),
  );
  const share = (figure: number) => roundFigure(figure, "share");
  return withoutUndefined<SheetRow>({
    component,
    resource,
    unit,
    place,
    needs: roundFigure(peak, "figure"),
    has: roundFigure(capacityIn(busiest), "figure"),
    isAtMaximum: mostServersOf(scenario, busiest) > busiest.servers || undefined,
    utilisation: share(utilisation),
    degraded: relief !== undefined && relief < 1 - GROWTH_MIN ? share(relief * utilisation) : undefined,
    afterLoss: afterLoss === Number.POSITIVE_INFINITY ? null : afterLoss && share(afterLoss),
    fullAt: slope > GROWTH_MIN ? share(growth * Math.max(0, 1 + (1 / utilisation - 1) / slope)) : null,
  });
}

/** Infinity if a resource still has demand, but no servers. */
function utilisationAfter(scenario: Scenario, usual: Demand, loss: Disturbance): number {
  const { peak } = loss.demandOf(usual);
  const servers = mostServersOf(scenario, usual);
  return peak === 0 ? 0 : peak / capacityOf(usual, servers - loss.lostOf(usual, servers));
}
