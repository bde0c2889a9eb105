import { existsSync } from "node:fs";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { renderSoFar } from "../../report/capacity/so-far-page.ts";
import type { PlanSoFar } from "../../result/capacity/so-far.ts";
import { writeFiles } from "../files/output-folder.ts";
import { InputError } from "../input-error.ts";
import { type Terminal, visible } from "../terminal/terminal.ts";

export const SO_FAR_FILE = "so-far.html";

/** Keeps the early page of a capacity plan up to date. It has a name of its own, so that nobody takes it for the result. */
export class SoFarFile {
  readonly #folder: string;
  readonly #terminal: Terminal;
  readonly #clear: (() => void) | undefined;
  #unwritten: PlanSoFar | undefined;
  #writing: Promise<void> = Promise.resolve();
  #exists = false;

  /** @param clear removes the progress from the terminal; undefined with `--quiet` */
  constructor(folder: string, terminal: Terminal, clear: (() => void) | undefined) {
    this.#folder = folder;
    this.#terminal = terminal;
    this.#clear = clear;
  }

  /** Takes what the plan knows. */
  readonly update = (plan: PlanSoFar): void => {
    this.#unwritten = plan;
    this.#writing = this.#writing.then(async () => {
      const isFirst = !this.#exists;
      await this.#write();
      if (!isFirst || !this.#exists || this.#clear === undefined) return;
      this.#clear();
      await this.#name();
    });
    // `interrupted` and `remove` get the error of a bug.
    this.#writing.catch(() => {});
  };

  /** Resolves when the page has what it was last given. */
  get written(): Promise<void> {
    return this.#writing;
  }

  /** Writes the latest state of a search that has ended early, and says where it is. */
  async interrupted(): Promise<void> {
    await this.#writing;
    await this.#write();
    if (!this.#exists) return;
    await this.#name();
    const earlier = ["report.html", "capacity.json"].filter((name) => existsSync(join(this.#folder, name)));
    if (earlier.length > 0)
      await this.#terminal.stderr.write(
        `From an earlier search, and perhaps outdated: ${earlier.join(" and ")} in that folder\n`,
      );
  }

  /** Deletes the page: at the start that of an earlier search which was interrupted, and at the end this search's own. */
  async remove(): Promise<void> {
    await this.#writing;
    await rm(join(this.#folder, SO_FAR_FILE), { force: true }).catch(() => {});
  }

  async #write(): Promise<void> {
    const plan = this.#unwritten;
    this.#unwritten = undefined;
    if (plan === undefined) return;
    try {
      await writeFiles(this.#folder, [{ name: SO_FAR_FILE, text: () => renderSoFar(plan) }]);
      this.#exists = true;
    } catch (error) {
      // The plan is worth more than its early page. If the folder is broken, storing the next run reports that.
      if (!(error instanceof InputError)) throw error;
    }
  }

  #name(): Promise<void> {
    return this.#terminal.stderr.write(`What is known so far: ${visible(join(this.#folder, SO_FAR_FILE))}\n`);
  }
}
