import { hasRetries } from "../../findings/run/caveat.ts";
import { comparisonOf, type Finding } from "../../findings/run/finding.ts";
import { findingsOf, firstFindings } from "../../findings/run/findings.ts";
import { hasLastingOutage } from "../../findings/run/outage.ts";
import type { Result } from "../../result/result.ts";
import type { Cure } from "../../result/schema/fixes.ts";
import type { Rerun } from "../../result/schema/reruns.ts";
import { SEEDS_AT_LIMIT } from "../search/base-run.ts";
import { besideUnchanged, oftenMissedIn, unluckySeeds, withUnluckySeed } from "../search/doubts.ts";
import { seedsForChance } from "../search/event-budget.ts";
import { type SearchSetup, seedsFrom, trialsOf } from "../search/search-setup.ts";

/** Number of other seeds with which the first causes and fixes are tried again, by the events of the run: larger systems get fewer. */
const OTHER_SEEDS = [
  { events: 5e4, seeds: 2 },
  { events: 6e5, seeds: 1 },
];

/** Number of other seeds for the fix of an outage that lasts to the end. Chance often decides whether a system collapses. */
const AFTER_COLLAPSE = 3;
/** Number of other seeds for the cause of a collapse, and for a fix that meets a goal which chance decides without the cause, too. */
const IN_DOUBT = 6;

/** Tries the effects that a reader sees first with other seeds. Goals that a fix meets, or that a cause only just meets, get many seeds. */
export async function withOtherSeeds(own: Result, asked: SearchSetup): Promise<Result> {
  const usual = OTHER_SEEDS.find(({ events }) => own.events <= events)?.seeds ?? 0;
  if (usual === 0) return own;
  const hasCollapsed = hasLastingOutage(own);
  // The report shows all fixes, and after a collapse any of them may have been lucky.
  const fixes = (hasCollapsed ? findingsOf : firstFindings)(own, ["help"]);
  const isShown = isAmong([...firstFindings(own, ["why"]), ...fixes]);
  const seeds = seedsFrom(own, asked);
  const all = trialsOf(own, asked, {}, seeds);
  const others = trialsOf(own, asked, {}, seeds.slice(1));
  const goalsThatAre = (state: boolean) =>
    own.goals?.flatMap(({ id, isKept }) => (isKept === state ? id : [])) ?? [];

  // A fault may only have set off a collapse that retries also bring about by themselves.
  const forCauses =
    hasCollapsed && hasRetries(own) ? Math.max(usual, Math.min(IN_DOUBT, seedsForChance(own))) : usual;
  const reruns = own.reruns && (await Promise.all(own.reruns.map(confirmedCause)));
  const shaky = (reruns ?? []).flatMap(({ missed, others = [] }) =>
    others.flatMap((other) => other.missed ?? []).filter((goal) => !missed.includes(goal)),
  );
  const cures = own.cures && (await Promise.all(own.cures.map(confirmedFix)));
  return { ...own, ...(reruns && { reruns }), ...(cures && { cures }) };

  async function tried<One extends Rerun | Cure>(one: One, seeds: number, k = own.scale.k): Promise<One> {
    if (!isShown(one)) return one;
    const before = await others.runIfAffordable({ overrides: [], k, seeds });
    const after = await others.runIfAffordable({ overrides: one.set, k, seeds });
    const found = (before && after?.beside(before)) ?? [];
    return found.length === 0 ? one : { ...one, others: found };
  }

  /** "Probably" needs more than the one or two seeds that confirm an effect. */
  async function confirmedCause(rerun: Rerun): Promise<Rerun> {
    const found = await tried(rerun, forCauses, rerun.k);
    const { set: overrides, k, missed, closeGoals = [], others = [] } = found;
    const isMetSoFar = (goal: string) =>
      !missed.includes(goal) && others.every((other) => !other.missed?.includes(goal));
    const probable = goalsThatAre(false).filter((goal) => closeGoals.includes(goal) && isMetSoFar(goal));
    if (probable.length === 0 || !isAmong(findingsOf(own, ["why"]))(rerun)) return found;
    const outcome = await all.runIfAffordable({ overrides, k, seeds: 1 + seedsForChance(own) });
    if (outcome === undefined) return found;
    const often = oftenMissedIn(outcome, probable);
    const unlucky = await besideUnchanged(all, outcome, unluckySeeds(outcome, often, often));
    return unlucky.others.length === 0 ? found : { ...found, others: [...others, ...unlucky.others] };
  }

  async function confirmedFix(cure: Cure): Promise<Cure> {
    const isShaky = cure.goals.some((goal) => shaky.includes(goal));
    const found = await tried(cure, isShaky ? IN_DOUBT : hasCollapsed ? AFTER_COLLAPSE : usual);
    if (cure.goals.length + (cure.closeGoals?.length ?? 0) === 0 || cure.standby !== undefined) return found;
    const first = await others.runIfAffordable({ overrides: cure.set, k: own.scale.k, seeds: 1 });
    // A fix that only just prevents a collapse has a flawless run, or else the whole collapse.
    const isInDoubt =
      hasCollapsed ||
      cure.fitsOnlyThis ||
      cure.closeGoals?.length ||
      first?.doubts.length ||
      first?.mayBeLucky;
    if (!isInDoubt && !own.goals?.some(({ id }) => cure.goals.includes(id))) return found;
    // A fix gets few seeds only if a second seed clearly meets its goals, and no service is busy. A run without the collapse has far fewer events.
    const [run] = first?.replications ?? [];
    const isClear = !isInDoubt && !run?.isBusy && cure.goals.every((goal) => first?.isKeptInRun(goal));
    const most = 1 + seedsForChance(run ?? own, isClear ? "usual" : "inDoubt");
    const count = isShown(cure) ? most : Math.min(most, SEEDS_AT_LIMIT);
    return (await withUnluckySeed(all, found, { kept: goalsThatAre(true) }, count))?.cure ?? found;
  }
}

/** Whether one of these findings has the run with a change behind it. */
const isAmong =
  (findings: readonly Finding[]) =>
  ({ set }: Rerun | Cure): boolean =>
    findings.some((finding) => comparisonOf(finding)?.set.join(" ") === set.join(" "));
