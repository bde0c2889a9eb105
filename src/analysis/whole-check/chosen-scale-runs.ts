/** Runs at a scale that hongbao chose. They are repeated at a finer scale if a light component becomes busy, and once more for a close verdict. */

import { neededScale } from "../../result/figures/busy-components.ts";
import type { Replication } from "../../result/figures/figure.ts";
import { budgetWords } from "../../result/text/verdict-table.ts";
import type { ScaleChoice, Verdict } from "../check/check-report.ts";
import { isClose, repeatScale } from "../check/close-verdict.ts";
import { atScale, atValidScale } from "../execute/valid-scale.ts";
import type { Announcer, CheckStage, CheckSubject } from "./terms.ts";

/** What the runs at one scale have shown. */
export interface ScaledRuns {
  readonly replications: readonly Replication[];
  /** The verdicts that a finer scale may change. */
  readonly verdicts: readonly Verdict[];
  /** Whether an interruption or an error has ended the runs. */
  readonly isCutShort: boolean;
}

/**
 * The runs whose verdicts count, their subject, and how its scale came about if hongbao chose it.
 *
 * @param run makes the runs. If they are *provisional*, a close verdict will be repeated, so that it needs no further seeds
 * @param following the stages after the first runs at a scale
 */
export async function runsThatCount<Subject extends CheckSubject, Found extends ScaledRuns>(
  chosen: Subject,
  run: (subject: Subject, isProvisional: boolean) => Promise<Found>,
  { announce, beginStages }: Announcer,
  following: readonly CheckStage[] = [],
): Promise<{ found: Found; subject: Subject; choice?: ScaleChoice }> {
  if (!chosen.isScaleChosen) return { found: await run(chosen, false), subject: chosen };
  const stage = (mayRepeat: boolean) => async (subject: Subject) => {
    const { k = 1 } = subject.window;
    beginStages([{ name: `scale 1/${k}`, isForeseen: true }, ...following]);
    const found = await run(subject, mayRepeat && k > 1);
    return { ...found, busy: neededScale(found.replications) };
  };
  const first = await atValidScale(chosen, stage(true), announce);
  const choice: ScaleChoice = { k: chosen.window.k ?? 1, busy: [...new Set(first.busy)], close: [] };

  const { scenario, window } = first.subject;
  const { verdicts, isCutShort } = first.found;
  const finerK = isCutShort ? undefined : repeatScale(verdicts, scenario, window.k ?? 1);
  if (finerK === undefined) return { ...first, choice };
  await announce(provisionalText(verdicts, window.k ?? 1, finerK));
  const second = await atValidScale(atScale(chosen, finerK), stage(false), announce);
  choice.busy = [...new Set([...first.busy, ...second.busy])];
  choice.close = [...new Set(verdicts.filter((verdict) => isClose(verdict, scenario)).map(({ id }) => id))];
  return { ...second, choice };
}

function provisionalText(verdicts: readonly Verdict[], k: number, finerK: number): string {
  const lines = verdicts.map((verdict) => {
    const { state, name, estimate, needs } = budgetWords({ ...verdict, replay: null });
    return `  ${state}  ${name}: ${estimate} (limit: ${needs})`;
  });
  return [
    `provisional verdicts at 1/${k}:`,
    ...lines,
    `A chosen scale does not decide a close case, so the runs are repeated at 1/${finerK}. Each takes up to ${Math.round(k / finerK)} times as long`,
  ].join("\n");
}
