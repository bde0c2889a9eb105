import { durationText } from "../../../result/number-text.ts";
import type { JsonRecord } from "../../../result/resolved.ts";
import type { Result } from "../../../result/result.ts";
import { extraCost, sizeParametersOf } from "../../../scenario/reasoning/parameters/levers.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { flowText } from "../../../scenario/text/flow-text.ts";
import { writtenScenario } from "../../../scenario/write/written.ts";
import type { SettingChange } from "../settings/change.ts";

/** A scenario with its faults, and what a run of it showed. */
export interface Symptoms {
  readonly scenario: Scenario;
  /** The survey of failures keeps no results, so no omitted key may depend on this member. */
  readonly result?: Result;
  readonly hasLostMessages: boolean;
  /** Whether all budgets are known to be met again soon after the faults began. */
  readonly isBrief: boolean;
}

/** A change to try, or a key of a protection that the file does not set. */
export type Protection = SettingChange | { readonly omitted: string };

export const omittedIf = (isOmitted: boolean, key: string): Protection[] =>
  isOmitted ? [{ omitted: key }] : [];

/** Time that a prepared failover takes [ms]. */
export const FAILOVER_MS = 30_000;
/** Factors by which a failover is made faster, and the shortest time that is tried [ms]. */
const FASTER = [4, 10];
const FASTEST_MS = 1000;

/** The times to try for a failover that takes `ms` today, or that does not exist yet. */
export const failoverTimesMs = (ms?: number): number[] =>
  ms === undefined
    ? [FAILOVER_MS, ...failoverTimesMs(FAILOVER_MS)]
    : FASTER.map((factor) => ms / factor).filter((shorterMs) => shorterMs >= FASTEST_MS);

/** "after 10 s instead of 40 s" */
export const afterText = (ms: number, todayMs?: number): string =>
  `after ${durationText(ms)}${todayMs === undefined ? "" : ` instead of ${durationText(todayMs)}`}`;

/** A purchase of more of a size, with its price; none if the size is unlimited. */
export function largerSize(scenario: Scenario, key: string, to: number, written: string): SettingChange[] {
  const size = sizeParametersOf(scenario).find((one) => one.key === key);
  if (size === undefined) return [];
  const { what, isCounted, count: from } = size;
  return [
    {
      what: { kind: "size", key, size: { what, isCounted, from, to, tooFew: from }, isMinimum: false },
      overrides: [`${key}=${written}`],
      cost: extraCost(scenario, size, to) || undefined,
    },
  ];
}

/** The override that gives a scenario the whole list of a changed scenario, because `--set` cannot add to a list. */
export function listOverride(changed: Scenario, key: string): string {
  const list = key
    .split(".")
    .reduce<unknown>((map, name) => (map as JsonRecord)[name], writtenScenario(changed, true));
  return `${key}=${flowText(list)}`;
}
