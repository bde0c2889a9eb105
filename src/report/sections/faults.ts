import { partsText } from "../../answer/findings/moments/faults.ts";
import { type FaultGroup, faultGroupsOf } from "../../answer/first/fault-groups.ts";
import { listText } from "../../result/listed.ts";
import { cellAt, memberTable } from "../../result/member-table.ts";
import { msg, sumAt, withTimeText } from "../../result/message.ts";
import { countText, durationText } from "../../result/number-text.ts";
import { firstRows, type ReportCell } from "../../result/report-table.ts";
import type { Incident, Result } from "../../result/result.ts";
import { html, type Markup } from "../markup.ts";
import { shorten } from "../safe-text.ts";
import { tableMarkup } from "../table-markup.ts";
import type { View } from "../view.ts";

const ROWS_MAX = 40;
const TEXT_MAX = 80;

type Path = readonly (string | number)[];

/** Each fault: how soon the system detected and avoided it, and how the affected requests fared. */
export function faults({ result }: View): Markup {
  const groups = faultGroupsOf(result);
  if (groups.length === 0) return html``;
  // A group has one row, at the path of its first fault.
  const first = ({ places }: FaultGroup) => places[0] ?? 0;
  const groupAt = (path: Path) => groups.find((group) => first(group) === path[1]) as FaultGroup;
  const incidentsAt = (path: Path): Incident[] =>
    groupAt(path).places.flatMap((place) => result.incidents?.[place] ?? []);
  /** A figure that only a single fault has. */
  const figure =
    (name: string, none: string) =>
    (path: Path): ReportCell => {
      const [incident, ...others] = incidentsAt(path);
      if (others.length > 0) return "";
      // Without a value, `none` stands for faults of sets and lines. Other faults cannot be avoided, and have no `blast`.
      return cellAt(result, [...path, ...name.split(".")]) || (incident?.blast == null ? "" : none);
    };
  const table = memberTable(
    result,
    groups.map((group) => ["incidents", first(group)]),
    {
      caption: "Affected requests: those whose set failed, or is reached over the failed line.",
      columns: {
        fault: (path) => faultText(result, incidentsAt(path)),
        began: (path) => [withTimeText(result, sumAt(result, ...path, "atMs"))],
        lasted: (path) => {
          const { atMs, untilMs } = groupAt(path);
          const [{ updatedAfterMs = null } = {}] = incidentsAt(path);
          if (updatedAfterMs !== null) return durationText(updatedAfterMs);
          return untilMs === null ? "to the end" : durationText(untilMs - atMs);
        },
        "detected after": figure("foundAfterMs", "never"),
        "avoided after": figure("avoidedAfterMs", "never"),
        "used again after": figure("returnedAfterMs", "never"),
        "affected requests": figure("blast.share", "none"),
        "of them answered": figure("blast.inside.availability", "no data"),
        "of all others answered": figure("blast.outside.availability", "no data"),
        "other effects": (path) => effectsText(incidentsAt(path)),
      },
    },
  );
  return html`<h3>How each fault was noticed</h3>${tableMarkup(firstRows(table, ROWS_MAX))}`;
}

function faultText(result: Result, all: readonly Incident[]): ReportCell {
  const texts = [...new Set(all.map(({ text }) => text))].join("; ");
  return msg`${{ name: shorten(texts, TEXT_MAX) }} (${partsText(result, [...new Set(all.map(({ part }) => part))])})`;
}

function effectsText(all: readonly Incident[]): string {
  const sum = (figureOf: (incident: Incident) => number | undefined): number =>
    all.reduce((total, incident) => total + (figureOf(incident) ?? 0), 0);
  const effects = [
    [sum(({ touched }) => touched.requests), "requests with a failed call"],
    [sum(({ blast }) => blast?.inside.later), "requests asked to come back later"],
    [sum(({ touched }) => touched.membersUnseen), "members who never saw a packet"],
    [sum(({ touched }) => touched.attemptsWithoutAccess), "attempts without an access server"],
    [sum(({ touched }) => touched.messagesLost), "messages lost on its links"],
    [Math.max(0, ...all.map(({ touched }) => touched.creditsLate ?? 0)), "late credits"],
  ] as const;
  const some = effects.filter(([count]) => count > 0).map(([count, what]) => `${countText(count)} ${what}`);
  return some.length === 0 ? "none" : listText(some, some.length);
}
