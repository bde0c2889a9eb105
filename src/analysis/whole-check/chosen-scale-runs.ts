/** Runs at a scale that hongbao chose. They are repeated at a finer scale if a light component becomes busy, and once more for a close verdict. */

import { discardedText, neededScale } from "../../result/figures/busy-components.ts";
import type { Replication } from "../../result/figures/figure.ts";
import { budgetWords } from "../../result/text/verdict-table.ts";
import type { ScaleChoice, Verdict } from "../check/check-report.ts";
import { isClose, repeatScale } from "../check/close-verdict.ts";
import type { Announcer, CheckStage, CheckSubject } from "./terms.ts";

/** What the runs at one scale have shown. */
export interface ScaledRuns {
  readonly replications: readonly Replication[];
  /** The verdicts that a finer scale may change. */
  readonly verdicts: readonly Verdict[];
  /** Whether an interruption or an error has ended the runs. */
  readonly isCutShort: boolean;
}

/** @param isProvisional whether a close verdict will be repeated, so that it needs no further seeds */
type RunAtScale<Found> = (k: number, isProvisional: boolean) => Promise<Found>;

/**
 * The runs whose verdicts count, and how their scale came about.
 *
 * @param following the stages after the first runs at a scale
 */
export async function runsThatCount<Found extends ScaledRuns>(
  { scenario, window: { k: chosenK = 1 } }: Pick<CheckSubject, "scenario" | "window">,
  runAt: RunAtScale<Found>,
  { announce, beginStages }: Announcer,
  following: readonly CheckStage[] = [],
): Promise<{ found: Found; choice: ScaleChoice }> {
  const choice: ScaleChoice = { k: chosenK, busy: [], close: [] };
  const first = await runWithoutBusy(chosenK, true);
  const { verdicts, isCutShort } = first.found;
  const finerK = isCutShort ? undefined : repeatScale(verdicts, scenario, first.k);
  if (finerK === undefined) return { found: first.found, choice };
  choice.close = [...new Set(verdicts.filter((verdict) => isClose(verdict, scenario)).map(({ id }) => id))];
  await announce(provisionalText(verdicts, first.k, finerK));
  return { found: (await runWithoutBusy(finerK, false)).found, choice };

  async function runWithoutBusy(k: number, mayRepeat: boolean): Promise<{ found: Found; k: number }> {
    beginStages([{ name: `scale 1/${k}`, isForeseen: true }, ...following]);
    const found = await runAt(k, mayRepeat && k > 1);
    const needed = neededScale(found.replications);
    if (found.isCutShort || needed === undefined || needed.k >= k) return { found, k };
    choice.busy = [...new Set([...choice.busy, ...needed.busy])];
    await announce(discardedText(needed, k));
    return runWithoutBusy(needed.k, mayRepeat);
  }
}

function provisionalText(verdicts: readonly Verdict[], k: number, finerK: number): string {
  const lines = verdicts.map((verdict) => {
    const { state, name, estimate, needs } = budgetWords({ ...verdict, replay: null });
    return `  ${state}  ${name}: ${estimate} (limit: ${needs})`;
  });
  return [
    `provisional verdicts at 1/${k}:`,
    ...lines,
    `A chosen scale does not decide a close case, so the runs are repeated at 1/${finerK}`,
  ].join("\n");
}
