import { type Arguments, type Command, type Context, positional } from "../command.ts";
import { EXIT, type ExitCode } from "../exit-code.ts";
import { InputError } from "../input-error.ts";

export const keysCommand: Command = {
  usage: "keys [place]",
  describe: "Explain the keys of scenario files",
  declare: (parser) =>
    parser
      .positional("place", {
        type: "string",
        describe: "A section, a key, or a word to search for [default: all sections]",
      })
      .example("$0 keys services.calls", "how a service can call another")
      .example("$0 keys retries", "where retries can be set")
      .example("$0 keys kafka", "keys whose description contains this word")
      .example("$0 keys faults", "what each kind of fault does")
      .example("$0 keys lab.stations", "keys of labs"),
  execute,
};

async function execute(args: Arguments, { terminal }: Context): Promise<ExitCode> {
  const place = args.place === undefined ? "" : positional(args, "place");
  const { keysText } = await import("../../scenario/reference/keys.ts");
  const { lines, meant, why } = keysText(place);
  if (lines.length === 0) {
    if (why !== undefined) throw new InputError(`keys: ${why}`);
    const hint = meant === undefined ? "hongbao keys lists all sections" : `did you mean ${meant}?`;
    throw new InputError(`keys: "${place}" is unknown, ${hint}`);
  }
  await terminal.stdout.write(`${lines.join("\n")}\n`, "data");
  return EXIT.ok;
}
