import { isOn } from "../../../result/figures/budget-figures.ts";
import { durationText } from "../../../result/number-text.ts";
import type { Result } from "../../../result/result.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { shardCount } from "../../../scenario/services/shards.ts";
import { quantileMs, timesNeeded } from "../../../scenario/services/times.ts";
import { callsOfService, serverCount } from "../../../scenario/services/work.ts";
import { duration } from "../../../scenario/units/unit.ts";
import { twoDigits } from "../../search/limit/boundary.ts";
import { onlyIf } from "../condition.ts";
import type { SettingChange } from "./change.ts";
import { COSTLY_ATTEMPTS } from "./queues-and-retries.ts";

/** Hedged calls that were made so often that they added to the load of the called service, with the override that ends them. */
export const costlyHedges = ({ services = {} }: Scenario, { services: called = {} }: Result) =>
  Object.entries(services).flatMap(([from, { calls }]) =>
    Object.entries(calls).flatMap(([to, { hedge } = {}]) => {
      const { calls: count = 0, tries = 0 } = called[to] ?? {};
      if (hedge === undefined || tries <= COSTLY_ATTEMPTS * count) return [];
      const name = `hedged calls from ${from} to ${to}`;
      return [{ name, overrides: [`services.${from}.calls.${to}.hedge=null`] }];
    }),
  );

export const withoutHedges = (scenario: Scenario, result: Result): SettingChange[] =>
  costlyHedges(scenario, result).map(({ name, overrides }) => ({ what: `no ${name}`, overrides }));

/** A call is hedged after the first of these quantiles of its time for which the quantile of the slowest calls is `LONG_TAIL` times as long. */
const HEDGED = [0.98, 0.95, 0.9];
const SLOWEST = 0.999;
const LONG_TAIL = 5;

/** Hedged calls to services with rare slow answers, for a missed goal on latency (Dean and Barroso, "The Tail at Scale", 2013). */
export function hedges(scenario: Scenario, { goals = [] }: Result): SettingChange[] {
  if (!goals.some((goal) => isOn(goal, "response time", "quantile") && goal.isKept === false)) return [];
  const { services = {} } = scenario;
  const timeAt = (share: number, to: string) => timesNeeded(scenario, quantileMs(share)).ofCall(to);
  return Object.entries(services).flatMap(([from, caller]) =>
    callsOfService(caller).flatMap((to): SettingChange[] => {
      const called = services[to];
      if (called === undefined || !Array.isArray(called.does) || caller.calls[to]?.hedge !== undefined)
        return [];
      const afterMs = HEDGED.map((share) => Math.ceil(twoDigits(timeAt(share, to)))).find(
        (ms) => timeAt(SLOWEST, to) > LONG_TAIL * ms,
      );
      if (serverCount(called, scenario) <= shardCount(called, scenario) || afterMs === undefined) return [];
      return [
        {
          what: `hedged calls from ${from} to ${to}, sent to a second server after ${durationText(afterMs)}`,
          overrides: [`services.${from}.calls.${to}.hedge=${duration.print(afterMs)}`],
          condition: onlyIf("bearsHedges", to),
        },
      ];
    }),
  );
}
