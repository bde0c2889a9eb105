import { callId, isMemberOf, isSelfOrMemberOf, mapId } from "../../../../result/component-id.ts";
import { idcIds } from "../../../../scenario/names.ts";
import { addCache, addPart, callToCache, homeOf } from "../changes/add-part.ts";
import { NEW_NAMES, type NewPart, SECTION_OF } from "../changes/blueprints.ts";
import { addReplica } from "../changes/databases.ts";
import { freeName, unusedName } from "../changes/names.ts";
import { addRegion, addZone } from "../changes/places.ts";
import { addSet, hasSets } from "../changes/sets.ts";
import type { ValidDraft } from "../draft.ts";
import type { Action } from "../fields/controls.ts";

/** A button of the bar above the map. */
export interface Addition {
  readonly kind: NewPart | "replica" | "cache" | "set" | "zone" | "region";
  readonly label: string;
  readonly hint: string;
  /** @param chosen the id of the open panel: a new part goes to the chosen service, database or region */
  readonly action: (draft: ValidDraft, chosen: string | undefined) => Action;
}

function newPart(kind: NewPart, { file, system }: ValidDraft, chosen: string | undefined): Action {
  const home = homeOf(system, chosen);
  const name = freeName(file, NEW_NAMES[kind]);
  // A queue that nobody fills, or a database that nobody asks, is no part of a system.
  const first =
    home === undefined && kind !== "users" && kind !== "service"
      ? freeName(file, NEW_NAMES.service)
      : undefined;
  return {
    opens: mapId(SECTION_OF[kind], name),
    asksName: true,
    edit(file) {
      if (first !== undefined) addPart(file, "service", first, undefined);
      addPart(file, kind, name, home ?? first);
    },
  };
}

export function newReplica(draft: ValidDraft, database: string): Action {
  const isService = draft.file.value(["services", database]) !== undefined;
  return {
    opens: mapId(
      "databases",
      database,
      "replicas",
      draft.file.items("databases", database, "replicas").length,
    ),
    edit: (file) => addReplica(file, draft.scenario, database),
    note: isService
      ? `The calls to ${database} are now reads, and the rarest request type also writes. Click the database to change that.`
      : undefined,
  };
}

function replicaOfChosen(draft: ValidDraft, chosen = ""): Action {
  const databases = [...draft.system.parts.values()].filter(
    ({ id, kind }) => kind === "database" && (isMemberOf(id, "services") || isMemberOf(id, "databases")),
  );
  const database = databases.find(({ id }) => isSelfOrMemberOf(chosen, id)) ?? databases[0];
  if (hasSets(draft) && (database === undefined || isSelfOrMemberOf(chosen, "sets")))
    return { opens: "sets", note: "Each set has its own database. Change “Replicas” for all of them." };
  return database === undefined ? { note: "First add a database." } : newReplica(draft, database.name);
}

function newCache({ file, system }: ValidDraft, chosen: string | undefined): Action {
  const home = homeOf(system, chosen);
  if (home === undefined) return { note: "First add a service." };
  const to = callToCache(file, system, home, chosen);
  return { opens: callId(mapId("services", home), mapId(...to)), edit: (file) => addCache(file, home, to) };
}

export function newZone(draft: ValidDraft, region: number): Action {
  const { id, campuses = [] } = draft.scenario.regions[region] ?? {};
  let number = campuses.length + 1;
  while (idcIds(draft.scenario).includes(`${id}-${number}`)) number++;
  const zone = `${id}-${number}`;
  return {
    opens: mapId("campuses", zone),
    asksName: true,
    edit: (file) => addZone(file, draft, region, zone),
  };
}

function zoneOfChosen(draft: ValidDraft, chosen: string | undefined): Action {
  const region = draft.scenario.regions.findIndex(
    ({ id, campuses }) =>
      chosen === mapId("regions", id) || campuses.some((zone) => chosen === mapId("campuses", zone)),
  );
  return newZone(draft, Math.max(0, region));
}

function newRegion(draft: ValidDraft): Action {
  const id = unusedName(["region", ...draft.scenario.regions.map((region) => region.id)], "region");
  return { opens: mapId("regions", id), asksName: true, edit: (file) => addRegion(file, draft, id) };
}

const part = (kind: NewPart, label: string, hint: string): Addition => ({
  kind,
  label,
  hint,
  action: (draft, chosen) => newPart(kind, draft, chosen),
});

const PARTS: readonly Addition[] = [
  part("users", "Users", "A request type, and its rate"),
  part("service", "Service", "Servers behind a load balancer"),
  part("database", "Database", "A primary with eight cores, and as many connections as PostgreSQL has"),
  {
    kind: "replica",
    label: "Replica",
    hint: "A copy of the database in another region or data centre, for failover",
    action: replicaOfChosen,
  },
  { kind: "cache", label: "Cache", hint: "Serves some of the calls to a database", action: newCache },
  part("queue", "Queue", "Work that is done after the response, such as mails"),
  part("partner", "External service", "A service that others operate, such as a payment provider"),
];

const SET: Addition = {
  kind: "set",
  label: "Set",
  hint: "A cell with its own servers, cache and database",
  action: ({ scenario }) => ({
    opens: "sets",
    edit: (file) => addSet(file, scenario),
  }),
};

const PLACES: readonly Addition[] = [
  {
    kind: "zone",
    label: "Data centre",
    hint: "An availability zone in the selected region",
    action: zoneOfChosen,
  },
  {
    kind: "region",
    label: "Region",
    hint: "With its share of the users, its own servers, and lines to the other regions",
    action: newRegion,
  },
];

/** What people can add to a system. */
export const additionsTo = (draft: ValidDraft): Addition[] => [
  ...(draft.scenario.defaults === "neutral" || draft.scenario.requests !== undefined ? PARTS : []),
  ...(hasSets(draft) ? [SET] : []),
  ...PLACES,
];
