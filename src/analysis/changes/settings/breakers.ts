import { callId } from "../../../result/component-id.ts";
import { durationText, percentText } from "../../../result/number-text.ts";
import type { Result } from "../../../result/result.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { shardNoun } from "../../../scenario/services/shards.ts";
import type { ServiceSpec } from "../../../scenario/services/work.ts";
import { duration, share } from "../../../scenario/units/unit.ts";
import { onlyIf } from "../condition.ts";
import type { SettingChange } from "./change.ts";

/** The terms that a breaker is advised to have, as in Hystrix. One that opens at a lower failure rate, or after fewer calls, is too sensitive. */
export const USUAL_BREAKER = { failures: 0.5, minCalls: 20, openMs: 5000 };
/** The time that is tried if the usual one is too long [ms]. */
const OPEN_MIN_MS = 1000;
/** The failure rate that is tried if a usual breaker stops many calls that would succeed. */
const FAILURES_MAX = 0.9;

/** A circuit breaker of the scenario. */
interface Breaker {
  readonly from: string;
  readonly to: string;
  readonly key: string;
  readonly terms: NonNullable<NonNullable<ServiceSpec["calls"][string]>["breaker"]>;
}

/** Circuit breakers that stop fewer of the calls that would succeed. */
export function breakerChanges({ services = {} }: Scenario, { timeline }: Result): SettingChange[] {
  const all = Object.entries(services).flatMap(([from, { calls }]) =>
    Object.entries(calls).flatMap(([to, { breaker: terms } = {}]): Breaker[] => {
      const key = `services.${from}.calls.${to}.breaker`;
      return terms === undefined ? [] : [{ from, to, key, terms }];
    }),
  );
  const opened = all.filter(({ from, to }) => timeline.some(({ part }) => part === callId(from, to)));
  return [
    ...opened.flatMap((breaker) =>
      (services[breaker.to]?.shards ?? 1) !== 1 ? perShard(breaker, shardNoun(services[breaker.to])) : [],
    ),
    ...all.flatMap((breaker) => lessSensitive(breaker, USUAL_BREAKER.failures)),
    ...opened.flatMap(shorterPauses),
    ...opened.flatMap((breaker) => lessSensitive(breaker, FAILURES_MAX)),
  ];
}

const perShard = ({ from, to, key, terms }: Breaker, unit: string): SettingChange[] =>
  terms.per === "shard"
    ? []
    : [
        {
          what: `a separate circuit breaker from ${from} to each ${unit} of ${to}`,
          overrides: [`${key}.per=shard`],
        },
      ];

function lessSensitive({ from, to, key, terms }: Breaker, failures: number): SettingChange[] {
  const { minCalls } = USUAL_BREAKER;
  const { inARow } = terms;
  if (inARow === undefined ? terms.failures >= failures : inARow >= minCalls) return [];
  const overrides = [`${key}.failures=${share.print(failures)}`, `${key}.minCalls=${minCalls}`];
  const opening = `opening the circuit breaker from ${from} to ${to} only when ${percentText(failures)} of`;
  if (inARow !== undefined)
    return [
      {
        what: `${opening} at least ${minCalls} calls fail, instead of ${inARow} in a row`,
        overrides: [...overrides, `${key}.inARow=null`],
        // A longer fault opens this breaker, too, and for just as long.
        condition: onlyIf("failsBriefly", to),
      },
    ];
  const after = terms.minCalls === minCalls ? "" : ` (after at least ${minCalls} calls)`;
  return [{ what: `${opening} the calls fail instead of ${percentText(terms.failures)}${after}`, overrides }];
}

const shorterPauses = ({ from, to, key, terms: { open } }: Breaker): SettingChange[] =>
  (open > 2 * USUAL_BREAKER.openMs ? [USUAL_BREAKER.openMs, OPEN_MIN_MS] : []).map((ms) => ({
    what: `a circuit breaker that tries calls from ${from} to ${to} again after ${durationText(ms)} instead of ${durationText(open)}`,
    overrides: [`${key}.open=${duration.print(ms)}`],
  }));
