import { createHash } from "node:crypto";
import { lstat, readFile, rm } from "node:fs/promises";
import { basename, extname, join } from "node:path";
import { greatest } from "d3-array";
import { z } from "zod";
import { LOAD } from "../../result/capacity/axis.ts";
import { mergeOverrides, type Overrides, pathOf } from "../../result/override-path.ts";
import { overridesInCommand, withOverridesInFile } from "../../result/text/command-text.ts";
import { type WrittenScenario, writtenLabel } from "../../result/written-scenario.ts";
import type { Context } from "../command.ts";
import { InputError } from "../input-error.ts";
import { fileWord } from "../repeat-command.ts";
import { visible } from "../terminal/terminal.ts";
import { changedCopy } from "./changed-copy.ts";
import { writeFiles } from "./output-folder.ts";
import { readJson } from "./read-text.ts";
import { nameOf } from "./standard-input.ts";

interface Search {
  /** Searches of different kinds may share a folder. */
  readonly kind: "capacity" | "failures";
  /** The scenario, as the command names it. */
  readonly file: string;
  /** The `--set` options of the command. */
  readonly overrides: Overrides;
  readonly folder: string;
}

/** The checksums of the files that a search has written, by their names. */
const checksumsSchema = z.record(z.string(), z.string());

const checksumOf = (bytes: Buffer): string => createHash("sha256").update(bytes).digest("hex");

/**
 * Writes the user's scenario with the changes of a search into the folder of its result. A scenario may be somebody's only copy, so this
 * deletes only files that it has written itself, that nobody has edited since, and that the command does not read. It replaces none.
 */
export class ScenarioWriter {
  readonly #search: Search;
  readonly #context: Context;
  readonly #checksumFile: string;
  readonly #checksums: Record<string, string> = {};
  readonly #written: WrittenScenario[] = [];

  constructor(search: Search, context: Context) {
    this.#search = search;
    this.#context = context;
    this.#checksumFile = `.${search.kind}-scenarios.json`;
  }

  /** Deletes the scenarios of the earlier result in the folder. Call it when that result is replaced, and before `write`. */
  async removeEarlier(): Promise<void> {
    const { folder } = this.#search;
    const checksumPath = join(folder, this.#checksumFile);
    const { data = {} } = checksumsSchema.safeParse(await readJson(checksumPath).catch(() => undefined));
    for (const [name, checksum] of Object.entries(data)) {
      const path = join(folder, basename(name));
      const bytes = await contentOf(path);
      if (bytes === undefined || this.#context.files.isInput(path)) continue;
      const isRemoved = checksumOf(bytes) === checksum && (await remove(path));
      if (!isRemoved) await this.#warn(`${path} is kept, but it belongs to an earlier search`);
    }
    await remove(checksumPath);
  }

  /**
   * Writes one scenario. If that is impossible, it says why and returns undefined, because the result of the search is worth more.
   *
   * @param suffix follows the name of the user's file: "shop-recommended.yaml"
   * @param what the changes in words: "option C"
   */
  async write(suffix: string, changes: Overrides, what: string): Promise<WrittenScenario | undefined> {
    const { file, folder, overrides } = this.#search;
    // The file keeps today's traffic, of which its `plan` is a multiple.
    const set = mergeOverrides(overrides, changes).filter((override) => pathOf(override) !== LOAD);
    const usualName = this.#nameWith(suffix);
    try {
      const bytes = changedCopy(this.#context.inputOf(file), set, join(folder, usualName));
      const written = { file: await this.#store(suffix, bytes), what, set };
      this.#written.push(written);
      return written;
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      await this.#warn(
        `${join(folder, usualName)} was not written, so the commands have its changes as --set options. The reason: ${error.message}`,
      );
      return undefined;
    }
  }

  /** The lines that name the written scenarios. */
  get lines(): string[] {
    const { folder } = this.#search;
    return this.#written.map(
      (scenario) => `${writtenLabel(scenario)}: ${visible(join(folder, scenario.file))}`,
    );
  }

  /** A command about the user's file, as the same command about the written scenario that saves the most `--set` options. */
  readonly shortened = (command: string): string => {
    const given = overridesInCommand(command);
    const usable = this.#written.filter(({ set }) => set.every((override) => given.includes(override)));
    const best = greatest(usable, ({ set }) => set.length);
    if (best === undefined) return command;
    return withOverridesInFile(command, fileWord(join(this.#search.folder, best.file)), best.set);
  };

  /** Stores the bytes under the first name that no other file has, and returns that name. */
  async #store(suffix: string, bytes: Buffer): Promise<string> {
    const { folder } = this.#search;
    for (let number = 1; ; number++) {
      const name = this.#nameWith(number === 1 ? suffix : `${suffix}-${number}`);
      const path = join(folder, name);
      if ((await contentOf(path))?.equals(bytes)) return name;
      if (await lstat(path).catch(() => undefined)) continue;
      this.#checksums[name] = checksumOf(bytes);
      await writeFiles(folder, [
        { name, text: () => bytes },
        { name: this.#checksumFile, text: () => `${JSON.stringify(this.#checksums)}\n` },
      ]);
      return name;
    }
  }

  #nameWith(suffix: string): string {
    const { file } = this.#search;
    const extension = /^\.(?:ya?ml|json)$/i.test(extname(file)) ? extname(file) : ".yaml";
    return `${nameOf(file)}-${suffix}${extension}`;
  }

  #warn(text: string): Promise<void> {
    return this.#context.terminal.stderr.write(`${visible(text)}\n`);
  }
}

/** The bytes of a regular file; undefined for anything else. */
async function contentOf(path: string): Promise<Buffer | undefined> {
  const status = await lstat(path).catch(() => undefined);
  return status?.isFile() ? readFile(path).catch(() => undefined) : undefined;
}

/** Returns whether the file is gone. */
const remove = (path: string): Promise<boolean> =>
  rm(path, { force: true }).then(
    () => true,
    () => false,
  );
