import { errorRatesText, failureFindings } from "../../../findings/ask/failure-findings.ts";
import {
  failureGroups,
  failuresHeadline,
  type ShownRow,
  surveyNotes,
} from "../../../findings/ask/failure-tables.ts";
import type { FailureRow, FailureSurvey } from "../../../result/ask/failures.ts";
import { OUTAGE_MIN_MS } from "../../../result/derived/loss-windows.ts";
import { durationText } from "../../../result/number-text.ts";
import type { AnswerPart } from "../messages.ts";
import { byId, html, render, repeat, type TemplateResult } from "./dom.ts";
import type { Draft } from "./draft.ts";
import { Engine } from "./engine.ts";

/** The tab "Failures": the survey of `hongbao ask FILE failures`, with a button for each row. */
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

  private start(draft: Draft): void {
    const tell = (part: AnswerPart): void => {
      this.asked = { draft, part };
      this.draw();
    };
    this.engine ??= new Engine();
    this.engine.ask({ text: draft.text, files: draft.files, wanted: "survey" }, tell);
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
  }

  private content(part: AnswerPart | undefined, isOutdated: boolean): TemplateResult {
    switch (part?.kind) {
      case "surveying":
        return html`<p><label><progress max=${part.total || 1} value=${part.done}></progress> ${part.total === 0 ? "Preparing …" : `${part.done} of ${part.total} runs`}</label></p>`;
      case "survey":
        return this.findings(part.survey, isOutdated);
      case "failed":
        return html`<p role="alert">${part.message}</p>`;
      default:
        return html`<p class="meaning">Each server, database, external service, line and data centre goes down, hangs or becomes slow at the peak, one at a time. Your scenario is not changed.</p>`;
    }
  }

  private findings(survey: FailureSurvey, isOutdated: boolean): TemplateResult {
    const { headline, tone } = failuresHeadline(survey);
    const button = (row: ShownRow) =>
      html`<button type="button" class="failure" data-failure=${row.id} ?disabled=${isOutdated} aria-pressed=${row.id === this.playedId} @click=${() => this.play(row)}>
        <b>${row.label}</b> <span>${findingsText(row)}</span>
      </button>`;
    return html`<h2 class=${tone}>${headline}</h2>
      <p class="meaning">Click a failure to replay it.</p>
      ${repeat(
        failureGroups(survey),
        ({ verdict }) => verdict,
        ({ heading, count, meaning, isFolded, rows }) => html`<details ?open=${!isFolded}>
          <summary><b class=${isFolded ? "" : "bad"}>${heading}: ${count}</b> <span class="meaning">${meaning}</span></summary>
          ${rows.map(button)}
        </details>`,
      )}
      <details id="not-run" ?hidden=${survey.notRun.length === 0}>
        <summary><b>Not tested: ${survey.notRun.length}</b></summary>
        ${survey.notRun.map(({ label, why }) => html`<p>${label} <span class="meaning">(${why})</span></p>`)}
      </details>
      ${surveyNotes(survey).map((note) => html`<p class="meaning">${note}</p>`)}`;
  }
}

function findingsText(row: ShownRow): string {
  const rtoMs = row.rtoMs ?? 0;
  const rto = rtoMs < OUTAGE_MIN_MS ? "" : `No writes for ${durationText(rtoMs)} (RTO).`;
  return [errorRatesText(row), rto, ...failureFindings(row)].filter(Boolean).join(" ");
}
