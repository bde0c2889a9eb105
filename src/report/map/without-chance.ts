import { LOSS_SHARES } from "../../result/derived/losses.ts";
import { significant } from "../../result/derived/significance.ts";
import type { Result } from "../../result/result.ts";
import type { Load } from "./figures.ts";

/** A smaller count of simulated events is within twice its error of none. */
const LOSSES_MIN = 5;

/** The load of a scaled run as far as its samples carry it: a rounded rate, and no small share of losses that rests on a few calls. */
export function withoutChance({ scale: { k }, series }: Result, load: Load): Load {
  const { rate, countedMs = series.partWindowMs } = load;
  if (k === 1 || !rate) return load;
  const count = (rate * countedMs) / 1000;
  const shown = (share: number | undefined) =>
    share && share < LOSS_SHARES.many && share * count < LOSSES_MIN * k ? undefined : share;
  return {
    ...load,
    rate: significant(rate, count / k),
    failed: shown(load.failed),
    refused: shown(load.refused),
  };
}
