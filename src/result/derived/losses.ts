import { percentText } from "../number-text.ts";
import { approximate } from "./significance.ts";

/** Shares of lost requests at which verdicts and texts change. All of them use this table, so that they agree. */
export const LOSS_SHARES = {
  /** Below this, hardly any: the system is healthy. */
  few: 0.001,
  /** From here on a loss needs a cause. */
  some: 0.01,
  /** From here on a share says more than a count. */
  many: 0.1,
  /** Lost within a minute: an outage. */
  most: 0.5,
  nearlyAll: 0.99,
} as const;

/** Causes that together caused less than this share of an impact leave a rest that needs a cause of its own. */
export const EXPLAINED = 0.75;

/** "nearly all", "about 80 %": rounded so that other seeds give the same text. */
export const lossShareText = (share: number): string =>
  approximate(share) >= LOSS_SHARES.nearlyAll ? "nearly all" : `about ${percentText(approximate(share), 2)}`;
