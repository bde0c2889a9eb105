import { brief } from "../../answer/form/form.ts";
import { EVENT_LABELS } from "../../answer/form/timeline.ts";
import { explanationMarkup, linesMarkup, notesMarkup } from "../../report/form-markup.ts";
import { html, type Markup } from "../../report/markup.ts";
import type { Column, Line } from "../../result/form.ts";
import { plainText } from "../../result/message.ts";
import { durationText } from "../../result/number-text.ts";
import { roundedCountText } from "../../result/people-text.ts";
import type { Result } from "../../result/result.ts";
import type { AnswerPart, Findings, TextProblem } from "../messages.ts";
import { meaningOf } from "./changes/fixes.ts";
import { byId, fill } from "./dom.ts";

/** What the page knows about the newest run. */
export interface Answer {
  readonly result: Result;
  readonly findings: Findings;
  /** Whether the search for causes and fixes has ended. */
  readonly isExplained?: boolean;
  /** Unanswered requests before the last change. */
  readonly before?: number | undefined;
  /** Partners that a service goes on without, so that a queue could call them later. */
  readonly skipped: readonly { readonly caller: string; readonly to: string }[];
}

/** What people do with the answer. */
interface AnswerActs {
  readonly tryFix: (fix: Pick<Column, "set">) => void;
  readonly doLater: (service: string, partner: string) => void;
  readonly goWithout: (part: string) => void;
  readonly addGoal: () => void;
  readonly seek: (ms: number) => void;
}

/** What the run showed, in the words of `hongbao run`: headline, goals, causes, and fixes that can be tried. */
export class AnswerView {
  private answer: Answer | undefined;
  private searchMs = 0;

  constructor(acts: AnswerActs) {
    byId("answer").addEventListener("click", ({ target }) => {
      const { act, place, service, partner, part } =
        (target as Element).closest<HTMLElement>("[data-act]")?.dataset ?? {};
      const fix = this.answer?.findings.form.columns[Number(place)];
      if (act === "fix" && fix !== undefined) acts.tryFix(fix);
      if (act === "goal") acts.addGoal();
      if (act === "without" && part !== undefined) acts.goWithout(part);
      if (act === "later" && service !== undefined && partner !== undefined) acts.doLater(service, partner);
    });
    // The answer has little room, and scrolls by itself. This event does not bubble.
    byId("findings").addEventListener(
      "toggle",
      ({ target }) => (target as Element).scrollIntoView({ block: "nearest" }),
      true,
    );
    byId("moments").addEventListener("click", ({ target }) => {
      const { at } = (target as HTMLElement).dataset;
      if (at !== undefined) acts.seek(Number(at));
    });
  }

  clear(): void {
    this.answer = undefined;
    byId("headline").textContent = "Simulating …";
    byId("headline").className = "";
    for (const id of ["change", "goals", "findings", "moments"]) byId(id).replaceChildren();
  }

  showAbout(about: string): void {
    byId("about").textContent = about;
  }

  /** The old picture stays, paler, until the new one comes. */
  wait(): void {
    document.body.classList.add("old");
    byId("wait").textContent = "Simulating …";
    byId("status").textContent = "";
  }

  draw(answer: Answer): void {
    const { findings, isExplained, result } = answer;
    if (this.answer?.result !== result) this.searchMs = performance.now();
    this.answer = answer;
    document.body.classList.remove("old");
    fill(byId("change"), changeMarkup(answer));
    byId("headline").textContent = findings.headline;
    byId("headline").className = findings.form.tone;
    fill(byId("goals"), goalsMarkup(findings));
    fill(byId("findings"), findingsMarkup(answer));
    const moments = findings.form.timeline.map(
      ({ at, atMs, event, text }) =>
        html`<li>${at ? html`<button data-at="${atMs}">${at.text}</button>` : html`<span></span>`}<span><b>${EVENT_LABELS[event]}</b> ${plainText(text)}</span></li>`,
    );
    fill(byId("moments"), html`${moments}`);
    byId("wait").textContent = isExplained ? hintOf(findings) : "Looking for causes and fixes …";
  }

  /** Shows progress, a lab's answer, or a failure of the engine. */
  tell(part: Extract<AnswerPart, { kind: "progress" | "lab" | "failed" }>): void {
    if (part.kind === "progress") {
      byId("wait").textContent =
        part.step === "run"
          ? `Simulating … ${percent(part.share)}`
          : `Looking for causes and fixes … ${this.left(part.share)}`;
      return;
    }
    document.body.classList.remove("old");
    byId("wait").textContent = "";
    if (part.kind === "failed") byId("status").textContent = part.message;
    else {
      const { headline, tone, details } = part.answer;
      byId("headline").textContent = headline;
      byId("headline").className = tone;
      fill(byId("findings"), html`${details.map((text) => html`<p>${text}</p>`)}`);
    }
  }

