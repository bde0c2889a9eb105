/** Runs at a scale that hongbao chose. Their verdicts are provisional until `exact-run.ts` has confirmed them, or found them beyond doubt. */

import type { ScaleChoice, Verdict } from "../check/check-report.ts";
import { scaleWithSamples } from "../check/close-verdict.ts";
import { withStanding } from "../check/exact-verdict.ts";
import { atScale } from "../execute/at-scale.ts";
import { confirmAtFullScale } from "./exact-run.ts";
import { failsClearly, type Judging, type ScaledRuns } from "./judging.ts";
import type { CheckSubject } from "./terms.ts";

export interface CountedRuns<Subject, Found> {
  /** The runs whose verdicts count. They may be at 1/1. */
  readonly found: Found;
  /** Later runs that an interruption or an error has ended. */
  readonly cutShort?: Found | undefined;
  /** The subject at the scale of the provisional verdicts. */
  readonly scaled: Subject;
  /** Set if hongbao chose the scale. */
  readonly choice?: ScaleChoice;
  /** Withholds a verdict of `found` that is still in doubt, and says whether 1/1 has confirmed it. */
  settle<Of extends Verdict>(verdict: Of): Of;
}

const unchanged = <Of>(verdict: Of): Of => verdict;

export async function runsThatCount<Subject extends CheckSubject, Found extends ScaledRuns>(
  chosen: Subject,
  judging: Judging<Subject, Found>,
): Promise<CountedRuns<Subject, Found>> {
  if (!chosen.isScaleChosen) return { found: await judging.run(chosen), scaled: chosen, settle: unchanged };
  const { found: provisional, subject: scaled } = await provisionalRuns(chosen, judging);
  const choice: ScaleChoice = { k: chosen.window.k ?? 1, close: [] };
  if (scaled.window.k === 1) return { found: provisional, scaled, choice, settle: unchanged };

  const {
    found,
    cutShort,
    standingOf,
    inDoubt = [],
    exactRuns = 0,
  } = await confirmAtFullScale(provisional, scaled, judging);
  return {
    found,
    cutShort,
    scaled,
    choice: { ...choice, close: [...new Set(inDoubt.map(({ id }) => id))], exactRuns },
    settle: (verdict) => withStanding(verdict, standingOf(verdict)),
  };
}

/** The runs at the coarsest scale at which each budget has enough samples. */
async function provisionalRuns<Subject extends CheckSubject, Found extends ScaledRuns>(
  chosen: Subject,
  { run, announce, beginStages, following }: Judging<Subject, Found>,
): Promise<{ found: Found; subject: Subject }> {
  const stage = async (subject: Subject) => {
    beginStages([{ name: `scale 1/${subject.window.k ?? 1}`, isForeseen: true }, ...following]);
    return { found: await run(subject), subject };
  };
  const first = await stage(chosen);
  const { k = 1 } = first.subject.window;
  const finerK = scaleWithSamples(first.found.verdicts, chosen.scenario, k);
  // Runs at 1/1 follow only after the exact run, and within the allowance.
  if (finerK === k || finerK === 1 || first.found.isCutShort || failsClearly(first.found)) return first;
  await announce(`a budget has too few samples at 1/${k}, so the runs are repeated at 1/${finerK}`);
  return stage(atScale(chosen, finerK));
}
