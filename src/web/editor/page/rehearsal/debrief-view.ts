import { windowsOf } from "../../../../result/derived/loss-windows.ts";
import type { Result } from "../../../../result/result.ts";
import { groupTotals } from "../../../../result/steps.ts";
import { roundedCountText } from "../../../../result/text/people-text.ts";
import { html, svg, type TemplateResult } from "../dom.ts";
import type { BestPlan, Effect } from "./debrief.ts";
import { type Evening, unanswered } from "./evening.ts";
import { takenText } from "./play-view.ts";

/** What is known about an evening after it. The effects and the best plan follow while people read. */
export interface Debrief {
  readonly evening: Evening;
  readonly effects?: readonly Effect[];
  readonly best?: BestPlan;
  /** Number of runs that looked for the best plan so far. */
  readonly tried?: number;
  /** Why the search has failed. */
  readonly problem?: string;
}

interface DebriefActs {
  readonly close: () => void;
  readonly repeat: () => void;
  readonly playOther: () => void;
  readonly open: () => void;
  readonly save: () => void;
}

/** A difference below this share of the losses may be chance. */
const CHANCE = 0.01;

const CHART = { width: 1000, height: 90 };

export function debriefScreen(debrief: Debrief, acts: DebriefActs): TemplateResult {
  const { evening, effects, best } = debrief;
  const { clock, taken, result, untouched } = evening;
  const rows = [
    ["Without any action", unanswered(untouched)],
    ["You", unanswered(result)],
    ...(evening.plan.othersLost === undefined
      ? []
      : [["The person who sent you this exercise", evening.plan.othersLost] as const]),
    ["The best plan that was found", best?.unanswered],
  ] as const;
  const most = Math.max(1, ...rows.map(([, lost = 0]) => lost));
  return html`
<header><b class="brand">Exercise</b> <button type="button" class="close" @click=${acts.close}>Close</button></header>
<article>
<h1>${headline(debrief)}</h1>
<p class="broke">What failed: ${evening.secrets.map(({ text, fromMs, toMs }, i) => html`${i > 0 ? "; " : ""}<b>${text}</b>, from ${clock.text(fromMs)} to ${clock.text(toMs)}`)}.</p>
<h2>Errors in ${roundedCountText(groupTotals(result, "whole").offered)} requests</h2>
<ul class="compared">${rows.map(
    ([name, lost]) =>
      html`<li><span>${name}</span><b>${lost === undefined ? "…" : roundedCountText(lost)}</b><svg viewBox="0 0 100 12" preserveAspectRatio="none" aria-hidden="true"><rect width="${((100 * (lost ?? 0)) / most).toFixed(1)}" height="12"/></svg></li>`,
  )}</ul>
${chart(evening)}
<h2>What you did</h2>
${taken.length === 0 ? html`<p>You took no action.</p>` : html`<ol class="done">${taken.map((one, i) => html`<li>${takenText(one, clock)}. ${effectText(effects?.[i], unanswered(untouched))}</li>`)}</ol>`}
<h2>What would have helped most</h2>
${bestPlanText(debrief)}
<p class="row"><button type="button" @click=${acts.repeat}>Repeat this exercise</button>
<button type="button" @click=${acts.playOther}>Another exercise</button>
<button type="button" @click=${acts.open}>Open this exercise as a scenario</button>
<button type="button" @click=${acts.save}>Download this exercise for others</button></p>
</article>`;
}

/** At most as many words as a headline has, and no blame. */
function headline({ evening: { untouched, result, taken } }: Debrief): string {
  const without = unanswered(untouched);
  const now = unanswered(result);
  const count = roundedCountText(Math.abs(without - now));
  if (taken.length === 0) return `You took no action, and there were ${roundedCountText(now)} errors.`;
  if (Math.abs(without - now) <= CHANCE * without) return "Your actions made no difference.";
  return now < without
    ? `You prevented ${count} of ${roundedCountText(without)} errors.`
    : `This time there were ${count} more errors than without any action.`;
}

function effectText(effect: Effect | undefined, lost: number): TemplateResult {
  if (effect === undefined) return html`<span class="wait">…</span>`;
  const count = roundedCountText(Math.abs(effect.saved));
  if (Math.abs(effect.saved) <= CHANCE * lost) return html`It made almost no difference.`;
  if (effect.saved > 0) return html`<b class="good">It prevented ${count} errors.</b>`;
  const why = effect.why === undefined ? "" : `: ${effect.why}`;
  return html`<b class="bad">It caused ${count} more errors</b>${why}. Now you know before a real incident.`;
}

function bestPlanText({
  evening: { clock, taken, untouched },
  best,
  tried = 0,
  problem,
}: Debrief): TemplateResult {
  if (problem !== undefined) return html`<p role="alert">${problem}</p>`;
  if (best === undefined)
    return html`<p class="wait" role="status">Testing other actions: ${tried} runs …</p>`;
  if (best.unanswered >= (1 - CHANCE) * unanswered(untouched))
    return html`<p>None of the tested actions helped much.</p>`;
  if (best.taken === taken) return html`<p>No tested plan is better than yours.</p>`;
  const saved = roundedCountText(unanswered(untouched) - best.unanswered);
  return html`<ol class="done">${best.taken.map((one) => html`<li>${takenText(one, clock)}</li>`)}</ol><p>${best.taken.length > 1 ? "Together, these actions prevent" : "This prevents"} ${saved} errors.</p>`;
}

/** Unanswered requests over time: without the players, and with them. */
function chart({ untouched, result, clock }: Evening): TemplateResult {
  const lostIn = (run: Result) =>
    windowsOf(run).flatMap(({ atMs, lost }) => (atMs < clock.toMs ? [{ atMs, lost }] : []));
  const without = lostIn(untouched);
  const now = lostIn(result);
  const most = Math.max(1, ...[...without, ...now].map(({ lost }) => lost));
  const line = (name: string, windows: typeof now) => {
    const points = windows.map(({ atMs, lost }) => {
      const x = (CHART.width * (atMs - clock.fromMs)) / clock.lengthMs;
      return `${x.toFixed(1)},${(CHART.height * (1 - lost / most)).toFixed(1)}`;
    });
    return svg`<polyline class="plot ${name}" points="${points.join(" ")}"/>`;
  };
  return html`<figure><svg viewBox="0 -2 ${CHART.width} ${CHART.height + 4}" preserveAspectRatio="none" role="img" aria-label="Errors over time">${line("without", without)}${line("now", now)}</svg><figcaption><span>${clock.text(clock.fromMs)}</span><span class="key"><i class="without"></i>without any action <i class="now"></i>with your actions</span><span>${clock.text(clock.toMs)}</span></figcaption></figure>`;
}
