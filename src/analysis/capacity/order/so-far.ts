/** What the search for a recommendation tells before the plan ends, which may take minutes. */
import { priceOf, priceText } from "../../../findings/capacity/order-table.ts";
import { isConfirmed } from "../../../result/capacity/order.ts";
import type { OptionSoFar } from "../../../result/capacity/so-far.ts";
import { mergeOverrides } from "../../../result/override-path.ts";
import { billOf } from "../../../scenario/reasoning/parameters/bill.ts";
import { requiredIn } from "../../experiment/judge.ts";
import { searchLimitsOf } from "../../experiment/left-to-gate.ts";
import { budgetsIn } from "../../search/limit/tested.ts";
import { withMeasured } from "../measured-sheet.ts";
import type { CaseSimulator } from "./cases.ts";
import { componentsOf } from "./choices.ts";
import type { Arithmetic, Estimate } from "./estimate/arithmetic.ts";
import { areEqual, type Layout } from "./layout.ts";
import type { Margins } from "./more-work.ts";
import type { Outcome } from "./outcome.ts";
import { plannedDemand } from "./planned-demand.ts";
import type { PlanProgress } from "./progress.ts";
import type { Purchase } from "./purchases.ts";
import { briefFaultsOf, explainedItems, raisedLimits } from "./reasons.ts";

interface Known {
  readonly simulator: CaseSimulator;
  readonly arithmetic: Arithmetic;
  readonly margins: Margins;
  readonly reserve: number;
  readonly growth: number;
  readonly isWithoutFaults: boolean;
}

export class SoFar {
  private readonly known: Known;
  private readonly progress: PlanProgress;
  private bestPrice = Number.POSITIVE_INFINITY;

  constructor(known: Known, progress: PlanProgress) {
    this.known = known;
    this.progress = progress;
  }

  /** The first page: the purchase by arithmetic, before any run. */
  async tellEstimate(estimate: Estimate): Promise<void> {
    const { simulator, arithmetic, margins, reserve, growth, isWithoutFaults } = this.known;
    const { layouts } = arithmetic;
    const { onSoFar, onEstimate } = simulator.trials.options;
    if (onSoFar === undefined) return;
    const scenario = layouts.today;
    const bill = billOf(scenario);
    const estimated = { layout: estimate.layout, estimate, misses: [] };
    const plan = this.progress.tell(() => ({
      name: scenario.name,
      description: scenario.description,
      command: simulator.search,
      growth,
      isWithoutFaults,
      headroom: { reserve, isOfWork: margins.isOfWork },
      demand: plannedDemand(simulator, growth),
      bill: bill ? { unit: bill.unit, total: bill.total } : null,
      estimate: {
        ...explainedItems(arithmetic, estimated),
        limits: raisedLimits(layouts, estimated),
        briefFaults: briefFaultsOf(layouts, estimate.layout, estimate),
      },
      purchase: undefined,
    }));
    const firstTrial = mergeOverrides(layouts.overridesOf(estimate.lasting), margins.more.overrides);
    if (!isWithoutFaults)
      await onEstimate?.(plan, () =>
        simulator.plannedRuns(firstTrial, layouts.overridesOf(estimate.lasting)),
      );
  }

  /** Takes a purchase that has passed a trial, unless a cheaper one has. */
  readonly tellBest = (layout: Layout, outcome: Outcome): void => {
    const price = this.known.arithmetic.layouts.priceOf(layout) ?? 0;
    if (price > this.bestPrice) return;
    this.bestPrice = price;
    this.progress.tell(() => ({ purchase: this.optionOf({ layout, outcome, misses: [] }) }));
  };

  tellProposal(proposal: Purchase): void {
    this.progress.tell(() => ({ purchase: this.optionOf(proposal) }));
    this.tellFinding(
      `the best purchase so far ${this.needsText(proposal.layout)}; it is not checked yet`,
      false,
    );
  }

  async tellChecked(purchase: Purchase): Promise<void> {
    const { simulator, arithmetic, isWithoutFaults } = this.known;
    const { layouts } = arithmetic;
    const { purpose, layout, outcome } = purchase;
    const { caseResult, gate } = outcome;
    const isConditional = !areEqual(layout, layouts.withRealLimits(layout));
    const isRecommended = isConfirmed(caseResult, gate) && !isWithoutFaults && !isConditional;
    this.progress.tell(({ sheet }) => ({
      purchase: {
        ...this.optionOf(purchase),
        checked: { purpose, gate, isRecommended },
      },
      sheet: sheet && withMeasured(sheet, outcome.scenario, outcome.result),
    }));
    const clauses = [
      `the ${isRecommended ? "recommended" : "checked"} option ${this.needsText(layout)}`,
      `its budgets are ${caseResult.verdict} at the planned traffic${isWithoutFaults ? ", but only without the file's faults" : ""}`,
      ...(gate?.open.length ? ["it does not pass the failure gate"] : []),
    ];
    this.tellFinding(clauses.join("; "), true);
    await simulator.trials.options.onChecked?.(layouts.overridesOf(layout), isRecommended);
  }

  private tellFinding(text: string, isFinal: boolean): void {
    this.known.simulator.trials.options.onFinding?.(text, isFinal);
  }

  private needsText(layout: Layout): string {
    const { layouts } = this.known.arithmetic;
    const price = priceText(priceOf({ items: layouts.itemsOf(layout) }), billOf(layouts.today)?.unit);
    return `needs ${layouts.overridesOf(layout).join(", ") || "no added capacity"}${price ? `; it adds ${price}` : ""}`;
  }

  private optionOf(purchase: Pick<Purchase, "layout" | "outcome" | "estimate" | "misses">): OptionSoFar {
    const { arithmetic } = this.known;
    const { layout, outcome } = purchase;
    const { runs, caseResult: cell, scenario } = outcome;
    return {
      ...explainedItems(arithmetic, purchase),
      limits: raisedLimits(arithmetic.layouts, purchase),
      cell,
      components: componentsOf(arithmetic.layouts, layout, outcome),
      budgets: budgetsIn(requiredIn(searchLimitsOf(scenario), runs), runs[0]?.budgets ?? []),
    };
  }
}
