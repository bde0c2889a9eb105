import { greatest, groups, sort } from "d3-array";
import { commandOn } from "../../findings/first-screen/next-question.ts";
import { databaseWords, partLabel, regionName } from "../../findings/first-screen/words.ts";
import { smallestHeadroom } from "../../findings/headroom-left.ts";
import { mapId, ownerOf } from "../../result/component-id.ts";
import { REPORTED_SHARE_MIN } from "../../result/derived/loss-windows.ts";
import { percentText } from "../../result/number-text.ts";
import { allowedLagMs, FULL, type PartLoad, partLoads } from "../../result/parts/part-loads.ts";
import { scenarioValue } from "../../result/resolved.ts";
import type { Result } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import { hasPackets } from "../../result/steps.ts";
import { capitalised, plainText, sumAt, withText } from "../../result/text/message.ts";
import type { Condition } from "../map/condition.ts";
import { calledId, faultConditions } from "../map/faults.ts";
import { placeOf } from "../map/places.ts";
import { html, type Markup } from "../markup.ts";
import { sentence } from "../sentence.ts";
import { intervals } from "../spans.ts";
import { overlaps } from "../strips/columns.ts";
import type { View } from "../view.ts";
import { duration } from "../words.ts";
import { highestOfAll, inPartWindows, peakOf } from "./curves.ts";
import {
  type Curve,
  type Key,
  type Look,
  type Outage,
  type Panel,
  type Row,
  twoDigitPercentText,
} from "./row.ts";

/** The shades are closer together where waiting begins. */
const STEPS = [0, 0.2, 0.4, 0.6, 0.7, 0.8];
const SATURATED = "var(--l7)";
const LATE = "var(--late)";
const LOST = "var(--lost)";
const UTILISATION_STYLE: Look = {
  mark: "cells",
  shades: [...STEPS.map((from, i) => [from, `var(--l${i})`] as const), [FULL, SATURATED]],
};
const cellsFrom = (from: number, colour: string): Look => ({ mark: "cells", shades: [[from, colour]] });

const KEYS: readonly Key[] = [
  ...STEPS.map((from, i) => ({
    text: i === STEPS.length - 1 ? percentText(from) : String(Math.round(100 * from)),
    colour: `var(--l${i})`,
  })),
  { text: "saturated", colour: SATURATED },
  { text: "lagging", colour: LATE },
  { text: "refusing or dropping", colour: LOST },
];

/** Headings by family, in the order in which a request meets the parts. Other families follow under their own names. */
const FAMILIES: Readonly<Record<string, string>> = {
  carriers: "Carriers",
  clusters: "Access",
  lines: "Lines",
  services: "Services",
  calls: "Pools",
  databases: "Databases",
  sets: "Sets",
  items: "Items",
  queues: "Queues",
  partners: "External",
  bank: "Bank",
};

/** Maximum number of rows in a family. */
const ROWS_MAX = 64;
/** Maximum number of outages in a row. */
const OUTAGES_MAX = 24;
/** Up to this number of rows in a family, the pointer also shows each resource of a part, and the metrics below. */
const DETAILED_MAX = 16;
const DETAILS = [
  { metric: "callsRps", name: "calls", unit: "rate" },
  { metric: "depth", name: "messages waiting", unit: "count" },
] as const;

