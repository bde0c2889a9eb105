/**
 * Reads the sentences of a run back, and works their figures out anew: from `result.json`, or from a run with the change that the sentence is
 * about. It uses no code of the simulator, so a wrong word or sum there cannot hide here.
 */
import { COMPARISONS, isConfirmed, isWithin, needsStandby } from "./comparisons.ts";
import { areTimesWhole, COUNTS } from "./counts.ts";
import { type Claim, checked, type Form, type Json, msAt, type Simulate, type Verdict } from "./figures.ts";
import { MOMENTS } from "./moments.ts";
import { hasNoSideEffect } from "./side-effects.ts";

/** What is wrong with the sentences of a run; empty if all are true. */
export async function falseClaims(
  own: Json,
  simulate: Simulate,
  claims = own.findings ?? [],
): Promise<string[]> {
  const wrong: string[] = [];
  for (const claim of claims) {
    const why = [isInNumber(claim.text), ...(await verdictsOn(own, claim, simulate))].find(
      (verdict) => verdict !== true,
    );
    if (why !== undefined) wrong.push(`${claim.text} (${why})`);
  }
  return wrong;
}

const isInNumber = (text: string): Verdict =>
  !/(?<![\d,.]|in )1 (?!in |instead |of |s |k |million |billion )(?:\w+ )?(?:requests|messages|answers|servers|calls)\b/.test(
    text,
  ) || "one is no plural";

async function verdictsOn(
  own: Json,
  { question, text, set = [] }: Claim,
  simulate: Simulate,
): Promise<Verdict[]> {
  if (question === "when")
    return [await checked(MOMENTS, { own, atMs: msAt(own, text.slice(0, 8)) }, text.slice(9))];
  if (/^(?:Chance decides|More runs give a verdict|This run was lucky)/.test(text))
    return [await isMissedByChance(own, text, simulate)];
  const [, standby] =
    /^No (?:sufficient fix was found|fix was found for the goals? .+)\. Consider a standby for (.+) \(not simulated\)\.$/.exec(
      text,
    ) ?? [];
  if (standby !== undefined) return [await needsStandby(own, standby, simulate)];
  if (
    !/^(?:(?:Cause|Second cause|Another cause|Other causes|Minor cause|Possible cause|(?:Hardly|Not) a cause(?: of the unanswered requests)?|What would help|A trade-off):|Even without|Leaving out (?:only|both)|Do not use) /.test(
      text,
    )
  )
    return [
      areTimesWhole(own, text),
      ...(await eachSentence([...COUNTS, missedInRuns(simulate)], own, text)),
    ];
  if (set.length === 0) return ["no run proves it"];
  const compared = { own, changed: await simulate(set), set, text, simulate };
  const isSure =
    own.findings?.some((other) => other.text.includes("with other random numbers confirm")) === true;
  const hasCounts =
    / instead of [\d.,]+(?: \w+illion)?\.|\d instead of [^.]+ would have taken | would have been (?:answered|late)/.test(
      text.slice(text.indexOf(". ")),
    );
  const isSaidSure =
    isSure &&
    hasCounts &&
    !/ random numbers|In one run, | depends on chance| in this run, but (?:not in every|another) run/.test(
      text,
    );
  return [
    ...(await eachSentence(COMPARISONS, compared, text)),
    text.startsWith("What would help") ? await hasNoSideEffect(compared) : true,
    isSaidSure ? await isConfirmed(compared) : true,
  ];
}

/** The seed that the sentence names misses one of its goals, and the run itself clearly misses none. A question also takes a narrow miss. */
export async function isMissedByChance(own: Json, text: string, simulate: Simulate): Promise<Verdict> {
  const [, goals = "", seed = ""] = / misses (.+) in \d+ of \d+ runs\. .+ --seed=(.+)\.$/.exec(text) ?? [];
  const named = (run: Json) => (run.goals ?? []).filter(({ id }) => goals.includes(`“${id}”`));
  if (named(own).some(({ isKept }) => isKept === false)) return "the run itself misses it";
  const isOfQuestion = text.includes("This answer is about");
  return (
    named(await simulate([], { seed, k: own.scale.k })).some(
      (goal) => goal.isKept === false || (isOfQuestion && !isWithin(goal)),
    ) || "that seed misses no such goal"
  );
}

/** Repeats the runs with all seeds, and counts those beyond the goal's limit. */
const missedInRuns = (simulate: Simulate): Form<Json> => [
  String.raw`With different random numbers, (\d+) of (\d+) runs missed the goal “(.+)”`,
  async (own, said, all, id) => {
    let missed = 0;
    for (let run = 1; run <= Number(all); run++) {
      const seed = `${own.seed}/${run}`;
      const { goals = [] } = run === 1 ? own : await simulate([], { seed, k: own.scale.k });
      if (goals.some((goal) => goal.id === id && !isWithin(goal))) missed++;
    }
    return (missed === Number(said) && 2 * missed > Number(all)) || `${missed} runs miss it`;
  },
];

async function eachSentence<Context>(
  forms: readonly Form<Context>[],
  context: Context,
  text: string,
): Promise<Verdict[]> {
  const verdicts: Verdict[] = [];
  for (const sentence of text.replace(/\.$/, "").split(/\. (?=[A-Z\d])/))
    verdicts.push(await checked(forms, context, sentence));
  return verdicts;
}
