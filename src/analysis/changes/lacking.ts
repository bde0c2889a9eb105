import { sum } from "d3-array";
import { hasTrait } from "../../result/fault-traits.ts";
import type { Overrides } from "../../result/override-path.ts";
import {
  type Headroom,
  hasLittleHeadroom,
  hasNoHeadroom,
  headroomByPart,
  UTILISATION_CROWDED,
} from "../../result/parts/headroom.ts";
import type { Result } from "../../result/result.ts";
import { serviceKey } from "../../result/service-key.ts";
import { activeFaults } from "../../scenario/names.ts";
import { LINK_BUFFER } from "../../scenario/parts/carriers.ts";
import {
  type ConnectionDemand,
  connectionDemands,
  exceedsLimit,
  fittingPools,
} from "../../scenario/reasoning/flow/connections.ts";
import {
  busyCores,
  busyPlaces,
  estimateLoad,
  estimateLowestLoad,
  type PartLoad,
  utilisationOf,
} from "../../scenario/reasoning/flow/flow.ts";
import { parametersOf } from "../../scenario/reasoning/parameters/assumptions.ts";
import {
  enlarges,
  resized,
  type SizeParameter,
  sizeParametersOf,
} from "../../scenario/reasoning/parameters/levers.ts";
import type { Scenario } from "../../scenario/scenario.ts";

/**
 * For each saturated part: the settings that enlarge it, the usual one first.
 *
 * @param full the parts to consider; default: all saturated ones
 */
export function undersizedParameters(
  scenario: Scenario,
  result: Result,
  saturated: readonly Headroom[] = partsWithLittleHeadroom(result),
): SizeParameter[][] {
  const levers = sizeParametersOf(scenario, headroomByPart(result)).filter(
    (lever) => !onlyBuffers(scenario, lever),
  );
  const { access, services } = estimateLoad(scenario);
  const ways = new Map<string, SizeParameter[]>();
  for (const { load } of saturated) {
    const all = levers.filter((lever) => enlarges(lever, load));
    ways.set(all.map(({ key }) => key).join(), all);
  }
  const found = levers.flatMap((lever) => [...ways.values()].filter(([usual]) => usual === lever));
  return found.map(threadsFirst);

  function threadsFirst(all: SizeParameter[]): SizeParameter[] {
    // Adding servers helps a part that is busy. A part whose threads mostly wait needs more threads, or workers, first.
    const [{ key = "", name = "" } = {}] = all;
    const part = key === "access.servers" ? access : services.get(name);
    const isIdle = part !== undefined && busyCores(part) < CPU_SHARE_MIN * busyPlaces(part);
    return key.endsWith(".servers") && isIdle ? [...all.slice(1), ...all.slice(0, 1)] : all;
  }
}

/**
 * Whether one of these sizes of a service only lets more requests wait, because its cores cannot do the work. That looks like a fix until the run
 * ends.
 */
export function onlyBuffers(
  scenario: Scenario,
  { key, name = "" }: Pick<SizeParameter, "key" | "name">,
  sizes = ["threads"],
): boolean {
  const isAmong = sizes.some((size) => key === `${serviceKey(name, scenario.services?.[name])}.${size}`);
  const part = isAmong ? estimateLoad(scenario).services.get(name) : undefined;
  return part !== undefined && lacksCores(scenario, name, part);
}

/** Services with too few cores for their steady traffic. They had headroom only because a limit or a crash loop before them held work back. */
export function shieldedParts(scenario: Scenario, result: Result): Headroom[] {
  const { services } = estimateLowestLoad(scenario, result.clock);
  const hasRestarts = result.timeline.some(
    ({ kind, part }) => kind === "mask" && scenario.services?.[part]?.health.restart,
  );
  const isShielded = ({ load: { kind, name, full } }: Headroom) => {
    const part = kind.metric === "coresUtilisation" ? services.get(name) : undefined;
    const isBusyBetweenRestarts = hasRestarts && full.some((share) => (share ?? 0) >= UTILISATION_CROWDED);
    return part !== undefined && (isBusyBetweenRestarts || lacksCores(scenario, name, part));
  };
  return headroomByPart(result).filter((room) => !hasLittleHeadroom(room) && isShielded(room));
}

