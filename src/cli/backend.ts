import type { Executor } from "../analysis/execute/executor.ts";
import type { ReportExtras } from "../report/draw-report.ts";
import type { Result } from "../result/result.ts";
import type { RunOptions } from "../run/run-options.ts";
import type { Scenario } from "../scenario/scenario.ts";

/** The slow steps of commands, which tests replace. */
export interface Backend {
  executor(workers: number): Promise<Executor>;
  /** Simulates the run of `hongbao run`. */
  simulate(scenario: Scenario, options: RunOptions): Promise<Result>;
  /** @throws Interrupted if `shouldStop` returns true */
  renderReport(result: Result, extras?: ReportExtras, shouldStop?: () => boolean): Promise<string>;
}

/** Many commands need no threads, simulator or charts, so each is imported when it is first used. */
export const BACKEND: Backend = {
  async executor(workers) {
    const here = (await import("../analysis/execute/in-process.ts")).inProcess();
    if (workers === 1) return here;
    const count = workers - 1;
    const open = async () =>
      (await import("../analysis/execute/worker-pool.ts")).workerPool({ workers: count });
    return (await import("../analysis/execute/warm-first.ts")).warmFirst(here, { count, open });
  },
  async simulate(scenario, options) {
    return (await import("../analysis/after-run/work-range.ts")).runWithWorkRange(scenario, options);
  },
  async renderReport(result, extras, shouldStop) {
    const { renderReport } = await import("../report/report.ts");
    const { interruptible } = await import("../run/interruptible.ts");
    return interruptible(() => renderReport(result, extras), shouldStop);
  },
};
