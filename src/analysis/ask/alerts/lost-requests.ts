import type { Result } from "../../../result/result.ts";
import { stepsOf } from "../../../result/steps.ts";
import { periodsOf } from "./alert-states.ts";

/** Share of lost requests above which a second counts as an outage. */
const OUTAGE_SHARE = 0.02;
/** Outages with less time between them are one [s]. */
const APART_S = 60;

/** Requests that were refused or failed, second by second from the run's start. */
export interface LostRequests {
  readonly perSecond: readonly number[];
  readonly total: number;
  /** Part of all requests, from 0 to 1. */
  readonly share: number;
  /** Periods with losses: first and last second. */
  readonly outages: readonly (readonly [fromS: number, toS: number])[];
  /** End of the minute with the most losses [s]. */
  readonly worstS: number;
}

export function lostRequests(result: Result, seconds: number): LostRequests {
  const { series } = result;
  const steps = stepsOf(result).map((step) => series.steps[step]);
  const sumOf = (second: number, kinds: readonly ("refused" | "failed" | "offered")[]) =>
    steps.reduce((sum, step) => sum + kinds.reduce((all, kind) => all + (step[kind][second] ?? 0), 0), 0);
  const perSecond = Array.from({ length: seconds }, (_, second) => sumOf(second, ["refused", "failed"]));
  const isOutage = (second: number) =>
    (perSecond[second] ?? 0) > OUTAGE_SHARE * Math.max(1, sumOf(second, ["offered"]));
  const outages = periodsOf([...perSecond.keys()].filter(isOutage), APART_S);
  const total = lostUntil(perSecond, seconds);
  const offered = perSecond.reduce((sum, _, second) => sum + sumOf(second, ["offered"]), 0);
  return {
    perSecond,
    outages,
    total,
    share: total / Math.max(1, offered),
    worstS: worstMinute(perSecond),
  };
}

/** Requests lost before a second. */
export const lostUntil = (perSecond: readonly number[], second: number): number =>
  perSecond.slice(0, Math.max(0, second)).reduce((sum, lost) => sum + lost, 0);

function worstMinute(perSecond: readonly number[]): number {
  let worstS = Math.min(60, perSecond.length);
  let most = 0;
  let sum = 0;
  for (const [second, lost] of perSecond.entries()) {
    sum += lost - (perSecond[second - 60] ?? 0);
    if (sum > most) [worstS, most] = [second + 1, sum];
  }
  return worstS;
}
