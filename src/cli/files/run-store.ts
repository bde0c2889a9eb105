import { readFile } from "node:fs/promises";
import { join } from "node:path";
import type { Job, RunStore } from "../../analysis/execute/finish.ts";
import type { TaskOutcome } from "../../analysis/execute/task.ts";
import { decodeAnyResult, ResultFormatError } from "../../result/decode.ts";
import {
  decodeFinishedRun,
  encodeFinishedRun,
  type FinishedOutcome,
} from "../../result/sweep/finished-run.ts";
import { scenarioHash } from "../../scenario/write/canonical.ts";
import { fileProblem, InputError, isNoSuchFile } from "../input-error.ts";
import { prepareFolder, writeFiles } from "./output-folder.ts";

/** Stores each finished run as a file in a folder, named by the hash of its inputs. */
export class FolderStore implements RunStore {
  private readonly folder: string;

  constructor(folder: string) {
    this.folder = folder;
  }

  /** A store that can be written. Its folder is created if it is missing. */
  static async open(folder: string): Promise<FolderStore> {
    await prepareFolder(folder);
    return new FolderStore(folder);
  }

  /**
   * Whether a run is stored. If its result.json is wanted, that must exist, too, and contain exactly this scenario, budgets included.
   */
  async has({ key, task: { scenario, withResult } }: Job): Promise<boolean> {
    const outcome = await this.read(key);
    if (outcome?.kind !== "done") return false;
    if (withResult !== true) return true;
    try {
      return decodeAnyResult((await this.result(key)) ?? "").scenario.sha256 === scenarioHash(scenario);
    } catch (error) {
      // The file may be an incomplete copy.
      if (error instanceof ResultFormatError) return false;
      throw error;
    }
  }

  /** The outcome of a run; undefined if there is no valid file for it. */
  async read(key: string): Promise<FinishedOutcome | undefined> {
    const text = await this.text(runName(key));
    return text === undefined ? undefined : decodeFinishedRun(key, text);
  }

  /** The text of a run's result.json; undefined if none was stored. */
  result(key: string): Promise<string | undefined> {
    return this.text(resultName(key));
  }

  /** The text of a file in the folder; undefined if it does not exist. */
  async text(name: string): Promise<string | undefined> {
    try {
      return await readFile(this.path(name), "utf8");
    } catch (error) {
      if (isNoSuchFile(error)) return undefined;
      const problem = fileProblem(error);
      if (problem === undefined) throw error;
      throw new InputError(`cannot read ${this.path(name)}: ${problem}`);
    }
  }

  /**
   * Stores a run. If the folder has disappeared, this fails instead of creating it again, because the disk may have been unmounted.
   */
  async keep(key: string, outcome: Exclude<TaskOutcome, { kind: "skipped" }>): Promise<void> {
    const kept = outcome.kind === "done" ? { kind: outcome.kind, replication: outcome.replication } : outcome;
    const run = { name: runName(key), text: () => encodeFinishedRun(key, kept) };
    const result = outcome.kind === "done" ? outcome.result : undefined;
    // The result is written first, so that it exists when another process finds the run.
    const files = result === undefined ? [run] : [{ name: resultName(key), text: () => result }, run];
    await writeFiles(this.folder, files, { make: false });
  }

  private path(name: string): string {
    return join(this.folder, name);
  }
}

function runName(key: string): string {
  return `${key}.json`;
}

function resultName(key: string): string {
  return `${key}.result.json`;
}
