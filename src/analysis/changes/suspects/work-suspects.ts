import { greatest, min } from "d3-array";
import { isBeyondItsLimit } from "../../../findings/run/slow-answers.ts";
import { isOn } from "../../../result/figures/budget-figures.ts";
import { durationText, percentText } from "../../../result/number-text.ts";
import type { Result } from "../../../result/result.ts";
import { pathOfWork } from "../../../scenario/databases/queries.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import type { Operation, WorkStep } from "../../../scenario/services/operations.ts";
import { meanMs, quantileMs, timesNeeded } from "../../../scenario/services/times.ts";
import { kindsOfWork } from "../../../scenario/services/work.ts";
import { duration } from "../../../scenario/units/unit.ts";
import { type Suspect, suspectOf } from "./suspects.ts";

/** Work is rare if at most this share of the calls need it. */
const RARE_SHARE = 0.1;
/** Rare work is slow if it takes this many times as long as a usual call. */
const SLOW_FACTOR = 10;
/** A single step of work is suspected if it takes at least this share of a budget's limit. */
const LONG_SHARE = 0.25;

/** The distribution of a time, such as that of a step of work. */
type Time = Operation["wait"];

/** Work that few calls need, and that takes far longer than the rest. */
interface SlowTail {
  readonly share: number;
  readonly ms: number;
  /** The override that makes these calls as fast as the others. */
  readonly override: string;
}

/** The rare calls to a service or external service that are far slower than the others. Averages hide them, but they decide percentiles and block cores. */
export function slowCallsUnderSuspicion(scenario: Scenario, result: Result): Suspect[] {
  const { services = {}, partners = {} } = scenario;
  const times = timesNeeded(scenario, meanMs);
  const suspects: Suspect[] = [];
  const addTails = (callee: string, tails: readonly SlowTail[]) => {
    for (const { share, ms, override } of tails)
      suspects.push(tailSuspect(callee, share, durationText(ms, 2), override));
  };
  for (const [callee, { service, work }] of kindsOfWork(services)) {
    const wasCalled = (result.services?.[service]?.calls ?? 0) > 0;
    if (wasCalled)
      addTails(callee, tailsOfWork(times, service, work, pathOfWork(scenario, callee).join(".")));
  }
  for (const [partner, { serviceTime }] of Object.entries(partners))
    addTails(partner, tailsOfMixture(serviceTime, `partners.${partner}.serviceTime`));
  return [...suspects, ...partnersWithSlowP99(scenario, result)];
}

const tailSuspect = (callee: string, share: number, time: string, override: string): Suspect =>
  suspectOf(`the slow tail of ${callee} (${percentText(share)} of its calls take ${time})`, [override]);

/** Slow steps that are rare by their `share`, and the slow tails of the times of all other steps. */
function tailsOfWork(
  { ofWork: meanMsOf }: ReturnType<typeof timesNeeded>,
  service: string,
  work: readonly WorkStep[],
  path: string,
): SlowTail[] {
  const isRare = ({ share = 1 }: WorkStep) => share > 0 && share <= RARE_SHARE;
  const usualSteps = work.filter((step) => !isRare(step));
  const usualMs = meanMsOf(usualSteps, service);
  const tails: SlowTail[] = [];
  for (const [i, step] of work.entries()) {
    const { share = 1 } = step;
    const stepPath = `${path}.${i}`;
    if (isRare(step)) {
      const stepMs = meanMsOf([{ ...step, share: 1 }], service);
      if (stepMs >= SLOW_FACTOR * usualMs)
        tails.push({ share, ms: usualMs + stepMs, override: `${stepPath}.share=0%` });
    } else {
      for (const tail of tailsOfStep(step, stepPath)) tails.push({ ...tail, share: share * tail.share });
    }
  }
  return tails;
}

