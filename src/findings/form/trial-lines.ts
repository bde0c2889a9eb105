import type { Result } from "../../result/result.ts";
import type { Line } from "../../result/schema/form.ts";
import type { Sentence } from "../../result/text/message.ts";
import { joined, msg, type SourcedNumber, withTimeText } from "../../result/text/message.ts";
import type { ReportCell } from "../../result/text/report-table.ts";
import { stillMissed } from "../causes/tried.ts";
import type { Comparison } from "../run/comparison.ts";
import { kinds } from "../run/count-text.ts";
import type { FindingOf } from "../run/finding.ts";
import type { Measure } from "../run/main-change.ts";
import { drawbackText } from "../trial-text.ts";
import { budgetsText } from "./cells.ts";
import type { Trial, TrialOf } from "./trials.ts";
import { goalCell } from "./what-if.ts";

/** The labels of the lines below a cause or a fix. */
export const FACT_LABELS = {
  explains: "explains",
  meets: "meets",
  reduces: "reduces",
  change: "tested by",
  role: "note",
  ended: "ended",
  condition: "only if",
  misses: "still misses",
  undecided: "may miss",
  drawback: "drawback",
} as const satisfies Partial<Record<Line["kind"], string>>;

interface Fact {
  readonly kind: keyof typeof FACT_LABELS;
  readonly text: ReportCell;
  /** Ids of the budgets that it names. Present only in facts that the table "What if" shows, too. */
  readonly goals?: string[];
}

/** The line that names a cause or a fix, and a line for each fact about it. A *trial* is the runs that tested this cause or fix. */
export function trialLines(result: Result, trial: Trial): Line[] {
  const { id: column, kind, isDetail } = trial.column;
  const common = { question: trial.kind === "rerun" ? "why" : "help", column, isDetail } as const;
  const heading = { ...common, kind: kind as Line["kind"], label: trial.label, text: nameOf(trial) };
  if (trial.isContext) return [heading];
  const facts = trial.kind === "rerun" ? causeFacts(result, trial) : fixFacts(result, trial);
  return [
    heading,
    ...facts.map(({ kind, ...content }) => ({ ...common, kind, label: FACT_LABELS[kind], ...content })),
  ];
}

function nameOf(trial: Trial): ReportCell {
  if (trial.kind === "rejected") return trial.record.what;
  const { finding } = trial;
  if (finding.kind === "harmless") return joined(finding.what, " and ");
  if (finding.kind !== "cause") return finding.what;
  const { what, happened, called: faultName, shortage, rest } = finding;
  const quotedName = faultName === undefined ? [] : msg` (“${{ name: faultName }}”)`;
  const alsoShortage = shortage === undefined ? [] : msg`, and ${shortage.what}`;
  return msg`${rest?.what ?? happened ?? what}${quotedName}${alsoShortage}`;
}

const IMPACT_NOUNS: Readonly<Record<Measure, string>> = {
  unanswered: "errors",
  answered: "lost throughput",
  late: "late messages",
  missing: "unprocessed messages",
  twice: "duplicate messages",
  slow: "slow responses",
  degraded: "degraded responses",
};

/** The impact by which two runs were compared: "errors in claim requests". */
const impactText = (result: Result, { measure, only }: Comparison): Sentence =>
  msg`${IMPACT_NOUNS[measure]}${measure === "unanswered" && only ? msg` in ${kinds(result, only)}` : []}`;

/** A cause explains the missed budgets that are met without it, or else only an impact. */
const explained = (result: Result, goals: readonly string[], comparison: Comparison): Fact => ({
  kind: "explains",
  text: goals.length > 0 ? `the missed ${budgetsText(goals)}` : impactText(result, comparison),
  goals: [...goals],
});

const remark = (text: ReportCell): Fact => ({ kind: "role", text });

function causeFacts(result: Result, { finding, record: rerun }: TrialOf<"rerun">): Fact[] {
  if (finding.kind === "tooSmall")
    return [explained(result, finding.goals, finding.enlarged), { kind: "change", text: finding.more }];
  if (finding.kind === "harmless") {
    const cleared = remark(clearedText(result, rerun, finding));
    if (!finding.isDuringOutage) return [cleared];
    return [cleared, remark("came during an outage, so it might still affect a healthy system")];
  }
  const { shortage, isAmbiguous, isEachEnough, overMs, afterMs, recoveredMs } = finding;
  const time = (ms: SourcedNumber) => withTimeText(result, ms);
  const facts = [explained(result, finding.goals, finding.without)];
  if (shortage) facts.push({ kind: "change", text: shortage.more });
  if (isAmbiguous) facts.push(remark("these were only removed together, so the cause may be any of them"));
  if (isEachEnough) facts.push(remark("each of these is enough to cause the impact"));
  if (recoveredMs)
    facts.push(remark(msg`prevents the recovery: without it, the outage ends by ${time(recoveredMs)}`));
  if (overMs) facts.push({ kind: "ended", text: msg`at ${time(overMs)}, but the system did not recover` });
  if (afterMs) facts.push({ kind: "ended", text: msg`at ${time(afterMs)}, before the outage began` });
  return facts;
}

/** Says only what the rerun showed, because a fault may have other effects than the one that it was tested for. */
function clearedText(
  result: Result,
  rerun: TrialOf<"rerun">["record"],
  finding: FindingOf<"harmless">,
): ReportCell {
  if (finding.otherSeed) return "is a cause only with another seed";
  const missed = stillMissed(result, rerun);
  if (missed.length > 0) return `a run without it misses ${budgetsText(missed)}, too`;
  return msg`has no clear effect on ${impactText(result, finding.without)} in this run`;
}

type FixTrial = TrialOf<"cure" | "rejected">;

/** What a fix gains, what it costs or needs, and which budgets it leaves. */
function fixFacts(result: Result, trial: FixTrial): Fact[] {
  const { gained, missed, undecided } = budgetsByOutcome(result, trial);
  const comparison = trial.finding?.changed;
  const facts: Fact[] = [];
  if (gained.length > 0) facts.push(budgetFact("meets", gained));
  else if (comparison?.effect === "better")
    facts.push({ kind: "reduces", text: impactText(result, comparison), goals: [] });
  if (trial.kind === "rejected" && trial.record.drawback)
    facts.push({ kind: "drawback", text: drawbackText(trial.record.drawback) });
  for (const text of conditionsOf(trial)) facts.push({ kind: "condition", text });
  if (missed.length > 0) facts.push(budgetFact("misses", missed));
  if (undecided.length > 0) facts.push(budgetFact("undecided", undecided));
  return facts;
}

const budgetFact = (kind: Fact["kind"], goals: string[]): Fact => ({ kind, text: budgetsText(goals), goals });

/** Ids of the budgets that are met only with a fix, that no seed meets with it, and that lie in between. */
function budgetsByOutcome(result: Result, trial: FixTrial) {
  const gained: string[] = [];
  const missed: string[] = [];
  const undecided: string[] = [];
  for (const goal of result.goals ?? []) {
    const { state, seeds } = goalCell(result, trial, goal);
    if (state === "unknown") continue;
    if (state === "missed" && !seeds?.met) missed.push(goal.id);
    else if (state !== "met") undecided.push(goal.id);
    else if (!goal.isKept) gained.push(goal.id);
  }
  return { gained, missed, undecided };
}

/** A record has a list of conditions, or else at most one. */
function conditionsOf({ kind, record }: FixTrial): string[] {
  if (kind === "cure" && record.conditions) return record.conditions.map(({ text }) => text);
  return record.condition === undefined ? [] : [record.condition];
}
