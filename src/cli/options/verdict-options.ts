import type { Argv } from "yargs";
import { FAIL_ON, ON_UNDECIDED, type Policy } from "../../analysis/check/check-report.ts";
import { type Arguments, oneValue, wordOption } from "../command.ts";

/** The options of commands that judge budgets. */
export const VERDICT_OPTIONS = [
  "fail-on",
  "on-undecided",
  "json",
  "junit",
  "markdown",
  "html",
  "github",
] as const;

/**
 * Declares `VERDICT_OPTIONS`.
 *
 * @param reworded changes each description, for a command of which only one action has these options
 */
export function declareVerdicts(parser: Argv, reworded: (describe: string) => string = (text) => text): Argv {
  const text = (describe: string) => oneValue(reworded(describe));
  const flag = (describe: string) => ({ type: "boolean", describe: reworded(describe) }) as const;
  return parser
    .option(
      "fail-on",
      text(
        "The lowest severity at which a missed budget fails the check: error, warn or never [default: error]",
      ),
    )
    .option("on-undecided", text("How to treat an undecided budget: fail, warn or pass [default: fail]"))
    .option("json", flag("Print the verdicts as JSON instead of text"))
    .option("junit", text("Also write JUnit XML to this file"))
    .option("markdown", text("Also write Markdown to this file"))
    .option("html", text("Also write an HTML page to this file"))
    .option(
      "github",
      flag("Print GitHub annotations for the lines of the budgets [default: on in GitHub Actions]"),
    );
}

/** Which verdicts fail the command, according to its options. */
export function policyOf(args: Arguments): Policy {
  return {
    failOn: wordOption(args, "fail-on", FAIL_ON) ?? "error",
    onUndecided: wordOption(args, "on-undecided", ON_UNDECIDED) ?? "fail",
  };
}
