import { z } from "zod";
import type { FigureUnit } from "../figures/figure.ts";
import { figureText } from "../text/figure-text.ts";
import { listText } from "../text/listed.ts";

const liftedDefaultSchema = z.strictObject({
  /** The key as `--set` takes it, its default, and the value at which it limits or delays nothing. */
  key: z.string(),
  value: z.string(),
  lifted: z.string(),
});

/** Defaults without which a run meets a budget that it misses with them. */
export const decidingDefaultsSchema = z.strictObject({
  keys: z.array(liftedDefaultSchema),
  /** The budget's metric with the same seed, if all of these defaults are lifted. */
  value: z.number(),
  /** Set if the search reached its limit on events, so that some of the keys may not matter. */
  isLimited: z.literal(true).optional(),
});

export type LiftedDefault = z.infer<typeof liftedDefaultSchema>;
export type DecidingDefaults = z.infer<typeof decidingDefaultsSchema>;

/** A budget of a run or of a check. */
interface BudgetWithDefaults {
  readonly id: string;
  readonly unit: FigureUnit;
  readonly max: number | null;
  readonly min: number | null;
  readonly defaults?: DecidingDefaults | undefined;
}

export const DEFAULT_LABEL = "Default";

const keysText = (all: readonly LiftedDefault[]): string =>
  `the default${all.length === 1 ? "" : "s"} of ${listText(all.map(({ key }) => key))}`;

/** The line on the deciding defaults of a budget, without a label; none if it has no such defaults. */
export function defaultTexts({ id, unit, max, min, defaults }: BudgetWithDefaults): string[] {
  if (defaults === undefined) return [];
  const { keys, value, isLimited } = defaults;
  const met = `“${id}” is met (${figureText(value, unit, max, min)})`;
  if (isLimited)
    return [`${met} without ${keysText(keys)}; the search ended before it found which of them matter`];
  const [only] = keys;
  if (only !== undefined && keys.length === 1)
    return [`${only.key} is ${only.value} by default; with ${only.lifted}, ${met}`];
  const changes = keys.map(({ key, value, lifted }) => `${key} from ${value} to ${lifted}`);
  return [`${met} if these defaults are changed together: ${changes.join("; ")}`];
}

/** `defaultTexts` with their label, as lines of a message. */
export const defaultLines = (budget: BudgetWithDefaults): string[] =>
  defaultTexts(budget).map((text) => `${DEFAULT_LABEL}: ${text}`);
