import { hasTrait } from "../../../../result/fault-traits.ts";
import { durationText } from "../../../../result/number-text.ts";
import type { Result } from "../../../../result/result.ts";
import { estimateLoad } from "../../../../scenario/flow/flow.ts";
import { activeFaults } from "../../../../scenario/names.ts";
import { notesOnFailover } from "../../../../scenario/notes/notes-on-failover.ts";
import type { Scenario } from "../../../../scenario/scenario.ts";
import { duration } from "../../../../scenario/units/unit.ts";
import { onlyIf } from "../../condition.ts";
import type { SettingChange } from "./change.ts";
import { ACK_TIMEOUT_MS, isDatabaseHit } from "./databases.ts";

/** The settings that the warnings of a run advise against a lasting loss of writes. A reader expects them to be tried first. */
export const advisedChanges = (scenario: Scenario, result: Result): SettingChange[] => [
  ...Object.entries(scenario.databases ?? {}).flatMap(([name, { ackTimeout, replicas }]) =>
    ackTimeout === undefined && replicas.some(({ sync }) => sync) && isDatabaseHit(scenario, result, name)
      ? limitedWait(name, `databases.${name}`)
      : [],
  ),
  ...standbyOfSets(scenario),
];

const limitedWait = (name: string, key: string): SettingChange => ({
  what: `commits of ${name} that wait at most ${durationText(ACK_TIMEOUT_MS)} for a synchronous replica`,
  overrides: [`${key}.ackTimeout=${duration.print(ACK_TIMEOUT_MS)}`],
  condition: onlyIf("mayCommitAlone", name),
});

function standbyOfSets(scenario: Scenario): SettingChange[] {
  const hasCrash = activeFaults(scenario).some((fault) => hasTrait(fault, "stops replica"));
  if (!hasCrash || notesOnFailover(scenario, estimateLoad(scenario)).length === 0) return [];
  return [
    scenario.sets.storage.failover.decidedBy === "outside"
      ? limitedWait("the database", "sets.storage")
      : {
          what: "an external failover manager that promotes the standby of the database",
          overrides: ["sets.storage.failover.decidedBy=outside"],
        },
  ];
}
