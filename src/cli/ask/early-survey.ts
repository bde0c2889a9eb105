import type { AskResult } from "../../result/ask/asked.ts";
import { isInProgress } from "../../result/ask/failures.ts";
import { type Terminal, visible } from "../terminal/terminal.ts";

/** Minimum time before and between the pages of a survey in progress [ms]. */
const EVERY_MS = 5000;

/** Writes the files of a survey before its command ends, and says where its page is. */
export class EarlySurvey {
  readonly #terminal: Terminal;
  readonly #clear: () => void;
  readonly #writeFiles: (found: AskResult) => Promise<string>;
  #writtenMs: number;
  #isWriting = false;
  #isNamed: boolean;

  /**
   * @param clear removes the progress from the terminal
   * @param writeFiles returns the path of the page
   */
  constructor(
    terminal: Terminal,
    isQuiet: boolean,
    clear: () => void,
    writeFiles: (found: AskResult) => Promise<string>,
  ) {
    this.#terminal = terminal;
    this.#clear = clear;
    this.#writeFiles = writeFiles;
    this.#writtenMs = terminal.now();
    this.#isNamed = isQuiet;
  }

  readonly isDue = (): boolean => !this.#isWriting && this.#terminal.now() - this.#writtenMs >= EVERY_MS;

  /** Takes a survey in progress, or the whole matrix before the search for changes. */
  readonly write = async (found: AskResult): Promise<void> => {
    this.#isWriting = true;
    const page = visible(await this.#writeFiles(found));
    this.#isWriting = false;
    this.#writtenMs = this.#terminal.now();
    const lacksRows = found.failures !== undefined && isInProgress(found.failures);
    if (lacksRows && this.#isNamed) return;
    this.#isNamed = true;
    this.#clear();
    const next = lacksRows
      ? "Further rows will be added as the survey goes on."
      : "Changes will be added when the search ends.";
    await this.#terminal.stderr.write(`Wrote ${page}. ${next}\n`);
  };
}
