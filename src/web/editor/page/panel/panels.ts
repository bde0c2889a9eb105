import { isCallId, segmentsOf } from "../../../../result/component-id.ts";
import type { ValidDraft } from "../draft.ts";
import type { ChosenTime } from "../fields/controls.ts";
import { goalPanel, goalsPanel } from "./budgets.ts";
import { callPanel } from "./calls.ts";
import { databasePanel, replicaPanel } from "./databases.ts";
import { breakSections, faultList, faultPanel } from "./faults.ts";
import { accessPanel, carrierPanel, setPanel, systemPanel } from "./infrastructure.ts";
import type { Panel } from "./panel.ts";
import { partnerPanel, queuePanel, servicePanel, usersPanel } from "./parts.ts";
import { linePanel, regionPanel, zonePanel } from "./places.ts";

/** The panels by the first segment of their ids. Each gets the other segments. Parts on the map have the same ids. */
const PANELS: Readonly<Record<string, (draft: ValidDraft, ...names: string[]) => Panel | undefined>> = {
  system: systemPanel,
  requests: usersPanel,
  services: servicePanel,
  databases: (draft, name, _, replica?) =>
    replica === undefined ? databasePanel(draft, name) : replicaPanel(draft, name, Number(replica)),
  queues: queuePanel,
  partners: partnerPanel,
  regions: regionPanel,
  campuses: zonePanel,
  lines: linePanel,
  carriers: carrierPanel,
  access: accessPanel,
  sets: setPanel,
  budgets: (draft, id?) => (id === undefined ? goalsPanel(draft) : goalPanel(draft, id)),
  faults: (draft, index) => faultPanel(draft, ["faults", Number(index)]),
  traffic: (draft, name, list, index) => faultPanel(draft, ["traffic", name, list, Number(index)]),
};

/** The panel of a part, a call, a goal or a fault; undefined if the file has nothing with this id. */
export function panelOf(draft: ValidDraft, id: string, next: ChosenTime = {}): Panel | undefined {
  const [section = "", ...names] = segmentsOf(id);
  const panel = isCallId(id) ? callPanel(draft, id) : PANELS[section]?.(draft, ...names);
  if (panel === undefined) return undefined;
  const breaks = breakSections(draft, id, next);
  const sections = [...breaks, ...panel.sections, ...(section === "budgets" ? [] : [faultList(draft)])]
    .filter(({ fields = [], buttons = [] }) => fields.length + buttons.length > 0)
    .sort((a, b) => Number(a.style === "folded") - Number(b.style === "folded"));
  return { ...panel, sections };
}
