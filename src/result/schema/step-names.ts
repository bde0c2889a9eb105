/** The gala's steps. `stepsOf` gives those of a result. */
export const STEPS = ["shake", "send", "grab", "open", "share"] as const;
export type Step = (typeof STEPS)[number];

/** The gala's core steps. */
export const CORE_STEPS = ["shake", "open", "share"] as const satisfies readonly Step[];
