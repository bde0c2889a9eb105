import type { MessagePort } from "node:worker_threads";
import { perform } from "./perform.ts";
import type { Task, TaskOutcome } from "./task.ts";

/** Input of a worker thread. */
export interface ThreadTask {
  task: Task;
  /** Sends progress to the main thread. Any message from there means stop. */
  port: MessagePort;
}

/** Entry point of a worker thread. Executes a task. */
export default async function work({ task, port }: ThreadTask): Promise<TaskOutcome> {
  let stop = false;
  port.on("message", () => {
    stop = true;
  });
  try {
    return await perform(task, {
      onProgress: (progress) => port.postMessage(progress),
      shouldStop: () => stop,
    });
  } finally {
    port.close();
  }
}
