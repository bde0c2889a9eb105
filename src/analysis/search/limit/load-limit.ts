import type { Bracket } from "./bracket.ts";

/** A limit of the load, as a multiple of the current one. All seeds agree at `safe` and at `unsafe`. */
export interface LoadLimit extends Bracket {
  readonly safe: number;
  readonly unsafe: number;
  /** The estimate as it is printed, if seeds agree a tenth below and above it. */
  readonly about?: number;
}

/** The goals that runs at a load do not clearly meet, or do not clearly miss. */
interface Doubts {
  readonly unmet: (load: number) => Promise<string[]>;
  readonly unmissed: (load: number) => Promise<string[]>;
}

/** An estimate is too rough to print if its interval is wider than this share. */
const ROUGH = 0.1;
/** Factors between an end of the limit's interval and the loads at which seeds must agree. Beyond the first factor, the end moves there. */
const BESIDE = [1.1, 1.2, 1.4, 1.7] as const;
const AT_CLIFF = [1, 1.04, ...BESIDE];
/** Further factors if the current load misses a goal: then any safe load is news. */
const FAR_BELOW = [2.5, 4];

/**
 * Runs the loads that a sentence about a limit will name or imply.
 *
 * @param bad a load at which the search has seen a missed goal
 */
export async function testedLimit(
  near: Bracket,
  bad: number,
  { unmet, unmissed }: Doubts,
): Promise<{ limit: LoadLimit; unclearBelow: string[]; unclear: string[] }> {
  const [tenth] = BESIDE;
  if (near.error !== undefined && near.high - near.low <= ROUGH * near.at) {
    // Rounding an estimate by less than a thousandth does not matter.
    const about = printedLoad(1.001 * near.at, "down");
    const safe = printedLoad(about / tenth, "down");
    const unsafe = printedLoad(about * tenth, "up");
    if ((await unmet(safe)).length === 0 && (await unmissed(unsafe)).length === 0)
      return { limit: { ...near, safe, unsafe, about }, unclearBelow: [], unclear: [] };
  }
  const factors = near.error === undefined ? AT_CLIFF : BESIDE;
  const low = await clearEnd(near.low, bad <= 1 ? [...factors, ...FAR_BELOW] : factors, "down", unmet);
  const high = await clearEnd(Math.min(near.high, bad * tenth), factors, "up", unmissed);
  return {
    limit: { ...near, low: low.end, high: high.end, safe: low.clear, unsafe: high.clear },
    unclearBelow: low.unclear,
    unclear: high.unclear,
  };
}

/** Moves an end of an interval outwards until seeds agree on all goals just beyond it. If they never do, it stays, and these goals are unclear. */
async function clearEnd(
  end: number,
  factors: readonly number[],
  way: "down" | "up",
  unclearAt: (x: number) => Promise<string[]>,
) {
  let clear = end;
  let unclear: string[] = [];
  for (const factor of factors) {
    clear = printedLoad(way === "up" ? end * factor : end / factor, way);
    unclear = await unclearAt(clear);
    if (unclear.length === 0) return { end: factor === factors[0] ? end : clear, clear, unclear };
  }
  return { end, clear, unclear };
}

/** A load as answers print it: whole per cent, or two digits. It is rounded before it is run, because a figure may leap nearby. */
function printedLoad(load: number, way: "down" | "up"): number {
  const unit = load >= 1 && load < 2 ? 0.01 : 10 ** (Math.floor(Math.log10(load)) - 1);
  const units = way === "down" ? Math.floor(load / unit + 1e-6) : Math.ceil(load / unit - 1e-6);
  return Number((unit * units).toPrecision(3));
}
