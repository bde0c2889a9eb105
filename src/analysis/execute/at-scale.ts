import type { Scale } from "../../scenario/reasoning/scale/command-scale.ts";

/** A subject at the scale 1/k. */
export const atScale = <Subject extends Scale>(subject: Subject, k: number): Subject => ({
  ...subject,
  window: { ...subject.window, k },
});
