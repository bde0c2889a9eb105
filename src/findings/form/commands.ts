import type { Result } from "../../result/result.ts";
import type { Column, Explanation } from "../../result/schema/form.ts";
import { changedCommand, withScale } from "../../result/text/command-text.ts";
import { commandOn, nextQuestion, provisionalGoals } from "../first-screen/next-question.ts";
import { judgementOf } from "../judgement.ts";
import { present } from "./cells.ts";

export interface NextCommand {
  readonly label: string;
  readonly command: string;
  /** The id of the column whose change it tries. */
  readonly column?: string;
  readonly isDetail?: boolean | undefined;
}

const LABELS = { why: "Find causes", cure: "Find fixes", room: "Find the headroom" } as const;

/** The command that repeats a run at a scale that allows a verdict, if its own scale is too coarse. */
export function finerCommand(result: Result): NextCommand | undefined {
  const k = judgementOf(result).doubt?.neededK;
  return k === undefined
    ? undefined
    : { label: "Get a verdict", command: withScale(commandOn(result, "run"), k) };
}

/** The commands that try the changes, and those that find out more. */
export function commandsOf(result: Result, { columns, lines }: Explanation): NextCommand[] {
  const finer = finerCommand(result);
  if (finer !== undefined) return [finer];
  const changes = columns.filter(({ kind }) => kind === "remedy" || kind === "rejected");
  const isEnough = ({ id, kind }: Column) =>
    kind === "remedy" && !lines.some((line) => line.column === id && line.goals !== undefined);
  const next = nextQuestion(result);
  const lacksCause = next === "cure" || result.search?.causes === "tooLong";
  const questions = present<keyof typeof LABELS>([
    lacksCause && !columns.some(({ kind }) => kind === "cause" || kind === "tooSmall") && "why",
    !changes.some(isEnough) && next,
  ]);
  const check = { label: "Confirm the verdict", command: commandOn(result, "check") };
  return [
    ...present([provisionalGoals(result).length > 0 && check]),
    ...changes.map(({ id, set, isDetail }) => ({
      label: `Try ${id}`,
      column: id,
      command: changedCommand(commandOn(result, "run"), set),
      isDetail,
    })),
    ...questions.map((question) => ({
      label: LABELS[question],
      command: commandOn(result, "ask", question),
    })),
  ];
}
