import { max, sum } from "d3-array";
import { openStream } from "../../kernel/random.ts";
import type { Simulation } from "../../kernel/simulation.ts";
import { usualLateMs } from "../../scenario/parts/routes.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { KnownKeys } from "../base/known-keys.ts";
import type { RegionIndex } from "../base/numbers.ts";
import { IncomingLine, Line, type LineParams } from "../lines/line.ts";
import { HELLO, type LinePost } from "../lines/line-post.ts";
import { PathProbes } from "../lines/path-probes.ts";
import type { WayTo } from "../lines/region-lines.ts";
import { Route } from "../lines/route.ts";
import type { TimelineLog } from "../measure/timeline.ts";
import { impairmentsAt } from "../network/impairments.ts";
import { boundsOf, during, Steps } from "../network/step-function.ts";
import type { WorldParams } from "../parameters/world-params.ts";

/** What the network of a world is built from. */
export type NetworkParams = Pick<WorldParams, "scenario" | "seed" | "k" | "endMs" | "lineFaults">;

/** The ends of a region's routes to other regions, by region. */
export function makeRouteEnds(
  params: NetworkParams,
  region: RegionIndex,
  sim: Simulation,
  timeline: TimelineLog,
): (WayTo | undefined)[] {
  const { scenario } = params;
  const here = (scenario.regions[region] as { id: string }).id;
  // There may be thousands of routes and lines, of which few end in this region.
  const routes = scenario.routes.filter(({ between }) => between.includes(here));
  const own = scenario.lines.filter(({ between }) => between.includes(here));
  return scenario.regions.map(({ id: there }) => {
    const route = routes.find(({ between }) => between.includes(there));
    if (there === here || route === undefined) return undefined;
    const lines = route.lines.map((id) => makeLine(params, lineOf(own, id), here));
    const back = route.lines.map((id) => new IncomingLine(lineOf(own, id)));
    return {
      lines,
      back,
      names: route.lines,
      via: route.via.map((id) => scenario.regions.findIndex((region) => region.id === id)),
      route: new Route(
        sim,
        {
          ...route,
          name: route.id,
          lines: route.lines.map((name, i) => ({
            name,
            out: lines[i],
            back: back[i],
          })),
          via: route.via.map((id) => `via ${id}`),
          untilMs: params.endMs,
        },
        openStream(params.seed, `hello/${route.id}/${here}`),
        timeline.seenFrom(here),
      ),
    };
  });
}

function makeLine(params: NetworkParams, line: LineSpec, from: string): Line {
  const faults = params.lineFaults.filter((fault) => fault.line === line.id && fault.from === from);
  const impaired = faults.flatMap(({ impairment, ...period }) =>
    impairment ? { ...period, impairment } : [],
  );
  return new Line({
    ...(line satisfies KnownKeys<LineSpec, LineParams, "id" | "between">),
    name: `${line.id} from ${from}`,
    scaleK: params.k,
    capacity: new Steps(boundsOf(impaired), (atMs) => impairmentsAt(impaired, atMs).capacityShare),
    plannedCuts: during(faults.filter(({ impairment }) => impairment === undefined)),
  });
}

type LineSpec = Scenario["lines"][number];

function lineOf(lines: readonly LineSpec[], id: string): LineSpec {
  const line = lines.find((line) => line.id === id);
  if (line === undefined) throw new RangeError(`there is no line ${id}`);
  return line;
}

/**
 * Tests the paths of a region's routes with real messages: hellos on paths through a third region, and quality probes
 * if the scenario uses them.
 */
export function probePaths(
  params: NetworkParams,
  region: RegionIndex,
  sim: Simulation,
  ways: readonly (WayTo | undefined)[],
  post: LinePost,
): void {
  const probes = ways.map((way, to) => {
    if (way === undefined) return undefined;
    way.route.sendHellosBy((path) => post.probe(sim.now, to, path, HELLO, 0));
    return makeProbes(params, region, sim, way, (path, probe, bytes) =>
      post.probe(sim.now, to, path, probe, bytes),
    );
  });
  post.echoesTo((from, path, probe) => {
    if (probe === HELLO) ways[from]?.route.receiveEcho(path);
    else probes[from]?.receiveEcho(path, probe);
  });
}

function makeProbes(
  params: NetworkParams,
  region: RegionIndex,
  sim: Simulation,
  { route }: WayTo,
  send: (path: number, probe: number, bytes: number) => void,
): PathProbes | undefined {
  const { scenario, seed, endMs, k } = params;
  const spec = scenario.routes.find(({ id }) => id === route.name);
  if (spec?.quality.kind !== "probes") return undefined;
  const { quality } = spec;
  const here = (scenario.regions[region] as { id: string }).id;
  return new PathProbes(
    sim,
    {
      ...quality,
      name: route.name,
      late: pathDelaysMs(spec, scenario).map((delayMs) => quality.late ?? usualLateMs(2 * delayMs)),
      untilMs: endMs,
      // A simulated probe stands for one real probe, so its size is divided by k.
      send: (path, probe) => send(path, probe, quality.size / k),
      judge: (path, brown, why) => route.setBrown(path, brown, why),
    },
    openStream(seed, `probes/${route.name}/${here}`),
  );
}

/** The one-way delay of each path of a route [ms]. Each hop of a detour may use any line of its own route, so the slowest counts. */
function pathDelaysMs(route: Scenario["routes"][number], { lines, routes }: Scenario): number[] {
  const delayOf = (id: string) => lineOf(lines, id).delay;
  const hopMs = (from: string, to: string) => {
    const hop = routes.find(({ between }) => between.includes(from) && between.includes(to));
    return max(hop?.lines ?? [], delayOf) ?? 0;
  };
  return [
    ...route.lines.map(delayOf),
    ...route.via.map((via) => sum(route.between, (end) => hopMs(end, via))),
  ];
}

/** Makes the route that has `line` prefer the line that operators have chosen; without one, its usual order. */
export function preferLine(
  ways: readonly (WayTo | undefined)[],
  line: string,
  chosen: string | undefined,
): void {
  const way = ways.find((way) => way?.names.includes(line));
  way?.route.prefer(chosen === undefined ? undefined : way.names.indexOf(chosen));
}
