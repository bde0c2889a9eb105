import { z } from "zod";

/** The scale 1/k of a search, if its answer needs the finer scale 1/decidingK. Nothing is proven or ordered then. */
export const tooCoarseSchema = z.strictObject({
  k: z.number(),
  decidingK: z.number(),
  /** The cause: a key, such as `services.web`, or a few words. */
  cause: z.string().optional(),
});

export type TooCoarse = z.infer<typeof tooCoarseSchema>;
