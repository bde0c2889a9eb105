import type { Executor } from "../../analysis/execute/executor.ts";
import { type QueueAddress, queueAddress } from "../../analysis/execute/queue/address.ts";
import { refusalOf } from "../../analysis/execute/queue/refusal.ts";
import { type Arguments, refuseOptions, textOption } from "../command.ts";
import { PASSWORD_VARIABLE } from "../defaults.ts";
import { InputError } from "../input-error.ts";
import type { Terminal } from "../terminal/terminal.ts";
import { checkQueuePackages, INSTALL_QUEUE_PACKAGES } from "./queue-packages.ts";
import { workersOption } from "./workers-option.ts";

/** Where runs are executed: a number of workers on this machine, or the address of a queue. */
export type ExecutionPlace = number | QueueAddress;

/** `--workers` or `--queue`. */
export function whereOption(args: Arguments, env: Terminal["env"]): ExecutionPlace {
  const queue = textOption(args, "queue");
  if (queue === undefined) return workersOption(args);
  refuseOptions(args, ["workers"], "not available with --queue; give it to hongbao worker");
  return queueOption(queue, env);
}

/** `--queue redis://...`. The address is never printed, because it may hold a password. */
export function queueOption(text: string, env: Terminal["env"]): QueueAddress {
  try {
    return queueAddress(text, env[PASSWORD_VARIABLE]);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    throw new InputError(`--queue: ${error.message}`);
  }
}

/** An executor whose runs are executed by the workers of a queue. */
export async function openQueue(
  address: QueueAddress,
  version: string,
  { stderr }: Terminal,
): Promise<Executor> {
  return withQueue(address, async () => {
    const { queueExecutor } = await import("../../analysis/execute/queue/queue-executor.ts");
    const printStatus = (text: string): void => void stderr.write(`${text}\n`);
    const executor = await queueExecutor({
      address,
      version,
      onWorkers: (workers) =>
        printStatus(
          workers === 0
            ? `No worker is connected to ${address.shown}: start one with hongbao worker --queue`
            : `${workers} ${workers === 1 ? "worker is" : "workers are"} connected to ${address.shown}`,
        ),
      onAway: () => printStatus(awayText(address)),
      onEviction: (policy) =>
        printStatus(
          `${address.shown} deletes keys when its memory is full, and their runs are repeated: set maxmemory-policy to noeviction (now ${policy})`,
        ),
    });
    const refused = (error: unknown): never => {
      throw refusedBy(address, error) ?? error;
    };
    return { ...executor, execute: (...jobs) => executor.execute(...jobs).catch(refused) };
  });
}

/** The error for a refusal by the server, for example because it is full or read-only; undefined for any other error. */
function refusedBy({ shown }: QueueAddress, error: unknown): InputError | undefined {
  const isRefusal = error instanceof Error && error.name === "ReplyError";
  return isRefusal ? new InputError(`--queue: ${shown} returned an error: ${refusalOf(error)}`) : undefined;
}

export function awayText({ shown }: QueueAddress): string {
  return `${shown} does not respond: the runs continue when it does`;
}

/** Turns errors of the queue into input errors: missing packages or other versions of them, a refusal, a server that cannot be reached. */
export async function withQueue<T>(address: QueueAddress, work: () => Promise<T>): Promise<T> {
  checkQueuePackages();
  try {
    return await work();
  } catch (error) {
    if (error instanceof Error && "code" in error && /MODULE_NOT_FOUND$/.test(`${error.code}`))
      throw new InputError(`--queue: it needs two more packages: ${INSTALL_QUEUE_PACKAGES}`);
    throw (
      refusedBy(address, error) ??
      new InputError(`--queue: ${error instanceof Error ? error.message : String(error)}`)
    );
  }
}
