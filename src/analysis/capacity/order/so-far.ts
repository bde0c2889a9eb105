/** What the search for a recommendation tells before the rest of the plan, which may take minutes. */
import { sort } from "d3-array";
import { priceOf, priceText } from "../../../findings/capacity/order-table.ts";
import { isConfirmed } from "../../../result/capacity/order.ts";
import type { OptionSoFar, PlanSoFar } from "../../../result/capacity/so-far.ts";
import { billOf } from "../../../scenario/parameters/bill.ts";
import { requiredIn } from "../../experiment/judge.ts";
import { searchLimitsOf } from "../../experiment/left-to-gate.ts";
import { budgetsIn } from "../../search/limit/tested.ts";
import { bottlenecksOfMiss } from "../bottleneck.ts";
import { NEARLY } from "../parts-full.ts";
import { PLANNED } from "./cases.ts";
import { componentsOf } from "./choices.ts";
import { countIn, type Layout, TODAY } from "./layout.ts";
import { type Finding, hasRun, type Outcome } from "./outcome.ts";
import { plannedDemand } from "./planned-demand.ts";
import type { PlanProgress } from "./progress.ts";
import type { Measured, Purchase, Purchases } from "./purchases.ts";
import { placeText } from "./sizes.ts";

interface Known {
  readonly purchases: Purchases;
  readonly planned: Measured;
  readonly growth: number;
  readonly isWithoutFaults: boolean;
}

export class SoFar {
  private readonly known: Known;
  private readonly progress: PlanProgress;
  private isTodayEnough = false;
  private bestPrice = Number.POSITIVE_INFINITY;

  constructor(known: Known, progress: PlanProgress) {
    this.known = known;
    this.progress = progress;
  }

  /** The first page: the demand, and how today's system fares at the planned traffic. */
  async tellDemand(): Promise<void> {
    const { purchases, planned, growth, isWithoutFaults } = this.known;
    const { simulator, layouts } = purchases;
    const scenario = layouts.today;
    const { runs } = planned.outcome;
    const today = await purchases.finding(TODAY, PLANNED, "run");
    const bill = billOf(scenario);
    const misses = hasRun(today)
      ? today.caseResult.goals.flatMap((goal) => bottlenecksOfMiss(today.result, goal))
      : [];
    this.isTodayEnough = today.isEnough;
    this.progress.tell(() => ({
      name: scenario.name,
      description: scenario.description,
      command: simulator.search,
      growth,
      isWithoutFaults,
      demand: plannedDemand(simulator, growth),
      budgets: budgetsIn(requiredIn(searchLimitsOf(scenario), runs), runs[0]?.budgets ?? []),
      bill: bill ? { unit: bill.unit, total: bill.total } : null,
      today: this.optionOf(TODAY, today),
      bottlenecks: misses.flatMap(({ part, busy }) => (busy >= NEARLY ? part : [])),
      sizes: this.sizesWith(today.isEnough ? TODAY : planned.demand.layoutAt(1, TODAY)),
      purchase: undefined,
    }));
  }

  /** Takes a purchase that has passed a trial, unless a cheaper one has. */
  tellBest(layout: Layout, outcome: Outcome): void {
    const price = this.known.purchases.layouts.priceOf(layout) ?? 0;
    if (price > this.bestPrice) return;
    this.bestPrice = price;
    this.progress.tell(() => ({ purchase: this.optionOf(layout, outcome), sizes: this.sizesWith(layout) }));
  }

  tellProposal({ layout, outcome }: Purchase): void {
    this.bestPrice = Number.POSITIVE_INFINITY;
    this.tellBest(layout, outcome);
    this.tellFinding(`the best purchase so far ${this.needsText(layout)}; it is not checked yet`, false);
  }

  tellChecked({ purpose, layout, outcome }: Purchase, isWithoutFaults: boolean): void {
    const { caseResult, gate } = outcome;
    this.progress.tell(() => ({
      purchase: { ...this.optionOf(layout, outcome), checked: { purpose, gate } },
      sizes: this.sizesWith(layout),
    }));
    // If today's system is enough, more capacity may turn out to be only an offer.
    const isAdvised = isConfirmed(caseResult, gate) && !isWithoutFaults && !this.isTodayEnough;
    const clauses = [
      `the ${isAdvised ? "recommended" : "checked"} option ${this.needsText(layout)}`,
      `its budgets are ${caseResult.verdict} at the planned traffic${isWithoutFaults ? ", but only without the file's faults" : ""}`,
      ...(gate?.open.length ? ["it does not pass the failure gate"] : []),
    ];
    this.tellFinding(clauses.join("; "), true);
  }

  private tellFinding(text: string, isFinal: boolean): void {
    this.known.purchases.simulator.trials.options.onFinding?.(text, isFinal);
  }

  private needsText(layout: Layout): string {
    const { layouts } = this.known.purchases;
    const price = priceText(priceOf({ items: layouts.itemsOf(layout) }), billOf(layouts.today)?.unit);
    return `needs ${layouts.overridesOf(layout).join(", ") || "no added capacity"}${price ? `; it adds ${price}` : ""}`;
  }

  private optionOf(layout: Layout, finding: Finding): OptionSoFar {
    const { purchases } = this.known;
    const components = componentsOf(purchases, layout, finding);
    return { items: purchases.layouts.itemsOf(layout), cell: finding.caseResult, components };
  }

  private sizesWith(wanted: Layout): PlanSoFar["sizes"] {
    const { purchases, planned } = this.known;
    const { layouts } = purchases;
    const layout = layouts.withRoom(wanted);
    const rows = layouts.sizes.map((size) => ({
      what: size.what,
      place: placeText(layouts.today, size),
      isCounted: size.unit > 0,
      needed: planned.demand.of(size, layout),
      today: size.today,
      bought: countIn(layout, size),
    }));
    return sort(
      rows.filter(({ needed }) => needed > 0),
      ({ needed, today }) => -needed / today,
    );
  }
}
