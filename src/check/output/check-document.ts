import { gateTable } from "../../result/gate-verdict.ts";
import type { ReportDocument } from "../../result/report-table.ts";
import { verdictTable } from "../../result/verdict-table.ts";
import type { CheckReport } from "../check-report.ts";
import {
  brokenText,
  confidenceText,
  countsText,
  leftOutText,
  planText,
  runText,
  storyText,
  worstText,
} from "./facts.ts";

/**
 * A check for the terminal and Markdown.
 *
 * @param told sentences that stand above the document, which it does not repeat
 */
export const checkDocument = (
  report: CheckReport,
  title = "hongbao check",
  told: readonly string[] = [],
): ReportDocument => ({
  title,
  sentences: [countsText(report), ...leftOutText(report)],
  tables: report.scenarios.flatMap((scenario) => {
    const { file, name, verdicts, error, onlyIf, caveat, failures } = scenario;
    const caption = `${file}: ${name} (${runText(scenario)})`;
    const table = verdictTable(caption, verdicts, (judged) => {
      const worst = worstText(judged, scenario);
      const needed =
        judged.verdict === "no data" && judged.samples < judged.samplesMin
          ? `, ${judged.samplesMin} needed`
          : "";
      return [
        storyText(judged, scenario),
        ...(judged.why === null
          ? []
          : [`${judged.why} (${judged.samples} samples of ${judged.replications} seeds${needed})`]),
        ...(worst === undefined ? [] : [`worst run: --seed=${worst}`]),
      ];
    });
    const broken = error === null ? undefined : `${brokenText(scenario)}: ${error}`;
    const notes = [caveat, onlyIf?.text, planText(scenario), confidenceText(scenario), broken];
    const budgets = {
      ...table,
      notes: notes.filter((note) => note !== undefined).filter((note) => !told.includes(note)),
    };
    if (failures === undefined) return [budgets];
    if (verdicts.length > 0) return [budgets, gateTable(`${file}: failure gate`, failures)];
    return [gateTable(caption, { ...failures, notes: [...failures.notes, ...budgets.notes] })];
  }),
});
