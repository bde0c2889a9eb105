import { min } from "d3-array";
import { Federation } from "../../kernel/federation.ts";
import { openStream } from "../../kernel/random.ts";
import { FaultSchedule } from "../base/fault-schedule.ts";
import { followActions } from "../faults/actions-in-force.ts";
import { LinePost } from "../lines/line-post.ts";
import type { WayTo } from "../lines/region-lines.ts";
import { ChainCounts } from "../measure/chain-counts.ts";
import { TimelineLog } from "../measure/timeline.ts";
import { breakLines } from "./line-faults.ts";
import type { NetworkParams } from "./route-ends.ts";
import { makeRouteEnds, preferLine, probePaths } from "./route-ends.ts";

/**
 * Runs the routes of all regions without traffic, to learn when each will switch. They have the hellos, probes, random streams and operators
 * of the real run. Not foreseen: a switch because traffic fills a line.
 *
 * @returns by region: its ends of the routes, as they are after the run
 */
export function rehearseRoutes(params: NetworkParams): (WayTo | undefined)[][] {
  const { scenario, seed, endMs, lineFaults } = params;
  const { regions, network, lines } = scenario;
  const federation = new Federation({
    districts: regions.length,
    lookaheadMs: min(lines, ({ delay }) => delay) ?? network.campusDelay,
    seed,
  });
  const edgeHandler: number[] = [];
  const directory = {
    edgeDistrict: [...regions.keys()],
    edgeHandler,
    setRegion: [],
    setDistrict: [],
    setHandler: [],
    callsGoStraight: false,
  };
  const ends = regions.map(({ id: name }, region) => {
    const sim = federation.district(region);
    const ways = makeRouteEnds(params, region, sim, new TimelineLog());
    const post = new LinePost({
      federation,
      region,
      district: region,
      directory,
      ways,
      campusDelayMs: network.campusDelay,
      serviceBytes: 0,
      blasts: [],
      chain: new ChainCounts(0),
      stream: openStream(seed, `lines/${name}`),
      probeStream: openStream(seed, `lost probes/${name}`),
      showsAgain: false,
    });
    edgeHandler.push(federation.onMessage(region, (slot) => post.probeArrived(slot), "probe"));
    probePaths(params, region, sim, ways, post);
    breakLines(lineFaults, { name, sim, ways });
    followActions(scenario, new FaultSchedule(sim), undefined, (now, last) => {
      if (last.set === "routes.lines") preferLine(ways, last.to, now?.to as string | undefined);
    });
    return ways;
  });
  if (maySwitch(params)) federation.run(endMs);
  return ends;
}

/** A route keeps its first line unless hellos are lost there, probes judge the line, or operators choose another one. */
const maySwitch = ({ scenario: { lines, routes, actions }, lineFaults }: NetworkParams): boolean =>
  lineFaults.length > 0 ||
  lines.some(({ loss }) => loss > 0) ||
  routes.some(({ quality }) => quality.kind !== "none") ||
  actions.some(({ set }) => set === "routes.lines");