  showProblems(problems: readonly TextProblem[]): void {
    const [first, ...others] = problems;
    document.body.classList.remove("old");
    const where = first?.line === undefined ? "" : `Line ${first.line}: `;
    const more = others.length === 0 ? "" : ` (and ${others.length} more)`;
    byId("status").textContent = `${where}${first?.message ?? ""}${more}`;
    byId("wait").textContent =
      this.answer === undefined ? "" : "The file has a problem. The picture shows the last file without one.";
    if (this.answer === undefined) byId("headline").textContent = "This file has a problem.";
  }

  /** The rest of the search: "about 5 s left". */
  private left(share: number): string {
    const ms = ((performance.now() - this.searchMs) * (1 - share)) / Math.max(share, 0.01);
    return share < 0.15 ? "" : `at most ${durationText(1000 * Math.max(1, Math.ceil(ms / 1000)))} left`;
  }
}

const percent = (share: number): string => `${Math.round(100 * share)} %`;

/** "11,000 unanswered → 600": what the last change did. */
function changeMarkup({ before, findings: { unanswered: now } }: Answer): Markup {
  if (before === undefined || roundedCountText(before) === roundedCountText(now)) return html``;
  const tone = now > before ? "worse" : "better";
  return html`${roundedCountText(before)} unanswered → <b class="${tone}">${roundedCountText(now)}</b>`;
}

function goalsMarkup({ goals }: Findings): Markup {
  if (goals.length === 0)
    return html`<li class="none"><button data-act="goal">Set a goal: 99.9 % answered</button></li>`;
  const others = goals.flatMap(({ id, isKept, isByChance }) => {
    if (isKept === true)
      return isByChance ? [html`<li class="open">Goal missed in other runs: ${id}</li>`] : [];
    return [
      isKept === false
        ? html`<li class="missed">Goal missed: ${id}</li>`
        : html`<li class="open">Goal undecided: ${id}</li>`,
    ];
  });
  const met = goals.filter(({ isKept, isByChance }) => isKept === true && !isByChance).map(({ id }) => id);
  return html`${others}${met.length > 0 && html`<li class="met">${met.length > 3 ? `${met.length} goals met` : `${met.length > 1 ? "Goals" : "Goal"} met: ${met.join(", ")}`}</li>`}`;
}

function hintOf({ form: { tone, notes } }: Findings): string {
  // The page has no command line.
  if (notes.some(({ code }) => code === "chance"))
    return "To use another seed, set “seed” under “run” in the text.";
  return tone === "good"
    ? "Press Play to watch it. Click a part or an arrow to break it, or to change it."
    : "";
}

/** The form, with buttons that try its changes. Its table and its details are folded, so that the map stays in view. */
function findingsMarkup(answer: Answer): Markup {
  const { form } = answer.findings;
  const main = brief(form);
  const lines = main.lines.filter(({ kind }) => answer.isExplained || kind !== "notSearched");
  const buttons = (line: Line) => buttonsOf(answer, line);
  const rest = {
    ...form,
    lines: form.lines.filter(({ isDetail }) => isDetail),
    notes: form.notes.filter((one) => !main.notes.includes(one)),
  };
  const folded =
    rest.lines.length + rest.rows.length > 0 &&
    html`<details><summary>All changes that were simulated</summary>${explanationMarkup(rest, buttons)}</details>`;
  return html`${linesMarkup({ ...main, lines }, buttons)}${notesMarkup(main)}${folded}`;
}

function buttonsOf(
  { result, findings: { form }, skipped }: Answer,
  { kind, column, about: [part] = [] }: Line,
): Markup | null {
  if (kind === "reduced")
    return html`${skipped.map(({ caller, to }) => html` <button class="try" data-act="later" data-service="${caller}" data-partner="${to}">Do it later, through a queue: ${to}</button>`)}`;
  // A standby may be for several parts, or for all databases.
  if (kind === "standby" && result.incidents?.some((fault) => fault.part === part))
    return html` <button class="try" data-act="without" data-part="${part}">Do without ${part}</button>`;
  if (kind !== "remedy" && kind !== "rejected") return null;
  const place = form.columns.findIndex(({ id }) => id === column);
  return html`. <span class="meaning">${meaningOf(form.columns[place]?.set ?? [])}</span> <button class="try" data-act="fix" data-place="${place}">Try it</button>`;
}
