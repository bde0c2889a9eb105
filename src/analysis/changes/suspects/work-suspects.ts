import { greatest, min } from "d3-array";
import { isBeyondItsLimit } from "../../../findings/run/slow-answers.ts";
import { durationText, percentText } from "../../../result/number-text.ts";
import type { Result } from "../../../result/result.ts";
import { pathOfWork } from "../../../scenario/databases/queries.ts";
import type { Operation, WorkStep } from "../../../scenario/flow/operations.ts";
import { meanMs, quantileMs, timesNeeded } from "../../../scenario/flow/times.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { kindsOfWork } from "../../../scenario/services/work.ts";
import { duration } from "../../../scenario/units/unit.ts";
import { type Suspect, suspectOf } from "./suspects.ts";

/** Work is rare if at most this share of the calls need it. */
const RARE = 0.1;
/** Rare work is slow if it takes this many times as long as a usual call. */
const SLOWER = 10;

/** Work that few calls need, and that takes far longer than the rest. */
interface SlowWork {
  readonly share: number;
  readonly ms: number;
  /** The override that makes these calls as fast as the others. */
  readonly set: string;
}

/** The rare calls to a service or partner that are far slower than the others. Averages hide them, but they decide percentiles and block cores. */
export function slowCallsUnderSuspicion(scenario: Scenario, result: Result): Suspect[] {
  const { services = {}, partners = {} } = scenario;
  const times = timesNeeded(scenario, meanMs);
  const ofServices = [...kindsOfWork(services)].map(([called, { service, work }]) => {
    const isCalled = (result.services?.[service]?.calls ?? 0) > 0;
    return {
      called,
      slow: isCalled ? slowWorkOf(times, service, work, pathOfWork(scenario, called).join(".")) : [],
    };
  });
  const ofPartners = Object.entries(partners).map(([called, { serviceTime }]) => ({
    called,
    slow: slowPartsOf(serviceTime, `partners.${called}.serviceTime`),
  }));
  const ofMixtures = [...ofServices, ...ofPartners].flatMap(({ called, slow }) =>
    slow.map(({ share, ms, set }) => tailOf(called, share, durationText(ms, 2), set)),
  );
  // A partner's own p99 may be beyond a goal. Calls that all take its mean time leave its load as it is.
  const limitMs = min(result.goals ?? [], (goal) =>
    goal.figure === "latency" && isBeyondItsLimit(goal) ? goal.max : undefined,
  );
  const ofSpreads = Object.entries(partners).flatMap(([called, { serviceTime }]) => {
    const usual = meanMs(serviceTime);
    const slow = quantileMs(0.99)(serviceTime);
    const set = `partners.${called}.serviceTime=${duration.print(Math.round(usual))}`;
    return serviceTime.kind !== "mixture" && limitMs !== undefined && usual < limitMs && slow > limitMs
      ? tailOf(called, 0.01, `over ${durationText(slow, 2)}`, set)
      : [];
  });
  return [...ofMixtures, ...ofSpreads];
}

/** A single step is suspected from this share of a goal's limit on. */
const LARGE = 0.25;

/** The long steps of work and calls to partners, if requests miss a goal on latency even without any waiting. */
export function longWorkUnderSuspicion(scenario: Scenario, result: Result): Suspect[] {
  const { services = {}, partners = {}, requests = {}, budgets } = scenario;
  const { ofWork } = timesNeeded(scenario, meanMs);
  const limitMs = min(budgets, (budget) => {
    const isMissed = result.goals?.some((goal) => goal.id === budget.id && isBeyondItsLimit(goal));
    if (budget.figure !== "latency" || !isMissed) return undefined;
    return ofWork(requests[budget.step]?.does ?? []) > (budget.max ?? 0) ? budget.max : undefined;
  });
  const suspect = (distribution: Operation["wait"], what: string, path: string): Suspect[] =>
    distribution === undefined || limitMs === undefined || meanMs(distribution) < LARGE * limitMs
      ? []
      : [suspectOf(`the ${durationText(meanMs(distribution), 2)} that ${what}`, [`${path}=1ms`])];
  return [
    ...Object.entries(partners).flatMap(([name, { serviceTime }]) =>
      suspect(serviceTime, `a call to ${name} takes`, `partners.${name}.serviceTime`),
    ),
    ...[...kindsOfWork(services)].flatMap(([called, { work }]) =>
      work.flatMap((step, i) => [
        ...suspect(
          step.logic,
          `each call to ${called} spends on the CPU`,
          `${pathOfWork(scenario, called).join(".")}.${i}.logic`,
        ),
        ...suspect(
          step.wait,
          `each call to ${called} spends waiting`,
          `${pathOfWork(scenario, called).join(".")}.${i}.wait`,
        ),
      ]),
    ),
  ];
}

const tailOf = (called: string, share: number, time: string, set: string): Suspect =>
  suspectOf(`the slow tail of ${called} (${percentText(share)} of its calls take ${time})`, [set]);

/** Rare steps with a `share`, and rare parts of the times of all steps. */
function slowWorkOf(
  { ofWork }: ReturnType<typeof timesNeeded>,
  service: string,
  work: readonly WorkStep[],
  path: string,
): SlowWork[] {
  const isRare = ({ share = 1 }: WorkStep) => share > 0 && share <= RARE;
  const usualMs = ofWork(
    work.filter((step) => !isRare(step)),
    service,
  );
  const timesOf = (operation: Operation, at: string) =>
    (["logic", "wait"] as const).flatMap((verb) => slowPartsOf(operation[verb], `${at}.${verb}`));
  return work.flatMap((step, i) => {
    const { share = 1, does } = step;
    const at = `${path}.${i}`;
    if (isRare(step)) {
      const ms = ofWork([{ ...step, share: 1 }], service);
      return ms >= SLOWER * usualMs ? { share, ms: usualMs + ms, set: `${at}.share=0%` } : [];
    }
    const slow = does?.flatMap((operation, j) => timesOf(operation, `${at}.does.${j}`)) ?? timesOf(step, at);
    return slow.map((part) => ({ ...part, share: share * part.share }));
  });
}

/** The rare parts of a mixture that are far slower than its most frequent part. */
function slowPartsOf(distribution: Operation["wait"], path: string): SlowWork[] {
  if (distribution?.kind !== "mixture") return [];
  const parts = distribution.parts.map(({ weight, of }) => ({ share: weight, ms: meanMs(of) }));
  const usualMs = greatest(parts, ({ share }) => share)?.ms ?? 0;
  return parts.flatMap((part, i) =>
    part.share <= RARE && part.ms >= SLOWER * usualMs
      ? { ...part, set: `${path}.mixture.${i}.of=${duration.print(usualMs)}` }
      : [],
  );
}
