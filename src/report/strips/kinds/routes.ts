import { greatest, groups, sort } from "d3-array";
import type { FaultGroup } from "../../../findings/first-screen/fault-groups.ts";
import { partLabel, regionName } from "../../../findings/first-screen/words.ts";
import { utilisation } from "../../../findings/form/cells.ts";
import { reroutingOf } from "../../../findings/form/reactions.ts";
import { directionId, hasDirection, parseDirection } from "../../../result/component-id.ts";
import { hasTrait } from "../../../result/fault-traits.ts";
import { bandwidthText } from "../../../result/number-text.ts";
import { busiestOf, utilisationRows } from "../../../result/parts/utilisation.ts";
import { scenarioList, textMember } from "../../../result/resolved.ts";
import type { Incident, Result } from "../../../result/result.ts";
import type { Span } from "../../../result/span.ts";
import { constant, msg, type SourcedNumber } from "../../../result/text/message.ts";
import {
  clippedRates,
  highestOf,
  inTone,
  lengthMs,
  overlaps,
  spanOf,
  wholeRun,
  withScale,
} from "../columns.ts";
import type { EventStrip, Label, Lane, StripSource } from "../strip.ts";
import { faultsWith, gapsOf, isNotable, type Reaction, slowestOf, startsOf, timesFact } from "./reaction.ts";

type Route = NonNullable<Result["network"]>["routes"][number];

/** A line of a route, or a detour through another region. */
interface Path {
  /** As the switches of the route call it. */
  readonly name: string;
  /** The series of its first line. */
  readonly part: string;
}

const LANE_PX = 27;
/** A backup that is less busy needs no label for it. */
const BUSY_MIN = 0.01;
/** A shorter wait may be only the time to detect the repair and to switch. */
const HOLD_DOWN_MIN_MS = 5000;
/** The rate of a line in a shorter piece of a window would be chance. */
const MEASURED_MIN_MS = 2000;

const endsOf = ({ id }: Route) => parseDirection(id) ?? { name: id, from: "", to: "" };

/** A strip for each route on which a line in use failed, or that switched to a backup. It shows the direction that loads its backups most. */
export const routeStrips: StripSource = (result, faults) =>
  groups(result.network?.routes ?? [], (route) => endsOf(route).name).flatMap(([, directions]) => {
    const [route] = sort(
      directions,
      ({ switches }) => switches.length === 0,
      (one) => -peakOf(result, pathsOf(result, one).slice(1)).value,
      (one) => -peakOf(result, pathsOf(result, one)).value,
    );
    return (route && routeStrip(result, faults, route)) ?? [];
  });

function peakOf(result: Result, paths: readonly Path[]): SourcedNumber {
  const rows = utilisationRows(result, "lines").filter((row) => paths.some(({ part }) => part === row.part));
  return busiestOf(result, rows)?.utilisation ?? constant(0);
}

function routeStrip(result: Result, faults: readonly FaultGroup[], route: Route): EventStrip | undefined {
  const { from, to } = endsOf(route);
  const paths = pathsOf(result, route);
  const uses = [{ atMs: 0, to: paths[0]?.name }, ...route.switches].map(({ atMs, to: path }, i, all) => ({
    ...spanOf(result, { atMs, untilMs: all[i + 1]?.atMs }),
    path,
  }));
  const isSplit = ({ kind }: Incident) => hasTrait({ kind }, "partitions region");
  const hitsPath = (incident: Incident, path = "") => incident.hit.lines.includes(path);
  const reactions = faultsWith(result, faults, (incident) =>
    uses.some((use) => hitsPath(incident, use.path) && overlaps(use, spanOf(result, incident))),
  )
    .map((fault) => ({ fault, rerouting: reroutingOf(result, fault) }))
    .map(({ fault, rerouting }) => ({
      fault,
      isCutOff: rerouting?.to === null,
      after: rerouting?.to ? rerouting.after : undefined,
    }))
    .filter((reaction) => reaction.isCutOff || isNotable(result, reaction));
  const detours = uses
    .filter((use) => overlaps(use, wholeRun(result)))
    .filter(({ path }) => paths.slice(1).some(({ name }) => name === path));
  if (reactions.length + detours.length === 0) return undefined;

  const lanes = paths.map((path, i): Lane => {
    const isHit = (incident: Incident) => hitsPath(incident, path.name);
    const own = faultsWith(result, faults, (incident) => isHit(incident) && (i === 0 || !isSplit(incident)));
    const cuts = (result.incidents ?? []).filter(
      (one) => isHit(one) && (hasTrait(one, "cuts line") || isSplit(one)),
    );
    return {
      ...pathLane(
        result,
        path,
        i > 0,
        uses,
        cuts.map((cut) => spanOf(result, cut)),
      ),
      gaps: gapsOf(reactions.filter(({ fault }: Reaction) => own.includes(fault))),
      faults: own,
    };
  });
  const max = highestOf(lanes.flatMap(({ columns }) => columns));
  return {
    ...startsOf(
      reactions.map(({ fault }) => fault),
      detours,
    ),
    kind: "routes",
    title: "Backup routes",
    about: msg`Traffic from ${{ name: regionName(result, from) }} to ${{ name: regionName(result, to) }}, on each network line`,
    lanes: lanes.map((lane, i) =>
      i < lanes.length - 1
        ? { ...lane, max }
        : withScale({ ...lane, max }, ({ value }) => [{ name: bandwidthText(8 * value, 2) }]),
    ),
    figure:
      slowestOf(reactions, {
        until: ["until the backup route took over"],
        never: ["switched to a backup route"],
      }) ?? timesFact(detours.length, "switched to a backup route"),
    facts: [],
  };
}

