import { noEvidence } from "../../result/derived/evidence.ts";
import { hasTrait } from "../../result/fault-traits.ts";
import type { Cure } from "../../result/schema/fixes.ts";
import { listText } from "../../result/text/listed.ts";
import type { Fault } from "../../scenario/scenario.ts";
import { whollyHit } from "../changes/settings/disturbed-parts.ts";
import { standbysOf } from "../changes/settings/partners.ts";
import { withoutFaults } from "../changes/suspects/suspects.ts";
import { reducedImpacts, type TrialOutcome } from "../search/outcome.ts";
import type { FixSearch, Found } from "./fix-list.ts";

/** A component that fails as a whole, and has no standby. */
interface FailedComponent {
  readonly name: string;
  readonly faults: readonly Fault[];
  /** Whether all these faults stop its servers, rather than slow it down, for example. */
  readonly isDown: boolean;
  /** For a component that is down: the run with only its faults, if that was affordable. */
  readonly outcomeAlone?: TrialOutcome | undefined;
}

/** What is known about standbys before the search for other fixes. */
interface StandbyEvidence {
  readonly components: readonly FailedComponent[];
  /** The run without faults. Undefined if no component has failed, or the run was not affordable. */
  readonly faultless: TrialOutcome | undefined;
}

/** Makes the runs that `standbyAdvice` needs most. To be called first, because the search for other fixes may use up all runs. */
export async function standbyEvidence(search: FixSearch): Promise<StandbyEvidence> {
  const { scenario, list } = search;
  const failed = [...whollyHit(scenario, list.result)].filter(
    ([name]) => standbysOf(scenario, name).length === 0,
  );
  if (failed.length === 0) return { components: [], faultless: undefined };
  const faultless = await runWithOnly(search, []);
  const components: FailedComponent[] = [];
  for (const [name, faults] of failed) {
    const isDown = faults.every((fault) => hasTrait(fault, "stops servers"));
    const outcomeAlone = isDown ? await runWithOnly(search, faults) : undefined;
    components.push({ name, faults, isDown, outcomeAlone });
  }
  return { components, faultless };
}

/**
 * The advice to add a standby, for goals that no other change meets: one fix, or none. It names each component whose faults alone miss a goal that
 * is met without faults.
 */
export async function standbyAdvice(search: FixSearch, evidence: StandbyEvidence): Promise<Found[]> {
  const { scenario, list } = search;
  const unchanged = list.own;
  const goals = list.left.filter((goal) => evidence.faultless?.stateOf(goal) === "kept");
  if (goals.length === 0) return [];

  const culprits: FailedComponent[] = [];
  for (const component of evidence.components) {
    // An untried change may still help a component that runs. One that is down needs a standby in any case.
    if (list.untried.size > 0 && !component.isDown) continue;
    const outcome = component.outcomeAlone ?? (await runWithOnly(search, component.faults));
    if (goals.some((goal) => outcome?.stateOf(goal) === "missed")) culprits.push(component);
  }
  if (culprits.length === 0) return [];

  // At best, standbys undo the faults of these components. That is useless if the other faults have the same impact.
  const otherFaults = scenario.faults.filter(
    (fault) => !culprits.some(({ faults }) => faults.includes(fault)),
  );
  const bestCase = await runWithOnly(search, otherFaults);
  const isUseless =
    bestCase !== undefined &&
    goals.every((goal) => bestCase.stateOf(goal) === "missed") &&
    reducedImpacts(unchanged, bestCase).length === 0;
  if (isUseless) return [];

  const standby = listText(culprits.map(({ name }) => name));
  const record: Cure = {
    goals: [],
    set: [],
    evidence: noEvidence(unchanged.trial.k),
    more: [],
    standby,
  };
  if (list.found.length > 0) record.missed = list.left;
  return [{ change: { what: [], overrides: [] }, cure: record, outcome: unchanged, place: 0 }];
}

/** The run without all other faults; undefined if no more runs are allowed. */
function runWithOnly(
  { trials, scenario, list }: FixSearch,
  faults: readonly Fault[],
): Promise<TrialOutcome | undefined> {
  return trials.runIfAffordable({
    overrides: withoutFaults(scenario, faults),
    k: list.own.trial.k,
    seeds: 1,
  });
}
