import type { Result } from "../../result/result.ts";
import type { Line } from "../../result/schema/form.ts";
import type { Sentence } from "../../result/text/message.ts";
import { joined, msg, type SourcedNumber, withTimeText } from "../../result/text/message.ts";
import type { ReportCell } from "../../result/text/report-table.ts";
import { stillMissed } from "../causes/tried.ts";
import type { Comparison, Measure } from "../run/comparison.ts";
import { kinds } from "../run/count-text.ts";
import { drawbackText } from "../trial-text.ts";
import { budgetsText, present } from "./cells.ts";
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

type Fact = readonly [kind: keyof typeof FACT_LABELS, text: ReportCell, goals?: string[]];

/** The line that names a cause or a change, and a line for each fact about it. */
export function trialLines(result: Result, trial: Trial): Line[] {
  const { id: column, kind, isDetail } = trial.column;
  const common = { question: trial.kind === "rerun" ? "why" : "help", column, isDetail } as const;
  const facts = trial.isContext
    ? []
    : trial.kind === "rerun"
      ? causeFacts(result, trial)
      : changeFacts(result, trial);
  return [
    { ...common, kind: kind as Line["kind"], label: trial.label, text: nameOf(trial) },
    ...facts.map(([kind, text, goals]) => ({
      ...common,
      kind,
      label: FACT_LABELS[kind],
      text,
      ...(goals && { goals }),
    })),
  ];
}

function nameOf(trial: Trial): ReportCell {
  if (trial.kind === "rejected") return trial.record.what;
  const { finding } = trial;
  if (finding.kind === "harmless") return joined(finding.what, " and ");
  if (finding.kind !== "cause") return finding.what;
  const { what, happened = what, called, shortage, rest } = finding;
  return msg`${rest?.what ?? happened}${called === undefined ? [] : msg` (“${{ name: called }}”)`}${shortage === undefined ? [] : msg`, and ${shortage.what}`}`;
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
const explained = (result: Result, goals: readonly string[], comparison: Comparison): Fact => [
  "explains",
  goals.length > 0 ? `the missed ${budgetsText(goals)}` : impactText(result, comparison),
  [...goals],
];

/** A suspect may have other effects than the one that it was tested for. */
function clearedText(result: Result, rerun: TrialOf<"rerun">["record"], comparison: Comparison): ReportCell {
  const missed = stillMissed(result, rerun);
  return missed.length > 0
    ? `a run without it misses ${budgetsText(missed)}, too`
    : msg`has no clear effect on ${impactText(result, comparison)} in this run`;
}

function causeFacts(result: Result, { finding, record }: TrialOf<"rerun">): Fact[] {
  if (finding.kind === "tooSmall")
    return [explained(result, finding.goals, finding.enlarged), ["change", finding.more]];
  if (finding.kind === "harmless")
    return present<Fact>([
      [
        "role",
        finding.otherSeed
          ? "is a cause only with another seed"
          : clearedText(result, record, finding.without),
      ],
      finding.isDuringOutage && ["role", "came during an outage, so it might still affect a healthy system"],
    ]);
  const { shortage, overMs, afterMs, recoveredMs } = finding;
  const time = (ms: SourcedNumber) => withTimeText(result, ms);
  return present<Fact>([
    explained(result, finding.goals, finding.without),
    shortage && ["change", shortage.more],
    finding.isAmbiguous && ["role", "these were only removed together, so the cause may be any of them"],
    finding.isEachEnough && ["role", "each of these is enough to cause the impact"],
    recoveredMs && ["role", msg`prevents the recovery: without it, the outage ends by ${time(recoveredMs)}`],
    overMs && ["ended", msg`at ${time(overMs)}, but the system did not recover`],
    afterMs && ["ended", msg`at ${time(afterMs)}, before the outage began`],
  ]);
}

function changeFacts(result: Result, trial: TrialOf<"cure" | "rejected">): Fact[] {
  const { condition } = trial.record;
  const conditions =
    (trial.kind === "cure" && trial.record.conditions?.map(({ text }) => text)) || present([condition]);
  const cells = (result.goals ?? []).map((goal) => ({
    id: goal.id,
    wasMet: goal.isKept,
    ...goalCell(result, trial, goal),
  }));
  const missed = cells.flatMap(({ id, state, seeds }) => (state === "missed" && !seeds?.met ? id : []));
  const unsure = cells.flatMap(({ id, state }) =>
    state === "met" || state === "unknown" || missed.includes(id) ? [] : id,
  );
  const met = cells.flatMap(({ id, state, wasMet }) => (state === "met" && !wasMet ? id : []));
  const changed = trial.finding?.changed;
  return present<Fact>([
    met.length > 0
      ? ["meets", budgetsText(met), met]
      : changed?.effect === "better" && ["reduces", impactText(result, changed), []],
    trial.kind === "rejected" && trial.record.drawback && ["drawback", drawbackText(trial.record.drawback)],
    ...conditions.map((text): Fact => ["condition", text]),
    missed.length > 0 && ["misses", budgetsText(missed), missed],
    unsure.length > 0 && ["undecided", budgetsText(unsure), unsure],
  ]);
}
