/**
 * Lists the disturbances whose recovery limits `weakest.ts` compares. A *disturbance* is a traffic spike, or faults that begin and end
 * together. Each *candidate* is a `DisturbanceRuns`, which simulates one disturbance for any duration.
 *
 * Candidates come from the scenario. If it has no disturbance, outages of its busiest components are assumed instead.
 */
import { greatest, groups, sort, sum } from "d3-array";
import { curvesOf } from "../../../scenario/parts/traffic.ts";
import {
  allFailures,
  type Failure,
  failuresNamed,
  faultsAt,
} from "../../../scenario/reasoning/failures/catalogue.ts";
import { estimateLoad } from "../../../scenario/reasoning/flow/flow.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { flowText } from "../../../scenario/text/flow-text.ts";
import { withoutFaults } from "../../changes/suspects/suspects.ts";
import { type Disturbance, disturbancesOf, ownRateOf } from "../../search/disturbance.ts";
import type { Trials } from "../../search/trials.ts";
import { DisturbanceRuns } from "./disturbance-runs.ts";

/** The number of runs left, which all candidates share. */
type RunAllowance = DisturbanceRuns["runs"];

/** The entries in the catalogue of single failures in which a whole component stops responding. */
const OUTAGES = ["service/*/silent", "database/*/silent", "partner/*/hangs"];
const ASSUMED_OUTAGES_MAX = 8;

/** The scenario's disturbances, each without the others. The one with most impact comes first. */
export async function scenarioCandidates(
  trials: Trials,
  scenario: Scenario,
  disturbances: readonly Disturbance[],
  runs: RunAllowance,
): Promise<DisturbanceRuns[]> {
  const comparedFaults = disturbances.flatMap(({ faults }) => faults);
  const candidates = withoutRepeats(scenario, disturbances).map((disturbance) => {
    const faultsToKeep = scenario.faults.filter(
      (fault) => disturbance.faults.includes(fault) || !comparedFaults.includes(fault),
    );
    const overrides = withoutFaults(scenario, faultsToKeep);
    return new DisturbanceRuns(trials, disturbance, overrides, runs);
  });
  return candidates.length === 1 ? candidates : sortedByImpact(candidates);
}

/** Of disturbances that differ only in start and name, keeps the one with most traffic. */
function withoutRepeats(scenario: Scenario, disturbances: readonly Disturbance[]): Disturbance[] {
  const keyOf = ({ faults, lastsMs }: Disturbance) =>
    JSON.stringify([lastsMs, faults.map((fault) => ({ ...fault, at: 0, name: "" }))]);
  return groups(disturbances, keyOf).flatMap(
    ([, repeats]) => greatest(repeats, (repeat) => ownRateOf(scenario, repeat)) ?? [],
  );
}

/** Runs each candidate once, for the duration that the scenario gives it. */
async function sortedByImpact(candidates: readonly DisturbanceRuns[]): Promise<DisturbanceRuns[]> {
  const impacts = await Promise.all(
    candidates.map(async (candidate) => {
      const outcome = await candidate.ownRun(candidate.disturbance.lastsMs, 1);
      return {
        candidate,
        missedBudgets: outcome.goalsThatAre("missed").length,
        errors: outcome.affectedCount("unanswered"),
      };
    }),
  );
  return sort(
    impacts,
    ({ missedBudgets }) => -missedBudgets,
    ({ errors }) => -errors,
  ).map(({ candidate }) => candidate);
}

/** For a scenario without a disturbance: an outage of each of the components that get most calls. */
export function assumedCandidates(trials: Trials, scenario: Scenario, runs: RunAllowance): DisturbanceRuns[] {
  const { fromMs, toMs } = trials.setup.window;
  const atMs = outageStartMs(scenario, fromMs, toMs);
  return outagesOfBusiest(scenario).flatMap((outage) => {
    const overrides = [`faults=${flowText(faultsAt(outage, `${atMs}ms`, "30s"))}`];
    if (!trials.isValid(overrides)) return [];
    return disturbancesOf(trials.scenarioAt(overrides) as Scenario, fromMs, toMs).map(
      (disturbance) => new DisturbanceRuns(trials, disturbance, overrides, runs),
    );
  });
}

function outagesOfBusiest(scenario: Scenario): Failure[] {
  const { services, partners } = estimateLoad(scenario);
  const catalogue = allFailures(scenario);
  const callRateOf = ({ part }: Failure) =>
    sum((services.get(part) ?? partners.get(part))?.loads ?? [], ({ rateRps }) => rateRps);
  const outages = OUTAGES.flatMap((pattern) => failuresNamed(catalogue, pattern)).filter(
    (outage) => callRateOf(outage) > 0,
  );
  return sort(outages, (outage) => -callRateOf(outage)).slice(0, ASSUMED_OUTAGES_MAX);
}

/** The middle of the run, unless a background job runs then. The search holds this moment's traffic constant, so the job would never end. */
function outageStartMs({ traffic, requests = {} }: Scenario, fromMs: number, toMs: number): number {
  const jobs = curvesOf(traffic).flatMap(([name, { background }]) =>
    requests[name]?.core === false ? background : [],
  );
  const momentAt = (share: number) => Math.round(fromMs + share * (toMs - fromMs));
  const hasNoJob = (ms: number) => jobs.every(({ from, to }) => ms < from || ms >= to);
  return [1 / 2, 1 / 4, 3 / 4].map(momentAt).find(hasNoJob) ?? momentAt(1 / 2);
}
