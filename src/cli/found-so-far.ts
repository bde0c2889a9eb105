import type { Terminal } from "./terminal/terminal.ts";

/** Minimum time between two messages [ms]. */
const EVERY_MS = 10_000;

/** Prints what a long search already knows, because it may take minutes until its answer. */
export class FoundSoFar {
  readonly #terminal: Terminal;
  readonly #clear: (() => void) | undefined;
  #printedMs: number;
  #printed = "";
  #latest = "";

  /** @param clear removes the progress from the terminal; undefined with `--quiet` */
  constructor(terminal: Terminal, clear: (() => void) | undefined) {
    this.#terminal = terminal;
    this.#clear = clear;
    this.#printedMs = terminal.now();
  }

  /** Takes a finding that replaces earlier ones. A final finding is printed at once. */
  readonly tell = (finding: string, isFinal = false): void => {
    this.#latest = finding;
    const isDue = isFinal || this.#terminal.now() - this.#printedMs >= EVERY_MS;
    if (this.#clear === undefined || !isDue) return;
    this.#clear();
    void this.print();
  };

  /** Prints the latest finding, unless it is printed already. */
  async print(): Promise<void> {
    if (this.#latest === this.#printed) return;
    this.#printed = this.#latest;
    this.#printedMs = this.#terminal.now();
    await this.#terminal.stderr.write(`So far: ${this.#latest}\n`);
  }
}
