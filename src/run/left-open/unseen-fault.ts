import { durationText } from "../../result/number-text.ts";
import { inPartWindows } from "../../scenario/budgets/budget-span.ts";
import { activeFaults } from "../../scenario/names.ts";
import { PART_WINDOW_MS } from "../../scenario/windows.ts";
import type { Source } from "./doubt.ts";

/** Parts are measured in whole windows, and a short `run.drain` cuts the last one off. */
export const unseenFault: Source = (_, figure, { world }) => {
  const { scenario, fromMs, toMs, endMs } = world.params;
  const seenMs = inPartWindows({ fromMs, toMs: endMs }, fromMs).toMs;
  if (figure.toMs < seenMs || !activeFaults(scenario).some(({ at }) => seenMs <= at && at < toMs))
    return undefined;
  return {
    why: `a fault begins in the last ${durationText(toMs - seenMs)}, in which components are not measured: set \`run.drain\` to ${durationText(PART_WINDOW_MS)} or more`,
  };
};
