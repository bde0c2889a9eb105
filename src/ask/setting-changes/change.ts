import type { Overrides } from "../overrides.ts";

/** Another value of a setting, at no additional cost. */
export interface SettingChange {
  /** Text that fits before "would have met the goal": "a queue of 10 calls at each server of lists instead of 200". */
  readonly what: string;
  readonly sets: Overrides;
  /** The same change in a trouble that lasts `LONGER` times as long, if it ends with the trouble. */
  readonly setsIfLonger?: Overrides;
  /** What the scenario does not say, but must be true for this advice. Text that fits after "if": "web may answer without ads". */
  readonly condition?: string;
  /** For a job at another time: overrides that remove all other traffic. That run must not miss a goal. */
  readonly jobAlone?: Overrides;
  /** Whether users are refused, or wait outside. A larger size that costs nothing comes before it. */
  readonly isFeltByUsers?: boolean;
  /** Requests that it refuses on purpose. Their losses do not count against it. */
  readonly refuses?: readonly string[];
  /** If a smaller change may be enough: changes with a number between the old one and this one. */
  readonly less?: {
    readonly from: number;
    readonly to: number;
    readonly at: (count: number) => SettingChange;
  };
}
