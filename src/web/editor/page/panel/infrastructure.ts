import { mapId } from "../../../../result/component-id.ts";
import { setNames } from "../../../../scenario/names.ts";
import { partsInUse } from "../../../../scenario/reasoning/tested/parts-in-use.ts";
import { hasSets } from "../changes/sets.ts";
import type { ValidDraft } from "../draft.ts";
import type { Field } from "../fields/controls.ts";
import { fieldAt, fieldsAt } from "../fields/schema-fields.ts";
import { allKeys, type Panel } from "./panel.ts";

const SIZE_OF_SETS = { count: "Sets", "logic.servers": "Logic servers per set" };
const BANDWIDTH = { "uplink.bandwidth": "Bandwidth from users", "downlink.bandwidth": "Bandwidth to users" };

/** The whole system. Its buttons lead to the parts that a map may leave out. */
export function systemPanel(draft: ValidDraft): Panel {
  const { scenario } = draft;
  const { hasPackets, worksInSets, queues } = partsInUse(scenario);
  const sizes = [...fieldsAt(draft, ["sets"], SIZE_OF_SETS), ...accessServers(draft)];
  const parts = [
    ...scenario.regions.map(({ id, name }) => ({ label: `Region ${name}`, opens: mapId("regions", id) })),
    { label: "Access servers", opens: "access" },
    ...(worksInSets || hasSets(draft) ? [{ label: "All sets", opens: "sets" }] : []),
    ...[...queues].map((name) => ({ label: `Queue ${name}`, opens: mapId("queues", name) })),
  ];
  return {
    name: scenario.name,
    kind: "System",
    path: ["name"],
    rename: (typed) => ({ edit: (file) => file.set(["name"], typed) }),
    sections: [
      {
        title: "Settings",
        fields: [
          ...fieldsAt(draft, [], {
            "traffic.load": "Traffic multiplier",
            "client.retries": "Client retries",
            "run.seed": "Seed",
          }),
          ...(hasPackets ? sizes : []),
        ],
      },
      { title: "Components", buttons: parts },
      ...["run", "client", "network"].map((key) => allKeys(draft, [key])),
    ],
  };
}

/** @param name one of the sets, which all have the same settings */
export function setPanel(draft: ValidDraft, name?: string): Panel | undefined {
  if (name !== undefined && !setNames(draft.scenario).includes(name)) return undefined;
  const path = ["sets"];
  const labels = {
    ...(partsInUse(draft.scenario).usesLogicServers ? SIZE_OF_SETS : { count: SIZE_OF_SETS.count }),
    "storage.commits": "Commit rate per database",
    "storage.replicas": "Replicas",
    "storage.asyncLag": "Lag of replicas",
    "cache.hit": "Hit rate of caches",
  };
  const fields = fieldsAt(draft, path, labels, { "storage.commits": "1k/s" });
  return {
    name: name ?? "All sets",
    kind: "Set",
    path,
    sections: [{ title: "All sets", fields }, allKeys(draft, path)],
  };
}

function accessServers(draft: ValidDraft): Field[] {
  const path = ["access", "servers"];
  const { servers } = draft.scenario.access;
  if (typeof servers === "number") return [fieldAt(draft, path, "Access servers in all regions")];
  return Object.entries(servers).map(([region, value]) =>
    fieldAt(draft, path, `Access servers in ${region}`, {
      value,
      write: (file, count = 0) => file.setWhole(path, { ...servers, [region]: count }),
    }),
  );
}

export function accessPanel(draft: ValidDraft): Panel {
  const path = ["access"];
  const labels = {
    workers: "Workers per server",
    serviceTime: "Time per request",
    admit: "Requests admitted",
  };
  const fields = [...accessServers(draft), ...fieldsAt(draft, path, labels)];
  return {
    name: "Access servers",
    kind: "",
    path,
    sections: [{ title: "Settings", fields }, allKeys(draft, path)],
  };
}

export function carrierPanel(draft: ValidDraft, region: string, id: string): Panel | undefined {
  const { regions, carriers } = draft.scenario;
  const index = carriers.entries.findIndex((entry) => entry.id === id);
  const home = regions.findIndex((one) => one.id === region);
  if (index < 0 || home < 0) return undefined;
  const path = ["carriers", "entries", index];
  const own = Object.entries(BANDWIDTH).map(([key, label]) => {
    const keys = key.split(".");
    const common = fieldAt(draft, ["carriers", ...keys], label).value;
    return fieldAt(draft, [...path, ...keys], label, {
      value: draft.file.value([...path, ...keys]) ?? common,
    });
  });
  return {
    name: id,
    kind: "Carrier",
    path,
    sections: [
      { title: "In each region", fields: own },
      {
        title: `All carriers in ${region}`,
        fields: fieldsAt(draft, ["regions", home], { capacity: "Bandwidth multiplier" }, { capacity: 1 }),
      },
      allKeys(draft, ["carriers"]),
    ],
  };
}
