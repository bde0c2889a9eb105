/** Repeats runs at a finer scale if a light component has become busy in them. `scenario/scale/README.md` explains light components. */

import { type BusyComponents, busyText } from "../../result/figures/busy-components.ts";
import type { Scale } from "../../scenario/scale/command-scale.ts";

/** A subject at the scale 1/k. */
export const atScale = <Subject extends Scale>(subject: Subject, k: number): Subject => ({
  ...subject,
  window: { ...subject.window, k },
});

interface RunsAtScale {
  readonly busy?: BusyComponents | undefined;
  /** Whether an interruption, an error or a limit has ended the runs. They are then not repeated. */
  readonly isCutShort?: boolean;
}

/**
 * Makes the runs of a command. At a scale that hongbao chose, it discards those that find components busy, and repeats them at the scale that
 * models these. Returns the runs that count, their subject, and the components that became busy.
 */
export async function atValidScale<Subject extends Scale, Found extends RunsAtScale>(
  subject: Subject,
  run: (subject: Subject) => Promise<Found>,
  announce: (why: string) => Promise<void>,
): Promise<{ found: Found; subject: Subject; busy: string[] }> {
  const found = await run(subject);
  const { busy: needed, isCutShort } = found;
  const { k = 1 } = subject.window;
  if (!subject.isScaleChosen || isCutShort || needed === undefined || needed.k >= k)
    return { found, subject, busy: [] };
  await announce(`${busyText(needed)}, so the results at 1/${k} are discarded`);
  const finer = await atValidScale(atScale(subject, needed.k), run, announce);
  return { ...finer, busy: [...needed.busy, ...finer.busy] };
}

/**
 * Makes the runs of a search's variants, which are stored and each have their own scale. Returns each variant at the scale that counts.
 *
 * @param repeatOf a finished variant at the scale that it needs, or else the same object
 */
export async function variantsAtValidScales<Variant>(
  variants: readonly Variant[],
  run: (variants: readonly Variant[]) => Promise<void>,
  repeatOf: (variant: Variant) => Promise<Variant>,
): Promise<Variant[]> {
  await run(variants);
  const repeats: Variant[] = [];
  for (const variant of variants) repeats.push(await repeatOf(variant));
  const isFinal = repeats.every((repeat, i) => repeat === variants[i]);
  return isFinal ? repeats : variantsAtValidScales(repeats, run, repeatOf);
}
