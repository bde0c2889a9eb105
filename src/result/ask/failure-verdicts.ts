/** What a single failure can lead to, the worst first. */
export const FAILURE_VERDICTS = [
  "stays down",
  "loses data",
  "spreads",
  "spare fails",
  "short gap",
  "no spare",
  "degrades",
  "no harm",
  "not in use",
] as const;

export type FailureVerdict = (typeof FAILURE_VERDICTS)[number];

/** Whether a failure has more impact than a drawing of the system lets one expect. */
export const needsAttention = (verdict: FailureVerdict): boolean =>
  FAILURE_VERDICTS.indexOf(verdict) <= FAILURE_VERDICTS.indexOf("spare fails");
