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
  const several = report.scenarios.length > 1 ? [countsText(report)] : [];
  const linesOf = (hasGood: boolean) => [
    ...(title === undefined ? [] : [`# ${markdownSafe(title)}`, ""]),
    ...paragraphs([...several, ...leftOutText(report)]),
    ...report.scenarios.flatMap((scenario) => scenarioLines(scenario, hasGood)),
  ];
  const all = linesOf(true).join("\n");
  return bytes(all) <= bytesMax ? all : withinBytes(linesOf(false), bytesMax);
}

function scenarioLines(scenario: CheckedScenario, hasGood: boolean): string[] {
  const { file, name, failures } = scenario;
  const verdicts = worstFirst(scenario.verdicts);
  const commands = commandsAfterCheck(scenario).flatMap(({ label, command }) => {
    const fence = codeFence(command, 3);
    return [...paragraphs([`${label}:`]), `${fence}sh`, plainLine(command), fence, ""];
  });
  const error = errorText(scenario);
  return [
    `## ${headingOf(scenario)} in ${markdownCode(file)}`,
    "",
    ...paragraphs([`${name} (${runText(scenario)})`, ...loadTexts(scenario)]),
    ...verdicts.flatMap((judged) => (judged.verdict === "pass" ? [] : budgetLines(judged, scenario))),
    ...metLines(
      verdicts.filter(({ verdict }) => verdict === "pass"),
      hasGood,
    ),
    ...paragraphs([...notesOf(scenario), ...(error === undefined ? [] : [error])]),
    ...(failures === undefined ? [] : gateLines(failures, hasGood)),
    ...commands,
  ];
}

/** The sign is that of the worst verdict, also of the gate, so that no tick stands above a failure. */
function headingOf(scenario: CheckedScenario): string {
  const { verdicts, error, interrupted, failures } = scenario;
  const all = allVerdicts(scenario);
  const count = (...words: string[]) => verdicts.filter(({ verdict }) => words.includes(verdict)).length;
  const missed = count("fail");
  const open = count("undecided", "no data");
  const missedText = `${someJudgedText(missed, verdicts)} missed`;
  if (verdicts.some((judged) => judged.verdict === "fail" && !onlyWarns(judged)))
    return `${VERDICT_STYLES.fail.sign} ${missedText}`;
  if (failures?.verdicts.some(({ verdict }) => verdict === "fail"))
    return `${VERDICT_STYLES.fail.sign} The failure gate fails`;
  if (open > 0) return `${VERDICT_STYLES.undecided.sign} ${someJudgedText(open, verdicts)} undecided`;
  const isOpen = all.some(({ verdict }) => verdict !== "pass" && verdict !== "fail");
  if (error !== null || interrupted || all.length === 0 || isOpen)
    return `${VERDICT_STYLES.undecided.sign} No verdict`;
  if (missed > 0) return `! ${missedText} (only a warning)`;
  const gate = `The failure gate passes${notJudgedText(failures ? [failures] : [])}`;
  if (verdicts.length === 0) return `${VERDICT_STYLES.pass.sign} ${gate}`;
  return `${VERDICT_STYLES.pass.sign} Every ${judgedNoun(verdicts)} is met${partialPeriodText(scenario)}${failures?.notJudged ? `. ${gate}` : ""}`;
}

const STATE_PREDICATES = {
  fail: "is missed",
  undecided: "is undecided",
  "no data": "has no data",
  pass: "is met",
};

function budgetLines(judged: Judged, scenario: CheckedScenario): string[] {
  const { id, verdict, seen } = judged;
  const same = sameRowsText(judged, scenario);
  const observed = observedText(judged, scenario);
  const rows =
    observed === undefined
      ? []
      : [...paragraphs([`${observed}:`]), ...(seen?.rows ?? []).map((row) => `- ${rowItem(row)}`), ""];
  return [
    `### ${markdownSafe(`Budget “${id}” ${STATE_PREDICATES[verdict]}`)}`,
    "",
    ...paragraphs([[verdictSentence(judged), ...shownDetails(judged, scenario)].join(" ")]),
    ...(same === undefined ? rows : paragraphs([same])),
    ...paragraphs(defaultLines(judged)),
  ];
}

function gateLines({ verdicts, notes }: JudgedGate, hasGood: boolean): string[] {
  const shown = verdicts.filter((judged) => hasGood || gateState(judged).tone !== "good");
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
function metLines(met: readonly Judged[], hasGood: boolean): string[] {
  if (met.length === 0) return [];
  const summary = `${VERDICT_STYLES.pass.sign} ${met.length} ${judgedNoun(met, met.length)} met`;
  if (!hasGood) return paragraphs([`${summary}. Their table is too long for this page.`]);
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
