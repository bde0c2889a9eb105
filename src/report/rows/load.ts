import { greatest, groups, sort } from "d3-array";
import { commandOn } from "../../findings/first-screen/next-question.ts";
import { databaseWords, partLabel, regionName, rowLabel } from "../../findings/first-screen/words.ts";
import { systemHeadroom } from "../../findings/headroom-left.ts";
import { headroomText } from "../../findings/headroom-text.ts";
import { mapId, ownerOf } from "../../result/component-id.ts";
import { REPORTED_SHARE_MIN } from "../../result/derived/loss-windows.ts";
import { percentText } from "../../result/number-text.ts";
import { allowedLagMs, FULL, type PartLoad, partLoads } from "../../result/parts/part-loads.ts";
import { highestByWindow, metricsOfRow, setOfRow } from "../../result/parts/utilisation.ts";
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
  const left = systemHeadroom(result);
  const { short, why } = headroomText(result, left);
  return html`<p>Headroom: <b>${sentence(short)}</b>; ${sentence(why)}.${left.state === "estimated" && html` This estimate uses the mean load in each component's busiest period. <code>${commandOn(result, "capacity")}</code> finds the limit.`}</p>`;
}

function familiesOf(result: Result, axis: Span): [family: string, rows: Row[]][] {
  const order = Object.keys(FAMILIES);
  const outagesOf = outagesIn(result);
  return sort(
    groups(
      partLoads(result).filter((one) => !isUnlimited(result, one)),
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
          : family === "queues"
            ? partLabel(result, name)
            : rowLabel(result, loads[0] as PartLoad),
      outages: outagesOf(loads[0] as PartLoad)
        .filter((span) => overlaps(span, axis))
        .slice(0, OUTAGES_MAX),
    })),
  ]);
}

const WORK_METRICS = ["callsRps", "commitsRps", "readsRps", "loadPerServerRps", "doneRps"];

/** Only a resource without a limit does work, and is never busy. */
const isUnlimited = (result: Result, one: PartLoad): boolean =>
  !one.busy.some(Boolean) && WORK_METRICS.some((metric) => metricsOfRow(result, one)[metric]?.some(Boolean));

function familyOf(result: Result, { kind: { family }, name }: PartLoad): string {
  const isDatabase =
    family === "sets"
      ? !hasPackets(result)
      : family === "services" &&
        (result.databases?.[name] !== undefined ||
          scenarioValue(result, "services", name, "is") === "database");
  return isDatabase ? "databases" : family;
}

/** The access clusters of a region share a row, because there is one for each campus and carrier. So do the sets of a queue. */
function rowName(result: Result, one: PartLoad): string {
  const { family } = one.kind;
  if (family === "clusters") return regionName(result, regionOfCluster(result, one.part));
  if (family === "queues") return one.name;
  const label = family === "services" ? rowLabel(result, one) : databaseWords(result, one.part);
  return label.replace(":", " ").replace(/ ?> ?/, " → ");
}

const regionOfCluster = (result: Result, cluster: string): string =>
  placeOf(result, "idc", ownerOf(cluster)) || cluster;

/** A part is as busy as its busiest resource. */
function rowOf(result: Result, loads: readonly PartLoad[], axis: Span, isDetailed: boolean) {
  const curveOf = (name: string, some: readonly PartLoad[]): Curve => ({
    ...inPartWindows(result, highestByWindow(some)),
    name,
    unit: "share",
  });
  const busy = { ...curveOf("busy", loads), look: UTILISATION_STYLE };
  const resources = groups(loads, resourceOf);
  const peak = peakOf([busy], axis);
  const window = peak === undefined ? -1 : Math.round((peak.fromMs - busy.fromMs) / busy.windowMs);
  const { kind, part } = greatest(loads, (one) => one.busy[window] ?? 0) as PartLoad;
  // Threads that wait for saturated cores are as busy as the cores.
  const scarcest = greatest(loads, ({ full }) => full[window] ?? 0) as PartLoad;
  const set = kind.family === "queues" ? busiestSetsText(result, scarcest, loads) : undefined;
  const share = withText(sumAt(result, "series", "parts", kind.family, part, kind.metric, window), (value) =>
    twoDigitPercentText(Math.min(1, value)),
  );
  return {
    curves: [
      busy,
      ...(isDetailed && resources.length > 1 ? resources.map(([name, some]) => curveOf(name, some)) : []),
      ...(isDetailed ? detailsOf(result, scarcest) : []),
      ...problemCurves(result, loads),
    ],
    peak,
    figures: peak
      ? [[share], [resourceOf(scarcest), ...(set ? [{ name: `, ${set}` }] : [])]]
      : [["idle"], []],
  };
}

/** "set-02", or "6 sets" if several were saturated, because none of these is busier than another. */
function busiestSetsText(result: Result, busiest: PartLoad, loads: readonly PartLoad[]): string | undefined {
  const { length } = loads.filter(
    ({ kind, busy }) => kind === busiest.kind && busy.some((share) => (share ?? 0) >= FULL),
  );
  return length > 1 ? `${length} sets` : setOfRow(result, busiest);
}

const resourceOf = ({ kind }: PartLoad): string => kind.what ?? "bandwidth";

const detailsOf = (result: Result, { kind, part, name }: PartLoad): Curve[] =>
  DETAILS.flatMap(({ metric, ...curve }) => {
    const values = result.series.parts[kind.family]?.[kind.family === "queues" ? name : part]?.[metric];
    return values ? { ...inPartWindows(result, values), ...curve } : [];
  });

/** Late messages, and work that the part rejected or dropped. */
function problemCurves(result: Result, loads: readonly PartLoad[]): Curve[] {
  const { name, overflows } = loads[0] as PartLoad;
  const { oldestAgeMs } = result.series.parts.queues?.[name] ?? {};
  const lagMs = loads.some(({ late }) => late) ? allowedLagMs(result, name).value : undefined;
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
      ...inPartWindows(result, overflows),
      name: "messages dropped by a full buffer",
      unit: "count",
      look: cellsFrom(1, LOST),
    },
  ];
  return all.filter(({ values }) => values.some(Boolean)).map((curve) => ({ ...curve, isProblem: true }));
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
  { id, region, shards }: Condition,
): boolean {
  if (family !== "services") return id === name || id === mapId(family, name);
  return shards?.includes(part) ?? (id === calledId(result, name) && region === undefined);
}
