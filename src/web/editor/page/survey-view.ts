import { surveySummary } from "../../../findings/ask/survey-summary.ts";
import { surveyMarkup } from "../../../report/ask/survey-markup.ts";
import { type Markup, html as markup } from "../../../report/markup.ts";
import type { FailureRow, FailureSurvey } from "../../../result/ask/failures.ts";
import type { AnswerPart } from "../messages.ts";
import { byId, fromReport, html, render, type TemplateResult } from "./dom.ts";
import type { Draft } from "./draft.ts";
import { Engine } from "./engine.ts";

/** The tab "Failures": the survey of `hongbao ask FILE failures`, with a button for each failure. */
export class SurveyView {
  private readonly play: (row: FailureRow) => void;
  /** The survey has a worker of its own, so that people can go on meanwhile. */
  private engine: Engine | undefined;
  private draft: Draft | undefined;
  private playedId: string | undefined;
  /** The file that the survey is about, and the engine's newest message on it. */
  private asked: { readonly draft: Draft; readonly part: AnswerPart } | undefined;

  constructor(play: SurveyView["play"]) {
    this.play = play;
  }

  clear(): void {
    this.engine?.forget();
    this.asked = undefined;
  }

  /** @param playedId the failure that the map shows */
  show(draft: Draft, playedId: string | undefined): void {
    this.draft = draft;
    this.playedId = playedId;
    this.draw();
  }

  /** @param survey a finished survey, for whose weak points the engine then searches changes */
  private start(draft: Draft, survey?: FailureSurvey): void {
    const tell = (part: AnswerPart): void => {
      this.asked = { draft, part };
      this.draw();
    };
    this.engine ??= new Engine();
    this.engine.ask(
      { text: draft.text, files: draft.files, wanted: "survey", ...(survey && { survey }) },
      tell,
    );
    tell({ kind: "surveying", done: 0, total: 0 });
  }

  private draw(): void {
    const { draft, asked } = this;
    const isRunning = asked?.part.kind === "surveying";
    const isOutdated =
      asked !== undefined && (asked.draft.text !== draft?.text || asked.draft.files !== draft.files);
    const toggle = () => (isRunning ? this.engine?.stop() : draft && this.start(draft));
    render(
      html`<button type="button" id="start-survey" class="try" ?disabled=${!isRunning && draft?.scenario === undefined} @click=${toggle}>
          ${isRunning ? "Stop" : "Test every single failure"}
        </button>
        <p class="outdated" ?hidden=${!isOutdated}>The scenario has changed since this test began. Run the test again to replay its failures.</p>
        ${this.content(asked?.part, isOutdated)}`,
      byId("survey"),
    );
    // New markup would replace the buttons, and take the focus from them.
    for (const button of byId("survey").querySelectorAll<HTMLButtonElement>("[data-failure]")) {
      button.disabled = isOutdated;
      button.setAttribute("aria-pressed", String(button.dataset.failure === this.playedId));
    }
  }

  private content(part: AnswerPart | undefined, isOutdated: boolean): TemplateResult {
    switch (part?.kind) {
      case "surveying":
        return html`<p><label><progress max=${part.total || 1} value=${part.done}></progress> ${part.total === 0 ? "Preparing …" : `${part.done} of ${part.total} failures`}</label></p>`;
      case "survey":
        return this.findings(part.survey, isOutdated);
      case "failed":
        return html`<p role="alert">${part.message}</p>`;
      default:
        return html`<p class="meaning">Each server, database, external service, line and data centre goes down, hangs or becomes slow at the peak, one at a time. Your scenario is not changed.</p>`;
    }
  }

  private findings(survey: FailureSurvey, isOutdated: boolean): TemplateResult {
    const { headline, tone, terms, weakPoints } = surveySummary(survey);
    const canSearch =
      weakPoints.length > 0 && (survey.fixes === undefined || survey.fixes.end === "interrupted");
    const replay = ({ target }: Event): void => {
      const id = (target as Element).closest("button")?.dataset.failure;
      const row = survey.rows.find((one) => one.id === id);
      if (row !== undefined && !isOutdated) this.play(row);
    };
    return html`<h2 class=${tone}>${headline}</h2>
      <p class="meaning">${terms} Click a failure to replay it.</p>
      <button type="button" id="search-changes" class="try" ?hidden=${!canSearch} ?disabled=${isOutdated} @click=${() => this.draft && this.start(this.draft, survey)}>Search for changes</button>
      <div @click=${replay}>${fromReport(surveyMarkup(survey, replayButton))}</div>`;
  }
}

const replayButton = ({ id, label }: FailureRow, content: Markup): Markup =>
  markup`<button type="button" data-failure="${id}" title="${label}">${content}</button>`;
