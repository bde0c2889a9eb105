import type { FinishedOutcome } from "../../result/sweep/finished-run.ts";
import type { Executor } from "./executor.ts";
import { finish, type RunStore } from "./finish.ts";
import { jobOf } from "./job-key.ts";

/** An executor that reuses stored runs, and stores new ones. Their results stay in the store. */
export const storingExecutor = (
  executor: Executor,
  store: RunStore & { read(key: string): Promise<FinishedOutcome | undefined> },
  version: string,
): Executor => ({
  close: () => executor.close(),
  async execute(tasks, options) {
    const jobs = tasks.map((task) => jobOf(task, version));
    await finish(jobs, store, executor, options?.signal);
    return Promise.all(jobs.map(async ({ key }) => (await store.read(key)) ?? { kind: "skipped" }));
  },
});
