import type { Overrides } from "../../../result/override-path.ts";
import type { Change } from "../change.ts";

/** Another value of a setting, or a spare for a component that failed. */
export interface SettingChange extends Change {
  /** The same change in a disturbance that lasts `LONGER` times as long, if it ends with the disturbance. */
  readonly overridesIfLonger?: Overrides;
  /** For a job at another time: overrides that remove all other traffic. That run must not miss a goal. */
  readonly jobAlone?: Overrides;
  /** Whether users are refused, or wait outside. A larger size that costs nothing comes before it. */
  readonly isFeltByUsers?: boolean;
  /** If a smaller change may be enough: changes with a number between the old one and this one. */
  readonly less?: {
    readonly from: number;
    readonly to: number;
    readonly at: (count: number) => SettingChange;
  };
}
