import { engineVersion } from "../result/engine-version.ts";
import { withoutSecrets } from "../result/text/without-secrets.ts";
import { type Command, listOption } from "./command.ts";
import { askCommand } from "./commands/ask.ts";
import { baselineCommand } from "./commands/baseline.ts";
import { capacityCommand } from "./commands/capacity.ts";
import { checkCommand } from "./commands/check.ts";
import { compareCommand } from "./commands/compare.ts";
import { fitCommand } from "./commands/fit.ts";
import { importCommand } from "./commands/import.ts";
import { initCommand } from "./commands/init.ts";
import { keysCommand } from "./commands/keys.ts";
import { mergeCommand } from "./commands/merge.ts";
import { openCommand } from "./commands/open.ts";
import { reportCommand } from "./commands/report.ts";
import { resultsCommand } from "./commands/results.ts";
import { runCommand } from "./commands/run.ts";
import { schemaCommand } from "./commands/schema.ts";
import { selftestCommand } from "./commands/selftest.ts";
import { sweepCommand } from "./commands/sweep.ts";
import { traceCommand } from "./commands/trace.ts";
import { validateCommand } from "./commands/validate.ts";
import { workerCommand } from "./commands/worker.ts";
import type { Engine } from "./engine.ts";
import { EXIT, type ExitCode } from "./exit-code.ts";
import { CommandFiles } from "./files/command-files.ts";
import { withdrawVerdicts, writeErrorOutputs } from "./files/error-outputs.ts";
import { readScenarioInput } from "./files/standard-input.ts";
import { lazyEngine } from "./lazy-engine.ts";
import { parse } from "./parser.ts";
import { processTerminal } from "./terminal/process-terminal.ts";
import { safeTerminal, type Terminal } from "./terminal/terminal.ts";

export const COMMANDS: readonly Command[] = [
  runCommand,
  openCommand,
  askCommand,
  fitCommand,
  importCommand,
  checkCommand,
  compareCommand,
  baselineCommand,
  validateCommand,
  initCommand,
  reportCommand,
  resultsCommand,
  schemaCommand,
  keysCommand,
  traceCommand,
  selftestCommand,
  sweepCommand,
  mergeCommand,
  capacityCommand,
  workerCommand,
];

/** Executes a command line and returns the exit code. It does not end the process. */
export async function main(
  words: readonly string[],
  unguardedTerminal: Terminal = processTerminal(),
  engine: Engine = lazyEngine,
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
    return await command.execute(args, { terminal, engine, files, inputOf });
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
