import { verdictsOf } from "../../system/laws/verdicts-of.ts";
import { steadySystem } from "./steady-system.ts";

/** The budgets of a steady system that pass a check of one minute, but fail a check of three. */
export async function redLater(seed: string): Promise<string[]> {
  const short = await verdictsOf(steadySystem(seed));
  const green = Object.keys(short).filter((id) => short[id] === "pass");
  if (green.length === 0) return [];
  const long = await verdictsOf(steadySystem(seed, 3));
  return green.filter((id) => long[id] === "fail");
}
