import { queuesByName } from "../../parts/queues.ts";
import { generousTimeoutMs, hasTimeout } from "../../patience.ts";
import type { Scenario } from "../../scenario.ts";
import { traverseCalls } from "../../services/call-graph.ts";
import { serviceOf } from "../../services/work.ts";
import { duration, NO_LIMIT } from "../../units/unit.ts";
import { outageEffectsOf } from "../flow/silence.ts";
import { callGraphOf } from "./notes-on-waiting.ts";

const advice = (scenario: Scenario, to: string, key: string): string =>
  `set ${key}.timeout=${duration.print(generousTimeoutMs(scenario, to))}`;

/** Notes on pools that protect their caller's threads, but never get back the connection of an unanswered call. */
export function notesOnBlockedPools(scenario: Scenario): string[] {
  return Object.entries(scenario.services ?? {}).flatMap(([name, { calls }]) =>
    Object.entries(calls).flatMap(([to, terms]) =>
      (terms?.whenFull !== "fail" && terms?.poolTimeout === undefined) || hasTimeout(scenario, { to, terms })
        ? []
        : `if ${to} stops responding, it permanently blocks the pool of ${name}, because calls have no timeout: ${advice(scenario, to, `services.${name}.calls.${to}`)}`,
    ),
  );
}

/** Notes on consumers that wait for a partner without a timeout, directly or through services. */
export function notesOnBlockedConsumers(scenario: Scenario): string[] {
  const { queues, partners = {} } = scenario;
  return [...queuesByName(queues)].flatMap(([name, { calls, consumers }]) => {
    if (calls === undefined || consumers === NO_LIMIT) return [];
    const silenceOf = outageEffectsOf(scenario);
    return [...traverseCalls([serviceOf(calls)], callGraphOf(scenario)).met]
      .filter((to) => to in partners && silenceOf(to)([{ call: calls }]).waitMs >= NO_LIMIT)
      .map(
        (to) =>
          `if ${to} stops responding, it permanently blocks all consumers of ${name}, because calls have no timeout: ${advice(scenario, to, `partners.${to}`)}`,
      );
  });
}