/** One heat map of all parts that have a limit. In a comparison, each part has a row for each run. */
export function load(view: View, axis: Span): Panel {
  const { result } = view;
  const before = new Map(view.before && familiesOf(view.before.result, axis));
  const families = familiesOf(result, axis).map(([family, all]) => {
    const kept = new Set(sort(all, ({ peak }) => -(peak?.value ?? 0)).slice(0, ROWS_MAX));
    const [busiest] = kept;
    const rows = all
      .filter((row) => kept.has(row))
      .flatMap((row) => {
        const own = { ...row, isStrong: row === busiest };
        if (view.before === undefined) return [own];
        const twin = before.get(family)?.filter(({ name }) => name === row.name) ?? [];
        return [...twin.map((one) => inRun(one, "A")), inRun(own, "B")];
      });
    const title = FAMILIES[family] ?? capitalised(family);
    // A resource that all rows share is named once.
    const isShared = new Set(rows.map(({ figures }) => plainText(figures[1] ?? []))).size === 1;
    return {
      rows: rows.map((row, i) =>
        i === 0 ? { ...row, family: title } : { ...row, figures: row.figures.slice(0, isShared ? 1 : 2) },
      ),
      note:
        all.length > ROWS_MAX && html`<p>${title}: the busiest ${ROWS_MAX} of ${all.length} are drawn.</p>`,
    };
  });
  const rows = families.flatMap((family) => family.rows);
  const heads = [`busiest ${duration(result.series.partWindowMs)}`, "resource"];
  const panel = { id: "load", title: "Load" };
  return rows.length === 0
    ? {
        ...panel,
        groups: [{ about: "No component of this run reported a utilisation.", keys: [], heads: [], rows }],
      }
    : {
        ...panel,
        groups: [{ about: "Utilisation of at least", keys: KEYS, heads, rows }],
        notes: html`${families.map(({ note }) => note)}${headroom(result)}`,
      };
}

const inRun = (row: Row, run: string): Row => ({
  ...row,
  name: `${row.name} · ${run}`,
  fullName: `${row.fullName} in ${run}`,
});

function headroom(result: Result): Markup {
  const { short, why, isEstimate } = smallestHeadroom(result);
  return html`<p>Headroom: <b>${sentence(short)}</b>; ${sentence(why)}.${isEstimate && html` This estimate uses the mean load in each component's busiest period. <code>${commandOn(result, "capacity")}</code> finds the limit.`}</p>`;
}

function familiesOf(result: Result, axis: Span): [family: string, rows: Row[]][] {
  const order = Object.keys(FAMILIES);
  const outagesOf = outagesIn(result);
  return sort(
    groups(
      partLoads(result),
      (one) => familyOf(result, one),
      (one) => rowName(result, one),
    ),
    ([family]) => (order.includes(family) ? order.indexOf(family) : order.length),
  ).map(([family, parts]) => [
    family,
    parts.map(([name, loads]) => ({
      ...rowOf(result, loads, axis, parts.length <= DETAILED_MAX),
      name,
      fullName:
        family === "clusters"
          ? `busiest access cluster in ${name}`
          : partLabel(result, loads[0]?.part ?? name),
      outages: outagesOf(loads[0] as PartLoad)
        .filter((span) => overlaps(span, axis))
        .slice(0, OUTAGES_MAX),
    })),
  ]);
}

function familyOf(result: Result, { kind: { family }, name }: PartLoad): string {
  const isDatabase =
    family === "sets"
      ? !hasPackets(result)
      : family === "services" &&
        (result.databases?.[name] !== undefined ||
          scenarioValue(result, "services", name, "is") === "database");
  return isDatabase ? "databases" : family;
}

/** The access clusters of a region share a row, because there is one for each campus and carrier. */
const rowName = (result: Result, { kind, part }: PartLoad): string =>
  kind.family === "clusters"
    ? regionName(result, regionOfCluster(result, part))
    : (kind.family === "services" ? partLabel : databaseWords)(result, part)
        .replace(":", " ")
        .replace(/ ?> ?/, " → ");

const regionOfCluster = (result: Result, cluster: string): string =>
  placeOf(result, "idc", ownerOf(cluster)) || cluster;

