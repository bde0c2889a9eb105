import { readsByDatabase, useOfReplica } from "../../../../scenario/databases/read-replicas.ts";
import type { EditedText } from "../../../../scenario/edit/edited-text.ts";
import { InputError } from "../../../../scenario/input-error.ts";
import type { Scenario } from "../../../../scenario/scenario.ts";
import type { ValidDraft } from "../draft.ts";
import { writeKey } from "../fields/schema-fields.ts";
import { isWrite } from "./calls.ts";
import { queriesIn, readPrimaryIfAlone } from "./databases.ts";

/** By replica of a database: whether any reads go there. */
export function replicasServing(scenario: Scenario, name: string): boolean[] {
  const reads = readsByDatabase(scenario).get(name) ?? [];
  return (scenario.databases?.[name]?.replicas ?? []).map(
    (replica, i) => replica.reads && useOfReplica(scenario, name, i, reads).isAsked,
  );
}

/** Makes reads go to a replica, or keeps them from it. Other replicas that serve no reads stay without them. */
export function setServesReads(
  file: EditedText,
  draft: ValidDraft,
  name: string,
  index: number,
  isOn: boolean,
): void {
  const { scenario } = draft;
  const setFlag = (replica: number, value: false | undefined) =>
    writeKey(file, draft, ["databases", name, "replicas", replica, "reads"], value);
  setFlag(index, isOn ? undefined : false);
  if (!isOn) {
    readPrimaryIfAlone(file, name);
    return;
  }
  const reads = readsByDatabase(scenario).get(name) ?? [];
  if (reads.length === 0) throw new InputError(`No service reads from ${name}. Draw an arrow to it first.`);
  const { isAsked, source } = useOfReplica(scenario, name, index, reads);
  if (isAsked) return;
  for (const [other, isServing] of replicasServing(scenario, name).entries())
    if (other !== index && !isServing) setFlag(other, false);
  for (const service of file.keys("services"))
    for (const { step, path } of queriesIn(file, ["services", service, "does"], name))
      if (!isWrite(file, step)) writeKey(file, draft, [...path, "from"], source);
}
