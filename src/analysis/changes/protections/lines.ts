import { min } from "d3-array";
import { hasTrait } from "../../../result/fault-traits.ts";
import { durationText } from "../../../result/number-text.ts";
import { hasLittleHeadroom, headroomByPart } from "../../../result/parts/headroom.ts";
import { timeOfDay } from "../../../result/text/clock-text.ts";
import { activeFaults } from "../../../scenario/names.ts";
import type { Action, Scenario } from "../../../scenario/scenario.ts";
import { flowText } from "../../../scenario/text/flow-text.ts";
import { bandwidth, duration } from "../../../scenario/units/unit.ts";
import { onlyIf } from "../condition.ts";
import { actionOverrides } from "../switches.ts";
import { largerSize, listOverride, type Protection, type Symptoms } from "./protection.ts";

type Line = Scenario["lines"][number];

/** The main line of a route. */
interface FailedLine {
  readonly route: Scenario["routes"][number];
  readonly main: Line;
  /** The route's first line that never fails. */
  readonly backup: Line | undefined;
  readonly isCut: boolean;
  /** When the line begins to lose messages or to flap, which hellos may not notice. */
  readonly lossyFromMs: number | undefined;
}

export function failedLines({ scenario }: Symptoms): FailedLine[] {
  const faults = activeFaults(scenario);
  const isCut = ({ id }: Line) => faults.some((fault) => hasTrait(fault, "cuts line") && fault.line === id);
  const lossy = faults.flatMap((fault) =>
    hasTrait(fault, "degrades line") && (fault.kind !== "degradeLine" || (fault.loss ?? 0) > 0) ? fault : [],
  );
  const lossyFromMs = ({ id, loss }: Line) =>
    loss > 0 ? 0 : min(lossy, ({ line, at }) => (line === id ? at : undefined));
  const isHealthy = (line: Line) => !isCut(line) && lossyFromMs(line) === undefined;
  return scenario.routes.flatMap((route) => {
    const [main, ...others] = route.lines.flatMap((id) => scenario.lines.filter((line) => line.id === id));
    if (main === undefined || isHealthy(main)) return [];
    return {
      route,
      main,
      backup: others.find(isHealthy),
      isCut: isCut(main),
      lossyFromMs: lossyFromMs(main),
    };
  });
}

const probesOf = (route: string): string => `routes.${route}.quality.kind=probes`;

export function backupLine({ route, main, backup, isCut }: FailedLine, { scenario }: Symptoms): Protection[] {
  if (backup !== undefined) return [];
  let id = `${main.id}-backup`;
  for (let n = 2; scenario.lines.some((line) => line.id === id); n++) id = `${main.id}-backup-${n}`;
  const needsProbes = !isCut && route.quality.kind !== "probes";
  return [
    {
      what: `a backup line with the bandwidth and delay of ${main.id}${needsProbes ? ", with probes that detect loss" : ""}`,
      overrides: [
        listOverride({ ...scenario, lines: [...scenario.lines, { ...main, id, loss: 0 }] }, "lines"),
        `routes.${route.id}.lines=${flowText([...route.lines, id])}`,
        ...(needsProbes ? [probesOf(route.id)] : []),
      ],
      condition: onlyIf("hasSecondCable", main.id),
    },
  ];
}

/** Factors on a busy backup's bandwidth. The last try has the bandwidth of the main line. */
const WIDER = [2, 4, 10, 30, 100];

export function widerBackup({ main, backup }: FailedLine, { scenario, result }: Symptoms): Protection[] {
  if (backup === undefined || result === undefined) return [];
  const busy = headroomByPart(result).filter(hasLittleHeadroom);
  if (!busy.some(({ load }) => load.kind.family === "lines" && load.name === backup.id)) return [];
  const steps = WIDER.map((factor) => factor * backup.bandwidth).filter((to) => to < main.bandwidth);
  return [...steps, main.bandwidth]
    .filter((to) => to > backup.bandwidth)
    .flatMap((to) => largerSize(scenario, `lines.${backup.id}.bandwidth`, to, bandwidth.print(to)));
}

/** Hellos keep a route on a line that is lossy or flaps, so probes or operators have to move its traffic. */
export function moveToBackup(
  { route, main, backup, lossyFromMs: at }: FailedLine,
  { scenario }: Symptoms,
): Protection[] {
  if (backup === undefined || at === undefined) return [];
  const move = { set: "routes.lines", to: backup.id, at } as Action;
  const byProbes = {
    what: `probes that move traffic from ${main.id} to ${backup.id} when ${main.id} loses messages`,
    overrides: [probesOf(route.id)],
  };
  const byOperators = {
    what: `moving traffic from ${main.id} to ${backup.id} at ${timeOfDay(scenario.run.from, at)}`,
    overrides: actionOverrides([...scenario.actions, move], scenario),
    ...(at > 0 && { condition: onlyIf("isMovedAtOnce", main.id) }),
  };
  return route.quality.kind === "probes" ? [byOperators] : [byProbes, byOperators];
}

/** Usual intervals of a tuned routing protocol, and of BFD [ms]. */
const HELLOS_MS = [1000, 100];

export function fasterHellos({ route, backup, isCut }: FailedLine): Protection[] {
  const { id, hello, via } = route;
  if (!isCut || (backup === undefined && via.length === 0)) return [];
  return HELLOS_MS.filter((ms) => ms < hello.every).map((ms) => ({
    what: `a hello (keep-alive message) on the route ${id} every ${durationText(ms)} instead of ${durationText(hello.every)}`,
    overrides: [`routes.${id}.hello.every=${duration.print(ms)}`],
  }));
}
