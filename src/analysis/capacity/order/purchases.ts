import { min } from "d3-array";
import type { Purpose } from "../../../result/capacity/order.ts";
import { InputError } from "../../../scenario/input-error.ts";
import { clusterShortageIn } from "../../experiment/cluster-shortage.ts";
import { type Case, type CaseSimulator, type Outcome, PLANNED } from "./cases.ts";
import { takenRungs, withFullAnswers } from "./full-answers.ts";
import { countIn, type Layout, type Layouts, withCounts } from "./layout.ts";
import { PRECISION, type SizeSearch, smallest } from "./smallest.ts";
import type { Proof } from "./verdict.ts";

/** The smallest layout for a case, or else the largest that was tried. */
export interface Purchase {
  readonly purpose: Exclude<Purpose, "nothing">;
  readonly column: Case;
  readonly layout: Layout;
  readonly outcome: Outcome;
}

/** The share by which a size grows at least, if the first seed misses a goal. */
const FIRST_STEP = 0.06;
/** The first step if it degrades answers. The utilisation then hides the work that rungs save. */
const DEGRADED_STEP = 0.25;

/** Whether a layout would be enough on a larger cluster. The search then shrinks it, so that it fits or asks for the fewest cores. */
export const lacksOnlyCluster = ({ runs, result }: Outcome): boolean =>
  "clusterShortage" in clusterShortageIn(runs) &&
  !result.goals?.some(({ isKept, severity }) => isKept === false && severity === "error");

/** Finds purchases, and judges them in other cases. */
export class Purchases {
  readonly simulator: CaseSimulator;
  readonly layouts: Layouts;

  constructor(simulator: CaseSimulator, layouts: Layouts) {
    this.simulator = simulator;
    this.layouts = layouts;
  }

  outcome(layout: Layout, column: Case, proof: Proof): Promise<Outcome> {
    return this.simulator.outcome(this.layouts.overridesOf(layout), column, proof);
  }

  times(layout: Layout, factor: number): Layout {
    return withCounts(layout, this.layouts.sizes, (size) => factor * countIn(layout, size));
  }

  /** The smallest purchase that meets all goals in a case. */
  async find(purpose: Purchase["purpose"], column: Case, floor: Layout, ceiling: Layout): Promise<Purchase> {
    const judge = (layout: Layout, proof: Proof) => this.outcome(layout, column, proof);
    return { purpose, column, ...(await this.search(judge, { floor, ceiling, step: FIRST_STEP })) };
  }

  /**
   * The smallest purchase that meets all goals as planned, without degraded answers.
   *
   * @param kept cases that it is to meet, too. Full answers need parts that a smaller system did without.
   */
  async findFullAnswers(floor: Layout, ceiling: Layout, kept: readonly Case[]): Promise<Purchase> {
    let full = await this.fullAsPlanned(floor, ceiling);
    for (const column of kept) {
      if (!full.outcome.isEnough || (await this.outcome(full.layout, column, "clear")).isEnough) continue;
      const larger = await this.find("fullAnswers", column, full.layout, ceiling);
      const both = larger.outcome.isEnough ? await this.fullAsPlanned(larger.layout, ceiling) : undefined;
      if (both?.outcome.isEnough) full = both;
    }
    return full;
  }

  private async fullAsPlanned(floor: Layout, ceiling: Layout): Promise<Purchase> {
    const scenario = this.simulator.read([]);
    const rungs = takenRungs(scenario, (await this.outcome(floor, PLANNED, "guess")).result);
    const judge = async (layout: Layout, proof: Proof) => {
      const guess = withFullAnswers(scenario, await this.outcome(layout, PLANNED, "guess"), rungs);
      return guess.isEnough
        ? withFullAnswers(scenario, await this.outcome(layout, PLANNED, proof), rungs)
        : guess;
    };
    const bounds = { floor, ceiling, step: DEGRADED_STEP, tight: min(rungs, ({ on }) => on) };
    return { purpose: "fullAnswers", column: PLANNED, ...(await this.search(judge, bounds)) };
  }

  /** Searches with one seed, and goes on from there until a check passes. */
  private async search(
    judge: (layout: Layout, proof: Proof) => Promise<Outcome>,
    bounds: Omit<SizeSearch, "sizes" | "read" | "isValid">,
  ): Promise<Pick<Purchase, "layout" | "outcome">> {
    const search = async (proof: Proof, from: typeof bounds) => {
      const read = async (layout: Layout) => {
        const outcome = await judge(layout, proof);
        return { ...outcome, isEnough: outcome.isEnough || lacksOnlyCluster(outcome) };
      };
      const isValid = (layout: Layout) => this.isValid(layout);
      const layout = await smallest({ ...from, sizes: this.layouts.sizes, read, isValid });
      return { layout, outcome: await judge(layout, proof) };
    };
    const guess = await search("guess", bounds);
    return guess.outcome.isEnough
      ? search("check", { ...bounds, floor: guess.layout, step: PRECISION / 2 })
      : guess;
  }

  private isValid(layout: Layout): boolean {
    try {
      this.simulator.read(this.layouts.overridesOf(layout));
      return true;
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      return false;
    }
  }
}
