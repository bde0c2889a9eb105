import { closeSync, openSync } from "node:fs";
import { devNull } from "node:os";
import { resolve } from "node:path";
import { isatty } from "node:tty";
import { InputError } from "../input-error.ts";
import type { Output, Terminal } from "./terminal.ts";

/** Numbers of standard input, output and error. */
const STREAMS = [0, 1, 2];
/** Signals that interrupt a command. SIGHUP arrives when the terminal is closed or its connection lost. */
const SIGNALS = ["SIGINT", "SIGTERM", "SIGHUP"] as const;
/** Signals within this time count as one [ms]: under npx, Ctrl-C arrives from the terminal, and again from npm. */
const FORWARDED_MS = 200;

/** The terminal of this process. */
export function processTerminal(): Terminal {
  const terminals = STREAMS.filter((stream) => isatty(stream));
  process.once("exit", () => terminals.forEach(releaseClosedTerminal));
  return {
    stdout: streamOutput(process.stdout, (why) => {
      throw new InputError(`cannot write to standard output: ${why}`);
    }),
    // A run continues even if its messages cannot be written.
    stderr: streamOutput(process.stderr, () => {}),
    stdin: { isTerminal: isatty(0), read: readInput },
    env: process.env,
    now: () => performance.now(),
    onInterrupt,
    open: openPage,
  };
}

async function readInput(bytesMax: number): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of process.stdin) {
    chunks.push(chunk);
    bytes += chunk.length;
    if (bytes > bytesMax) break;
  }
  return Buffer.concat(chunks);
}

/** @param failed called with the reason if a text could not be written; it may throw */
function streamOutput(stream: NodeJS.WriteStream, failed: (why: string) => void): Output {
  // The callback of `write` handles errors. Without a listener, they would also end the process.
  stream.on("error", () => {});
  return {
    get isTerminal() {
      return stream.isTTY === true;
    },
    get columns() {
      // Terminals of containers and of `script` report 0 until their size is set.
      return stream.columns || 80;
    },
    async write(text) {
      const error = await new Promise<Error | null | undefined>((resolve) => stream.write(text, resolve));
      // It is no error if the reader, such as `| head`, or the terminal was closed.
      if (error != null && !isReaderClosed(error, stream.isTTY)) failed(error.message);
    },
  };
}

function isReaderClosed(error: Error, isTerminal: boolean): boolean {
  const codes: unknown[] = ["EPIPE", "ERR_STREAM_DESTROYED", ...(isTerminal ? ["EIO"] : [])];
  return "code" in error && codes.includes(error.code);
}

/** Replaces a closed terminal by the null device: at exit, Node.js restores its terminals, and aborts if one is closed. */
function releaseClosedTerminal(terminal: number): void {
  if (isatty(terminal)) return;
  closeSync(terminal);
  openSync(devNull, "r+");
}

function onInterrupt(stop: () => void): () => void {
  const end = (): void => {
    for (const signal of SIGNALS) process.removeListener(signal, first);
  };
  // After the first signal the listeners are removed, so that a second one ends the process at once. SIGHUP is an exception: a closed
  // terminal sends it twice, from the shell and from the system, and the result should still be written.
  const first = (signal: NodeJS.Signals): void => {
    process.on("SIGHUP", () => {});
    if (signal === "SIGHUP" && isUnderNohup()) return;
    // A timer would keep the listeners during long synchronous work, which a second Ctrl-C could then not end.
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, FORWARDED_MS);
    end();
    stop();
  };
  for (const signal of SIGNALS) process.on(signal, first);
  return end;
}

/**
 * Whether the command was started with `nohup`. Node.js does not inherit the ignored SIGHUP, but shells put the command's name into `_`.
 */
function isUnderNohup(): boolean {
  return /(?:^|\/)nohup$/.test(process.env._ ?? "");
}

/** Opens a page in the browser, which keeps running after this process. Returns the reason of a failure, or undefined. */
async function openPage(file: string): Promise<string | undefined> {
  const { default: open } = await import("open");
  return open(resolve(file)).then(
    () => undefined,
    (error: Error) => error.message,
  );
}
