import type { Answer } from "../../result/schema/answer.ts";
import {
  type GateVerdict,
  isAccepted,
  type JudgedGate,
  notJudgedText,
} from "../../result/schema/gate-verdict.ts";
import { shorten } from "../safe-text.ts";
import { counted, listText } from "../words.ts";

/** Maximum number of failures that the answer names. Its headline counts all. */
const SHOWN_MAX = 3;

/** Whether the failure gate is passed, and which failures keep it from that. */
export function gateAnswer(gates: readonly JudgedGate[]): Answer {
  const all = gates.flatMap(({ verdicts }) => verdicts);
  const failed = all.filter(({ verdict }) => verdict === "fail");
  const open = all.filter(({ verdict }) => verdict === "undecided" || verdict === "no data");
  const accepted = all.filter(isAccepted);
  const named = (label: string, some: readonly GateVerdict[]) =>
    some.length === 0 ? [] : [`${label}: ${listText([...new Set(some.map(({ id }) => shorten(id, 80)))])}.`];
  const details = [
    ...(failed.length === 0 ? [] : [notToleratedText(failed)]),
    ...named("Without a verdict", open),
    ...named(
      "No longer needed in failures.accept",
      all.filter((judged) => judged.accepted?.isNeeded === false),
    ),
  ];
  const ofAll = ({ length }: readonly GateVerdict[]) =>
    `${length} of ${counted(all.length, "single failure")}`;
  if (failed.length > 0)
    return {
      tone: "bad",
      headline: `${ofAll(failed)} ${failed.length === 1 ? "is" : "are"} not tolerated.`,
      details,
    };
  if (open.length > 0)
    return { tone: "warn", headline: `The failure gate has no verdict on ${ofAll(open)}.`, details };
  const risks = accepted.length === 0 ? "" : `, with ${counted(accepted.length, "accepted risk")}`;
  return { tone: "good", headline: `The failure gate passes${risks}${notJudgedText(gates)}.`, details };
}

function notToleratedText(failed: readonly GateVerdict[]): string {
  const texts = failed.slice(0, SHOWN_MAX).map(({ text }) => shorten(text, 120));
  const others = failed.length > SHOWN_MAX ? `; and ${failed.length - SHOWN_MAX} more` : "";
  return `Not tolerated: ${texts.join("; ")}${others}.`;
}
