import type { AnyResult } from "../../result/diff/diff-results.ts";
import { documentText } from "../../result/json/canonical-json.ts";
import { type Arguments, type Command, type Context, flag, knownWord, positional } from "../command.ts";
import { EXIT, type ExitCode } from "../exit-code.ts";
import { readAnyResult } from "../files/read-result.ts";
import { InputError } from "../input-error.ts";

const ACTIONS = ["diff"] as const;

export const resultsCommand: Command = {
  usage: "results <action> <a> <b>",
  describe: "Show where two results first differ",
  inputs: ["a", "b"],
  declare: (parser) =>
    parser
      .positional("action", { type: "string", describe: "diff" })
      .positional("a", { type: "string", describe: "A result.json, or a folder that holds one" })
      .positional("b", { type: "string", describe: "Another result.json or folder" })
      .option("json", { type: "boolean", describe: "Print the difference as JSON instead of text" })
      .example("$0 results diff a/result.json b/result.json", "exit code 0: equal, 1: different")
      .example("$0 results diff reports/yesterday reports/today", "folders"),
  execute,
};

async function execute(args: Arguments, { terminal }: Context): Promise<ExitCode> {
  knownWord("results", positional(args, "action"), ACTIONS);
  const fileA = positional(args, "a");
  const fileB = positional(args, "b");
  const a: AnyResult = await readAnyResult(fileA);
  const b: AnyResult = await readAnyResult(fileB);
  if (a.kind !== b.kind)
    throw new InputError(
      `${fileA} is the result of a scenario of kind ${a.kind}, ${fileB} of kind ${b.kind}`,
    );
  const { diffResults } = await import("../../result/diff/diff-results.ts");
  const diff = diffResults(a, b);
  if (flag(args, "json")) await terminal.stdout.write(documentText(diff), "data");
  else {
    const { diffLines } = await import("../../result/diff/diff-lines.ts");
    await terminal.stdout.write(`${diffLines(diff, a).join("\n")}\n`);
  }
  return diff.equal ? EXIT.ok : EXIT.different;
}
