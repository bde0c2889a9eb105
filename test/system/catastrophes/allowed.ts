/** The kinds of budgets that may pass in a catastrophe. Each pattern matches "ROW FAULT TIMING BUDGET". */
export const ALLOWED: readonly { readonly why: string; readonly passes: RegExp }[] = [
  {
    why: "A part that does no work has no load, and a limit on load promises no availability. The pass has a warning.",
    passes: /^load:\S+ (dead|frozen|silent|stopped|hangs) \w+ utilisation/,
  },
  {
    why: "The value is true, and fewer than 20 lost requests at the end of a run may be chance.",
    passes:
      / last ((availability|goodput)(-slices)?|latency(-service)?|meanLatency|amplification|failed|refused)$|^retry:closed (frozen|silent) early failed$/,
  },
  {
    why: "Three seconds of lag do not show that a replica has stopped.",
    passes: /^replica:set\S* \w+ last lag/,
  },
  {
    why: "Without a drain, messages that have waited for three seconds are not overdue, and look like those of a healthy queue.",
    passes: /^queue:noDrain (\w+ last (bookLag|lateRecords)|stopped last (queueAge-(2min|1h)|wrongRecords))/,
  },
  {
    why: "These figures describe the answers that were given.",
    passes: / (ragged|last) staleReads$|^sale:hold slower early lapsed$/,
  },
];
