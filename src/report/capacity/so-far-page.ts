import { componentRows } from "../../findings/capacity/component-rows.ts";
import { purchaseHead, soFarAnswer, soFarFacts } from "../../findings/capacity/so-far-words.ts";
import type { OptionSoFar, PlanSoFar } from "../../result/capacity/so-far.ts";
import { html, type Markup } from "../markup.ts";
import { staticPage } from "../static-page.ts";
import { counted } from "../words.ts";
import { budgetsSection } from "./budgets-section.ts";
import { componentsSection } from "./components-section.ts";
import { factsMarkup, risksSection, searchTop } from "./search-page.ts";
import { sheetSection } from "./sheet-section.ts";

/** The early page of a capacity plan. */
export function renderSoFar(plan: PlanSoFar): string {
  const { name, description, sheet, purchase } = plan;
  const answer = soFarAnswer(plan);
  return staticPage({
    kind: "capacity, not finished",
    name,
    description,
    about: "Reload this page to see more. When the plan is finished, report.html replaces it.",
    top: searchTop("Capacity plan, not finished", name, answer),
    sections: [],
    body: html`${sheetSection(sheet)}${risksSection(answer)}${purchase && simulatedSections(purchase)}
<section><h2>The rest of the plan</h2>${factsMarkup(soFarFacts(plan), [["This search", plan.command]])}</section>`,
  });
}

function simulatedSections(purchase: OptionSoFar): Markup {
  const { case: kind, seeds } = purchase.cell;
  const when = { planned: "at the plan", failure: "after a failure" }[kind as string] ?? "with its headroom";
  const remark = `${when}; ${counted(seeds, "seed")}${purchase.checked ? "" : ", not checked"}`;
  const column = { ...purchase, head: [purchaseHead(purchase), remark] as const };
  return html`${budgetsSection(purchase.budgets, [column])}${componentsSection([column], componentRows([column], column))}`;
}
