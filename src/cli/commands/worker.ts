import { buildVersion } from "../../analysis/execute/build-version.ts";
import {
  type Arguments,
  type Command,
  type Context,
  countOption,
  flag,
  oneValue,
  textOption,
} from "../command.ts";
import { EXIT, type ExitCode } from "../exit-code.ts";
import { InputError } from "../input-error.ts";
import { awayText, PASSWORD_VARIABLE, queueOption, withQueue } from "../options/open-executor.ts";
import { runsAtATime, WORKERS } from "../options/workers-option.ts";

export const workerCommand: Command = {
  usage: "worker",
  describe: "Execute runs from a queue; start workers on any number of machines",
  declare: (parser) =>
    parser
      .option(
        "queue",
        oneValue(
          `Address of the queue, redis:// or rediss://; the password can also be set in ${PASSWORD_VARIABLE}`,
        ),
      )
      .option("workers", WORKERS)
      .option("idle", oneValue("Exit after this many seconds without a run"))
      .option("quiet", { type: "boolean", describe: "Print nothing" })
      .example("$0 worker --queue redis://queue.example:6379", "runs until it is stopped")
      .example(
        "$0 worker --queue rediss://queue.example:6380 --idle 60",
        "exits when there is no work, for a batch system",
      ),
  execute,
};

async function execute(args: Arguments, { terminal }: Context): Promise<ExitCode> {
  const queue = textOption(args, "queue");
  if (queue === undefined)
    throw new InputError("--queue: add the address of the queue, such as redis://host:6379");
  const address = queueOption(queue, terminal.env);
  const workers = runsAtATime(textOption(args, "workers"));
  const idle = textOption(args, "idle");
  const stop = new AbortController();
  const endListening = terminal.onInterrupt(() => stop.abort());
  const printStatus = async (text: string): Promise<void> => {
    if (!flag(args, "quiet")) await terminal.stderr.write(`${text}\n`);
  };
  try {
    await printStatus(`Waiting for runs at ${address.shown}, ${workers} at a time`);
    const done = await withQueue(address, async () => {
      const { queueWorker } = await import("../../analysis/execute/queue/queue-worker.ts");
      return queueWorker({
        address,
        version: buildVersion(),
        workers,
        ...(idle === undefined ? {} : { idleMs: 1000 * countOption("idle", idle) }),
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
