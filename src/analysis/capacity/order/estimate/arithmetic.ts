/** Purchases by arithmetic: each size for its own demand on the sizing sheet. */
import { greatest, min } from "d3-array";
import { isScalingMinimum } from "../../../../result/capacity/order.ts";
import { mergeOverrides } from "../../../../result/override-path.ts";
import type { Span } from "../../../../result/span.ts";
import { queuesByName } from "../../../../scenario/parts/queues.ts";
import { lostPlaces } from "../../../../scenario/places/surviving.ts";
import type { Demand } from "../../../../scenario/reasoning/sheet/demands.ts";
import { capacityOf } from "../../../../scenario/reasoning/sheet/resource.ts";
import { mostServersOf } from "../../../../scenario/reasoning/sheet/servers.ts";
import { trafficIn } from "../../../../scenario/reasoning/sheet/traffic.ts";
import { windowOf } from "../../../search/base-run.ts";
import { type FailureCase, failureCases } from "../../failure-cases.ts";
import type { Case, CaseSimulator } from "../cases.ts";
import { enlargedAll } from "../enlarged.ts";
import type { AppliedDegradationRule } from "../full-answers.ts";
import { countIn, type Layout, Layouts } from "../layout.ts";
import { isPool, type Size } from "../size.ts";
import { sizesAt } from "../sizes.ts";
import { type Level, neededCount } from "./needed-count.ts";
import {
  failureSituation,
  faultSituations,
  mayDegrade,
  type Situation,
  usualSituation,
} from "./situations.ts";

/** What a purchase is for. */
export interface Aim {
  readonly cases: readonly Case[];
  /** Degradation rules that it is to do without. */
  readonly avoided?: readonly AppliedDegradationRule[];
}

/** The resource that needs the most of a size. */
export interface Need {
  readonly size: Size;
  readonly count: number;
  readonly demand: Demand;
  readonly situation: Situation;
  readonly column: Case;
}

export interface Estimate {
  readonly layout: Layout;
  /** Without what only brief faults need. */
  readonly lasting: Layout;
  /** For each size that these layouts enlarge. */
  readonly needs: ReadonlyMap<Size, Need>;
  readonly lastingNeeds: ReadonlyMap<Size, Need>;
}

const SAFE: Level = { utilisationMax: 0.92, isSafe: true };
/** After a failure, a backlog has to drain. */
const SAFE_AFTER_FAILURE: Level = { utilisationMax: 0.85, isSafe: true };
const SATURATED: Level = { utilisationMax: 1, isSafe: false };
/** A plan asks for no higher limit while it uses less than this share of the limit. */
const LIMIT_REACHED = 0.95;
/** Chance triggers a degradation rule below its threshold. */
const THRESHOLD_SHARE = 0.85;

export class Arithmetic {
  readonly layouts: Layouts;
  private readonly simulator: CaseSimulator;
  private readonly period: Span;
  private readonly known = new Map<string, readonly Situation[]>();

  constructor(simulator: CaseSimulator) {
    const scenario = simulator.read([]);
    this.simulator = simulator;
    this.period = windowOf(scenario, simulator.trials.setup.window);
    const usual = usualSituation(scenario, trafficIn(scenario, this.period), false);
    // Only a fault of a carrier tells it from the others.
    const hasCongestion = scenario.faults.some((fault) => "carrier" in fault);
    const congested = hasCongestion ? faultSituations(usual, this.period) : [];
    const demands = [
      ...usual.demands,
      ...congested.flatMap((one) => one.demands.filter(({ kind }) => kind.family === "carriers")),
    ];
    const loads = demands.map((demand) => ({ resource: demand, load: this.loadOf(usual, demand) }));
    this.layouts = new Layouts(sizesAt(scenario, loads), simulator.read);
  }

  /** The utilisation of a resource with its most servers. */
  loadOf({ scenario }: Situation, demand: Demand): number {
    return demand.peak / capacityOf(demand, mostServersOf(scenario, demand));
  }

  /** The situation of a case without any fault, and then those of its faults or failures. */
  situationsOf(layout: Layout, column: Case, avoidsRules = false): readonly Situation[] {
    const sizes = this.layouts.overridesOf(layout);
    const overrides = mergeOverrides(sizes, column.overrides);
    return this.known.getOrInsertComputed(JSON.stringify([overrides, column.kind, avoidsRules]), () => {
      const scenario = this.simulator.read(overrides);
      const isDegraded = !avoidsRules && mayDegrade(scenario);
      const usual = usualSituation(scenario, trafficIn(scenario, this.period), isDegraded);
      return column.kind === "failure"
        ? [usual, ...failureCases(scenario).map((failure) => failureSituation(usual, failure))]
        : [usual, ...faultSituations(usual, this.period)];
    });
  }