/** A step is a single operation, or has a list of them in `does`. */
function tailsOfStep(step: WorkStep, path: string): SlowTail[] {
  const tailsOf = ({ logic, wait }: Operation, operationPath: string) => [
    ...tailsOfMixture(logic, `${operationPath}.logic`),
    ...tailsOfMixture(wait, `${operationPath}.wait`),
  ];
  if (step.does === undefined) return tailsOf(step, path);
  return step.does.flatMap((operation, i) => tailsOf(operation, `${path}.does.${i}`));
}

/** The rare parts of a mixture that are far slower than its most frequent part. */
function tailsOfMixture(time: Time, path: string): SlowTail[] {
  if (time?.kind !== "mixture") return [];
  const parts = time.parts.map(({ weight, of }) => ({ share: weight, ms: meanMs(of) }));
  const usualMs = greatest(parts, ({ share }) => share)?.ms ?? 0;
  return parts
    .map((part, i) => ({ ...part, override: `${path}.mixture.${i}.of=${duration.print(usualMs)}` }))
    .filter(({ share, ms }) => share <= RARE_SHARE && ms >= SLOW_FACTOR * usualMs);
}

/** External services whose mean time is within the lowest missed latency budget, but whose p99 is not. */
function partnersWithSlowP99({ partners = {} }: Scenario, { goals = [] }: Result): Suspect[] {
  const missedGoals = goals.filter(
    (goal) => isOn(goal, "response time", "quantile") && isBeyondItsLimit(goal),
  );
  const limitMs = min(missedGoals, (goal) => goal.max);
  if (limitMs === undefined) return [];
  const suspects: Suspect[] = [];
  for (const [partner, { serviceTime }] of Object.entries(partners)) {
    const usualMs = meanMs(serviceTime);
    const p99Ms = quantileMs(0.99)(serviceTime);
    if (serviceTime.kind === "mixture" || usualMs >= limitMs || p99Ms <= limitMs) continue;
    // If all calls take the mean time, the tail is gone, and the load stays as it is.
    const override = `partners.${partner}.serviceTime=${duration.print(Math.round(usualMs))}`;
    suspects.push(tailSuspect(partner, 0.01, `over ${durationText(p99Ms, 2)}`, override));
  }
  return suspects;
}

/** The long steps of work and calls to external services, if requests miss a latency budget even without any queueing. */
export function longWorkUnderSuspicion(scenario: Scenario, result: Result): Suspect[] {
  const limitMs = lowestLimitBelowWork(scenario, result);
  if (limitMs === undefined) return [];
  const suspects: Suspect[] = [];
  const addIfLong = (time: Time, what: string, path: string) => {
    if (time === undefined || meanMs(time) < LONG_SHARE * limitMs) return;
    suspects.push(suspectOf(`the ${durationText(meanMs(time), 2)} that ${what}`, [`${path}=1ms`]));
  };
  for (const [partner, { serviceTime }] of Object.entries(scenario.partners ?? {}))
    addIfLong(serviceTime, `a call to ${partner} takes`, `partners.${partner}.serviceTime`);
  for (const [callee, { work }] of kindsOfWork(scenario.services ?? {})) {
    const path = pathOfWork(scenario, callee).join(".");
    for (const [i, step] of work.entries()) {
      addIfLong(step.logic, `each call to ${callee} spends on the CPU`, `${path}.${i}.logic`);
      addIfLong(step.wait, `each call to ${callee} spends waiting`, `${path}.${i}.wait`);
    }
  }
  return suspects;
}

/** The lowest limit of the missed latency budgets whose requests take longer than that even on an idle system [ms]. */
function lowestLimitBelowWork(scenario: Scenario, { goals = [] }: Result): number | undefined {
  const { ofWork: meanMsOf } = timesNeeded(scenario, meanMs);
  return min(scenario.budgets, (budget) => {
    const isMissed = goals.some((goal) => goal.id === budget.id && isBeyondItsLimit(goal));
    if (!isOn(budget, "response time") || !isMissed) return undefined;
    const workMs = meanMsOf(scenario.requests?.[budget.step]?.does ?? []);
    return workMs > (budget.max ?? 0) ? budget.max : undefined;
  });
}
