import type { Result } from "../result.ts";

/** Only a command knows where a run's scale came from. The warning `provisional` and the printed commands depend on that. */
export const withScaleOrigin = (result: Result, origin: Result["scale"]["origin"]): Result =>
  origin === undefined ? result : { ...result, scale: { ...result.scale, origin } };
