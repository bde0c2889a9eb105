import { inPlainWords } from "../../lab/result/lab-figures.ts";
import { defaultLines } from "../../result/deciding-defaults.ts";
import { gateTable, notJudgedText } from "../../result/gate-verdict.ts";
import { MISS_LABELS, type MissRow } from "../../result/miss.ts";
import { plainLine } from "../../result/terminal-text.ts";
import { assumptionLines } from "../../result/verdict-assumption.ts";
import { budgetWords, intervalLabel, LOOKS, worstFirst } from "../../result/verdict-table.ts";
import { allVerdicts, type CheckedScenario, type CheckReport, type Judged } from "../check-report.ts";
import { countsText, detailsOf, leftOutText, notesOf, runText, sameRowsText, seenRuns } from "./facts.ts";
import { markdownRows, markdownTable, paragraphs, withinBytes } from "./markdown-document.ts";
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

const budgets = (count: number): string => `${count} budget${count === 1 ? "" : "s"}`;

function scenarioLines(scenario: CheckedScenario, hasGood: boolean): string[] {
  const { file, name, failures } = scenario;
  const verdicts = worstFirst(scenario.verdicts);
  const runs = seenRuns(scenario).flatMap(({ text, replay, ask }) => {
    const commands = [`${plainLine(replay)}   # full report`, `${plainLine(ask)}   # prove causes`];
    const fence = codeFence(commands.join(), 3);
    return [...paragraphs([text]), `${fence}sh`, ...commands, fence, ""];
  });
  return [
    ...[`## ${headingOf(scenario)} in ${markdownCode(file)}`, ""],
    ...paragraphs([`${name} (${runText(scenario)})`]),
    ...verdicts.flatMap((judged) => (judged.verdict === "pass" ? [] : budgetLines(judged, scenario))),
    ...runs,
    ...metLines(
      verdicts.filter(({ verdict }) => verdict === "pass"),
      hasGood,
    ),
    ...paragraphs(
      verdicts.flatMap((judged) => assumptionLines(judged).map((line) => `“${judged.id}” is met. ${line}`)),
    ),
    ...paragraphs(notesOf(scenario)),
    ...(failures === undefined ? [] : markdownTable(gateTable(`${file}: failure gate`, failures), hasGood)),
  ];
}

/** The sign is that of the worst verdict, also of the gate, so that no tick stands above a failure. */
function headingOf(scenario: CheckedScenario): string {
  const { verdicts, error, interrupted, failures } = scenario;
  const all = allVerdicts(scenario);
  const count = (...words: string[]) => verdicts.filter(({ verdict }) => words.includes(verdict)).length;
  const [missed, open] = [count("fail"), count("undecided", "no data")];
  if (missed > 0) return `${LOOKS.fail.sign} ${missed} of ${budgets(verdicts.length)} missed`;
  if (all.some(({ verdict }) => verdict === "fail")) return `${LOOKS.fail.sign} The failure gate fails`;
  if (open > 0) return `${LOOKS.undecided.sign} ${open} of ${budgets(verdicts.length)} undecided`;
  if (error !== null || interrupted || all.length === 0 || all.some(({ verdict }) => verdict !== "pass"))
    return `${LOOKS.undecided.sign} No verdict`;
  const gate = `The failure gate passes${notJudgedText(failures ? [failures] : [])}`;
  if (verdicts.length === 0) return `${LOOKS.pass.sign} ${gate}`;
  return `${LOOKS.pass.sign} Every budget is met${failures?.notJudged ? `. ${gate}` : ""}`;
}

function budgetLines(judged: Judged, scenario: CheckedScenario): string[] {
  const { verdict, seen, replay } = judged;
  const { name, estimate, needs, range } = budgetWords(judged);
  const [story = "", ...details] = detailsOf(judged, scenario);
  const same = sameRowsText(judged, scenario);
  const rows = same === undefined ? seen?.rows.map(rowItem) : [markdownSafe(same)];
  const items = [
    ...details.map(markdownSafe),
    ...(rows ?? (replay === null ? [] : [markdownCode(replay)])),
    ...defaultLines(judged).map(markdownSafe),
  ];
  const figure =
    verdict === "fail" ? estimate : judged.estimate === null ? verdict : `${verdict}, ${estimate}`;
  return [
    ...[`### ${markdownSafe(`${name}: ${figure}, needs ${needs}`)}`, ""],
    ...paragraphs([range === undefined ? story : `${story}; ${intervalLabel(judged)}: ${range}`]),
    ...(items.length === 0 ? [] : [...items.map((item) => `- ${item}`), ""]),
  ];
}

function rowItem({ kind, what, detail }: MissRow): string {
  const subject = kind === "broken" ? markdownSafe(what) : `**${markdownSafe(what).trim()}**`;
  return `${MISS_LABELS[kind]}: ${subject}${detail === "" ? "" : ` (${markdownSafe(detail)})`}`;
}

/** The budgets that are met, folded. What a pass does not cover stays in sight. */
function metLines(met: readonly Judged[], hasGood: boolean): string[] {
  if (met.length === 0) return [];
  const summary = `${LOOKS.pass.sign} ${budgets(met.length)} met`;
  if (!hasGood) return paragraphs([`${summary}. Their table is too long for this page.`]);
  const rows = met.map((judged) => {
    const { name, estimate, needs } = budgetWords(judged);
    return [name, estimate, needs, inPlainWords(judged.text)];
  });
  return [
    ...[`<details><summary>${summary}</summary>`, ""],
    ...markdownRows({ columns: ["budget", "estimate", "needs", "figure"], rows }),
    ...["</details>", ""],
    ...paragraphs(met.flatMap(({ id, why }) => (why === null ? [] : `“${id}” is met, but ${why}.`))),
  ];
}
