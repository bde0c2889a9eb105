import { approximateCountIn, countIn, percent } from "../../findings/form/cells.ts";
import { brief } from "../../findings/form/form.ts";
import { type CountedImpact, impactCount, impactsOf, isFew } from "../../findings/form/impact.ts";
import { isMissRow } from "../../findings/form/miss-rows.ts";
import { isOutageLine, outageLines } from "../../findings/form/outages.ts";
import { isTooCoarse } from "../../findings/judgement.ts";
import type { Result } from "../../result/result.ts";
import type { Explanation, Line } from "../../result/schema/form.ts";
import { hasPackets } from "../../result/steps.ts";
import { dividedBy, msg, type Sentence } from "../../result/text/message.ts";
import { linesMarkup, notesMarkup } from "../form-markup.ts";
import { html, type Markup } from "../markup.ts";
import { sentence } from "../sentence.ts";
import { isOnRun } from "./why.ts";

const TEXT_MAX = 200;

/** The label of a number, and its colour as in the charts. */
interface Style {
  readonly label: string;
  readonly tone: "served" | "late" | "lost";
}

function styleOf(result: Result, { kind, about }: CountedImpact): Style {
  // Only postponed requests are a degradation of one request type.
  if (kind === "reduced" && about !== undefined) return { label: "Succeeded on a later try", tone: "late" };
  const messages = hasPackets(result) ? "payments" : "messages";
  const styles: Partial<Record<CountedImpact["kind"], Style>> = {
    answered: { label: "Errors", tone: "served" },
    unanswered: { label: "Errors", tone: "lost" },
    unseen: { label: "Red packets not shown", tone: "lost" },
    lostWrites: { label: "Lost writes", tone: "lost" },
    missing: { label: `Missing ${messages}`, tone: "lost" },
    late: { label: `Late ${messages}`, tone: "late" },
    twice: { label: "Duplicates", tone: "late" },
    slow: { label: "Slow responses", tone: "late" },
    waited: { label: "Very slow responses", tone: "late" },
    reduced: { label: "Degraded responses", tone: "served" },
    retries: { label: "Retries", tone: "served" },
  };
  return styles[kind] ?? { label: "Business impact", tone: "lost" };
}

/** What users noticed in the whole run: labelled numbers, then outages and the notes on the run. */
export function impact(result: Result, form: Explanation): Markup {
  const notes = form.notes.filter(isOnRun);
  const hasWarnings = notes.some(({ level }) => level === "warning");
  const numbers = isTooCoarse(result)
    ? []
    : impactsOf(result).map((countedImpact) => numberMarkup(result, countedImpact));
  // The summary leaves out the outages that a missed budget dates, but this section has no rows of budgets.
  const outages = isTooCoarse(result) ? [] : outageLines(result);
  const { lines } = brief({
    ...form,
    lines: [...outages, ...form.lines.filter((line) => !isOutageLine(line))],
  });
  return html`<section id="impact" aria-labelledby="impact-title"><h2 id="impact-title">Impact on users${hasWarnings && ", and warnings"}</h2>
${numbers.length > 0 && html`<dl class="numbers-of-run">${numbers}</dl>`}${linesMarkup({ ...form, lines: lines.filter(isShownAsText) })}${notesMarkup({ ...form, notes })}</section>`;
}

/** Lines with a count become numbers. The charts show missed budgets and compared runs, and causes and fixes have their own section. */
const isShownAsText = (line: Line): boolean =>
  line.count === undefined &&
  !["why", "help"].includes(line.question) &&
  !["goals", "miss", "beside"].includes(line.kind) &&
  !isMissRow(line);

function numberMarkup(result: Result, countedImpact: CountedImpact): Markup {
  const { label, tone } = styleOf(result, countedImpact);
  const { value, caption } = textsOf(result, countedImpact);
  return html`<div class="${tone}" data-impact="${countedImpact.kind}"><dt>${label}</dt><dd><b>${sentence(value)}</b> ${sentence(caption, TEXT_MAX)}</dd></div>`;
}

/** The large number is a share, because rounded counts of different things look alike. It is a count if the share is unknown or may be chance. */
function textsOf(
  result: Result,
  { kind, count, of, what }: CountedImpact,
): { value: Sentence; caption: Sentence } {
  const counted = impactCount(result, count);
  if (!of?.value || (count.value > 0 && isFew(result, of))) return { value: counted, caption: what };
  const isErrors = kind === "unanswered" || kind === "answered";
  const total = countIn(result, of);
  const rest = isErrors ? msg`${what} in ${total} requests` : msg`of ${total} ${what}`;
  if (count.value === 0 || isFew(result, count)) return { value: counted, caption: rest };
  // A scaled count has so few digits that it may not divide into the share.
  const amount = result.scale.k > 1 ? [approximateCountIn(result, count)] : counted;
  return { value: [percent(dividedBy(count, of))], caption: msg`${amount} ${rest}` };
}
