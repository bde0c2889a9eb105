import { mapId } from "../../../../result/component-id.ts";
import { rateText } from "../../../../result/number-text.ts";
import { isJsonRecord } from "../../../../result/resolved.ts";
import type { Path } from "../../../../scenario/edit/edited-text.ts";
import { InputError } from "../../../../scenario/input-error.ts";
import { idcIds } from "../../../../scenario/names.ts";
import { queuesByName } from "../../../../scenario/parts/queues.ts";
import { BLUEPRINTS, NEW_RATE } from "../changes/blueprints.ts";
import { peakOfRequest } from "../changes/bursts.ts";
import type { PartPath } from "../changes/calls.ts";
import { freeName, identifierOf } from "../changes/names.ts";
import { removeItems } from "../changes/places.ts";
import { removePart } from "../changes/remove-part.ts";
import { renamePart } from "../changes/rename-part.ts";
import { serversByPlace, setServers } from "../changes/servers.ts";
import type { ValidDraft } from "../draft.ts";
import { checkbox, type Field, removal } from "../fields/controls.ts";
import { fieldAt, fieldsAt, writeKey } from "../fields/schema-fields.ts";
import { clockOf } from "../run-clock.ts";
import { newReplica } from "./additions.ts";
import { callsSection, needsSections } from "./calls.ts";
import { degradationSections } from "./degradation.ts";
import { allKeys, type Panel } from "./panel.ts";

/** The head of a part that the file names. A name that is no identifier is kept in `words`, for the map and for reports. */
export function namedPart(draft: ValidDraft, path: PartPath, kind: string): Omit<Panel, "sections"> {
  const [section, name] = path;
  const wordOf = (id: string): Path =>
    isJsonRecord(draft.file.value(["words", name])) ? ["words", id, "many"] : ["words", id];
  return {
    name: String(draft.file.value(wordOf(name)) ?? name),
    kind,
    path,
    remove: removal((file) => removePart(file, path)),
    rename(typed) {
      const wanted = identifierOf(typed, kind.toLowerCase().replaceAll(" ", "-"));
      const isMeasured = (step: string) => draft.file.value(["traffic", step, "file"]) !== undefined;
      const selectsData = section === "requests" && draft.file.keys("traffic").some(isMeasured);
      // The extended file goes on using the identifier, and so do the rows and columns of measured traffic.
      const id = draft.file.isInherited(path) || selectsData ? name : wanted;
      if (id !== name && freeName(draft.file, id) !== id)
        throw new InputError(`Another component is called ${id}.`);
      return {
        opens: mapId(section, id),
        edit(file) {
          renamePart(file, path, id);
          writeKey(file, draft, wordOf(id), typed === id && wordOf(id).at(-1) === id ? undefined : typed);
        },
      };
    },
  };
}

/** The computing time of a list of work, or of each kind of work. */
export function workFields(draft: ValidDraft, path: Path, label: string, guess: string): Field[] {
  const kinds = draft.file.keys(...path);
  if (kinds.length > 0)
    return kinds.flatMap((kind) => workFields(draft, [...path, kind], `${label}: ${kind}`, guess));
  const step = draft.file.items(...path).findIndex((one) => isJsonRecord(one) && one.logic !== undefined);
  return step < 0 ? [] : [fieldAt(draft, [...path, step, "logic"], label, { guess })];
}

export function usersPanel(draft: ValidDraft, name: string): Panel | undefined {
  const path = ["requests", name] as const;
  if (draft.file.value(path) === undefined) return undefined;
  const rate = ["traffic", name, "background", 0, "rate"];
  const fields = [
    ...(draft.file.value(rate) === undefined ? [] : [fieldAt(draft, rate, "Requests", { guess: NEW_RATE })]),
    fieldAt(draft, ["traffic", "load"], "Traffic multiplier"),
  ];
  return {
    ...namedPart(draft, path, "Users"),
    sections: [
      { title: "Settings", fields, note: peakText(draft, name) },
      callsSection(draft, path),
      allKeys(draft, path),
    ],
  };
}

function peakText({ scenario }: ValidDraft, request: string): string | undefined {
  const peakRps = peakOfRequest(scenario, request, clockOf(scenario));
  return peakRps === undefined ? undefined : `Peak rate: ${rateText((scenario.traffic.load ?? 1) * peakRps)}`;
}

