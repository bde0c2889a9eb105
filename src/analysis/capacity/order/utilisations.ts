import { greatest } from "d3-array";
import { regionName } from "../../../findings/first-screen/words.ts";
import { queueLagOf } from "../../../findings/form/reactions.ts";
import type { Demand } from "../../../result/capacity/demand.ts";
import type { Choice, Order } from "../../../result/capacity/order.ts";
import { nameAndQualifiers } from "../../../result/component-id.ts";
import { type Headroom, hasNoHeadroom } from "../../../result/parts/headroom.ts";
import { FULL } from "../../../result/parts/utilisation.ts";
import { scenarioList } from "../../../result/resolved.ts";
import type { Result } from "../../../result/result.ts";
import { roundFigure } from "../../../result/text/round-figure.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { partName, peakOf } from "../parts-full.ts";
import { appliedDegradationRules } from "./full-answers.ts";
import type { Outcome } from "./outcome.ts";
import type { Size } from "./size.ts";

type PlannedRun = Pick<Outcome, "result" | "rooms" | "isEnough">;

/**
 * The members of a choice about the part with the least headroom.
 *
 * @param bought the sizes whose parts count; without any, all parts do
 */
export function busiestIn(
  scenario: Scenario,
  { result, rooms, isEnough }: PlannedRun,
  bought: readonly Size[],
  demand: Demand | null,
): Pick<Choice, "busy" | "busiest" | "busyMs" | "lagMs" | "fullAtPerSecond"> {
  const isLacking = (room: Headroom) => hasNoHeadroom(room) && !isEnough;
  const room = greatest(
    rooms.filter(({ load }) => bought.length === 0 || bought.some((size) => size.relieves(load))),
    (one) => (isLacking(one) ? 1 : Math.min(1, one.full.value)),
  );
  if (room === undefined) return { busy: 0, fullAtPerSecond: null };
  const { load } = room;
  const { utilisation, span } = peakOf(result, room);
  const busy = isLacking(room) ? 1 : utilisation;
  // Scaling and degradation keep a utilisation from growing with the traffic.
  const isRegulated =
    bought.some(({ scales }) => scales !== undefined) ||
    appliedDegradationRules(scenario, result).some((rung) => rung.watches(load));
  return {
    busy: roundFigure(busy, "share"),
    busiest: partName(result, room),
    busyMs: (span[1] - span[0]) * result.series.partWindowMs,
    ...(load.kind.mayLag && { lagMs: queueLagOf(result, load.name).value }),
    fullAtPerSecond:
      demand && busy < FULL && !isRegulated
        ? roundFigure(demand.simulated.peakPerSecond / busy, "rate")
        : null,
  };
}

/** A part that is less busy is too far from its limit to be named. */
const NEXT_MIN = 0.02;

/** The part with the least headroom that none of these sizes relieves. */
export function nextBottleneck({ result, rooms }: PlannedRun, grown: readonly Size[]): Order["next"] {
  const next = greatest(
    rooms.filter(({ load }) => !grown.some((size) => size.relieves(load))),
    ({ full }) => full.value,
  );
  return next && next.full.value >= NEXT_MIN
    ? { part: placedName(result, next), busy: roundFigure(peakOf(result, next).utilisation, "share") }
    : null;
}

/** "service web in Europe", because the order may enlarge the same part in another region. */
function placedName(result: Result, room: Headroom): string {
  const { kind, part } = room.load;
  const [campus = "", region = ""] = nameAndQualifiers(part);
  const place = { services: regionName(result, region), clusters: campus }[kind.family];
  const name = partName(result, room);
  return place && scenarioList(result, "regions").length > 1 ? `${name} in ${place}` : name;
}
