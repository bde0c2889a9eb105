import type { Need } from "../../../result/parts/need.ts";
import { conditionsOf, roundedUp } from "../../../result/parts/needs.ts";
import { keysSentence, needsSentence } from "../../../result/parts/needs-text.ts";
import { serviceKey } from "../../../result/service-key.ts";
import { msg, plainText } from "../../../result/text/message.ts";
import type { Scenario } from "../../scenario.ts";
import { commitsOf, readsOf } from "../../services/operations.ts";
import { serverCount } from "../../services/work.ts";
import { hasOnlyCustomRequests } from "../../steps.ts";
import { NO_LIMIT } from "../../units/unit.ts";
import { busyCores, type LoadEstimate } from "../flow/flow.ts";
import { asInBusiestSet, perSetRps } from "../flow/set-loads.ts";

/** Notes on parts without a limit whose computed peak load is more than any machine can be assumed to handle. */
export function notesOnOpenLimits(scenario: Scenario, flow: LoadEstimate): string[] {
  if (!hasOnlyCustomRequests(scenario)) return [];
  const { services = {}, sets } = scenario;
  const ofDatabase = [
    ...(sets.storage.commits === NO_LIMIT
      ? [{ key: "sets.storage.commits", most: perSetRps(scenario, flow, flow.storage, commitsOf) }]
      : []),
    ...(sets.storage.reads === undefined
      ? [
          {
            key: "sets.storage.reads",
            most: perSetRps(scenario, flow, flow.reads, (work) => readsOf(work, sets.cache.hit)),
          },
        ]
      : []),
  ];
  const loads = [
    ...Object.entries(services).flatMap(([name, service]) => {
      const part = flow.services.get(name);
      if (part === undefined || service.cores !== undefined) return [];
      return [
        {
          key: `${serviceKey(name, services[name])}.cores`,
          most: busyCores(asInBusiestSet(scenario, flow, service, part)) / serverCount(service, scenario),
        },
      ];
    }),
    ...(sets.storage.workers === undefined ? ofDatabase : []),
  ];
  const parts = sets.count > 1 ? { parts: sets.count } : {};
  const needs = loads.map(({ key, most }): Need => {
    return { key, most: roundedUp(most), ...(key.startsWith("sets.") ? parts : {}) };
  });
  const open = conditionsOf(needs);
  if (open.length === 0) return [];
  return [plainText(msg`at the peak ${needsSentence(open, "would")}. ${keysSentence(open)}`)];
}
