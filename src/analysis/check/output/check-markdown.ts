import { inPlainWords } from "../../../result/lab/lab-figures.ts";
import { defaultLines } from "../../../result/schema/deciding-defaults.ts";
import { type JudgedGate, notJudgedText } from "../../../result/schema/gate-verdict.ts";
import { MISS_LABELS, type MissRow } from "../../../result/schema/miss.ts";
import { acceptLines } from "../../../result/text/accept-entry.ts";
import { failuresByRule, gateDetails, gateState } from "../../../result/text/gate-text.ts";
import { plainLine } from "../../../result/text/terminal-text.ts";
import {
  budgetWords,
  judgedNoun,
  onlyWarns,
  partialPeriodText,
  someJudgedText,
  VERDICT_STYLES,
  worstFirst,
} from "../../../result/text/verdict-table.ts";
import { verdictSentence } from "../../../result/text/verdict-text.ts";
import { allVerdicts, type CheckedScenario, type CheckReport, type Judged } from "../check-report.ts";
import { commandsAfterCheck } from "./commands.ts";
import {
  countsText,
  errorText,
  leftOutText,
  loadTexts,
  notesOf,
  observedText,
  runText,
  sameRowsText,
  shownDetails,
} from "./facts.ts";
import { markdownRows, paragraphs, withinBytes } from "./markdown-document.ts";
import { BYTES_MAX, bytes, codeFence, markdownCode, markdownSafe } from "./safe-text.ts";

/** A check as GitHub's Markdown. If it is longer than `bytesMax`, it loses what passes, then its last lines. */
export function checkMarkdown(report: CheckReport, bytesMax = BYTES_MAX, title?: string): string {
  const titleLines = title === undefined ? [] : [`# ${markdownSafe(title)}`, ""];
  const counts = report.scenarios.length > 1 ? [countsText(report)] : [];
  const linesOf = (showsPasses: boolean) => [
    ...titleLines,
    ...paragraphs([...counts, ...leftOutText(report)]),
    ...report.scenarios.flatMap((scenario) => scenarioLines(scenario, showsPasses)),
  ];
  const fullText = linesOf(true).join("\n");
  return bytes(fullText) <= bytesMax ? fullText : withinBytes(linesOf(false), bytesMax);
}

function scenarioLines(scenario: CheckedScenario, showsPasses: boolean): string[] {
  const { file, name, failures } = scenario;
  const verdicts = worstFirst(scenario.verdicts);
  const commands = commandsAfterCheck(scenario).flatMap(({ label, command }) => {
    const fence = codeFence(command, 3);
    return [...paragraphs([`${label}:`]), `${fence}sh`, plainLine(command), fence, ""];
  });
  const met = verdicts.filter(({ verdict }) => verdict === "pass");
  const notMet = verdicts.filter(({ verdict }) => verdict !== "pass");
  const notes = [...notesOf(scenario), errorText(scenario)].filter((note) => note !== undefined);
  const gate = failures === undefined ? [] : gateLines(failures, showsPasses);
  return [
    `## ${headingOf(scenario)} in ${markdownCode(file)}`,
    "",
    markdownSafe(`${name} (${runText(scenario)})`),
    "",
    ...paragraphs(loadTexts(scenario)),
    ...notMet.flatMap((judged) => budgetLines(judged, scenario)),
    ...metLines(met, showsPasses),
    ...paragraphs(notes),
    ...gate,
    ...commands,
  ];
}

/** The heading names the worst verdict, also of the gate, so that no tick stands above a failure. */
function headingOf(scenario: CheckedScenario): string {
  const { verdicts, failures } = scenario;
  const { fail, undecided, pass } = VERDICT_STYLES;
  const misses = verdicts.filter(({ verdict }) => verdict === "fail");
  const missedText = `${someJudgedText(misses.length, verdicts)} missed`;
  if (misses.some((miss) => !onlyWarns(miss))) return `${fail.sign} ${missedText}`;
  if (failures?.verdicts.some(({ verdict }) => verdict === "fail"))
    return `${fail.sign} The failure gate fails`;

  const openCount = verdicts.filter(isOpen).length;
  if (openCount > 0) return `${undecided.sign} ${someJudgedText(openCount, verdicts)} undecided`;
  if (lacksVerdict(scenario)) return `${undecided.sign} No verdict`;
  if (misses.length > 0) return `! ${missedText} (only a warning)`;
  return `${pass.sign} ${passText(scenario)}`;
}

