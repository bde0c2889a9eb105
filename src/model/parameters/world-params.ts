import { compileDistribution } from "../../kernel/compile-distribution.ts";
import type { Distribution, DistributionSpec } from "../../kernel/distribution.ts";
import type { Overload } from "../../scenario/parts/overload.ts";
import { remember } from "../../scenario/remember.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { priorityOf, stepNames } from "../../scenario/steps.ts";
import { SEND, SHAKE } from "../base/step.ts";
import { TabulatedDistribution } from "../base/tabulated-distribution.ts";
import type { Topology } from "../databases/topology.ts";
import type { Paths } from "../network/paths.ts";
import type { Steps } from "../network/step-function.ts";
import { Priorities } from "../overload/priorities.ts";
import type { LineFault } from "../places/line-faults.ts";
import type { QueuePlaces } from "../places/queue-places.ts";
import type { Legs } from "../replicas/replica-group.ts";
import type { ItemPlan } from "../requests/custom/item-plan.ts";
import type { Program } from "../requests/custom/program.ts";
import type { Curve } from "../traffic/curve.ts";
import type { SitePlan } from "./plan.ts";

/** Data from which all districts of a world are built. */
export interface WorldParams {
  scenario: Scenario;
  plan: SitePlan;
  paths: Paths;
  lineFaults: readonly LineFault[];
  databases: readonly Topology[];
  /** By the location of a campus: where its sets are served. */
  setPlaces: readonly Steps[];
  /** The places of a queue, given the location of its set's campus. */
  queuePlaces: (name: string, home: number) => QueuePlaces;
  /** The least time of any mail between the districts of two regions [ms]. */
  regionsApartMs: number;
  /** Names of all steps by number: the built-in steps, then the scenario's own requests. */
  steps: ReturnType<typeof stepNames>;
  seed: string;
  /** The seed as a number, for `drawOfRequest`. */
  salt: number;
  /** Number of real shakes that a simulated shake stands for. */
  k: number;
  /** The names of the services and databases that are sampled at this scale. */
  sampled: readonly string[];
  /** First and last time of arrivals that count, and start of the warm-up traffic [ms]. */
  fromMs: number;
  toMs: number;
  startMs: number;
  /** Maximum time to simulate [ms]. */
  endMs: number;
  shakes: Curve;
  sends: Curve;
  distributions: Distributions;
  /** The scenario's own requests; absent without own requests. */
  own?: OwnParams;
}

/** Own requests: their programs, the items that they need, and their rates. */
export interface OwnParams {
  program: Program;
  items: readonly ItemPlan[];
  curves: readonly (Curve | undefined)[];
}

/** Distributions that every request uses, compiled once and shared by all parts of a world. */
interface Distributions extends Legs {
  /** Delay of asynchronous copies [ms]. */
  asyncLag: Distribution;
  /**
   * Time from seeing a packet to grabbing it, from a grab to its opening, and from getting a packet to sharing it
   * [ms].
   */
  reaction: Distribution;
  openDelay: Distribution;
  shareDelay: Distribution;
}

/**
 * Tables are reused for equal distributions. Computing them takes a quarter of the time in which a small world is
 * built.
 */
const tables = remember<TabulatedDistribution>(64);

const table = (spec: DistributionSpec): TabulatedDistribution =>
  tables(JSON.stringify(spec), () => new TabulatedDistribution(compileDistribution(spec)));

export function compileDistributions({ sets, packets }: Scenario): Distributions {
  const { legs, asyncLag } = sets.storage;
  return {
    write: table(legs.write),
    ack: table(legs.ack),
    read: table(legs.read),
    reply: table(legs.reply),
    asyncLag: table(asyncLag),
    reaction: table(packets.reaction),
    openDelay: table(packets.openDelay),
    shareDelay: table(packets.shareDelay),
  };
}

/** Number of shares of a new packet that its owner keeps, by the step that creates it. */
export function keptShares({ packets }: Scenario, steps: number): number[] {
  const kept = new Array<number>(steps).fill(0);
  kept[SHAKE] = packets.won.kept;
  kept[SEND] = packets.personal.kept;
  return kept;
}

/** The priorities of requests, for controls that use them. */
export function makePriorities(scenario: Scenario, overload: Overload): Priorities {
  const users = overload.kind === "dagor" ? overload.users : 1;
  return new Priorities(
    stepNames(scenario).map((step) => priorityOf(scenario, step)),
    users,
  );
}
