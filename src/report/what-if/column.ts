import { titleOf } from "../../findings/form/title.ts";
import { verdictOf } from "../../findings/form/verdict.ts";
import { judgementOf } from "../../findings/judgement.ts";
import { availabilityOf } from "../../result/derived/unanswered.ts";
import { percentText } from "../../result/number-text.ts";
import type { Result } from "../../result/result.ts";
import { usedSteps } from "../../result/steps.ts";
import { figureText, limitText } from "../../result/text/figure-text.ts";
import { plainText } from "../../result/text/message.ts";

/** A figure of a run in a table that compares runs. */
interface Cell {
  /** Identifies the figure in all runs. */
  readonly id: string;
  readonly name: string;
  /** The limit of its budget; "" without a budget. */
  readonly limit: string;
  readonly text: string;
  readonly tone: "good" | "warn" | "bad" | "";
  readonly sign: string;
}

/** The summary of a run: a column in a table that compares runs. */
export interface Column {
  readonly headline: string;
  readonly tone: "good" | "warn" | "bad";
  readonly sign: string;
  readonly cells: readonly Cell[];
}

/** A sign follows the verdict alone. The tone also warns of errors that the budgets allow. */
const SIGNS = { met: "✓", missed: "✗", undecided: "?", noVerdict: "?", noGoals: "" };

/** The verdict and goals of a run, and the answered share of each step. */
export function columnOf(result: Result): Column {
  const cells = [...goalCells(result), ...answeredCells(result)];
  const sign = SIGNS[verdictOf(result)];
  return { headline: plainText(titleOf(result)), tone: judgementOf(result).tone, sign, cells };
}

function goalCells({ goals = [] }: Result): Cell[] {
  return goals.map(({ id, text, unit, value, max, min, isKept, severity }) => ({
    id,
    name: text,
    limit: limitText(max, min, unit),
    text: value === null ? "no data" : figureText(value, unit, max, min),
    tone: isKept === null ? "warn" : isKept ? "good" : severity === "error" ? "bad" : "warn",
    sign: SIGNS[isKept === null ? "undecided" : isKept ? "met" : "missed"],
  }));
}

function answeredCells(result: Result): Cell[] {
  return usedSteps(result).map((step): Cell => {
    const text = percentText(availabilityOf(result, step).value);
    return { id: `answered ${step}`, name: `availability of ${step}`, limit: "", text, tone: "", sign: "" };
  });
}
