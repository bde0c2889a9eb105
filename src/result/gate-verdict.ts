import { z } from "zod";
import { FAILURE_VERDICTS } from "./ask/failure-verdicts.ts";
import { figureText } from "./figure-text.ts";
import { listText } from "./listed.ts";
import { wholeText } from "./number-text.ts";
import type { ReportTable } from "./report-table.ts";
import { assumesSchema, assumptionLines } from "./verdict-assumption.ts";
import { LOOKS, VERDICTS } from "./verdict-table.ts";

/** The verdict of the failure gate on a single failure. */
export const gateVerdictSchema = z.strictObject({
  /** "server/fraud-check/hangs" */
  id: z.string(),
  text: z.string(),
  rule: z.enum(["survive", "contain"]),
  /** A risk passes while it stays as it was accepted. */
  verdict: z.enum(VERDICTS),
  /** Why the failure has not passed. */
  why: z.string().nullable(),
  /** Number of judged runs, and of those that missed the rule and any accepted risk. */
  runs: z.number(),
  misses: z.number(),
  /** The outcome of the worst run, and the largest loss of any run as a share; null without a judged run. */
  outcome: z.enum(FAILURE_VERDICTS).nullable(),
  loss: z.number().nullable(),
  /** The most writes and messages that a run lost, or left stuck in a queue. */
  lostRecords: z.number().nullable(),
  /** The file's entry in `accept`. It is not needed if all runs meet the rule. */
  accepted: z
    .strictObject({
      failure: z.string(),
      as: z.enum(FAILURE_VERDICTS),
      upTo: z.number(),
      lostRecords: z.number(),
      why: z.string(),
      isNeeded: z.boolean(),
    })
    .optional(),
  /** For a pass: the assumptions on which it depends. */
  assumes: assumesSchema,
  /** The command that repeats the worst run. */
  replay: z.string().nullable(),
});

export type GateVerdict = z.infer<typeof gateVerdictSchema>;

/** The verdicts of a scenario's failure gate, and sentences on what they do not cover. */
export interface JudgedGate {
  readonly verdicts: readonly GateVerdict[];
  readonly notes: readonly string[];
  /** The budgets that the gate cannot judge. */
  readonly notJudged?: readonly string[] | undefined;
}

/** Follows the words that a gate passes: ", but does not judge the budget money". */
export function notJudgedText(gates: readonly JudgedGate[]): string {
  const ids = [...new Set(gates.flatMap(({ notJudged = [] }) => notJudged))];
  return ids.length === 0
    ? ""
    : `, but does not judge the budget${ids.length === 1 ? "" : "s"} ${listText(ids, 4)}`;
}

/** Whether a failure passes only because the file accepts its risk. */
export const isAccepted = ({ verdict, accepted }: GateVerdict): boolean =>
  verdict === "pass" && accepted?.isNeeded === true;

const recordsText = (records: number | null): string =>
  records ? ` and ${wholeText(records)} record${records === 1 ? "" : "s"}` : "";

const lossText = ({ loss, lostRecords, accepted }: GateVerdict): string =>
  loss === null
    ? "-"
    : `${figureText(loss, "share", accepted?.upTo ?? null, null)}${recordsText(lostRecords)}`;

/** "spare fails, loss 97 %, missed in 3 of 3 runs" */
export function gateSummary(judged: GateVerdict): string {
  const { outcome, misses, runs } = judged;
  if (outcome === null) return "not judged";
  return `${outcome}, loss ${lossText(judged)}, ${misses === 0 ? "no miss in" : `missed in ${misses} of`} ${runs} run${runs === 1 ? "" : "s"}`;
}

/** What failed, why that has not passed, what the file accepts, and the command that repeats it. */
export function gateDetails(judged: GateVerdict): string[] {
  const { text, verdict, why, replay } = judged;
  const lines =
    verdict === "pass"
      ? [acceptedText(judged), ...assumptionLines(judged)]
      : [text, why, acceptedText(judged), replay];
  return lines.filter((line) => line !== null);
}

function acceptedText({ accepted, misses }: GateVerdict): string | null {
  if (accepted === undefined) return null;
  if (!accepted.isNeeded) return "no longer needed in failures.accept";
  return `${misses > 0 ? "worse than " : ""}accepted: ${accepted.as}, loss up to ${figureText(accepted.upTo, "share")}${recordsText(accepted.lostRecords)} (${accepted.why})`;
}

/** A row for each failure, the worst first. */
export function gateTable(caption: string, { verdicts, notes }: JudgedGate): ReportTable {
  const order = Object.keys(LOOKS);
  const sorted = verdicts.toSorted(
    (a, b) =>
      order.indexOf(a.verdict) - order.indexOf(b.verdict) || Number(isAccepted(b)) - Number(isAccepted(a)),
  );
  return {
    caption,
    columns: ["verdict", "failure", "must", "outcome", "loss", "runs missed"],
    rows: sorted.map((judged) => [
      isAccepted(judged) ? "! accepted" : `${LOOKS[judged.verdict].sign} ${judged.verdict}`,
      judged.id,
      judged.rule,
      judged.outcome ?? "-",
      lossText(judged),
      judged.runs === 0 ? "-" : `${judged.misses} of ${judged.runs}`,
    ]),
    marks: sorted.map((judged) => ({
      tone: isAccepted(judged) ? "warn" : LOOKS[judged.verdict].tone,
      more: gateDetails(judged),
    })),
    notes,
  };
}
