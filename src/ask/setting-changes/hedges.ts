import type { Result } from "../../result/result.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { SettingChange } from "./change.ts";
import { COSTLY_ATTEMPTS } from "./queues-and-retries.ts";

/** Hedged calls that were made so often that they added to the load of the called service, with the override that ends them. */
export const costlyHedges = ({ services = {} }: Scenario, { services: called = {} }: Result) =>
  Object.entries(services).flatMap(([from, { calls }]) =>
    Object.entries(calls).flatMap(([to, { hedge } = {}]) => {
      const { calls: count = 0, tries = 0 } = called[to] ?? {};
      if (hedge === undefined || tries <= COSTLY_ATTEMPTS * count) return [];
      const name = `hedged calls from ${from} to ${to}`;
      return [{ name, sets: [`services.${from}.calls.${to}.hedge=null`] }];
    }),
  );

export const withoutHedges = (scenario: Scenario, result: Result): SettingChange[] =>
  costlyHedges(scenario, result).map(({ name, sets }) => ({ what: `no ${name}`, sets }));
