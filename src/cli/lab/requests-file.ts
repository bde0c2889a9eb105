import { writeFileSync } from "node:fs";
import { type FileHandle, open, rm } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { fileProblem, InputError } from "../../cli/input-error.ts";
import { type Cell, csvLines } from "../../result/csv/table.ts";
import { LAB_REQUEST_COLUMNS, type LabRequest, labRequestRow } from "../../result/lab/lab-requests.ts";
import { flush, keepAccess, temporaryName } from "../files/output-folder.ts";
import type { Replacement } from "../files/replace-files.ts";

/** Rows buffered before they are written, so that a run of any length needs no more memory. */
const BATCH_ROWS = 500;

/**
 * A table with a row for each request of a lab. It is written while the lab runs, under a temporary name until it is
 * complete. A full disk does not stop the run: `finish` reports it.
 */
export class RequestsFile {
  readonly path: string;
  rows = 0;
  private readonly temporary: string;
  private readonly file: FileHandle;
  private batch: Cell[][] = [];
  private failure: unknown;
  private isOpen = true;

  private constructor(path: string, temporary: string, file: FileHandle) {
    this.path = path;
    this.temporary = temporary;
    this.file = file;
    this.write(csvLines([LAB_REQUEST_COLUMNS]));
  }

  /** @throws InputError naming the file and what is wrong with it */
  static async open(path: string): Promise<RequestsFile> {
    const temporary = temporaryBeside(path);
    try {
      const file = await open(temporary, "w");
      await keepAccess(file, path);
      return new RequestsFile(path, temporary, file);
    } catch (error) {
      throw writeError(path, error);
    }
  }

  add(request: LabRequest): void {
    this.rows++;
    this.batch.push(labRequestRow(request));
    if (this.batch.length >= BATCH_ROWS) this.writeBatch();
  }

  /**
   * Completes the file, which gets its final name together with the results.
   *
   * @throws InputError naming the file and what went wrong, now or before
   */
  async finish(): Promise<Replacement> {
    this.writeBatch();
    try {
      if (this.failure !== undefined) throw this.failure;
      await flush(this.file);
      await this.close();
      return { temporary: this.temporary, final: this.path, backup: temporaryBeside(this.path) };
    } catch (error) {
      throw writeError(this.path, error);
    }
  }

  /** Removes the temporary file if it was never renamed. */
  async discard(): Promise<void> {
    await this.close();
    await rm(this.temporary, { force: true });
  }

  private async close(): Promise<void> {
    if (!this.isOpen) return;
    this.isOpen = false;
    await this.file.close();
  }

  private writeBatch(): void {
    this.write(csvLines(this.batch));
    this.batch = [];
  }

  private write(text: string): void {
    if (this.failure !== undefined) return;
    try {
      writeFileSync(this.file.fd, text);
    } catch (error) {
      this.failure = error;
    }
  }
}

const temporaryBeside = (path: string): string => join(dirname(path), temporaryName(basename(path)));

function writeError(path: string, error: unknown): unknown {
  const problem = fileProblem(error);
  return problem === undefined ? error : new InputError(`cannot write ${path}: ${problem}`);
}
