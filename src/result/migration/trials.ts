/** Version 1 had the counts of a rerun or a fix as its own members, and only late releases had them in `evidence`, too. */

import { z } from "zod";
import { noEvidence } from "../derived/evidence.ts";
import { allDigitsText } from "../number-text.ts";
import type { Goal, Result } from "../result.ts";
import { type Cure, cureSchema } from "../schema/fixes.ts";
import { peopleSchema } from "../schema/people.ts";
import { type Rerun, rerunSchema } from "../schema/reruns.ts";
import {
  type Evidence,
  type GoalEvidence,
  type Search,
  type TrialCounts,
  type TriedChange,
  UNDIVIDED,
} from "../schema/trials.ts";
import { hasPackets } from "../steps.ts";
import { withoutUndefined } from "../without-undefined.ts";

const counts = peopleSchema.partial({ asked: true, waited: true });
const countsByName = peopleSchema.shape.late.optional();

const oldRerun = rerunSchema
  .partial({ leftOut: true, enlarged: true, evidence: true })
  .extend({ k: z.number(), ...counts.shape });

const oldCure = cureSchema.partial({ evidence: true }).extend({
  ...counts.pick({ tooSlow: true, lostUntilMs: true, degraded: true, missing: true, twice: true }).shape,
  unanswered: z.number(),
  late: z.number().optional(),
  askedBy: countsByName,
  unansweredBy: countsByName,
  waitedBy: countsByName,
  lateBy: countsByName,
  probablyMissed: z.array(z.string()).optional(),
  caveat: z.string().optional(),
});

const triedSize = z.object({ what: z.string(), from: z.number(), to: z.number(), isEnough: z.boolean() });

export const oldTrialMembers = {
  reruns: z.array(oldRerun).optional(),
  cures: z.array(oldCure).optional(),
  advice: z.strictObject({ tries: z.array(triedSize) }).optional(),
  runsWithoutCure: z.number().optional(),
  changesTried: z.array(z.string()).optional(),
};

type OldTrials = z.infer<z.ZodObject<typeof oldTrialMembers>>;
type OldRerun = z.infer<typeof oldRerun>;
type OldCure = z.infer<typeof oldCure>;

export function migratedTrials(result: Result, old: OldTrials): Pick<Result, "reruns" | "cures" | "search"> {
  const search = searchOf(result, old);
  return withoutUndefined({
    reruns: old.reruns?.map((rerun) => migratedRerun(result, rerun)),
    cures: old.cures?.map((fix) => migratedFix(result, fix)),
    search: Object.keys(search).length > 0 ? search : undefined,
  });
}

/** Without `search`, only the findings of a search show that there was one. */
function searchOf({ search = {} }: Result, old: OldTrials): Search {
  const { reruns = [], cures, runsWithoutCure, changesTried = [], advice } = old;
  // Beside `cures`, the advice only repeats their sizes.
  const sizes = cures === undefined ? (advice?.tries ?? []) : [];
  const tried: TriedChange[] = [
    ...changesTried.map((what) => ({ what, set: [], meets: [], helps: false })),
    ...sizes.map(({ what, from, to, isEnough }) => ({
      what: `${what}: ${allDigitsText(to)} instead of ${allDigitsText(from)}`,
      set: [],
      meets: [],
      helps: isEnough,
    })),
  ];
  return {
    ...(reruns.some(({ set }) => set.length > 0) && { causes: "complete" }),
    ...(Boolean(runsWithoutCure || cures || sizes.length) && { fixes: "complete" }),
    ...(tried.length > 0 && { tried }),
    ...search,
  };
}

function migratedRerun(result: Result, old: OldRerun): Rerun {
  const { set, what, description, without, missed, onEdge, closeGoals, others, series, ...rest } = old;
  const { k, leftOut, enlarged, evidence, ...people } = rest;
  const goals = verdictsOf(result, (goal) => listedVerdict(old, goal, onEdge) ?? uncounted("met"));
  return withoutUndefined({
    ...{ set, what, description, without, missed, onEdge, closeGoals, others, series },
    ...(leftOut && enlarged ? { leftOut, enlarged } : suspectsIn(what)),
    evidence: { k, seeds: 1 + (others?.length ?? 0), goals, people, caveats: [], ...evidence },
  });
}

