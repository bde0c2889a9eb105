import { engineVersion } from "../result/engine-version.ts";
import { withoutSecrets } from "../result/text/without-secrets.ts";
import { BACKEND, type Backend } from "./backend.ts";
import { flag, listOption } from "./command.ts";
import { COMMANDS } from "./commands.ts";
import { EXIT, type ExitCode } from "./exit-code.ts";
import { CommandFiles } from "./files/command-files.ts";
import { withdrawVerdicts, writeErrorOutputs } from "./files/error-outputs.ts";
import { readScenarioInput } from "./files/standard-input.ts";
import { parse } from "./parser.ts";
import { processTerminal } from "./terminal/process-terminal.ts";
import { safeTerminal, type Terminal } from "./terminal/terminal.ts";

/** Executes a command line and returns the exit code. It does not end the process. */
export async function main(
  words: readonly string[],
  unguardedTerminal: Terminal = processTerminal(),
  replaced: Partial<Backend> = {},
): Promise<ExitCode> {
  const version = engineVersion();
  const terminal = safeTerminal(unguardedTerminal);
  const files = new CommandFiles(words, terminal);
  try {
    const request = await parse(words, COMMANDS, { version, columns: terminal.stdout.columns });
    if (request.kind === "text") {
      await terminal.stdout.write(request.text);
      return EXIT.ok;
    }
    const { command, args } = request;
    files.addInputs(command.inputs?.flatMap((name) => listOption(args, name)) ?? []);
    if (await withdrawVerdicts(files, terminal)) return EXIT.interrupted;
    const text = request.readsInput ? await readScenarioInput(terminal) : undefined;
    const inputOf = (file: string) => files.scenarioInput(file, text);
    const backend = { ...BACKEND, ...replaced };
    const { execute } = await command.work();
    return await execute(args, { terminal, backend, isQuiet: flag(args, "quiet"), files, inputOf });
  } catch (error) {
    const { failureOf } = await import("./failure.ts");
    const { code, message } = failureOf(error) ?? {
      code: EXIT.bug,
      message: explainFailure(error, version, words.includes("--debug")),
    };
    await writeErrorOutputs(withoutSecrets(message), files, terminal);
    await terminal.stderr.write(`${message}\n`);
    return code;
  }
}

/**
 * The message for a bug: the error, which names part, simulated time and seed, and how to report it. --debug adds the stack.
 */
function explainFailure(error: unknown, version: string, debug: boolean): string {
  const message = error instanceof Error ? error.message : String(error);
  const stack = debug && error instanceof Error && error.stack !== undefined ? [error.stack] : [];
  const next = debug ? "" : " and the output of the same command with --debug";
  return [
    `This is a bug in hongbao, not a mistake in your input: ${message}`,
    `Please report it with the command, the scenario file${next}`,
    `(hongbao ${version}, Node.js ${process.versions.node}, ${process.platform} ${process.arch}).`,
    ...stack,
  ].join("\n");
}
