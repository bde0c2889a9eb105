import { type FaultGroup, faultGroupsOf, incidentsOf } from "../../findings/first-screen/fault-groups.ts";
import { partsText } from "../../findings/moments/faults.ts";
import { actsOn } from "../../result/fault-traits.ts";
import { durationText } from "../../result/number-text.ts";
import type { Incident, Result } from "../../result/result.ts";
import { hasPackets } from "../../result/steps.ts";
import { cellAt, memberTable } from "../../result/text/member-table.ts";
import { msg, type Sentence, sumAt, withTimeText } from "../../result/text/message.ts";
import type { ReportCell } from "../../result/text/report-table.ts";
import { badges } from "../first-screen/badges.ts";
import { html, type Markup } from "../markup.ts";
import { shorten } from "../safe-text.ts";
import { sentence } from "../sentence.ts";
import { folded, tableMarkup } from "../table-markup.ts";
import type { View } from "../view.ts";
import { moments } from "./moments.ts";

const ROWS_MAX = 40;
const TEXT_MAX = 160;

type Path = readonly (string | number)[];

/** Whether a route, a mask or a failover is the reaction to a fault. Other faults have several reactions, or need none. */
const isAvoidable = (incident?: Incident): boolean =>
  incident !== undefined &&
  (actsOn(incident, "line", "setDatabase") ||
    (!incident.hit.isInferred && incident.hit.primaries.includes(incident.part)));

const meetsOrders = (incident?: Incident): boolean => incident?.blast?.share != null;

/** The faults, and all events in order. */
export function faults(view: View): Markup | null {
  const table = faultTable(view.result);
  const timeline = folded("Timeline", moments(view));
  return (table ?? timeline) && html`${table ?? html`<p>This run has no faults.</p>`}${timeline}`;
}

/** Each fault: how soon the system detected and avoided it, and how the affected requests fared. */
function faultTable(result: Result): Markup | null {
  const groups = faultGroupsOf(result);
  if (groups.length === 0) return null;
  // A group has one row, at the path of its first fault.
  const first = ({ places }: FaultGroup) => places[0] ?? 0;
  const groupAt = (path: Path) => groups.find((group) => first(group) === path[1]) as FaultGroup;
  const incidentsAt = (path: Path): Incident[] => incidentsOf(result, groupAt(path));
  /** A figure that only a single fault has. `none` stands for a missing value, if the fault could have one. */
  const figure =
    (name: string, none: string, hasIt: (incident?: Incident) => boolean) =>
    (path: Path): ReportCell => {
      const [incident, ...others] = incidentsAt(path);
      if (others.length > 0) return "";
      return cellAt(result, [...path, ...name.split(".")]) || (hasIt(incident) ? none : "");
    };
  // `blast` counts only calls to sets. In other systems than the gala, requests need much else.
  const hasBlast = hasPackets(result) && result.incidents?.some(meetsOrders) === true;
  const table = memberTable(
    result,
    groups.map((group) => ["incidents", first(group)]),
    {
      caption: hasBlast
        ? "A request is affected if its set failed, or is reached over the failed line."
        : "Faults are numbered as on the time axis.",
      columns: {
        began: ([, place]) => [withTimeText(result, sumAt(result, "incidents", Number(place), "atMs"))],
        lasted: (path) => {
          const { atMs, untilMs } = groupAt(path);
          const [{ updatedAfterMs = null } = {}] = incidentsAt(path);
          if (updatedAfterMs !== null) return durationText(updatedAfterMs);
          return untilMs === null ? "to the end" : durationText(untilMs - atMs);
        },
        "detected after": figure("foundAfterMs", "never", isAvoidable),
        "mitigated after": figure("avoidedAfterMs", "never", isAvoidable),
        ...(hasBlast && {
          "affected requests": figure("blast.share", "", meetsOrders),
          "their availability": figure("blast.inside.availability", "no data", meetsOrders),
        }),
      },
    },
  );
  const rows = groups.map((group, i) => [
    html`${badges(groups, [group])}${sentence(faultText(result, incidentsOf(result, group)), TEXT_MAX)}`,
    ...(table.rows[i] ?? []).map((cell) => cell || "–"),
  ]);
  const notes = rows.length > ROWS_MAX ? [`The first ${ROWS_MAX} of ${rows.length} faults.`] : [];
  return tableMarkup({
    ...table,
    columns: ["fault", ...table.columns],
    rows: rows.slice(0, ROWS_MAX),
    notes,
    style: "numbers",
  });
}

function faultText(result: Result, all: readonly Incident[]): Sentence {
  const name = all[0]?.name;
  const named = name ? ` (${name})` : "";
  const each = all.map((one) => (one.name === name ? (one.kindText ?? one.text) : one.text));
  const texts = `${[...new Set(each)].join("; ")}${named}`;
  return msg`${partsText(result, [...new Set(all.map(({ part }) => part))])}: ${{ name: shorten(texts, TEXT_MAX) }}`;
}