/** Reads "without A and B and with ten times the C". */
function suspectsIn(what: string | undefined): Pick<Rerun, "leftOut" | "enlarged"> {
  const [, without, more] =
    /^(?:without (.*?))?(?:(?:^| and with )ten times the (.*))?$/s.exec(what ?? "") ?? [];
  // The name of a fault, and the list of its parts, may have an "and" of their own.
  const names = (list?: string) => list?.split(/,? and (?![^“]*”|[^(]*\))/) ?? [];
  return { leftOut: names(without), enlarged: names(without === undefined ? (more ?? what) : more) };
}

function migratedFix(result: Result, old: OldCure): Cure {
  const { tooSlow, lostUntilMs, degraded, missing, twice, unanswered, late, ...rest } = old;
  const { askedBy, unansweredBy, waitedBy, lateBy, probablyMissed, caveat, evidence, ...fix } = rest;
  const people: TrialCounts = withoutUndefined({
    ...{ tooSlow, lostUntilMs, degraded, missing, twice },
    asked: askedBy,
    waited: waitedBy,
    unanswered: unansweredBy ?? { [UNDIVIDED]: unanswered },
    late: lateBy ?? (late ? { [hasPackets(result) ? "wallet" : UNDIVIDED]: late } : {}),
  });
  const recorded: Evidence = {
    k: result.scale.k,
    seeds: 1 + (fix.others?.length ?? 0),
    goals: verdictsOf(result, (goal) => verdictOfFix(old, goal)),
    people,
    caveats: caveat === undefined ? [] : [{ kind: "harm", text: caveat }],
  };
  return {
    ...fix,
    evidence: fix.standby === undefined ? { ...recorded, ...evidence } : noEvidence(recorded.k),
  };
}

/** Undefined for a goal that the run itself leaves undecided, because a fix does not list it. */
function verdictOfFix(fix: OldCure, goal: Goal): GoalEvidence | undefined {
  const { goals, unconfirmedGoals = [], probablyMissed = [], missedByChance, mostlyMissed, unsettled } = fix;
  if (missedByChance?.goals.includes(goal.id)) {
    const { runs, of, seed } = missedByChance;
    return { ...uncounted("met"), met: of - runs, missed: runs, missedWith: seed };
  }
  if (mostlyMissed?.met !== undefined && mostlyMissed.goals.includes(goal.id))
    return { ...uncounted("met"), met: mostlyMissed.met, missed: mostlyMissed.of - mostlyMissed.met };
  const listed = listedVerdict(fix, goal, [...unconfirmedGoals, ...probablyMissed]);
  if (listed !== undefined) return unsettled === undefined ? listed : { ...listed, unsettled };
  return goal.isKept || goals.includes(goal.id) ? uncounted("met") : undefined;
}

/** The verdict on a goal that a trial lists as missed or doubtful. */
function listedVerdict(
  { missed = [], closeGoals = [], others = [] }: OldRerun | OldCure,
  { id }: Goal,
  doubtful: readonly string[] = [],
): GoalEvidence | undefined {
  if (closeGoals.includes(id)) return uncounted("undecided");
  if (missed.includes(id)) return uncounted("missed");
  const isDoubtful = doubtful.includes(id) || others.some((other) => other.missed?.includes(id));
  return isDoubtful ? uncounted("undecided") : undefined;
}

const uncounted = (state: GoalEvidence["state"]): GoalEvidence => ({
  value: null,
  state,
  met: 0,
  missed: 0,
  undecided: 0,
});

const verdictsOf = (
  { goals = [] }: Result,
  verdictOf: (goal: Goal) => GoalEvidence | undefined,
): Evidence["goals"] =>
  Object.fromEntries(
    goals.flatMap((goal) => {
      const verdict = verdictOf(goal);
      return verdict === undefined ? [] : [[goal.id, verdict]];
    }),
  );
