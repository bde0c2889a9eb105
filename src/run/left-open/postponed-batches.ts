import { postponedEndsMs } from "../collect/postponed-ends.ts";
import type { Source } from "./doubt.ts";

/** Share of a budget's period that may be missing at its end. Ordinary open requests postpone each batch a little. */
const MISSING_MAX = 0.1;

/** A period during or after a restart is fixed before the run, so it ends too early if batches are postponed. */
export const postponedBatches: Source = (budget, { fromMs, toMs }, { world, result }) => {
  const { during, after, for: afterMs = 0 } = ("when" in budget && budget.when) || {};
  const isMissed = (endMs: number) =>
    Math.min(endMs + afterMs, result.clock.toMs) - toMs > MISSING_MAX * (toMs - fromMs);
  const restart = world.incidents.find(
    (one) => (one.name || one.kind) === (during ?? after) && postponedEndsMs(world, one).some(isMissed),
  );
  return (
    restart && {
      why: `the restart of ${restart.part} took longer than its \`for\`, so the budget's period ends too early: set a \`for\` that allows each batch its open requests, its \`drain\` and its start`,
      about: [restart.part],
    }
  );
};