function linesOf(result: Result, route: Route): string[] {
  const { lines } = scenarioList(result, "routes").find(({ id }) => id === endsOf(route).name) ?? {};
  return Array.isArray(lines) ? lines.map(String) : [];
}

/** The lines of a route, and the detours that it took. */
function pathsOf(result: Result, route: Route): Path[] {
  const { from, to } = endsOf(route);
  const recorded = Object.keys(result.series.parts.lines ?? {});
  const detours = scenarioList(result, "regions")
    .map((region) => textMember(region, "id"))
    .map((id) => ({
      name: `via ${id}`,
      part: recorded.find((part) => hasDirection(part, from, id)) ?? "",
    }));
  return [
    ...linesOf(result, route).map((name) => ({ name, part: directionId(name, from, to) })),
    ...detours.filter(({ name }) => route.switches.some((one) => one.to === name)),
  ];
}

function pathLane(
  result: Result,
  { name, part }: Path,
  isBackup: boolean,
  uses: readonly (Span & { path: string | undefined })[],
  cuts: readonly Span[],
): Lane {
  const used = uses.filter(({ path }) => path === name);
  const idle = [...cuts, ...uses.filter(({ path }) => path !== name)];
  const busy = peakOf(result, [{ name, part }]);
  const { bytesPerS = [] } = result.series.parts.lines?.[part] ?? {};
  const called = msg`${{ name: partLabel(result, name) }}`;
  return {
    heightPx: LANE_PX,
    // The line of a detour carries the traffic of its own route, too.
    columns: clippedRates(result, bytesPerS, idle, MEASURED_MIN_MS).flatMap((level) =>
      inTone([level], used.some((use) => overlaps(use, level)) ? "served" : "context"),
    ),
    outages: cuts,
    labels: [
      {
        ...((isBackup ? greatest(used, lengthMs) : used[0]) ?? wholeRun(result)),
        tone: "served",
        texts:
          isBackup && busy.value >= BUSY_MIN
            ? [msg`${called}, up to ${utilisation(busy)} busy`, called]
            : [called],
      },
      ...cuts.slice(0, 1).map((cut) => ({ ...cut, tone: "lost" as const, texts: [["cut"]] })),
      ...(isBackup ? [] : holdDownLabels(result, used, cuts)),
    ],
  };
}

/** Explains the first period in which a main line was repaired, but not yet in use again. */
function holdDownLabels({ clock }: Result, used: readonly Span[], cuts: readonly Span[]): Label[] {
  return cuts
    .map(({ toMs: fromMs }): Label => {
      const next = [...used, ...cuts].filter(({ toMs }) => toMs > fromMs);
      const toMs = Math.min(clock.toMs, ...next.map((span) => span.fromMs));
      return {
        fromMs,
        toMs,
        texts: [["repaired, not yet in use"], ["repaired"]],
      };
    })
    .filter((label) => lengthMs(label) >= HOLD_DOWN_MIN_MS)
    .slice(0, 1);
}