const lacksCores = ({ services }: Scenario, name: string, part: PartLoad): boolean =>
  services?.[name]?.scaling === undefined && busyCores(part) >= part.cores;

/** All saturated parts, or else parts with little headroom. */
function partsWithLittleHeadroom(result: Result): Headroom[] {
  const headrooms = headroomByPart(result);
  const full = headrooms.filter(hasNoHeadroom);
  return full.length > 0 ? full : headrooms.filter(hasLittleHeadroom);
}

/** A service whose cores are busy for a smaller share of its threads' time mostly waits for others. */
const CPU_SHARE_MIN = 0.5;

/** Overrides that give a setting this size; empty if the scenario does not use it. */
export function resizeOverrides(scenario: Scenario, lever: SizeParameter, to: number): Overrides {
  const before = new Map(parametersOf(scenario).map(({ path, value }) => [path, value]));
  // A carrier that gets a link of its own needs no override for the default buffer.
  const omitted = lever.links === undefined ? undefined : LINK_BUFFER;
  return parametersOf(resized(scenario, lever, to))
    .filter(({ path, value }) => (before.get(path) ?? omitted) !== value)
    .map(({ path, value }) => `${path}=${value.includes(": ") ? `{${value}}` : value}`);
}

/** Names of a family's saturated parts. */
export const partsWithoutHeadroom = (result: Result, family: string): ReadonlySet<string> =>
  new Set(
    headroomByPart(result)
      .filter(hasNoHeadroom)
      .flatMap(({ load }) => (load.kind.family === family ? [load.name] : [])),
  );

/** Share of its capacity that a part may use. */
const SAFE = 0.85;

/** Share of the peak load that all these services can answer, in steps of 5 %; undefined if that load is no overload. */
export function answerableShare(scenario: Scenario, names: Iterable<string>): number | undefined {
  const { services } = estimateLoad(scenario);
  const busiest = Math.max(
    ...[...names].map((name) => {
      const part = services.get(name);
      return part === undefined ? 0 : utilisationOf(part);
    }),
  );
  return busiest > 1 ? Math.floor((20 * SAFE) / busiest) / 20 : undefined;
}

/** Connections beyond `maxConnections` that only a larger size needs: larger pools, or more of them, would cause another outage. */
function excessDemands(scenario: Scenario, size: SizeParameter, to: number): ConnectionDemand[] {
  const [before = [], after = []] = [scenario, resized(scenario, size, to)].map((one) =>
    connectionDemands(one, estimateLoad(one)).filter(exceedsLimit),
  );
  // A scaling rule that starts with more servers gets nearer to a maximum that was too high all along.
  if (size.keepsMax) return after.filter(({ pools }) => pools.some(({ from }) => from === size.name));
  return after.filter(
    (demand) => !before.some((other) => other.to === demand.to && other.open >= demand.open),
  );
}

/** Services whose `maxConnections` a larger size would exceed. */
export const limitsExceededBy = (scenario: Scenario, size: SizeParameter, to: number): string[] =>
  excessDemands(scenario, size, to).map((demand) => demand.to);

/** Smaller pools of a service with which more servers of it stay within all connection limits. */
export function poolsToMatch(scenario: Scenario, size: SizeParameter, to: number): Overrides {
  if (size.key !== `services.${size.name}.servers`) return [];
  return excessDemands(scenario, size, to).flatMap((demand) => {
    const own = demand.pools.filter(({ from }) => from === size.name);
    const ofOthers = demand.open - sum(own, ({ servers, openEach }) => servers * openEach);
    const pools =
      ofOthers < demand.limit
        ? fittingPools({ ...demand, pools: own, limit: demand.limit - ofOthers }, scenario)
        : [];
    // With a single connection, one slow call holds up all others of its server.
    return pools.some((set) => set.endsWith("=1")) ? [] : pools;
  });
}

/** The most servers of a service that a single fault takes away. */
export const lostServers = (scenario: Scenario, name: string): number =>
  Math.max(
    0,
    ...activeFaults(scenario).map((fault) =>
      hasTrait(fault, "stops servers") && fault.service === name ? (fault.servers ?? 0) : 0,
    ),
  );
