import { greatest, groups, sort, sum } from "d3-array";
import { flowText } from "../../../scenario/edit/flow-text.ts";
import { allFailures, type Failure, failuresNamed, faultsAt } from "../../../scenario/failures/catalogue.ts";
import { estimateLoad } from "../../../scenario/flow/flow.ts";
import { curvesOf } from "../../../scenario/parts/traffic.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { withoutFaults } from "../causes/suspects.ts";
import { twoDigits } from "../limit/boundary.ts";
import type { Trials } from "../trials/trials.ts";
import { lengthsOf } from "./recovery-limit.ts";
import { type Disturbance, disturbancesOf, ownRateOf } from "./trouble.ts";
import { TroubleRuns } from "./trouble-runs.ts";

/** The failures of the catalogue in which a whole part never answers. */
const SILENCES = ["service/*/silent", "database/*/silent", "partner/*/hangs"];
/** Maximum number of parts that fail in turn: those with most calls. */
const PARTS_MAX = 8;
/** Number of runs to leave for the limit of the worst trouble. */
const LEFT_OVER = 10;
/** The comparison ends when the durations that troubles are compared by differ by less than this factor. */
const BRACKET_RATIO_MAX = 1.5;

/** The faults of a scenario, each without the others, the most harmful first. Of repeated faults, the one with most traffic is tried. */
export async function eachAlone(
  trials: Trials,
  scenario: Scenario,
  all: readonly Disturbance[],
  runs: TroubleRuns["runs"],
): Promise<TroubleRuns[]> {
  const sortOf = ({ faults, lastsMs }: Disturbance) =>
    JSON.stringify([lastsMs, faults.map((fault) => ({ ...fault, at: 0, name: "" }))]);
  const different = groups(all, sortOf).flatMap(
    ([, alike]) => greatest(alike, (one) => ownRateOf(scenario, one)) ?? [],
  );
  const varied = all.flatMap(({ faults }) => faults);
  const alone = different.map((one) => {
    const kept = scenario.faults.filter((fault) => one.faults.includes(fault) || !varied.includes(fault));
    return new TroubleRuns(trials, one, withoutFaults(scenario, kept), runs);
  });
  if (alone.length === 1) return alone;
  const outcomes = await Promise.all(alone.map((one) => one.ownRun(one.disturbance.lastsMs, 1)));
  const outcomeOf = (one: TroubleRuns) => outcomes[alone.indexOf(one)];
  return sort(
    alone,
    (one) => -(outcomeOf(one)?.goalsThatAre("missed").length ?? 0),
    (one) => -(outcomeOf(one)?.people("unanswered") ?? 0),
  );
}

/** The middle of the run, unless a job runs then. The traffic of this moment goes on for good, and a job would not. */
function ordinaryMoment({ traffic, requests = {} }: Scenario, fromMs: number, toMs: number): number {
  const jobs = curvesOf(traffic).flatMap(([name, { background }]) =>
    requests[name]?.core === false ? background : [],
  );
  const momentAt = (share: number) => Math.round(fromMs + share * (toMs - fromMs));
  const isFree = (ms: number) => jobs.every(({ from, to }) => ms < from || ms >= to);
  return [1 / 2, 1 / 4, 3 / 4].map(momentAt).find(isFree) ?? momentAt(1 / 2);
}

/** For a scenario without trouble: a silence of each part that others call. */
export function silences(trials: Trials, scenario: Scenario, runs: TroubleRuns["runs"]): TroubleRuns[] {
  const { services, partners } = estimateLoad(scenario);
  const { fromMs, toMs } = trials.setup.window;
  const atMs = ordinaryMoment(scenario, fromMs, toMs);
  const all = allFailures(scenario);
  const callsOf = ({ part }: Failure) =>
    sum((services.get(part) ?? partners.get(part))?.loads ?? [], ({ rateRps }) => rateRps);
  const called = SILENCES.flatMap((pattern) => failuresNamed(all, pattern)).filter(
    (failure) => callsOf(failure) > 0,
  );
  return sort(called, (failure) => -callsOf(failure))
    .slice(0, PARTS_MAX)
    .flatMap((failure) => {
      const overrides = [`faults=${flowText(faultsAt(failure, `${atMs}ms`, "30s"))}`];
      if (!trials.isValid(overrides)) return [];
      return disturbancesOf(trials.scenarioAt(overrides) as Scenario, fromMs, toMs).map(
        (disturbance) => new TroubleRuns(trials, disturbance, overrides, runs),
      );
    });
}

/** The trouble that the system survives for the shortest time; the first one if it survives all. */
export async function weakestOf(first: TroubleRuns, others: readonly TroubleRuns[]): Promise<TroubleRuns> {
  if (others.length === 0) return first;
  // A run without trouble decides the scale of all.
  if (!(await first.isWell())) return first;
  for (const other of others) other.k = first.k;
  const withoutRecovery = async (some: readonly TroubleRuns[], lastsMs?: number) => {
    const isBack = await Promise.all(
      some.map((one) => one.recovers(1, lastsMs ?? lengthsOf(one.disturbance).longest)),
    );
    return some.filter((_, i) => !isBack[i]);
  };
  let weak = await withoutRecovery([first, ...others]);
  let { shortest: holds, longest: fails } = lengthsOf(first.disturbance);
  while (weak.length > 1 && fails / holds > BRACKET_RATIO_MAX && first.runs.left - weak.length >= LEFT_OVER) {
    const middle = twoDigits(Math.sqrt(holds * fails));
    const still = await withoutRecovery(weak, middle);
    if (still.length > 0) [weak, fails] = [still, middle];
    else holds = middle;
  }
  return weak[0] ?? first;
}
