import type { TaskOutcome } from "../execute/task.ts";
import type { Store } from "./trials.ts";

/** Keeps runs in memory. */
export function memoryStore(): Store {
  const kept = new Map<string, Exclude<TaskOutcome, { kind: "skipped" }>>();
  const resultOf = (key: string): string | undefined => {
    const outcome = kept.get(key);
    return outcome?.kind === "done" ? outcome.result : undefined;
  };
  return {
    has: async ({ key, task }) =>
      kept.get(key)?.kind === "done" && (task.withResult !== true || resultOf(key) !== undefined),
    keep: async (key, outcome) => void kept.set(key, outcome),
    read: async (key) => {
      const outcome = kept.get(key);
      return outcome?.kind === "done" ? { kind: "done", replication: outcome.replication } : outcome;
    },
    result: async (key) => resultOf(key),
  };
}
