import { countText, durationText } from "../../result/number-text.ts";
import { clip } from "../../result/text/terminal-text.ts";
import type { Context } from "../command.ts";
import type { Terminal } from "./terminal.ts";

/** Progress of a run. */
interface Step {
  /** The scenario's clock, "22:31:40". */
  clock: string;
  /** The completed share, 0 to 1; undefined if the total is unknown. */
  share?: number;
  events: number;
}

/** Time between updates of a terminal's line, and between lines of a log [ms]. */
const TERMINAL_EVERY_MS = 100;
const LOG_EVERY_MS = 10_000;
/** The speed is the average over this recent time [ms]. */
const SPEED_OVER_MS = 5000;

/**
 * Shows progress on standard error: on a terminal a line that is rewritten, elsewhere a new line every 10 s.
 */
export class ProgressLine {
  readonly #terminal: Terminal;
  readonly #startedMs: number;
  #shownMs: number;
  #recent: { atMs: number; events: number }[];
  #open = false;

  constructor(terminal: Terminal) {
    this.#terminal = terminal;
    this.#startedMs = terminal.now();
    this.#shownMs = this.#startedMs;
    this.#recent = [{ atMs: this.#startedMs, events: 0 }];
  }

  update(step: Step): void {
    const nowMs = this.#terminal.now();
    const { stderr } = this.#terminal;
    if (nowMs - this.#shownMs < (stderr.isTerminal ? TERMINAL_EVERY_MS : LOG_EVERY_MS)) return;
    this.#shownMs = nowMs;
    this.#show(this.#text(step, nowMs));
  }

  /** Names a short step after the simulation, such as writing files. Shown only on a terminal. */
  note(text: string): void {
    if (this.#terminal.stderr.isTerminal) this.#show(text);
  }

  /** Clears the line. */
  end(): void {
    if (this.#open) void this.#terminal.stderr.write("\r\u001b[2K", "painted");
    this.#open = false;
  }

  #text({ clock, share, events }: Step, nowMs: number): string {
    // A run that is discarded and repeated counts its events from 0 again.
    if (events < (this.#recent.at(-1)?.events ?? 0)) this.#recent = [{ atMs: nowMs, events }];
    const recent = this.#recent.filter(({ atMs }) => nowMs - atMs <= SPEED_OVER_MS);
    const since = recent[0] ?? this.#recent.at(-1) ?? { atMs: this.#startedMs, events: 0 };
    this.#recent = [...recent, { atMs: nowMs, events }];
    const seconds = (nowMs - since.atMs) / 1000;
    const speed = seconds > 0 ? `  ${countText((events - since.events) / seconds)} events/s` : "";
    if (share === undefined) return `${clock}${speed}`;
    const leftMs = ((nowMs - this.#startedMs) * (1 - share)) / share;
    const hasTimeLeft = share > 0 && share < 1;
    return `${clock}  ${Math.floor(share * 100)} %${speed}${hasTimeLeft ? `  ETA ${durationText(leftMs)}` : ""}`;
  }

  #show(text: string): void {
    const { stderr } = this.#terminal;
    this.#open = stderr.isTerminal;
    // One column stays free, because a full line would wrap and could not be rewritten.
    if (stderr.isTerminal) void stderr.write(`\r\u001b[2K${clip(text, stderr.columns - 1)}`, "painted");
    else void stderr.write(`${text}\n`);
  }
}

/** Progress line and interruption of a long command. */
export interface LongWorkContext {
  /** Undefined with `--quiet`. */
  progress: ProgressLine | undefined;
  /** Aborted by Ctrl-C. */
  signal: AbortSignal;
  /** Whether `signal` is aborted. */
  shouldStop: () => boolean;
}

/** Executes long work with a progress line, and with a signal that Ctrl-C aborts. Removes both afterwards, even after an error. */
export async function withProgress<Found>(
  { terminal, isQuiet }: Pick<Context, "terminal" | "isQuiet">,
  work: (context: LongWorkContext) => Promise<Found>,
): Promise<Found> {
  const stop = new AbortController();
  const endListening = terminal.onInterrupt(() => stop.abort());
  const progress = isQuiet ? undefined : new ProgressLine(terminal);
  try {
    return await work({ progress, signal: stop.signal, shouldStop: () => stop.signal.aborted });
  } finally {
    progress?.end();
    endListening();
  }
}
