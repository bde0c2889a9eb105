import type { Figure } from "../../result/figures/figure.ts";
import { ignoredErrorsNote, MISSED_BY_ERRORS } from "../../result/figures/latency-errors.ts";
import { allDigitsText, percentText } from "../../result/number-text.ts";
import { seedText } from "../../result/text/seed-text.ts";
import { slowErrorsClause } from "../../result/text/verdict-text.ts";
import type { Reason } from "./decision.ts";
import type { Remark } from "./remarks.ts";
import { openText, WITHIN } from "./settle.ts";

/**
 * The `why` of a verdict; null if there is nothing to say.
 *
 * @param figures the budget's figure in each run
 * @param alpha the probability with which each bound may be wrong
 */
export function whyText(
  facts: readonly (Reason | Remark)[],
  figures: readonly Figure[],
  alpha: number,
): string | null {
  return facts.flatMap((fact) => clauseOf(fact, figures, alpha) ?? []).join("; ") || null;
}

function clauseOf(fact: Reason | Remark, figures: readonly Figure[], alpha: number): string | null {
  const seeds = figures.length;
  switch (fact.kind) {
    case "endedEarly":
      return `${seedText(fact.run.seed)} ended early: ${fact.run.incompleteBecause.join("; ")}`;
    case "fewSamples":
      return fact.samplesMin === 1
        ? "the metric has no samples"
        : `the metric needs at least ${allDigitsText(fact.samplesMin)} samples`;
    case "noValue":
      return `the metric has no value in ${seedText(fact.seed)}, so there is no mean of all runs`;
    case "insideInterval":
      return WITHIN;
    case "exception":
      return "the limit allows no exception, and at least one run had one";
    case "noException":
      return "rare exceptions are not ruled out, although no run had any";
    case "needsSeeds": {
      const [{ unit, fromMs, toMs }] = figures as [Figure, ...Figure[]];
      const isShare = unit === "share";
      const limit = fact.limit.max ?? fact.limit.min ?? Number.NaN;
      const open = { ...fact.estimate, limit, seeds, alpha, isShare };
      return openText(open, (enough) => `--seeds ${enough}`, isShare ? toMs - fromMs : undefined);
    }
    case "chance":
      return `the result depends on chance: the budget is missed by far in ${fact.farMisses} of ${seeds} runs, and met easily in others`;
    case "unsettled":
    case "untested":
      return fact.why;
    case "outages":
      return `${fact.runs} of ${seeds} runs had an outage beyond the limit, although the average run meets it`;
    case "missedAlone":
      return `“${fact.step}” requests alone miss the limit in ${fact.runs < seeds ? "at least " : ""}${fact.runs} of ${seeds} runs, at worst with ${percentText(fact.worst)}. To judge each request type separately, add “judge: eachStep” to the budget`;
    case "errorsAsSlow":
      return slowErrorsClause(fact);
    case "noResponse": {
      const included = [
        fact.requestShare > 0 &&
          `the ${percentText(fact.requestShare)} of all requests that got no response before their clients gave up or the run ended`,
        fact.memberShare > 0 &&
          `${percentText(fact.memberShare)} for group members who were never shown their packet, and sent no request`,
      ];
      return `the errors include ${included.filter(Boolean).join(", and ")}`;
    }
    case "default":
      return fact.text;
    case "missedByErrors":
      return MISSED_BY_ERRORS;
    case "ignoredErrors":
      return ignoredErrorsNote(figures);
  }
}
