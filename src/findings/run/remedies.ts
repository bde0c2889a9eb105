import { unansweredRequests } from "../../result/derived/unanswered.ts";
import type { Result } from "../../result/result.ts";
import type { Cure } from "../../result/schema/fixes.ts";
import { sizesText } from "../sizes-text.ts";
import { compareFix, isRefuted, isUselessWithOtherSeed, savedBy } from "./comparison.ts";
import type { Finding, FindingOf } from "./finding.ts";

/** What would help: changes in the order of the search, which knows what each demands. */
export function remedies(result: Result): Finding[] {
  return (result.cures ?? []).flatMap((cure, at): Finding[] => {
    const { what, more, standby } = cure;
    const goals = [...new Set([cure.goals, cure.closeGoals ?? [], cure.unconfirmedGoals ?? []].flat())];
    const weight = (result.cures?.length ?? 0) - at;
    if (standby !== undefined) return [{ question: "help", kind: "standby", part: standby, weight }];
    const changed = compareFix(result, at);
    // Several seeds may miss a goal that this run meets. The default goal has no name that readers know.
    const stateOf = (id: string) => result.goals?.find((goal) => goal.id === id)?.isKept;
    const met = goals.filter((id) => stateOf(id) !== true && (id !== "answered" || stateOf(id) === false));
    // A goal that chance decides, and no count that is better, are no evidence.
    const isAnyConfirmed = met.some((id) => !changed?.unconfirmedGoals?.includes(id));
    const isShown = changed?.effect === "better" || isAnyConfirmed;
    if (changed === undefined || !isShown) return [];
    // What one kind of requests gains, others may lose.
    const savedInAll = unansweredRequests(result).value - cure.unanswered;
    if (met.length === 0 && changed.only?.length === 1 && 2 * savedInAll < savedBy(changed)) return [];
    // A size with which most runs collapse all the same was only lucky.
    const isLucky = met.length > 0 && met.every((id) => cure.mostlyMissed?.goals.includes(id));
    if (isLucky && 2 * (changed.doubt?.after.value ?? 0) > changed.before.value) return [];
    // Beside a fix, nobody needs a change that only makes a missed goal on latency worse.
    const isFixed = result.cures?.some((other) => other.goals.length > 0 && other.missed?.length === 0);
    if (met.length === 0 && isFixed && changed.worse.some(({ limit }) => limit !== undefined)) return [];
    // A goal that all seeds meet is worth a change whose other effect depends on chance.
    if ((isRefuted(changed) || isUselessWithOtherSeed(changed)) && !isAnyConfirmed) return [];
    const words = what === undefined ? sizesText(more) : [{ name: what }];
    return [{ question: "help", kind: "remedy", weight, what: words, cure, changed, goals: met }];
  });
}

/** A change that operators should not make. Undefined if it has no drawback in the run with the first seed. */
export function harmful(result: Result, cure: Cure, hint?: string): FindingOf<"harmful"> | undefined {
  const changed = compareFix({ ...result, cures: [cure] }, 0);
  const { what = "", goals } = cure;
  if (changed === undefined || (changed.effect !== "worse" && changed.worse.length + goals.length === 0))
    return undefined;
  const found = {
    question: "help",
    kind: "harmful",
    cure,
    weight: 0,
    what: [{ name: what }],
    changed,
    goals,
    isTradeOff: changed.effect === "better",
  } as const;
  return hint === undefined ? found : { ...found, hint };
}
