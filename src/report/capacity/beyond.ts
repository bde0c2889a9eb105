import { least, range } from "d3-array";
import { sharesOfLimit } from "../../findings/capacity/budget-used.ts";
import { firstText } from "../../findings/capacity/capacity-answer.ts";
import { errorsClause } from "../../findings/capacity/load-words.ts";
import { numbersOf, valueTexts } from "../../findings/capacity/search-words.ts";
import { LOAD } from "../../result/capacity/axis.ts";
import type { CapacityResult } from "../../result/capacity/capacity-result.ts";
import { figureText, limitText } from "../../result/text/figure-text.ts";
import { html, type Markup } from "../markup.ts";
import { escapeControls } from "../safe-text.ts";

/** The system collapses if more than this multiple of the unavoidable losses goes unanswered. */
const CLIFF = 2;
const FEW = 0.01;
/** If a smaller share goes unanswered, latency matters more. */
const WAITING = 0.03;
/** A latency above this multiple of its limit grows fast. */
const SLOW = 2;

/** The figure of the first goal to break at all values, and the effect of a load beyond the limit. */
export function overloadSentence(result: CapacityResult): Markup | null {
  const { limit, budgets, first } = result;
  const budget = budgets.find(({ id }) => id === first);
  if (limit === null || budget === undefined) return null;
  const { title, text } = beyondLoad(result, limit.at.number) ?? {
    title: "Where budgets are missed",
    text: "",
  };
  return html`<section><h2>${title}</h2>
<p>${escapeControls(firstText(result).join(" "))}</p>${curve(result, limit.at.number)}
${text === "" ? null : html`<p>${escapeControls(text)}</p>`}</section>`;
}

function beyondLoad(result: CapacityResult, limit: number): { title: string; text: string } | undefined {
  const { system, axis, tested, budgets, first } = result;
  const loads = numbersOf(result);
  const clearly = loads.findIndex((load) => load >= 1.05 * limit);
  // A load with a single run may have been lucky, so a lower load counts if it fared worse.
  const beyond = range(clearly, -1, -1).filter((i) => (loads[i] ?? 0) > limit);
  // A system may collapse only somewhat further on.
  const excessLossAt = (i: number) =>
    1 - (system?.loads[i]?.answered ?? 1) - CLIFF * (1 - limit / (loads[i] ?? limit));
  const cliff = loads.findIndex((load, i) => load > limit && excessLossAt(i) > WAITING);
  const at = cliff < 0 ? (least(beyond, (i) => system?.loads[i]?.answered) ?? -1) : cliff;
  const load = loads[at];
  const answered = system?.loads[at]?.answered;
  if (axis !== LOAD || load === undefined || answered === undefined) return undefined;
  const unanswered = 1 - answered;
  const isCliff = excessLossAt(at) > FEW;
  const budget = budgets.find(({ id }) => id === first);
  const figure =
    tested.points[at]?.figures[tested.figures.findIndex(({ id, budgeted }) => budgeted && id === first)];
  // The sentence already has the answered share, so only a latency is added.
  const value =
    figure == null || budget?.unit !== "ms" || figure.estimate <= (budget.max ?? 0)
      ? ""
      : `, and ${budget.text} is ${figureText(figure.estimate, budget.unit, budget.max, budget.min)}`;
  return {
    title: isCliff
      ? "Beyond the limit, the system collapses"
      : unanswered > WAITING
        ? "Just beyond the limit, only the excess requests fail"
        : budget?.unit === "ms" && (figure?.estimate ?? 0) > SLOW * (budget.max ?? 0)
          ? "Beyond the limit, latency rises fast"
          : unanswered > FEW
            ? "Beyond the limit, some requests fail"
            : "Just beyond the limit, responses get slower",
    text: `At ${valueTexts(result, { number: load, text: String(load) })[1]}, ${errorsClause(answered)}${value}.`,
  };
}

const HIGH_PX = 130;
/** The top of the chart, as a multiple of the goal's limit. */
const USED_MAX = 3;
/** The right end of the chart, as a multiple of the load at the limit. */
const CHART_END_FACTOR = 2.5;
/** Minimum distance of the limit's label from both ends, as a share of the width. */
const CLEAR = 0.3;

/** The used share of the first goal's limit at all values; dashed beyond the limit. */
function curve(result: CapacityResult, limit: number): Markup | null {
  const { budgets, first, tested } = result;
  const budget = budgets.find(({ id }) => id === first);
  const numbers = numbersOf(result);
  const texts = tested.plan.points.map(({ values }) => values[0] ?? "");
  const all = (budget === undefined ? [] : sharesOfLimit(result.tested, budget))
    .map(({ text, value }) => ({ at: numbers[texts.indexOf(text)] ?? 0, value }))
    .filter(({ at }) => at <= CHART_END_FACTOR * limit);
  const last = all.findIndex(({ value }) => value > USED_MAX);
  const points = last === -1 ? all : all.slice(0, last + 1);
  if (points.length < 2) return null;
  const ends = [...points.map(({ at }) => at), limit];
  const lowest = Math.min(...ends);
  const most = Math.max(...ends);
  const x = (at: number) => `${(2 + (94 * (at - lowest)) / (most - lowest)).toFixed(2)}%`;
  const y = (value: number) =>
    (value > USED_MAX ? 0 : HIGH_PX - (HIGH_PX - 12) * (value / USED_MAX)).toFixed(1);
  const isOut = (value: number) => value > 1;
  // Close to an end, the limit's label would overlap the end's label.
  const isClear = Math.min(limit - lowest, most - limit) > CLEAR * (most - lowest);
  const valueText = (at: number, text = texts[numbers.indexOf(at)] ?? result.limit?.at.text ?? "") =>
    escapeControls(valueTexts(result, { number: at, text })[0]);
  return html`<svg class="sheet" width="100%" height="${HIGH_PX + 22}" role="img" aria-label="How close the first missed budget is to its limit at each tested value">
<line x1="0" x2="100%" y1="${y(1)}" y2="${y(1)}" class="plan"/><text x="0" y="${Number(y(1)) - 6}">Budget: ${budget && limitText(budget.max, budget.min, budget.unit)}</text>
<line x1="${x(limit)}" x2="${x(limit)}" y1="0" y2="${HIGH_PX}" class="stop"/>
${points.slice(1).map(({ at, value }, i) => {
  const from = points[i] ?? { at, value };
  return html`<line x1="${x(from.at)}" x2="${x(at)}" y1="${y(from.value)}" y2="${y(value)}" class="curve${isOut(value) ? " out" : ""}"/>`;
})}${points.filter(({ value }) => value <= USED_MAX).map(({ at, value }) => html`<circle r="4" cx="${x(at)}" cy="${y(value)}" class="pt${isOut(value) ? " out" : ""}"/>`)}
<line x1="0" x2="100%" y1="${HIGH_PX}" y2="${HIGH_PX}" class="axis"/><text x="0" y="${HIGH_PX + 17}" class="tick">${valueText(lowest)}</text>${isClear ? html`<text x="${x(limit)}" y="${HIGH_PX + 17}" class="tick middle">${valueText(limit)}</text>` : null}<text x="100%" y="${HIGH_PX + 17}" class="tick end">${valueText(most)}</text></svg>`;
}
