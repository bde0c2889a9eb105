import type { Cure } from "../result/cures.ts";
import { type AnswerFinding, findingsOn } from "../result/findings/answer-text.ts";
import { capitalised } from "../result/message.ts";
import type { Result } from "../result/result.ts";
import { SEEDS_MAX } from "./base-run.ts";
import type { TrialOutcome } from "./outcome.ts";
import type { Trials } from "./trials.ts";

export const OWN_RUN = "the scenario’s own run";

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
  const all = own.mayBeLucky ? await run(SEEDS_MAX) : undefined;
  const missedByChance = all && missedByChanceIn(all, [...own.readings.keys()]);
  const isNew =
    caveat !== undefined &&
    !told.some(({ text }) => text.includes(capitalised(caveat)) || text.includes(caveat));
  return [
    ...(missedByChance ? findingsOn("sure", { ...(await trials.result()), missedByChance }) : []),
    ...(isNew ? [{ kind: "caveat", run: OWN_RUN, caveat } as const] : []),
  ];
}

/** Tries a fix with many seeds. If a seed misses one of its goals, the record gets that seed, and the fix meets this goal in some runs only. */
export async function withUnluckySeed(trials: Trials, cure: Cure, seeds = SEEDS_MAX): Promise<Cure> {
  const { k } = trials.setup.window;
  const all = await trials.runIfAffordable({ sets: cure.set, k, seeds });
  const { seed } = (all && missedByChanceIn(all, cure.goals)) ?? {};
  if (all === undefined || seed === undefined) return cure;
  const run = trials.setup.seeds.indexOf(seed);
  const unchanged = await trials.runIfAffordable({ sets: [], k, seeds: run + 1 });
  const unlucky = (unchanged ? all.beside(unchanged) : []).filter((other) => other.seed === seed);
  return { ...cure, others: [...(cure.others ?? []).filter((other) => other.seed !== seed), ...unlucky] };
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
