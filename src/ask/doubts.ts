import type { AnswerFinding } from "../result/findings/answer-text.ts";
import { capitalised } from "../result/message.ts";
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
  const isNew = caveat !== undefined && !told.some(({ text }) => text.includes(capitalised(caveat)));
  return [
    ...(all === undefined ? [] : missedWithOtherSeeds(all)),
    ...(isNew ? [{ kind: "caveat", run: "the scenario’s own run", caveat } as const] : []),
  ];
}

function missedWithOtherSeeds(all: TrialOutcome): AnswerFinding[] {
  const seeds = all.replications.flatMap(({ seed }, run) =>
    all.clearlyMissedIn(run).length > 0 ? seed : [],
  );
  const [seed] = seeds;
  return seed === undefined
    ? []
    : [{ kind: "otherSeeds", missing: seeds.length, of: all.replications.length, seed }];
}
