/** What a system that is not enough waits for. Only these sizes grow after a miss. */

import { max } from "d3-array";
import { budgetOf } from "../../../findings/first-screen/budget-words.ts";
import { lastPartWindow } from "../../../result/derived/last-window.ts";
import { hasTrait } from "../../../result/fault-traits.ts";
import { figureHas, isOn } from "../../../result/figures/budget-figures.ts";
import { type Headroom, hasNoHeadroom, offeredLoad } from "../../../result/parts/headroom.ts";
import { FULL } from "../../../result/parts/utilisation.ts";
import { activeFaults } from "../../../scenario/names.ts";
import { suspectsOfMiss } from "../bottleneck.ts";
import { pathOfGoal } from "../goal-path.ts";
import { NEARLY, resourceId } from "../parts-full.ts";
import { appliedDegradationRules } from "./full-answers.ts";
import type { Outcome } from "./outcome.ts";
import type { Size } from "./size.ts";

/** A resource that is less busy makes hardly any request wait. */
const BUSY_MIN = 0.25;
/** Resources count as equally busy from this share of the highest utilisation. */
const EQUAL_SHARE = 0.9;
/** A resource that refuses work grows until that work would use this share of it. */
const USUAL_UTILISATION = 0.8;

/** The outcomes of the failures that are not survived, or else the outcome itself. */
const lackingIn = (outcome: Outcome): Outcome[] =>
  outcome.byFailure?.flatMap((one) => (one.outcome.isEnough ? [] : one.outcome)) ?? [outcome];

/** The resources behind the budgets that an outcome does not meet. A fault may saturate others, which no budget needs. */
export const partsBehind = (outcome: Outcome): Headroom[] =>
  lackingIn(outcome).flatMap((one) => openGoalsOf(one).flatMap((goal) => partsBehindGoal(one, goal)));

/** A coarse run names no budgets in its verdict. Undefined stands for a system that is overloaded, or degrades where it must not. */
function openGoalsOf({ caseResult, result, tooCoarse }: Outcome): (string | undefined)[] {
  const missed = (result.goals ?? []).filter(
    ({ isKept, severity }) => isKept === false && severity === "error",
  );
  const goals = tooCoarse ? missed.map(({ id }) => id) : caseResult.goals;
  return goals.length > 0 ? goals : [undefined];
}

function partsBehindGoal(outcome: Outcome, id: string | undefined): Headroom[] {
  const { scenario, result, rooms, caseResult, bottlenecks } = outcome;
  if (id === undefined && caseResult.verdict === "met") {
    const rules = appliedDegradationRules(scenario, result);
    const watched = rooms.filter(({ load }) => rules.some((rule) => rule.watches(load)));
    return [...busiestOf(watched, 0), ...bottlenecks(FULL)];
  }
  const isLagging = ({ load }: Headroom) =>
    load.kind.mayLag && (load.busy[lastPartWindow(result)] ?? 0) >= NEARLY;
  // A line with a short buffer drops messages long before it is saturated.
  const dropping = rooms.filter(({ load }) => load.overflows.some((count) => (count ?? 0) > 0));
  if (id === undefined) {
    const overloaded = [...bottlenecks(FULL), ...rooms.filter(isLagging), ...dropping];
    return overloaded.length > 0 ? overloaded : busiestOf(rooms, BUSY_MIN);
  }

  const goal = result.goals?.find((one) => one.id === id);
  if (isOn(goal, "load"))
    return busiestOf(
      rooms.filter(({ load }) => load.kind.family === budgetOf(result, goal)?.of),
      0,
    );
  const isOnPath = pathOfGoal(scenario, result, id);
  const suspects = suspectsOfMiss(scenario, result, id).map(({ load }) => resourceId(load));
  const named = [...rooms.filter(({ load }) => suspects.includes(resourceId(load))), ...dropping];
  // Consumers lag if what they call is saturated.
  const callees = named.some(({ load }) => load.kind.mayLag) ? bottlenecks(FULL) : [];
  const onPath = (some: readonly Headroom[]) => some.filter(({ load }) => isOnPath(load));
  const isOfQueue = figureHas(goal, "about", "messages");
  const waitedFor = onPath(rooms).filter(({ load }) => isOfQueue || !load.kind.mayLag);
  if (named.some((room) => hasNoHeadroom(room) || room.load.kind.mayLag))
    return [...named, ...onPath(callees)];
  return [
    ...named.filter(({ full }) => full.value >= BUSY_MIN),
    ...busiestOf(waitedFor, isOfQueue ? 0 : BUSY_MIN),
  ];
}

function busiestOf(rooms: readonly Headroom[], utilisationMin: number): Headroom[] {
  const highest = max(rooms, offeredLoad) ?? 0;
  return rooms.filter((room) => offeredLoad(room) >= Math.max(utilisationMin, EQUAL_SHARE * highest));
}

/** The sizes behind an outcome, each with the factor by which its load asks it to grow. */
export function sizesBehind(sizes: readonly Size[], outcome: Outcome): Map<Size, number> {
  const rooms = partsBehind(outcome);
  const behind = sizes.flatMap((size): [Size, number][] => {
    const own = rooms.filter((room) => size.relieves(room.load) && (!size.isLimit || hasNoHeadroom(room)));
    return own.length === 0 ? [] : [[size, (max(own, offeredLoad) ?? 0) / USUAL_UTILISATION]];
  });
  if (behind.length > 0) return new Map(behind);
  // Until a failed server is removed, it fails a smaller share of the calls if it is one of more.
  const hit = lackingIn(outcome).flatMap(({ scenario, caseResult: { failure } }) =>
    activeFaults(scenario).flatMap((fault) => {
      if (!hasTrait(fault, "stops servers", "degrades servers")) return [];
      // The fault of an only server names no number.
      return fault.servers !== undefined || failure?.id.startsWith("server/") ? fault.service : [];
    }),
  );
  return serversOf(sizes, hit);
}

/** The sizes that count the servers with which some services run at least. */
export const serversOf = (sizes: readonly Size[], services: readonly string[]): Map<Size, number> =>
  new Map(
    sizes
      .filter(({ key }) =>
        services.some((name) => [`services.${name}.servers`, `services.${name}.scaling.min`].includes(key)),
      )
      .map((size) => [size, 1]),
  );
