import { groups } from "d3-array";
import type { Measures } from "../../result/figures/measures.ts";
import { defaultLines } from "../../result/schema/deciding-defaults.ts";
import type { JudgedGate } from "../../result/schema/gate-verdict.ts";
import { MISS_LABELS, rowText, type Seen } from "../../result/schema/miss.ts";
import { acceptLines } from "../../result/text/accept-entry.ts";
import { failuresByRule, gateDetails, gateState } from "../../result/text/gate-text.ts";
import { capitalised } from "../../result/text/message.ts";
import type { Tone } from "../../result/text/report-table.ts";
import {
  type BudgetVerdict,
  budgetWords,
  ONLY_WARNS,
  onlyWarns,
  VERDICT_STYLES,
  type VerdictContext,
  verdictDetails,
  worstFirst,
} from "../../result/text/verdict-table.ts";
import { decidingErrorsClause, remainingWhy, verdictSentence } from "../../result/text/verdict-text.ts";
import { html, type Markup, withCode } from "../markup.ts";
import { shorten } from "../safe-text.ts";
import { withNbsp } from "../words.ts";

export type PageVerdict = BudgetVerdict & {
  readonly seen?: Seen | undefined;
  readonly measures?: Measures | undefined;
};

const SENTENCE_MAX = 600;

export const sentenceMarkup = (text: string): Markup =>
  html`<bdi>${withCode(withNbsp(shorten(text, SENTENCE_MAX)))}</bdi>`;

const noteMarkup = (text: string): Markup => html`<p class="note"><bdi>${withCode(withNbsp(text))}</bdi></p>`;

export const commandMarkup = (command: string): Markup => html`<code class="command">${command}</code>`;

/** A verdict beside its subject, its sentences, and the command that reproduces it. */
function verdictRow(
  state: { word: string; sign: string; tone: Tone },
  subject: Markup,
  sentences: readonly string[],
  command: string | null,
  yamlLines: readonly string[] = [],
): Markup {
  const paragraphs = sentences.map((text) => html`<p>${sentenceMarkup(text)}</p>`);
  const reproduce =
    command !== null && html`<p class="muted">To reproduce the worst run:</p>${commandMarkup(command)}`;
  return html`<div class="check-row"><b class="state ${state.tone}">${state.sign} ${state.word}</b><div><p>${subject}</p>${paragraphs}${yamlLines.map(commandMarkup)}${reproduce}</div></div>\n`;
}

const HEADINGS = {
  fail: "Missed budgets",
  "no data": "Budgets without data",
  undecided: "Undecided budgets",
  pass: "Met budgets",
} as const;

function leadOf(judged: PageVerdict): string {
  const errors = decidingErrorsClause(judged);
  return errors === undefined ? verdictSentence(judged) : `${capitalised(errors)}.`;
}

/** The budgets that are not met, and have no chart, by verdict. */
export function budgetRows(verdicts: readonly PageVerdict[], context: VerdictContext): Markup[] {
  const rowOf = (judged: PageVerdict) =>
    verdictRow(
      { word: budgetWords(judged).state, ...VERDICT_STYLES[judged.verdict] },
      html`<b>Budget “<bdi>${shorten(judged.id, 80)}</bdi>”</b>`,
      [
        leadOf(judged),
        ...verdictDetails(context)({ ...judged, why: remainingWhy(judged) }),
        ...(judged.seen?.rows ?? []).map((row) => `${MISS_LABELS[row.kind]}: ${rowText(row)}`),
        ...defaultLines(judged),
        ...(onlyWarns(judged) ? [ONLY_WARNS] : []),
      ],
      judged.replay,
    );
  return groups(worstFirst(verdicts), ({ verdict }) => verdict).map(
    ([verdict, some]) => html`<h3 class="check-heading">${HEADINGS[verdict]}</h3>${some.map(rowOf)}`,
  );
}

/** The failures of a gate by rule, and the gate's notes. */
export function gateRows({ verdicts, notes }: JudgedGate): Markup {
  const rules = failuresByRule(verdicts).map((rule) => {
    const rows = rule.verdicts.map((judged) =>
      verdictRow(
        gateState(judged),
        html`<b><bdi>${judged.text}</bdi></b> <small>id: <bdi>${judged.id}</bdi></small>`,
        gateDetails(judged, verdicts),
        judged.verdict === "pass" ? null : judged.replay,
        acceptLines(judged),
      ),
    );
    return html`<h3 class="check-heading">${withNbsp(rule.title)}</h3>${rows}`;
  });
  return html`${rules}${notes.map(noteMarkup)}`;
}