/** A part is as busy as its busiest resource. */
function rowOf(result: Result, loads: readonly PartLoad[], axis: Span, isDetailed: boolean) {
  const curveOf = (name: string, some: readonly PartLoad[]): Curve => ({
    ...inPartWindows(result, highestOfAll(some.map(({ full }) => full))),
    name,
    unit: "share",
  });
  const busy = { ...curveOf("busy", loads), look: UTILISATION_STYLE };
  const resources = groups(loads, resourceOf);
  const peak = peakOf([busy], axis);
  const window = peak === undefined ? -1 : Math.round((peak.fromMs - busy.fromMs) / busy.windowMs);
  const busiest = greatest(loads, ({ full }) => full[window] ?? 0) as PartLoad;
  const { kind, part, metric } = busiest;
  const share = withText(sumAt(result, "series", "parts", kind.family, part, metric, window), (value) =>
    twoDigitPercentText(Math.min(1, value)),
  );
  // Only a pool without a limit has calls, but no connections in use.
  const isUnlimited = kind.family === "calls" && result.series.parts.calls?.[part]?.callsRps?.some(Boolean);
  return {
    curves: [
      busy,
      ...(isDetailed && resources.length > 1 ? resources.map(([name, some]) => curveOf(name, some)) : []),
      ...(isDetailed ? detailsOf(result, busiest) : []),
      ...troubleOf(result, loads),
    ],
    peak,
    figures: peak ? [[share], [resourceOf(busiest)]] : [[isUnlimited ? "no limit" : "idle"], []],
  };
}

const resourceOf = ({ kind }: PartLoad): string => kind.what ?? "bandwidth";

const detailsOf = (result: Result, { kind, part }: PartLoad): Curve[] =>
  DETAILS.flatMap(({ metric, ...curve }) => {
    const values = result.series.parts[kind.family]?.[part]?.[metric];
    return values ? { ...inPartWindows(result, values), ...curve } : [];
  });

/** Late messages, and work that the part rejected or dropped. */
function troubleOf(result: Result, loads: readonly PartLoad[]): Curve[] {
  const { kind, part } = loads[0] as PartLoad;
  const { oldestAgeMs, lostFullCount } = result.series.parts[kind.family]?.[part] ?? {};
  const lagMs = loads.some(({ late }) => late) ? allowedLagMs(result, part).value : undefined;
  const lost = highestOfAll(loads.map((one) => one.lost));
  const all: Curve[] = [
    ...(lagMs === undefined
      ? []
      : [
          {
            ...inPartWindows(result, oldestAgeMs),
            name: "oldest message",
            unit: "ms" as const,
            look: cellsFrom(lagMs, LATE),
          },
        ]),
    {
      ...inPartWindows(result, lost),
      name: "refused or dropped",
      unit: "share",
      look: cellsFrom(REPORTED_SHARE_MIN, LOST),
    },
    {
      ...inPartWindows(result, lostFullCount),
      name: "messages dropped by a full buffer",
      unit: "count",
      look: cellsFrom(1, LOST),
    },
  ];
  return all.filter(({ values }) => values.some(Boolean)).map((curve) => ({ ...curve, isTrouble: true }));
}

/** Finds the faults of a part, as the map names them, and the masks that no fault explains. */
function outagesIn(result: Result): (load: PartLoad) => Outage[] {
  const { endedMs } = result.clock;
  const faults = faultConditions(result).filter(({ kind }) => kind !== "lag");
  const masks = intervals(result, "mask", endedMs, "unmask");
  return (one) => {
    const own = faults
      .filter((fault) => isHitBy(result, one, fault))
      .map(({ fromMs, toMs, number, text, memberText = text }) => ({
        number,
        fromMs,
        toMs: Math.min(toMs, endedMs),
        text: memberText,
      }));
    const masked = masks.filter(
      (mask) => mask.part === one.part && !own.some((fault) => overlaps(fault, mask)),
    );
    return [...own, ...masked.map(({ fromMs, toMs }) => ({ fromMs, toMs, text: "masked" }))];
  };
}

function isHitBy(
  result: Result,
  { kind: { family }, name, part }: PartLoad,
  { id, region, members }: Condition,
): boolean {
  if (id !== name && id !== (family === "services" ? calledId(result, name) : mapId(family, name)))
    return false;
  const section = part.slice(name.length + 1);
  return (
    family !== "services" || section === "" || (members?.includes(section) ?? (region ?? section) === section)
  );
}
