import type { CapacityResult } from "./capacity-result.ts";
import type { MixResult } from "./mix-result.ts";

/** The doubt about the input, if only that doubt keeps a tested value from passing. As in a check, a metric beyond its limit stays a miss. */
export function ambiguityOf(found: CapacityResult | MixResult): string | undefined {
  const { status, budgets, tested } = found;
  const doubt = found.doubt ?? ("system" in found ? found.system?.doubt : undefined);
  if (doubt === undefined || status !== "none holds") return undefined;
  const isWithinLimits = tested.points.some(({ figures }) =>
    budgets.every(({ id, severity, min, max }) => {
      const value =
        figures[tested.figures.findIndex((figure) => figure.budgeted && figure.id === id)]?.estimate;
      return (
        severity !== "error" || (value !== undefined && (min ?? value) <= value && value <= (max ?? value))
      );
    }),
  );
  return isWithinLimits ? doubt : undefined;
}