/** The number of a service's servers in a region or a zone. */
export const serversField = (draft: ValidDraft, name: string, place: string, label: string): Field =>
  fieldAt(draft, ["services", name, "servers"], label, {
    value: serversByPlace(draft.scenario, name).get(place),
    write: (file, count = 0) => setServers(file, draft.scenario, name, place, count),
  });

export function servicePanel(draft: ValidDraft, name: string): Panel | undefined {
  const path = ["services", name] as const;
  const { file, scenario, system } = draft;
  if (file.value(path) === undefined) return undefined;
  const isDatabase = system.parts.get(mapId(...path))?.kind === "database";
  const serversIn = (place: string) => serversField(draft, name, place, `Servers in ${place}`);
  const isPlaced = scenario.regions.length > 1 || isJsonRecord(file.value([...path, "servers"]));
  const limits = isDatabase
    ? { maxConnections: "Connection limit" }
    : { threads: "Threads per server", queue: "Queue limit per server" };
  const health = [...path, "health"];
  const fields = [
    ...(isPlaced
      ? scenario.regions.map(({ id }) => serversIn(id))
      : fieldsAt(draft, path, { servers: "Servers" }, BLUEPRINTS.service)),
    ...fieldsAt(draft, path, { cores: "Cores per server", ...limits }, BLUEPRINTS.service),
    ...workFields(draft, [...path, "does"], "CPU time", "10ms"),
    checkbox("Health checks", file.value(health) !== undefined, (isOn) => ({
      edit: (file) => writeKey(file, draft, health, isOn ? {} : undefined),
    })),
  ];
  const isInCells = scenario.services?.[name]?.shards === "sets";
  return {
    ...namedPart(draft, path, isDatabase ? "Database" : "Service"),
    sections: [
      {
        title: "Replication",
        buttons: isDatabase ? [{ label: "Add a replica", ...newReplica(draft, name) }] : [],
      },
      { title: "Settings", fields },
      ...degradationSections(draft, name),
      callsSection(draft, path),
      ...needsSections(draft, path),
      {
        title: "Servers by data centre",
        style: "folded",
        fields: isInCells ? [] : idcIds(scenario).map(serversIn),
      },
      allKeys(draft, path),
    ],
  };
}

export function queuePanel(draft: ValidDraft, name: string): Panel | undefined {
  const path = ["queues", name] as const;
  const { regions, queues } = draft.scenario;
  const queue = queuesByName(queues).get(name);
  if (queue === undefined) return undefined;
  const settings = {
    title: "Settings",
    fields: fieldsAt(
      draft,
      path,
      { consumers: "Consumers", serviceTime: "Time per message" },
      BLUEPRINTS.queue,
    ),
  };
  // The queues of packets are built in: they have no callers, and keep their names.
  if (draft.schemaAt([...path, "calls"]) === undefined)
    return { name, kind: "Queue", path, sections: [settings, allKeys(draft, path)] };
  const zones = regions.flatMap(({ campuses }) =>
    campuses.map((zone) =>
      checkbox(zone, queue.in?.includes(zone) ?? false, (isOn) => ({
        edit(file) {
          // The brokers of a queue are in one region.
          removeItems(file, [...path, "in"], (other) => other === zone || !campuses.includes(String(other)));
          if (isOn) file.add([...path, "in"], zone);
        },
      })),
    ),
  );
  return {
    ...namedPart(draft, path, "Queue"),
    sections: [
      settings,
      callsSection(draft, path),
      ...needsSections(draft, path),
      { title: "Runs only in", fields: zones },
      allKeys(draft, path),
    ],
  };
}

export function partnerPanel(draft: ValidDraft, name: string): Panel | undefined {
  const path = ["partners", name] as const;
  if (draft.file.value(path) === undefined) return undefined;
  const fields = fieldsAt(
    draft,
    path,
    { serviceTime: "Response time", limit: "Rate limit" },
    { ...BLUEPRINTS.partner, limit: NEW_RATE },
  );
  return {
    ...namedPart(draft, path, "External service"),
    sections: [{ title: "Settings", fields }, ...needsSections(draft, path), allKeys(draft, path)],
  };
}
