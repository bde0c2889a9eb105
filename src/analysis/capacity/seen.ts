import type { System, SystemPart } from "../../result/capacity/system.ts";
import type { Overrides } from "../../result/override-path.ts";
import type { Result } from "../../result/result.ts";
import type { TestedLoad } from "./parts-full.ts";

/** Findings of a search about the parts of a system, for either kind of scenario. */
export interface SystemFindings extends Pick<System, "own" | "goals" | "needs" | "unlimited"> {
  /** The tested values in order. */
  readonly tried: readonly TestedLoad[];
  /** The share of answered requests at each value, for labs, whose runs do not count users' requests. */
  readonly answered?: readonly number[];
  /** The size parameter that enlarges a part; null if there is none. */
  sizeOf(name: string): SystemPart["size"];
  /** The overrides that set a size parameter to `count`. */
  resized(key: string, count: number): Overrides;
  /** For an architecture: the run at the largest value that meets all goals, or else at the lowest. */
  readonly atLimit?: Result;
}
