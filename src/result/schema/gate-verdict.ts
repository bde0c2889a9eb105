import { z } from "zod";
import { FAILURE_VERDICTS } from "../ask/failure-verdicts.ts";
import { reactionSchema } from "../ask/failures.ts";
import { listText } from "../text/listed.ts";
import { type BudgetVerdict, VERDICTS } from "../text/verdict-table.ts";
import { assumesSchema } from "./verdict-assumption.ts";

/** The verdict of the failure gate on a single failure. */
export const gateVerdictSchema = z.strictObject({
  /** "server/fraud-check/hangs" */
  id: z.string(),
  text: z.string(),
  rule: z.enum(["survive", "contain"]),
  /** For `survive`: the time after which budgets must be met again [ms]. Absent in older checks. */
  withinMs: z.number().optional(),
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
  /** After a miss: what an entry of `accept` has to cover. That includes the lost writes that a budget allows. */
  risk: z.strictObject({ outcome: z.enum(FAILURE_VERDICTS), lostRecords: z.number() }).optional(),
  /** Of the worst run: how the system reacted, and the keys that govern the failure but that the file does not set. Absent if there are none. */
  reactions: z.array(reactionSchema).optional(),
  omitted: z.array(z.string()).optional(),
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
  /** Only if hongbao chose the scale: whether runs at 1/1 are behind the verdict. */
  isConfirmed: z.boolean().optional(),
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

/** Whether the gate is the result of a check, and so precedes the budgets: it does not pass, but no budget is missed. */
export const isGateFirst = (budgets: readonly BudgetVerdict[], gate: JudgedGate | undefined): boolean =>
  budgets.length > 0 &&
  budgets.every(({ verdict }) => verdict !== "fail") &&
  (gate?.verdicts.some(({ verdict }) => verdict !== "pass") ?? false);

/** The heading of the budgets, if they follow the gate. */
export const WITHOUT_FAILURES = "With no failure injected";

/** Whether a failure passes only because the file accepts its risk. */
export const isAccepted = ({ verdict, accepted }: GateVerdict): boolean =>
  verdict === "pass" && accepted?.isNeeded === true;
