import { keysText } from "../../scenario/reference/keys.ts";
import { type Arguments, type Context, positional } from "../command.ts";
import { EXIT, type ExitCode } from "../exit-code.ts";
import { InputError } from "../input-error.ts";

export async function execute(args: Arguments, { terminal }: Context): Promise<ExitCode> {
  const place = args.place === undefined ? "" : positional(args, "place");
  const { lines, meant, why } = keysText(place);
  if (lines.length === 0) {
    if (why !== undefined) throw new InputError(`keys: ${why}`);
    const hint = meant === undefined ? "hongbao keys lists all sections" : `did you mean ${meant}?`;
    throw new InputError(`keys: "${place}" is unknown, ${hint}`);
  }
  await terminal.stdout.write(`${lines.join("\n")}\n`, "data");
  return EXIT.ok;
}
