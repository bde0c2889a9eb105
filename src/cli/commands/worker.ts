import { buildVersion } from "../../analysis/execute/build-version.ts";
import { type Arguments, type Context, countOption, textOption } from "../command.ts";
import { EXIT, type ExitCode } from "../exit-code.ts";
import { InputError } from "../input-error.ts";
import { awayText, queueOption, withQueue } from "../options/open-executor.ts";
import { workersOption } from "../options/workers-option.ts";

export async function execute(args: Arguments, { terminal, isQuiet }: Context): Promise<ExitCode> {
  const queue = textOption(args, "queue");
  if (queue === undefined)
    throw new InputError("--queue: add the address of the queue, such as redis://host:6379");
  const address = queueOption(queue, terminal.env);
  const workers = workersOption(args);
  const idle = countOption(args, "idle");
  const stop = new AbortController();
  const endListening = terminal.onInterrupt(() => stop.abort());
  const printStatus = async (text: string): Promise<void> => {
    if (!isQuiet) await terminal.stderr.write(`${text}\n`);
  };
  try {
    await printStatus(`Waiting for runs at ${address.shown}, ${workers} at a time`);
    const done = await withQueue(address, async () => {
      const { queueWorker } = await import("../../analysis/execute/queue/queue-worker.ts");
      return queueWorker({
        address,
        version: buildVersion(),
        workers,
        ...(idle === undefined ? {} : { idleMs: 1000 * idle }),
        signal: stop.signal,
        onAway: () => void printStatus(awayText(address)),
        onRefusal: (reason) => void printStatus(`${address.shown} refuses to hand out runs: ${reason}`),
      });
    });
    await printStatus(`${done} runs done`);
    return EXIT.ok;
  } finally {
    endListening();
  }
}
