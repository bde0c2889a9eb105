import { join } from "node:path";
import type { ScenarioInput } from "../../scenario/load.ts";
import { DISK } from "../../scenario/read/disk.ts";
import { FilesRead } from "../../scenario/read/files-read.ts";
import { InputError } from "../input-error.ts";
import type { Terminal } from "../terminal/terminal.ts";
import { prepareFile, prepareFolder } from "./output-folder.ts";
import { isForeign } from "./own-files.ts";
import { isSameFile } from "./paths.ts";
import { STDIN } from "./standard-input.ts";
import { prepareTargets, type Targets, writeTargets } from "./written-outputs.ts";

/** Everything that a command may write. */
interface Outputs {
  readonly folder?: { readonly path: string; readonly names: readonly string[] };
  readonly files?: readonly string[];
  /** Outputs that may also be pipes, or the summary of a GitHub step. */
  readonly targets?: Targets<string>;
}

/**
 * The inputs and outputs of one command. Its inputs are the arguments in `Command.inputs`, and all files that its scenarios read. A
 * command reads its scenarios, calls `prepare` with all its outputs, and only then begins to work.
 */
export class CommandFiles {
  /** The name of the command. It comes from the words, because the parser may refuse them. */
  readonly command: string;
  /** The words of the command line, with `--name=value` as two. */
  readonly words: readonly string[];
  private readonly terminal: Terminal;
  private readonly inputs = new Set<string>();
  private readonly writtenTargets = new Set<string>();
  private readonly filesRead = new FilesRead({
    ...DISK,
    read: (path, sizeMax) => {
      this.inputs.add(path);
      return DISK.read(path, sizeMax);
    },
  });

  constructor(words: readonly string[], terminal: Terminal) {
    this.command = words.find((word) => !word.startsWith("-")) ?? "";
    this.words = words.flatMap((word) => /^(--\w+)=(.*)$/.exec(word)?.slice(1) ?? word);
    this.terminal = terminal;
  }

  /** The source of a scenario: its file, or the text from standard input. */
  scenarioInput(file: string, text: Buffer | undefined): ScenarioInput {
    const { filesRead } = this;
    return text !== undefined && file === STDIN ? { text, name: STDIN, filesRead } : { file, filesRead };
  }

  addInputs(paths: readonly string[]): void {
    for (const path of paths) this.inputs.add(path);
  }

  /** Whether the user has typed the path of this file, and not only its folder. */
  isNamed(path: string): boolean {
    return this.words.includes(path);
  }

  isInput(path: string): boolean {
    return [...this.inputs].some((input) => isSameFile(input, path));
  }

  /**
   * Refuses collisions and foreign files, creates the folders, and checks that all outputs can be written.
   *
   * @throws InputError naming an output and what is wrong with it
   */
  async prepare({ folder, files = [], targets = new Map() }: Outputs): Promise<void> {
    const inFolder = folder?.names.map((name) => join(folder.path, name)) ?? [];
    const outputs = [...inFolder, ...files, ...targets.keys()];
    this.refuseCollisions(outputs);
    for (const path of outputs)
      if (!this.isNamed(path) && (await isForeign(path, this.command)))
        throw new InputError(
          `cannot write ${path}: it exists, and is no output of hongbao ${this.command}. Move it, or choose another folder`,
        );
    if (folder !== undefined) await prepareFolder(folder.path);
    for (const file of files) await prepareFile(file);
    await prepareTargets(targets, this.terminal);
  }

  /** @throws InputError if an output would replace an input or another output */
  refuseCollisions(outputs: readonly string[]): void {
    for (const [i, path] of outputs.entries()) {
      if (this.isInput(path))
        throw new InputError(`cannot write ${path}: it is an input of this command. ${ADVICE}`);
      if (outputs.slice(0, i).some((other) => isSameFile(other, path)))
        throw new InputError(`cannot write ${path}: this command writes another file there. ${ADVICE}`);
    }
  }

  /** Writes the targets, and remembers which of them are up to date. Returns the first error. */
  async writeTargets<Format extends string>(
    targets: Targets<Format>,
    textOf: (format: Format, bytesMax?: number) => Promise<string>,
  ): Promise<{ failure: unknown }> {
    const { written, failure } = await writeTargets(targets, textOf, this.terminal);
    for (const file of written) this.writtenTargets.add(file);
    return { failure };
  }

  hasWritten(target: string): boolean {
    return this.writtenTargets.has(target);
  }
}

const ADVICE = "Choose another name or folder";
