import { mapId } from "../../../../result/component-id.ts";
import type { Path } from "../../../../scenario/edit/edited-text.ts";
import { InputError } from "../../../../scenario/input-error.ts";
import { share } from "../../../../scenario/units/unit.ts";
import { NEW_FAILOVER, NEW_LINE } from "../changes/blueprints.ts";
import { freeName, identifierOf } from "../changes/names.ts";
import { addLine, removeLine, removeRegion, removeZone, setUsers, writePlaces } from "../changes/places.ts";
import { renameId } from "../changes/rename-part.ts";
import type { ValidDraft } from "../draft.ts";
import { type Action, type Button, removal } from "../fields/controls.ts";
import { fieldAt, fieldsAt, writeKey } from "../fields/schema-fields.ts";
import { amountOf } from "../fields/typed-values.ts";
import { newZone } from "./additions.ts";
import { allKeys, type Panel, type Section } from "./panel.ts";
import { serversField } from "./parts.ts";

/**
 * Gives a place another name. An inherited place keeps its id, which the extended file goes on using.
 *
 * @param label the key for a name that differs from the id, if the place can have one
 */
function renaming(
  draft: ValidDraft,
  kind: "regions" | "campuses" | "lines",
  path: Path,
  old: string,
  label?: (id: string) => Path,
): Panel["rename"] {
  const isInherited = draft.file.isInherited(path);
  if (isInherited && label === undefined) return undefined;
  return (typed): Action => {
    const id = isInherited ? old : identifierOf(typed, "place");
    return {
      opens: mapId(kind, id),
      edit(file) {
        writePlaces(file, draft);
        if (id !== old && freeName(file, id) !== id)
          throw new InputError(`Another component is called ${id}.`);
        renameId(file, kind, old, id);
        if (label !== undefined) writeKey(file, draft, label(id), typed === id ? undefined : typed);
      },
    };
  };
}

/** The servers of cells stand with their sets. */
const serversHere = (draft: ValidDraft, place: string): Section => ({
  title: "Servers here",
  fields: draft.file
    .keys("services")
    .filter((name) => draft.scenario.services?.[name]?.shards !== "sets")
    .map((name) => serversField(draft, name, place, name)),
});

export function regionPanel(draft: ValidDraft, id: string): Panel | undefined {
  const { regions, lines } = draft.scenario;
  const index = regions.findIndex((one) => one.id === id);
  const region = regions[index];
  if (region === undefined) return undefined;
  const path = ["regions", index];
  const users = [
    fieldAt(draft, [...path, "users"], "Share of all users", {
      write(file, value) {
        const amount = amountOf(value, share);
        if (amount === undefined) throw new InputError(`Write ${share.expected}.`);
        setUsers(file, draft, index, amount);
      },
    }),
    fieldAt(draft, ["access", "elsewhere"], "If it is down, users switch region after", {
      guess: NEW_FAILOVER.users,
    }),
  ];
  const zones = region.campuses.map((zone) => ({ label: zone, opens: mapId("campuses", zone) }));
  return {
    name: region.name,
    kind: "Region",
    path,
    rename: renaming(draft, "regions", path, id, () => [...path, "name"]),
    remove: regions.length > 1 ? removal((file) => removeRegion(file, draft, index)) : undefined,
    sections: [
      { title: "Users", fields: regions.length > 1 ? users : [] },
      serversHere(draft, id),
      {
        title: "Data centres",
        buttons: [...zones, { label: "Add a data centre", ...newZone(draft, index) }],
      },
      {
        title: "Lines",
        buttons: lines
          .filter(({ between }) => between.includes(id))
          .map((line) => ({ label: line.id, opens: mapId("lines", line.id) })),
      },
    ],
  };
}

export function zonePanel(draft: ValidDraft, id: string): Panel | undefined {
  const { regions } = draft.scenario;
  const index = regions.findIndex(({ campuses }) => campuses.includes(id));
  const region = regions[index];
  if (region === undefined) return undefined;
  const path = ["regions", index, "campuses", region.campuses.indexOf(id)];
  return {
    name: id,
    kind: "Data centre",
    path,
    rename: renaming(draft, "campuses", path, id),
    remove: region.campuses.length > 1 ? removal((file) => removeZone(file, draft, index, id)) : undefined,
    sections: [
      serversHere(draft, id),
      {
        title: "All data centres",
        fields: fieldsAt(draft, ["network"], { campusDelay: "Delay between two data centres" }),
      },
      { title: "Region", buttons: [{ label: region.name, opens: mapId("regions", region.id) }] },
    ],
  };
}

export function linePanel(draft: ValidDraft, id: string): Panel | undefined {
  const { lines, routes } = draft.scenario;
  const index = lines.findIndex((one) => one.id === id);
  const line = lines[index];
  if (line === undefined) return undefined;
  const path = ["lines", index];
  const route = routes.findIndex((one) => one.lines.includes(id));
  const count = routes[route]?.lines.length ?? 0;
  const backupId = freeName(draft.file, `${line.between.join("-")}-backup${count > 1 ? count : ""}`);
  const backup: Button = {
    label: "Add a backup line",
    hint: "With the bandwidth and delay of this line",
    opens: mapId("lines", backupId),
    edit(file) {
      writePlaces(file, draft);
      const [bandwidth, delay] = ["bandwidth", "delay"].map((key) => draft.presetAt([...path, key]));
      addLine(file, backupId, line.between, { bandwidth, delay });
    },
  };
  return {
    name: String(draft.file.value(["words", id]) ?? id),
    kind: "Line",
    path,
    rename: renaming(draft, "lines", path, id, (next) => ["words", next]),
    remove: count > 1 ? removal((file) => removeLine(file, draft, id)) : undefined,
    sections: [
      {
        title: "Settings",
        fields: fieldsAt(
          draft,
          path,
          { bandwidth: "Bandwidth", delay: "Delay, one way", loss: "Packet loss", buffer: "Buffer" },
          NEW_LINE,
        ),
        buttons: [backup],
      },
      allKeys(draft, ["routes", route]),
    ],
  };
}
