import { basename, join } from "node:path";
import type { ScenarioInput } from "../../scenario/load.ts";
import { DISK } from "../../scenario/read/disk.ts";
import { FilesRead } from "../../scenario/read/files-read.ts";
import { InputError } from "../input-error.ts";
import type { Terminal } from "../terminal/terminal.ts";
import { prepareFile, prepareFolder } from "./output-folder.ts";
import { isSameFile, realPath } from "./paths.ts";
import { STDIN } from "./standard-input.ts";
import { prepareTargets, type Targets, writeTargets } from "./written-outputs.ts";

/** Everything that a command may write. */
interface Outputs {
  readonly folder?: {
    readonly path: string;
    readonly names: readonly string[];
    /** Whether it gets CSV tables, too, whose names are known only at the end. */
    readonly hasTables?: boolean;
  };
  readonly files?: readonly string[];
  /** Outputs that may also be pipes, or the summary of a GitHub step. */
  readonly targets?: Targets<string>;
}

/**
 * The inputs and outputs of one command. Its inputs are the arguments in `Command.inputs`, and all files that its scenarios read. A
 * command reads its scenarios, calls `prepare` with all its outputs, and only then begins to work.
 */
export class CommandFiles {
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

  constructor(terminal: Terminal) {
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

  isInput(path: string): boolean {
    return [...this.inputs].some((input) => isSameFile(input, path));
  }

  /**
   * Refuses collisions, creates the folders, and checks that all outputs can be written.
   *
   * @throws InputError naming an output and what is wrong with it
   */
  async prepare({ folder, files = [], targets = new Map() }: Outputs): Promise<void> {
    const inFolder = folder?.names.map((name) => join(folder.path, name)) ?? [];
    this.refuseCollisions([...inFolder, ...files, ...targets.keys()]);
    if (folder?.hasTables) refuseTables(folder.path, [...this.inputs], "an input");
    if (folder?.hasTables) refuseTables(folder.path, [...targets.keys()], "another output");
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

/** @throws InputError if one of the paths leads to a CSV file in the folder */
function refuseTables(folder: string, paths: readonly string[], role: string): void {
  const table = paths
    .flatMap((path) => [path, realPath(path)])
    .find((path) => /\.csv$/i.test(path) && isSameFile(path, join(folder, basename(path))));
  if (table !== undefined)
    throw new InputError(
      `cannot write to the folder ${folder}: ${basename(table)} there is ${role}, which the results might overwrite; choose another folder with --out`,
    );
}
