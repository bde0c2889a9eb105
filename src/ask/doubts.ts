import { type AnswerFinding, findingsOn } from "../result/findings/answer-text.ts";
import { capitalised } from "../result/message.ts";
import type { Result } from "../result/result.ts";
import { SEEDS_MAX } from "./base-run.ts";
import { seedsToConfirm, type TrialOutcome } from "./outcome.ts";
import type { Trials } from "./trials.ts";

/**
 * What `check` would say against a scenario whose own run meets its goals. No answer may be greener than a check.
 *
 * @param told the sentences that the answer has already
 */
export async function doubtsAboutOwnRun(
  trials: Trials,
  told: readonly { readonly text: string }[],
): Promise<AnswerFinding[]> {
  const run = (seeds: number) => trials.runIfAffordable({ sets: [], k: trials.setup.window.k, seeds });
  const own = await run(1);
  if (own === undefined || own.goalsMissedIn(0).length > 0) return [];
  const { caveat } = own;
  const mayTip = seedsToConfirm(own, [own]) === SEEDS_MAX || (caveat !== undefined && own.isQuick);
  const all = mayTip ? await run(SEEDS_MAX) : undefined;
  const missedByChance = all && missedByChanceIn(all, [...own.readings.keys()]);
  const isNew = caveat !== undefined && !told.some(({ text }) => text.includes(capitalised(caveat)));
  return [
    ...(missedByChance ? findingsOn("sure", { ...(await trials.result()), missedByChance }) : []),
    ...(isNew ? [{ kind: "caveat", run: "the scenario’s own run", caveat } as const] : []),
  ];
}

/** The runs of a trial that clearly miss some of these goals; undefined if there are none. */
export function missedByChanceIn(all: TrialOutcome, goals: readonly string[]): Result["missedByChance"] {
  const unlucky = all.replications
    .map(({ seed }, run) => ({ seed, missed: all.clearlyMissedIn(run).filter((id) => goals.includes(id)) }))
    .filter(({ missed }) => missed.length > 0);
  return (
    unlucky[0] && {
      goals: goals.filter((id) => unlucky.some(({ missed }) => missed.includes(id))),
      runs: unlucky.length,
      of: all.replications.length,
      seed: unlucky[0].seed,
    }
  );
}
