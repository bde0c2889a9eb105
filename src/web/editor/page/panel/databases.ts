import { mapId } from "../../../../result/component-id.ts";
import { idcIds } from "../../../../scenario/names.ts";
import { BLUEPRINTS, NEW_FAILOVER } from "../changes/blueprints.ts";
import { removeReplica } from "../changes/databases.ts";
import { replicasServing, setServesReads } from "../changes/replica-reads.ts";
import type { ValidDraft } from "../draft.ts";
import { type Field, removal } from "../fields/controls.ts";
import { fieldAt, fieldsAt } from "../fields/schema-fields.ts";
import { newReplica } from "./additions.ts";
import { databaseGoals } from "./budgets.ts";
import { needsSections } from "./calls.ts";
import { allKeys, type Panel } from "./panel.ts";
import { namedPart, workFields } from "./parts.ts";

/** Without a limit, commits would wait forever once the synchronous replica is lost or promoted. This is the `ttl` of Patroni. */
const ACK_TIMEOUT = "30s";

const failoverFields = (draft: ValidDraft, name: string): Field[] =>
  fieldsAt(
    draft,
    ["databases", name],
    { failover: "Failover after", ackTimeout: "Synchronous commits wait at most" },
    { failover: NEW_FAILOVER.database, ackTimeout: ACK_TIMEOUT },
  );

export function databasePanel(draft: ValidDraft, name: string): Panel | undefined {
  const path = ["databases", name] as const;
  const database = draft.scenario.databases?.[name];
  if (database === undefined) return undefined;
  const { primary = idcIds(draft.scenario)[0], replicas } = database;
  const ofReplicas = replicas.map((replica, i) => ({
    label: `Replica ${i + 1} in ${replica.in}`,
    opens: mapId("databases", name, "replicas", i),
  }));
  return {
    ...namedPart(draft, path, "Database"),
    sections: [
      {
        title: "Replication",
        fields: [
          fieldAt(draft, [...path, "primary"], "Primary in", { value: primary }),
          ...(replicas.length > 0 ? failoverFields(draft, name) : []),
        ],
        buttons: [...ofReplicas, { label: "Add a replica", ...newReplica(draft, name) }],
      },
      { title: "Add a budget", buttons: databaseGoals(draft, name) },
      {
        title: "Settings",
        fields: [
          ...fieldsAt(
            draft,
            path,
            { cores: "Cores per instance", maxConnections: "Connection limit" },
            BLUEPRINTS.database,
          ),
          ...["reads", "writes"].flatMap((kind) => workFields(draft, [...path, kind], "CPU time", "5ms")),
        ],
      },
      ...needsSections(draft, path),
      allKeys(draft, path),
    ],
  };
}

export function replicaPanel(draft: ValidDraft, name: string, index: number): Panel | undefined {
  const path = ["databases", name, "replicas", index];
  if (draft.file.value(path) === undefined) return undefined;
  const sync = fieldAt(draft, [...path, "sync"], "Synchronous", {
    write(file, isOn) {
      const limit = ["databases", name, "ackTimeout"];
      file.set([...path, "sync"], isOn);
      if (isOn && file.value(limit) === undefined) file.set(limit, ACK_TIMEOUT);
    },
  });
  const reads = fieldAt(draft, [...path, "reads"], "Serves reads", {
    value: replicasServing(draft.scenario, name)[index],
    write: (file, isOn) => setServesReads(file, draft, name, index, isOn === true),
  });
  const labels = { in: "Runs in", lag: "Lag", applyRate: "Highest rate of applied writes" };
  return {
    name,
    kind: `Replica ${index + 1}`,
    path,
    remove: removal((file) => removeReplica(file, name, index)),
    sections: [
      {
        title: "Settings",
        fields: [...fieldsAt(draft, path, labels, { lag: "1s", applyRate: "1k/s" }), reads, sync],
      },
      {
        title: "Database",
        fields: failoverFields(draft, name),
        buttons: [{ label: "Other settings of the database", opens: mapId("databases", name) }],
      },
    ],
  };
}
