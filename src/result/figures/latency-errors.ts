/** Errors in a latency: they are added as slow values, and can be taken out again. */

import { sum } from "d3-array";
import { percentText } from "../number-text.ts";
import type { Figure, Observation } from "./figure.ts";

export type Times = Extract<Observation, { kind: "times" }>;

function responsesIn(seen: Observation): Observation {
  if (seen.kind === "level" && seen.withoutLosses !== undefined)
    return { kind: "level", value: seen.withoutLosses, samples: seen.samples };
  if (seen.kind !== "times" || seen.unansweredBin === undefined) return seen;
  const { unanswered = 0, unansweredBin, beyond = 0, ignored = 0, ...times } = seen;
  const bins = times.bins.flatMap((bin, i) => {
    const count = (times.bins[i + 1] ?? 0) - (bin === unansweredBin ? unanswered : 0);
    return i % 2 === 0 && count > 0 ? [bin, count] : [];
  });
  return {
    ...times,
    bins,
    samples: times.samples - unanswered,
    beyond: Math.max(0, beyond - unanswered),
    ignored: ignored + unanswered,
  };
}

/** A latency of responses only, or a queue's age without its lost messages. Other figures stay as they are. */
export const withoutErrors = ({
  errorsCountAsMs: _,
  lostCountAsMs: __,
  parts,
  ...figure
}: Figure): Figure => ({
  ...figure,
  parts: parts.map(({ part, slices }) => ({ part, slices: slices.map(responsesIn) })),
});

/** A figure as a maximum ("less") or a minimum ("more") judges it. Errors must not help a latency to reach its minimum. */
export const forLimit = (figure: Figure, better: Figure["better"]): Figure => ({
  ...(better === "more" && figure.unit === "ms" ? withoutErrors(figure) : figure),
  better,
});

const timesOf = (figures: readonly Figure[]): Times[] =>
  figures.flatMap(({ parts }) =>
    parts.flatMap(({ slices }) => slices.filter((seen) => seen.kind === "times")),
  );

export const hasCountedErrors = (figures: readonly Figure[]): boolean =>
  timesOf(figures).some(({ unanswered }) => unanswered);

/** The errors that a latency leaves out, as a share of its requests; undefined if there are none. */
export function ignoredShare(figures: readonly Figure[]): number | undefined {
  const all = timesOf(figures);
  const ignored = sum(all, (times) => times.ignored);
  return ignored > 0 ? ignored / (ignored + sum(all, ({ samples }) => samples)) : undefined;
}

export const ignoredErrorsText = (share: number): string =>
  `this latency leaves out errors (${percentText(share)} of its requests)`;

/** The note on a pass that ignores errors. */
export function ignoredErrorsNote(figures: readonly Figure[]): string | null {
  const share = ignoredShare(figures);
  return share === undefined ? null : ignoredErrorsText(share);
}

export const IGNORE_ERRORS = "To judge only responses, add “errors: ignore” to the budget";
export const MISSED_BY_ERRORS = `without errors, the value is within the limit. ${IGNORE_ERRORS}`;
