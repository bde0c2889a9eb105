/** The demand that a run has measured, for the rows of the sizing sheet. */
import { groups, max, sum } from "d3-array";
import { rowNameOf, type Sheet } from "../../result/capacity/sheet.ts";
import { placeIn } from "../../result/component-id.ts";
import { type Headroom, hasNoHeadroom, headroomByPart } from "../../result/parts/headroom.ts";
import { FULL } from "../../result/parts/utilisation.ts";
import { faultFreeWindowFilter } from "../../result/parts/whole.ts";
import type { Result } from "../../result/result.ts";
import { roundFigure } from "../../result/text/round-figure.ts";
import { instancesOf } from "../../scenario/databases/instances.ts";
import { regionOfServers } from "../../scenario/places/new-servers.ts";
import { type Demand, demandsOf } from "../../scenario/reasoning/sheet/demands.ts";
import { capacityOf } from "../../scenario/reasoning/sheet/resource.ts";
import { mostServersOf } from "../../scenario/reasoning/sheet/servers.ts";
import { trafficIn } from "../../scenario/reasoning/sheet/traffic.ts";
import type { Scenario } from "../../scenario/scenario.ts";

/**
 * The run has the traffic of the sheet, but may have other sizes, such as more sets. So each row gets the factor by which the run differs
 * from the arithmetic on its own scenario.
 */
export function withMeasured(sheet: Sheet, scenario: Scenario, result: Result): Sheet {
  const isCalm = faultFreeWindowFilter(result);
  if (isCalm === undefined) return sheet;
  const run = { scenario, result, isCalm, rooms: headroomByPart(result, isCalm) };
  const byRow = new Map(groups(demandsOf(scenario, trafficIn(scenario, result.clock)).values(), rowNameOf));
  const rows = sheet.rows.map((row) => {
    const demand = byRow.get(rowNameOf(row))?.find(({ place }) => place === row.place);
    const used = demand && usedIn(run, demand);
    return used && demand.peak > 0
      ? { ...row, measured: roundFigure((row.needs * used) / demand.peak, "figure") }
      : row;
  });
  return { ...sheet, rows };
}

interface Run {
  readonly scenario: Scenario;
  readonly result: Result;
  readonly rooms: readonly Headroom[];
  isCalm(window: number): boolean;
}

/** The highest amount in use in any window; undefined if a saturated resource hides its demand, or its servers are not known. */
function usedIn(run: Run, demand: Demand): number | undefined {
  const rooms = run.rooms.filter((room) => isOf(run.scenario, demand, room));
  const amounts = rooms.flatMap((room) =>
    room.load.busy.flatMap((share, window) => {
      const servers = serversIn(run, demand, room, window);
      if (share === null || servers === undefined || !run.isCalm(window)) return [];
      // The utilisation of a queue is that of all consumers, whether they have partitions or not.
      return { share, amount: share * (demand.queue ? demand.queue.consumers : capacityOf(demand, servers)) };
    }),
  );
  const isSaturated = rooms.some(hasNoHeadroom) || amounts.some(({ share }) => share >= FULL);
  return isSaturated ? undefined : max(amounts, ({ amount }) => amount);
}

function isOf(scenario: Scenario, demand: Demand, { load }: Headroom): boolean {
  const { kind, name, part, instance } = demand;
  if (load.kind !== kind) return false;
  const database = scenario.databases?.[name];
  if (instance && database) {
    const primary = instancesOf(scenario, database)[0]?.name;
    return load.name === name && ((placeIn(load.part) ?? primary) === primary) === (instance === "primary");
  }
  if (kind.family === "lines" || kind.family === "carriers") return load.part === part;
  const isInRegion =
    demand.region === undefined || regionOfServers(scenario, load) === regionOfServers(scenario, demand);
  return isInRegion && (kind.family === "sets" || kind.family === "clusters" || load.name === name);
}

/** The servers that ran during a window; undefined if their number changed in it, or if an action or another autoscaler than the service's only one sets it. */
function serversIn(
  { scenario, result }: Run,
  demand: Demand,
  { load }: Headroom,
  window: number,
): number | undefined {
  if (demand.queue?.scaling !== undefined) return undefined;
  const service = demand.service === demand.name ? scenario.services?.[demand.name] : undefined;
  if (service?.scaling === undefined)
    return mostServersOf(scenario, demand) === demand.servers ? demand.servers : undefined;
  if (scenario.actions.length > 0) return undefined;
  const { fromMs, partWindowMs } = result.series;
  const [beginMs, endMs] = [fromMs + window * partWindowMs, fromMs + (window + 1) * partWindowMs];
  const { takes, spread = 0 } = service.start;
  const changes = result.timeline
    .filter(({ kind, part }) => kind === "scale" && part === demand.name)
    .map(({ atMs, servers = 0 }) =>
      servers > 0
        ? { servers, fromMs: atMs + takes, toMs: atMs + takes + spread }
        : { servers, fromMs: atMs, toMs: atMs },
    );
  // The changes are those of all regions and sets.
  const isOnlyPart = load.part === demand.name;
  if (changes.some((change) => change.fromMs < endMs && (change.toMs > beginMs || !isOnlyPart)))
    return undefined;
  return demand.servers + sum(changes, ({ servers, toMs }) => (toMs <= beginMs ? servers : 0));
}
