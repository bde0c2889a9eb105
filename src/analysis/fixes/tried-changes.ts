import { remedies } from "../../findings/run/remedies.ts";
import type { Result } from "../../result/result.ts";
import type { Cure } from "../../result/schema/fixes.ts";
import type { TriedChange } from "../../result/schema/trials.ts";
import { type Change, changeText, sizesOf } from "../changes/change.ts";
import { conditionText } from "../changes/condition.ts";
import { keyOf } from "../search/overrides.ts";
import type { Trials } from "../search/trials.ts";
import type { Effect } from "./drawbacks.ts";

/** A change that was run at scale 1/k. */
interface Attempt {
  readonly change: Change;
  readonly k: number;
  readonly effect: Effect;
}

/** The changes that a search has tried, in their order. */
export class TriedChanges {
  private readonly attempts = new Map<string, Attempt>();

  /** Whether a change was tried at scale 1/k. */
  has({ overrides }: Change, k: number): boolean {
    return this.attempts.get(keyOf(overrides))?.k === k;
  }

  /**
   * Records a change. A drawback is never forgotten.
   *
   * @param candidate the change as it was first tried, if it has been tuned since
   */
  add(attempt: Attempt, candidate = attempt.change): void {
    const key = keyOf(candidate.overrides);
    if (this.attempts.get(key)?.effect.drawback === undefined) this.attempts.set(key, attempt);
  }

  /** The attempts that are no part of the advice. A part that makes things worse alone stays, because the other part would seem needless. */
  beside(advised: readonly Change[]): Attempt[] {
    const distinct = new Map([...this.attempts.values()].map((one) => [keyOf(one.change.overrides), one]));
    for (const { overrides } of advised) distinct.delete(keyOf(overrides));
    return [...distinct.values()].filter(
      ({ change, effect }) => effect.drawback !== undefined || !advised.some((fix) => isPartOf(change, fix)),
    );
  }
}

const isPartOf = (part: Change, whole: Change): boolean =>
  part.overrides.every((set) => whole.overrides.includes(set)) ||
  sizesOf(part).some(({ key }) => sizesOf(whole).some((size) => size.key === key));

export const triedRecord = (trials: Trials, { change, k, effect }: Attempt): TriedChange =>
  trials.withEvidence(
    {
      what: changeText(change),
      set: [...change.overrides],
      ...(change.condition && { condition: conditionText(change.condition) }),
      ...effect,
    },
    k,
  );

/** Whether the rules of evidence let a cure stand. More seeds may have refuted it. */
export const isProven = (result: Result, cure: Cure): boolean =>
  remedies({ ...result, cures: [cure] }).some(({ kind }) => kind === "remedy");

/** The cures that met a goal only by luck, if no other cure meets that goal. */
export function refutedFixes(result: Result, cures: readonly Cure[]): TriedChange[] {
  const isLeft = (goal: string) => !cures.some(({ goals }) => goals.includes(goal));
  return cures
    .filter((cure) => cure.unconfirmedGoals?.some(isLeft) && !isProven(result, cure))
    .map(({ changes = [], set, condition, unconfirmedGoals = [], evidence }) => ({
      what: changeText({ what: changes }),
      set,
      ...(condition && { condition }),
      meets: unconfirmedGoals,
      helps: true,
      drawback: { kind: "failsWithOtherSeeds" },
      evidence,
    }));
}
