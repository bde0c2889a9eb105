import { z } from "zod";
import { FIGURE_UNITS } from "../figures/figure.ts";
import { measuresSchema } from "../figures/measures.ts";
import { brokenPlaces } from "../json/broken-places.ts";
import { parseJson } from "../json/parse-json.ts";

export const BASELINE_FORMAT = "hongbao-baseline";
export const BASELINE_VERSION = 1;

const values = z.strictObject({
  /** The value over all seeds. */
  value: z.number(),
  /** The value of each seed; null if a seed has none. */
  each: z.array(z.number().nullable()),
  /** For each seed, the value over all other seeds. Intervals over pairs of seeds need them. */
  without: z.array(z.number()),
  /** Number of simulated samples in all seeds. */
  samples: z.number(),
  /** For a share, the number of trials of each seed; 0 for other figures. */
  trials: z.array(z.number()),
});

const figure = z.strictObject({
  /** Whether it is the figure of a budget, or a standard figure of every run. Both may have the same id. */
  of: z.enum(["budgets", "figures"]),
  id: z.string(),
  text: z.string(),
  unit: z.enum(FIGURE_UNITS),
  ...values.shape,
  /** What the budget measures. It identifies the figure if the budget was renamed. */
  measures: measuresSchema.optional(),
  /** The time with which errors or lost messages count, if there were any [ms]. */
  lossesCountAsMs: z.number().optional(),
  /** The values without these losses; null if too few samples remain. */
  responses: values.nullable().optional(),
});

/** A scenario's figures for each seed. This file is committed, and later runs are compared with it. */
export const baselineSchema = z.strictObject({
  format: z.literal(BASELINE_FORMAT),
  version: z.literal(BASELINE_VERSION),
  engine: z.strictObject({ name: z.literal("hongbao"), version: z.string() }),
  scenario: z.strictObject({
    name: z.string(),
    /** Its file, as a command names it. */
    file: z.string().optional(),
    sha256: z.string(),
    /** SHA-256 of the simulated values. It does not depend on names, texts and budgets. */
    simulation: z.string().optional(),
    /** The longest drain of an architecture, which a limit on an age can lengthen [ms]. */
    drainMs: z.number().optional(),
  }),
  /** The scale and the part of the scenario, in the form of `--scale`, `--from` and `--to`. */
  window: z
    .strictObject({ scale: z.string().optional(), from: z.string().optional(), to: z.string().optional() })
    .optional(),
  /** Set if hongbao chose the scale in `window`. */
  isScaleChosen: z.literal(true).optional(),
  seeds: z.array(z.string()).min(2),
  /** Figures with enough samples. */
  figures: z.array(figure),
});

export type Baseline = z.infer<typeof baselineSchema>;
export type BaselineFigure = Baseline["figures"][number];

/** The text is not a baseline of this version. The message continues "<file> ...". */
export class BaselineFormatError extends Error {
  override readonly name = "BaselineFormatError";
}

/**
 * The text of a baseline, with one line for each figure, so that a changed figure is a changed line. Equal baselines
 * have equal bytes.
 */
export function encodeBaseline({ figures, ...head }: Baseline): string {
  const members = Object.entries(head).map(
    ([name, value]) => ` ${JSON.stringify(name)}: ${JSON.stringify(value)},`,
  );
  const lines = figures.map((figure) => `  ${JSON.stringify(figure)}`).join(",\n");
  return `{\n${members.join("\n")}\n "figures": [${lines === "" ? "" : `\n${lines}\n `}]\n}\n`;
}

/** @throws BaselineFormatError if the text is not JSON, not a baseline, of another version, or invalid */
export function decodeBaseline(text: string): Baseline {
  const json = parsed(text);
  if (typeof json !== "object" || json === null || !("format" in json) || json.format !== BASELINE_FORMAT)
    throw new BaselineFormatError(`is not a baseline: "format" should be "${BASELINE_FORMAT}"`);
  const version = "version" in json ? json.version : undefined;
  if (version !== BASELINE_VERSION)
    throw new BaselineFormatError(
      `is a baseline of version ${JSON.stringify(version) ?? "unknown"}, expected ${BASELINE_VERSION}`,
    );
  const checked = baselineSchema.safeParse(json);
  if (!checked.success)
    throw new BaselineFormatError(
      `is not a valid baseline:\n  ${brokenPlaces(checked.error.issues).join("\n  ")}`,
    );
  const { seeds, figures } = checked.data;
  const short = figures.find((figure) =>
    [figure, figure.responses ?? figure]
      .flatMap(({ each, without, trials }) => [each, without, trials])
      .some(({ length }) => length !== seeds.length),
  );
  if (short !== undefined)
    throw new BaselineFormatError(`does not have one value for each seed at ${short.id}`);
  return checked.data;
}

function parsed(text: string): unknown {
  const read = parseJson(text);
  if ("why" in read) throw new BaselineFormatError(`is not JSON${read.why}, expected a baseline`);
  return read.json;
}
