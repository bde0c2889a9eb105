import { comparable } from "../../result/diff/comparable.ts";
import { diffLines } from "../../result/diff/diff-lines.ts";
import { diffResults } from "../../result/diff/diff-results.ts";
import { documentText } from "../../result/json/canonical-json.ts";
import { type Arguments, type Context, flag, knownWord, positional } from "../command.ts";
import { EXIT, type ExitCode } from "../exit-code.ts";
import { readStoredResult } from "../files/read-result.ts";
import { InputError } from "../input-error.ts";

const ACTIONS = ["diff"] as const;

export async function execute(args: Arguments, { terminal }: Context): Promise<ExitCode> {
  knownWord("results", positional(args, "action"), ACTIONS);
  const fileA = positional(args, "a");
  const fileB = positional(args, "b");
  const [a, b] = comparable(await readStoredResult(fileA), await readStoredResult(fileB));
  if (a.kind !== b.kind)
    throw new InputError(
      `${fileA} is the result of a scenario of kind ${a.kind}, ${fileB} of kind ${b.kind}`,
    );
  const diff = diffResults(a, b);
  if (flag(args, "json")) await terminal.stdout.write(documentText(diff), "data");
  else {
    await terminal.stdout.write(`${diffLines(diff, a).join("\n")}\n`);
  }
  return diff.equal ? EXIT.ok : EXIT.different;
}