  /** @param raisesLimits whether limits that cannot be bought get the values that the aim needs */
  estimate(aim: Aim, floor: Layout, raisesLimits: boolean): Estimate {
    const all = this.sized(aim, floor, raisesLimits, () => true);
    const isForBrief = [...all.needs.values()].some(({ situation }) => situation.fault?.isBrief);
    const lasting = isForBrief ? this.sized(aim, floor, raisesLimits, ({ fault }) => !fault?.isBrief) : all;
    return { ...all, lasting: lasting.layout, lastingNeeds: lasting.needs };
  }

  private sized(
    aim: Aim,
    floor: Layout,
    raisesLimits: boolean,
    counts: (situation: Situation) => boolean,
  ): Pick<Estimate, "layout" | "needs"> {
    const { layouts } = this;
    const needs = new Map<Size, Need>();
    let layout = floor;
    for (const stage of this.stages()) {
      const before = layout;
      const highest = stage
        .filter(({ isLimit }) => raisesLimits || !isLimit)
        .flatMap((size) => mostOf(this.needsOf(size, before, aim, SAFE, counts)) ?? []);
      layout = enlargedAll(layouts, before, new Map(highest.map(({ size, count }) => [size, count])));
      for (const need of highest)
        if (countIn(layout, need.size) > countIn(before, need.size)) needs.set(need.size, need);
    }
    return { layout: layouts.withRoom(layout), needs };
  }

  /** The count at which a size is just saturated, beside the other sizes of a layout. The file's faults do not count. */
  saturatingCount(size: Size, layout: Layout, aim: Aim): number {
    return mostOf(this.needsOf(size, layout, aim, SATURATED))?.count ?? 0;
  }

  /** The failure of an aim that needs the most of a size. */
  hardestFailure(size: Size, layout: Layout, aim: Aim): FailureCase | undefined {
    return mostOf(this.needsOf(size, layout, aim, SAFE).filter(({ situation }) => situation.failure))
      ?.situation.failure;
  }

  /** What each resource of a size needs of it, in the situations of an aim that count: by default, those without a fault of the file. */
  private needsOf(
    size: Size,
    layout: Layout,
    { cases, avoided = [] }: Aim,
    level: Level,
    counts = (situation: Situation): boolean => situation.fault === undefined,
  ): Need[] {
    const { layouts } = this;
    // Servers in a data centre that the file's faults take would not help against these faults.
    const isLost = size.places?.every(({ id }) => lostPlaces(layouts.today).includes(id));
    if (isLost && layouts.sizes.some((other) => other !== size && other.key === size.key)) return [];
    return cases.flatMap((column) =>
      this.situationsOf(layout, column, avoided.length > 0)
        .filter(counts)
        .flatMap((situation) =>
          situation.demands.filter(size.relieves).flatMap((demand) => {
            if (size.isLimit && this.loadOf(situation, demand) < LIMIT_REACHED) return [];
            const own = level === SAFE && situation.failure ? SAFE_AFTER_FAILURE : level;
            const threshold = min(avoided, (rule) => (rule.watches(demand) ? rule.on : undefined));
            const ofRules = threshold && threshold * (level.isSafe ? THRESHOLD_SHARE : 1);
            const utilisationMax = Math.min(own.utilisationMax, ofRules ?? Number.POSITIVE_INFINITY);
            const question = { layouts, layout, size, situation, demand, level: { ...own, utilisationMax } };
            return { size, count: neededCount(question), demand, situation, column };
          }),
        ),
    );
  }

  /** Some sizes change the demand on others: sets divide it, consumers pass it on, and each server has its pools. */
  private stages(): Size[][] {
    const { sizes, today } = this.layouts;
    const callsServices = ({ key, follows = key }: Size) =>
      follows.startsWith("queues.") && queuesByName(today.queues).get(follows.split(".")[1] ?? "")?.calls;
    const stageOf = (size: Size) => {
      if (size.key.startsWith("sets.")) return 0;
      if (callsServices(size)) return 1;
      return isScalingMinimum(size) || isPool(size) || size.isLimit ? 3 : 2;
    };
    return [0, 1, 2, 3].map((stage) => sizes.filter((size) => stageOf(size) === stage));
  }
}

/** Of equal needs, the first has no fault. */
const mostOf = (needs: readonly Need[]): Need | undefined => greatest(needs, ({ count }) => count);
