import { group, max, range } from "d3-array";
import type { Federation } from "../../../kernel/federation.ts";
import { hostOf } from "../../../scenario/places/service-places.ts";
import { orderOf, planOfRung, type RungPlan } from "../../../scenario/rungs.ts";
import type { RegionIndex, SetIndex } from "../../base/numbers.ts";
import type { Ladder } from "../../degradation/ladder.ts";
import { FIGURES } from "../../degradation/ladder-check.ts";
import type { WorldParams } from "../../parameters/world-params.ts";
import { type Districts, type LoadSource, sourcesOf } from "./load-sources.ts";

/** Fields of the mail with a reading: its place among the receiver's readings, and then its columns. */
const READING = { place: 0, firstColumn: 1 } as const;

interface PlacedLadder {
  readonly ladder: Ladder;
  readonly district: number;
  /** Undefined for the ladder of a region. */
  readonly set: SetIndex | undefined;
}

/** A load, then the figures of `FIGURES`. */
const COLUMNS = range(1 + FIGURES.length);

/** Lets the ladders of sets, cells and regions follow the parts that their rungs watch. The busiest piece of a part counts. */
export function startWatchedLoads(world: Districts, federation: Federation): void {
  const { params, edges, idcs } = world;
  const { scenario, paths } = params;
  const ladders: PlacedLadder[] = [
    ...edges.flatMap(({ serviceLadders }, district) =>
      Array.from(serviceLadders.ladders, ([set, ladder]) => ({ ladder, district, set })),
    ),
    ...idcs.flatMap(({ cells, district }) =>
      cells.map(({ parts }) => ({ ladder: parts.ladder, district, set: parts.index })),
    ),
  ];
  const readings = new Readings(params, federation);
  for (const [order, plans] of group(
    scenario.ladder.rungs.map((rung) => planOfRung(rung, scenario)),
    orderOf,
  )) {
    const [{ watched }] = plans;
    if (order === undefined || watched === undefined) continue;
    const sources = sourcesOf(watched, world);
    for (const { ladder, district, set } of ladders) {
      if (!ladder.rungs.some(({ watches }) => watches === order)) continue;
      const region = paths.regionOf[district];
      const sets = set === undefined ? setsBehind(region, plans, params) : [set];
      const seen = sources
        .filter((source) => source.set === undefined || sets.includes(source.set))
        .flatMap((source) => {
          const serves = source.serves(region);
          return serves.values.includes(1) ? { serves, reading: readings.subscribe(district, source) } : [];
        });
      readings.afterEachCheck(district, (nowMs) => {
        const serving = seen.filter(({ serves }) => serves.at(nowMs) === 1);
        const [load, ...figures] = COLUMNS.map(
          (column) => max(serving, ({ reading }) => reading[column]) ?? 0,
        );
        ladder.follow(order, nowMs, load, figures);
      });
    }
  }
}

/** The sets of the requests for which a region does the parts of some rungs. The rows of items are in all sets. */
function setsBehind(
  region: RegionIndex,
  plans: readonly RungPlan[],
  { scenario, plan }: WorldParams,
): number[] {
  const services = plans.flatMap(({ parts }) => scenario.services?.[parts[0]?.service ?? ""] ?? []);
  const homes = plan.ordersIn.filter(
    (_, from) => from === region || services.some((service) => hostOf(scenario, from, service) === region),
  );
  return plan.sets.flatMap((set) =>
    scenario.items !== undefined || homes.includes(set.region) ? set.index : [],
  );
}

/** What a district does at each check, and what it knows. */
interface Monitor {
  /** By source here: the districts that get its readings, each with a place in their `readings`. */
  readonly subscribers: Map<LoadSource, Map<number, number>>;
  readonly readings: number[][];
  readonly updates: ((nowMs: number) => void)[];
  readonly handler: number;
}

/** Takes the figures of sources to the districts that need them. While the path between two regions is cut, their figures count as 0. */
class Readings {
  private readonly params: WorldParams;
  private readonly federation: Federation;
  private readonly monitors: Monitor[] = [];

  constructor(params: WorldParams, federation: Federation) {
    this.params = params;
    this.federation = federation;
  }

  /** The latest figures that a district has of a source. They change in place. */
  subscribe(district: number, source: LoadSource): readonly number[] {
    const { subscribers } = this.monitorOf(source.district);
    const { readings } = this.monitorOf(district);
    const places = subscribers.get(source) ?? new Map<number, number>();
    const place = places.get(district) ?? readings.push(COLUMNS.map(() => 0)) - 1;
    subscribers.set(source, places.set(district, place));
    return readings[place];
  }

  afterEachCheck(district: number, update: (nowMs: number) => void): void {
    this.monitorOf(district).updates.push(update);
  }

  private monitorOf(district: number): Monitor {
    this.monitors[district] ??= this.start(district);
    return this.monitors[district];
  }

  private start(district: number): Monitor {
    const { federation, params } = this;
    const sim = federation.district(district);
    const inbox = federation.inbox(district);
    const { every: everyMs } = params.scenario.ladder;
    const tick = sim.register(() => {
      this.check(district, sim.now);
      if (sim.now + everyMs <= params.endMs) sim.after(everyMs, tick);
    }, "watch loads");
    sim.at(params.startMs + everyMs, tick);
    const readings: number[][] = [];
    const hear = (slot: number) => {
      for (const column of COLUMNS)
        readings[inbox.get(slot, READING.place)][column] = inbox.get(slot, READING.firstColumn + column);
    };
    return {
      subscribers: new Map(),
      readings,
      updates: [],
      handler: federation.onMessage(district, hear, "watched load"),
    };
  }

  private check(district: number, nowMs: number): void {
    const { scenario, paths, regionsApartMs } = this.params;
    const { subscribers, readings, updates } = this.monitors[district];
    for (const [{ meters, region }, places] of subscribers) {
      const measured = meters.map((meter) => meter(scenario.ladder.every));
      for (const [to, place] of places) {
        const path = paths.between(region, paths.regionOf[to]);
        const figures = path.works(nowMs) ? measured : COLUMNS.map(() => 0);
        const soonestMs =
          paths.regionOf[to] === paths.regionOf[district] ? paths.campusDelayMs : regionsApartMs;
        const atMs = nowMs + Math.max(soonestMs, path.at(nowMs));
        if (to === district) Object.assign(readings[place], figures);
        else this.federation.send(district, to, atMs, this.monitors[to].handler, 0, place, ...figures);
      }
    }
    for (const update of updates) update(nowMs);
  }
}
