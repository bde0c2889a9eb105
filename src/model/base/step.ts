import type { StepNumber } from "./numbers.ts";

/**
 * The five built-in steps, as numbers for typed arrays, in the order of the Result's `STEPS`:
 * ask for luck; put money into a packet; reserve a share; learn and receive the amount; pass a packet on.
 */
export const SHAKE: StepNumber = 0;
export const SEND: StepNumber = 1;
export const GRAB: StepNumber = 2;
export const OPEN: StepNumber = 3;
export const SHARE: StepNumber = 4;
/** The first request that a scenario defines; its others follow. `WorldParams.steps` has all names. */
export const FIRST_OWN: StepNumber = 5;