const isOpen = ({ verdict }: Pick<Judged, "verdict">): boolean =>
  verdict === "undecided" || verdict === "no data";

function lacksVerdict(scenario: CheckedScenario): boolean {
  if (scenario.error !== null || scenario.interrupted) return true;
  const withGate = allVerdicts(scenario);
  return withGate.length === 0 || withGate.some(isOpen);
}

/** The gate is mentioned if it is all that was checked, or if it leaves budgets unjudged. */
function passText(scenario: CheckedScenario): string {
  const { verdicts, failures } = scenario;
  const gateText = `The failure gate passes${notJudgedText(failures ? [failures] : [])}`;
  if (verdicts.length === 0) return gateText;
  const budgetsText = `Every ${judgedNoun(verdicts)} is met${partialPeriodText(scenario)}`;
  return failures?.notJudged ? `${budgetsText}. ${gateText}` : budgetsText;
}

const STATE_PREDICATES = {
  fail: "is missed",
  undecided: "is undecided",
  "no data": "has no data",
  pass: "is met",
};

function budgetLines(judged: Judged, scenario: CheckedScenario): string[] {
  return [
    `### ${markdownSafe(`Budget “${judged.id}” ${STATE_PREDICATES[judged.verdict]}`)}`,
    "",
    ...paragraphs([[verdictSentence(judged), ...shownDetails(judged, scenario)].join(" ")]),
    ...observationLines(judged, scenario),
    ...paragraphs(defaultLines(judged)),
  ];
}

/** What was observed when the budget was missed, or a reference to a budget with the same observations. */
function observationLines(judged: Judged, scenario: CheckedScenario): string[] {
  const reference = sameRowsText(judged, scenario);
  if (reference !== undefined) return paragraphs([reference]);
  const heading = observedText(judged, scenario);
  if (heading === undefined) return [];
  const items = (judged.seen?.rows ?? []).map((row) => `- ${rowItem(row)}`);
  return [...paragraphs([`${heading}:`]), ...items, ""];
}

function gateLines({ verdicts, notes }: JudgedGate, showsPasses: boolean): string[] {
  const shown = verdicts.filter((judged) => showsPasses || gateState(judged).tone !== "good");
  const tables = failuresByRule(shown).flatMap((rule) => {
    const rows = rule.verdicts.map((judged) => {
      const { sign, word } = gateState(judged);
      return [
        `${sign} ${word}`,
        judged.text,
        judged.id,
        [...gateDetails(judged, verdicts), ...acceptLines(judged)].join(" "),
      ];
    });
    return [
      ...paragraphs([`${rule.title}.`]),
      ...markdownRows({ columns: ["verdict", "failure", "id", "outcome"], rows }),
    ];
  });
  const leftOut = verdicts.length - shown.length;
  const tooLong =
    leftOut === 0 ? [] : [`Left out, because the table is too long for this page: ${leftOut} passed.`];
  return ["### Failure gate", "", ...tables, ...paragraphs([...tooLong, ...notes])];
}

function rowItem({ kind, what, detail }: MissRow): string {
  const subject = kind === "broken" ? markdownSafe(what) : `**${markdownSafe(what).trim()}**`;
  return `${MISS_LABELS[kind]}: ${subject}${detail === "" ? "" : ` (${markdownSafe(detail)})`}`;
}

/** The budgets that are met, folded. */
function metLines(met: readonly Judged[], showsPasses: boolean): string[] {
  if (met.length === 0) return [];
  const summary = `${VERDICT_STYLES.pass.sign} ${met.length} ${judgedNoun(met, met.length)} met`;
  if (!showsPasses) return paragraphs([`${summary}. Their table is too long for this page.`]);
  const rows = met.map((judged) => {
    const { name, estimate, needs } = budgetWords(judged);
    return [name, estimate, needs, inPlainWords(judged.text)];
  });
  return [
    `<details><summary>${summary}</summary>`,
    "",
    ...markdownRows({ columns: ["budget", "result", "limit", "metric"], rows }),
    "</details>",
    "",
  ];
}
