import { FAIL_ON, ON_UNDECIDED, type Policy } from "../../analysis/check/check-report.ts";
import { type Arguments, type Context, flag, wordOption } from "../command.ts";
import type { Targets } from "../files/written-outputs.ts";
import { CHECK_FORMATS, type CheckFormat, targetsOf } from "./target-options.ts";

/** What a command does with its verdicts. */
export interface VerdictOptions {
  /** Which verdicts fail the command. */
  readonly policy: Policy;
  readonly targets: Targets<CheckFormat>;
  readonly asJson: boolean;
  readonly isForGithub: boolean;
}

/** @param formats the order in which the files are written */
export function verdictOptions(
  args: Arguments,
  { files, terminal }: Context,
  formats: readonly CheckFormat[] = CHECK_FORMATS,
): VerdictOptions {
  return {
    policy: {
      failOn: wordOption(args, "fail-on", FAIL_ON) ?? "error",
      onUndecided: wordOption(args, "on-undecided", ON_UNDECIDED) ?? "fail",
    },
    targets: targetsOf(files.command, args, formats),
    asJson: flag(args, "json"),
    isForGithub: Boolean(args.github ?? terminal.env.GITHUB_ACTIONS === "true"),
  };
}
