import { writeFileSync } from "node:fs";
import { type FileHandle, open, rename, rm } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { fileProblem, InputError } from "../../cli/input-error.ts";
import { type Cell, csvLines } from "../../result/csv/table.ts";
import { LAB_REQUEST_COLUMNS, type LabRequest, labRequestRow } from "../../result/lab/lab-requests.ts";
import { flush, keepAccess, temporaryName } from "../files/output-folder.ts";

/** Rows buffered before they are written, so that a run of any length needs no more memory. */
const BATCH_ROWS = 500;

/**
 * A table with a row for each request of a lab. It is written while the lab runs, under a temporary name until it is
 * complete. A full disk does not stop the run: `finish` reports it after the result is written.
 */
export class RequestsFile {
  readonly path: string;
  private readonly temporary: string;
  private readonly file: FileHandle;
  private batch: Cell[][] = [];
  private rows = 0;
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
    const temporary = join(dirname(path), temporaryName(basename(path)));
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
   * Renames the finished file and returns the number of requests in it.
   *
   * @throws InputError naming the file and what went wrong, now or before
   */
  async finish(): Promise<number> {
    this.writeBatch();
    try {
      if (this.failure !== undefined) throw this.failure;
      await flush(this.file);
      await this.close();
      await rename(this.temporary, this.path);
      return this.rows;
    } catch (error) {
      throw writeError(this.path, error);
    }
  }

  /** Removes the temporary file if it was never finished. */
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

function writeError(path: string, error: unknown): unknown {
  const problem = fileProblem(error);
  return problem === undefined ? error : new InputError(`cannot write ${path}: ${problem}`);
}
