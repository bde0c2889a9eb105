import { greatest, groups, sort, sum } from "d3-array";
import { partLabel } from "../../../findings/first-screen/words.ts";
import { lasting, percent, present, utilisation } from "../../../findings/form/cells.ts";
import { actsOn, hasTrait, type Trait } from "../../../result/fault-traits.ts";
import { highestByWindow, utilisationRows } from "../../../result/parts/utilisation.ts";
import type { Incident, Result } from "../../../result/result.ts";
import { mergedSpans, type Span } from "../../../result/span.ts";
import { constant, maxAt, msg } from "../../../result/text/message.ts";
import { clippedRates, lengthMs, overlaps, spanOf, splitAt, wholeRun, withScale } from "../columns.ts";
import type { Fact, Label, Lane, StripSource } from "../strip.ts";
import { faultsWith, startsOf } from "./reaction.ts";

const LANE_PX = 34;
const LANES_MAX = 3;
/** The bandwidth of a carrier that is less busy does not matter. */
const BUSY_MIN = 0.001;

/** One strip for all carriers with a fault. Those that dropped most get a lane. */
export const carrierStrips: StripSource = (result, faults) => {
  const incidents = (result.incidents ?? []).filter(
    (one) => actsOn(one, "carrier") && overlaps(spanOf(result, one), wholeRun(result)),
  );
  const carriers = sort(
    groups(incidents, ({ part }) => part),
    ([carrier]) => -droppedBy(result, carrier).value,
  );
  const [first, second] = carriers.map(([carrier]) => ({ name: partLabel(result, carrier) }));
  if (first === undefined) return [];
  const faultsOf = (some: readonly Incident[]) => faultsWith(result, faults, (one) => some.includes(one));
  return [
    {
      ...startsOf(faultsOf(incidents), []),
      kind: "carriers",
      title: "Carriers",
      about: second
        ? ["Utilisation of the users' networks"]
        : msg`Utilisation of the users' network: ${first}`,
      lanes: carriers.slice(0, LANES_MAX).map(([carrier, own]) => ({
        ...laneOf(result, carrier, own, second !== undefined),
        faults: faultsOf(own),
      })),
      figure: figureOf(result, incidents),
      facts: [],
    },
  ];
};

const droppedBy = (result: Result, carrier: string) =>
  maxAt(result, "series", "parts", "carriers", carrier, "dropShare");

const periodsOf = (result: Result, incidents: readonly Incident[]): Span[] =>
  mergedSpans(incidents.map((one) => spanOf(result, one))).map(({ fromMs, toMs }) => ({
    fromMs: Math.max(fromMs, result.series.fromMs),
    toMs: Math.min(toMs, result.clock.endedMs),
  }));

function figureOf(result: Result, incidents: readonly Incident[]): Fact {
  const dropped = greatest(
    incidents.map(({ part }) => droppedBy(result, part)),
    ({ value }) => value,
  );
  if (dropped?.value)
    return { value: percent(dropped), tone: "lost", what: ["of a carrier's traffic dropped, at worst"] };
  const total = constant(sum(periodsOf(result, incidents), lengthMs));
  return { value: lasting(total, 2), tone: "late", what: ["with a faulty carrier"] };
}

function laneOf(result: Result, carrier: string, incidents: readonly Incident[], hasName: boolean): Lane {
  const periods = (trait: Trait) =>
    periodsOf(
      result,
      incidents.filter((one) => hasTrait(one, trait)),
    );
  const congested = periods("degrades carrier");
  const outages = periods("cuts carrier");
  const busy = highestByWindow(utilisationRows(result, "carriers", carrier));
  const columns = clippedRates(result, busy, outages)
    .flatMap((level) => splitAt(level, congested))
    .map(({ value, ...span }) => ({
      ...span,
      [congested.some((one) => overlaps(one, span)) ? "late" : "served"]: Math.min(1, value),
    }));
  const labels = present<Label>([
    outages[0] && { ...outages[0], tone: "lost", texts: [["down"]] },
    hasName && {
      ...wholeRun(result),
      prefers: "start",
      tone: "served",
      texts: [[{ name: partLabel(result, carrier) }]],
    },
  ]);
  return withScale({ heightPx: LANE_PX, columns, outages, labels }, (peak) =>
    peak.value < BUSY_MIN ? msg`under ${percent(constant(BUSY_MIN))} busy` : msg`${utilisation(peak)} busy`,
  );
}
