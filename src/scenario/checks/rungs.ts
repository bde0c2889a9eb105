import { memberId } from "../../result/component-id.ts";
import { badReference, contradiction, type Finding, type KeyPath } from "../finding.ts";
import { planOfRung, type Rung, watchable } from "../rungs.ts";
import type { Scenario } from "../scenario.ts";
import { choiceText } from "../schema/leaf.ts";

/** A ladder stores its rungs in the bits of a number. */
const RUNGS_MAX = 31;
const USES = [["requests"], ["services"], ["queues"]];

/** A rung must name a single part of the work, and have a load to watch. */
export function checkOwnRungs(scenario: Scenario): Finding[] {
  const { rungs } = scenario.ladder;
  if (rungs.length > RUNGS_MAX)
    return [contradiction(["ladder", "rungs"], `at most ${RUNGS_MAX} degradation rules`)];
  return rungs.flatMap((rung, i) => [
    ...checkPart(rung, rungs.slice(0, i), ["ladder", "rungs", i], scenario),
    ...checkWatched(rung, ["ladder", "rungs", i], scenario),
  ]);
}

function checkPart(rung: Rung, earlier: readonly Rung[], path: KeyPath, scenario: Scenario): Finding[] {
  const { gives, saves } = rung;
  const { parts } = planOfRung(rung, scenario);
  if (parts.length === 0) return [];
  const names = [...new Set(parts.map(({ service }) => memberId(service ?? "", gives)))];
  if (names.length > 1) return [contradiction([...path, "gives"], choiceText(names), USES)];
  // Equal names are reported with all other repeated names.
  const twin = earlier.find(
    (other) => other.gives !== gives && planOfRung(other, scenario).parts[0]?.step === parts[0]?.step,
  );
  if (twin !== undefined)
    return [
      contradiction(
        [...path, "gives"],
        `a feature other than ${twin.gives}, which already has a degradation rule`,
        USES,
      ),
    ];
  return saves > 0
    ? [
        contradiction(
          [...path, "saves"],
          `no \`saves\` key, because turning off ${gives} saves that feature's own work`,
        ),
      ]
    : [];
}

function checkWatched(rung: Rung, path: KeyPath, scenario: Scenario): Finding[] {
  const { watched, isAtEdge } = planOfRung(rung, scenario);
  if (watched === undefined && rung.watches !== undefined) {
    const names = watchable(scenario).map(({ name }) => name);
    return [
      badReference([...path, "watches"], rung.watches, "name of a service, database or queue", names, USES),
    ];
  }
  if (watched === undefined && isAtEdge)
    return [
      contradiction(
        path,
        "`watches` to name a service, a database, a queue or `sets`",
        USES,
        "a feature that calls only external services",
      ),
    ];
  return rung.also.flatMap(({ trigger }, i) =>
    trigger === "failures" && watched?.kind === "queue"
      ? [
          contradiction(
            [...path, "also", i, "trigger"],
            `queueDepth or queueWait, because ${watched.name} is a queue`,
          ),
        ]
      : [],
  );
}
