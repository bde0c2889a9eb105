import { withoutSecrets } from "../../result/text/without-secrets.ts";

/** Input, output and signals of a command. Tests replace it by strings. */
export interface Terminal {
  readonly stdout: Output;
  readonly stderr: Output;
  readonly stdin: Input;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Wall clock [ms], for progress only. No result depends on it. */
  now(): number;
  /**
   * Calls `stop` at the first interrupting signal; a second one ends the process at once. Returns a function that removes the listener.
   */
  onInterrupt(stop: () => void): () => void;
  /** Opens a page in the browser. Returns the reason of a failure, or undefined. */
  open(file: string): Promise<string | undefined>;
}

interface Input {
  readonly isTerminal: boolean;
  /** Reads the whole input, or a little more than its first `bytesMax` bytes. */
  read(bytesMax: number): Promise<Buffer>;
}

export interface Output {
  readonly isTerminal: boolean;
  /** Columns of a terminal; 80 if unknown. */
  readonly columns: number;
  /** Resolves when the text is written or the reader has closed the stream. */
  write(text: string, kind?: TextKind): Promise<void>;
}

/**
 * Which control sequences of a text are allowed. `words`, the default, allows none, because it may contain names from anywhere. `painted`
 * allows hongbao's colours and progress line, `commands` its commands to a CI runner; names in both were cleaned before. `data` is JSON or
 * CSV for programs.
 */
type TextKind = "words" | "painted" | "commands" | "data";

/** Characters that move the cursor, ring, change colours, or turn the direction of their neighbours. */
const UNRULY = "(?![\\n\\t])[\\p{Cc}\\p{Bidi_Control}\\u2028\\u2029]";
/** The sequences that hongbao itself writes: a colour, or the clearing of the progress line. */
const OURS = "\\u001b\\[[\\d;]+m|\\r\\u001b\\[2K";
const UNRULY_IN_WORDS = new RegExp(UNRULY, "gu");
const UNRULY_OR_OURS = new RegExp(`${OURS}|${UNRULY}`, "gu");

/**
 * Commands to CI runners: `::error::` at the start of a line and `##[error]` anywhere in it (github.com/actions/runner, ActionCommand.cs),
 * and `##vso[…]` of Azure. Runners ignore blanks and invisible characters within them.
 */
const UNSEEN = "\\p{Default_Ignorable_Code_Point}";
const COMMAND = new RegExp(
  `:(?=${UNSEEN}*:)(?<=^(?:(?!\\n)[\\s${UNSEEN}])*:)|#(?=${UNSEEN}*#[\\w${UNSEEN}]*\\[)`,
  "gmu",
);

/** Wraps a terminal so that control characters and CI commands in names and messages are shown instead of executed. It hides the secrets of addresses. */
export function safeTerminal(terminal: Terminal): Terminal {
  return { ...terminal, stdout: guardedOutput(terminal.stdout), stderr: guardedOutput(terminal.stderr) };
}

function guardedOutput(output: Output): Output {
  return {
    get isTerminal() {
      return output.isTerminal;
    },
    get columns() {
      return output.columns;
    },
    write: (text, kind = "words") => {
      const safe = kind === "data" ? text : withoutSecrets(text);
      const shown = kind === "data" && !output.isTerminal ? safe : visible(safe, kind);
      return output.write(kind === "commands" ? shown : shown.replace(COMMAND, escaped));
    },
  };
}

/** Escapes control characters as in JSON, "\\u001b", so that a JSON document keeps its meaning. */
export function visible(text: string, kind: TextKind = "words"): string {
  return text.replace(kind === "painted" ? UNRULY_OR_OURS : UNRULY_IN_WORDS, (found) =>
    found.length > 1 ? found : escaped(found),
  );
}

function escaped(character: string): string {
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`;
}

/** Whether text on this output may be coloured: only on a terminal, and not if NO_COLOR is set (no-color.org). */
export function mayColour(output: Output, env: Terminal["env"]): boolean {
  return output.isTerminal && !env.NO_COLOR && env.TERM !== "dumb";
}
