import { max, rollup } from "d3-array";
import { NEVER } from "../../model/base/never.ts";
import { masksByHand } from "../../model/faults/actions-in-force.ts";
import type { Span } from "../../result/span.ts";
import { activeFaults } from "../../scenario/names.ts";
import type { Budget } from "../../scenario/scenario.ts";
import { setsHitBy } from "../../scenario/services/cells.ts";
import type { BudgetMeasurements, ObservedRun } from "./observed.ts";

/** The longest time from the start of a fault with this name until a set that it hits was masked. */
export function observeTimeToMask(
  budget: Extract<Budget, { figure: "timeToMask" }>,
  run: ObservedRun,
  span: Span,
): BudgetMeasurements {
  const { scenario, toMs } = run.world.params;
  const faults = activeFaults(scenario).filter(({ name, kind }) => (name ?? kind) === budget.fault);
  const masks = faults.flatMap((fault) =>
    setsHitBy(fault, scenario).map((set) => ({ fromMs: fault.at, atMs: maskedAtMs(set, fault.at, run) })),
  );
  const tookMs = max(masks, ({ fromMs, atMs }) => Math.max(0, (atMs === NEVER ? toMs : atMs) - fromMs)) ?? 0;
  const isOpen = masks.some(({ atMs }) => atMs === NEVER);
  // A mask that never came can break a maximum, but not meet it.
  const isKnown =
    faults.every(({ at }) => at >= span.fromMs && at < toMs) && !(isOpen && tookMs <= (budget.max ?? -1));
  return {
    span,
    parts: [{ part: "", slices: [{ kind: "level", value: isKnown ? tookMs : null, samples: 1 }] }],
  };
}

/** When the first mask of a set began that lasted beyond `afterMs`. Each region decides by itself, so the slowest counts. */
function maskedAtMs(set: string, afterMs: number, { world, result }: ObservedRun): number {
  const masks = result.timeline.filter(
    ({ kind, part, untilMs }) => kind === "mask" && part === set && (untilMs ?? NEVER) > afterMs,
  );
  const byRegion = rollup(
    masks,
    ([first]) => first?.atMs,
    ({ observer }) => observer,
  );
  const byHand = masksByHand(world.params.scenario, set).filter(({ toMs }) => toMs > afterMs);
  return Math.min(max(byRegion.values(), (atMs) => atMs) ?? NEVER, ...byHand.map(({ fromMs }) => fromMs));
}
