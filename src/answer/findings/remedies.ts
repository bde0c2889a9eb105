import { sum } from "d3-array";
import { aboutFile, changedCommand } from "../../result/command-text.ts";
import { type Cure, NO_SLOWER } from "../../result/cures.ts";
import { NO_ANSWER_COUNTS } from "../../result/figure-text.ts";
import { REPORTED_MIN } from "../../result/loss-windows.ts";
import { LOSS_SHARES } from "../../result/losses.ts";
import { constant, msg, type Sentence, sumAt, withText } from "../../result/message.ts";
import { percentText, wholeText } from "../../result/number-text.ts";
import type { LatencyLimit } from "../../result/people-of.ts";
import { scenarioValue, textMember } from "../../result/resolved.ts";
import type { Result, Step } from "../../result/result.ts";
import { stepsOf } from "../../result/steps.ts";
import { unansweredRequests } from "../../result/unanswered.ts";
import { budgetOf } from "../first/goal-words.ts";
import { sizesText } from "../sizes-text.ts";
import { accountOfCure } from "./accounts.ts";
import { chanceOfCure } from "./chance-text.ts";
import { type Comparison, compareCure, isRefuted, isUselessWithOtherSeed, savedBy } from "./comparison.ts";
import { NAMED_MAX, TENTH } from "./count-text.ts";
import type { Finding, FindingOf } from "./finding.ts";
import { hasLastingOutage } from "./harms.ts";
import { isBeyond, slowAnswers } from "./slow-answers.ts";
import { isAboutGoal } from "./verdict-text.ts";

/** What would help: changes in the order of the search, which knows what each demands. */
export function remedies(result: Result): Finding[] {
  const { changesTried: changes = [] } = result;
  const tried =
    changes.length === 0 ? [] : [{ question: "help", kind: "tried", weight: 0, changes } as const];
  return [...found(result), ...tried];
}

/** A size is generous if it is larger by this factor than the smallest one that may be enough. */
const GENEROUS = 1.25;

/** "Fewer than" is hard to read before a longer noun. */
const NOUN_WORDS_MAX = 6;

function smallerText({ more, isUntuned }: Cure): Sentence | undefined {
  const size = more.find(({ to, tooFew, isCounted }) => to > GENEROUS * (tooFew + Number(isCounted)));
  // A sentence on one of several sizes would say that the others are just enough.
  if (size !== undefined && (more.length > 1 || isUntuned)) return ["Smaller increases"];
  if (size?.isCounted && size.what.split(" ").length <= NOUN_WORDS_MAX)
    return msg`Fewer than ${withText(constant(size.to), wholeText)} ${{ name: size.what }}`;
  return size !== undefined ? ["A smaller increase"] : isUntuned ? ["A smaller change"] : undefined;
}

/** Whether a goal on latency leaves out the many requests that a fix still loses. */
function ignoresLosses(result: Result, { unansweredBy = {}, askedBy = {} }: Cure, id: string): boolean {
  const goal = result.goals?.find((one) => one.id === id && one.figure === "latency");
  if (goal === undefined || goal.text.includes(NO_ANSWER_COUNTS)) return false;
  const step = textMember(budgetOf(result, goal) ?? {}, "step");
  const least = Math.max(REPORTED_MIN * result.scale.k, LOSS_SHARES.some * (askedBy[step] ?? 0));
  return (unansweredBy[step] ?? 0) > least;
}

function found(result: Result): Finding[] {
  const runs = sumAt(result, "runsWithoutCure");
  if (runs.value > 0)
    return [
      {
        question: "help",
        kind: "notFound",
        weight: 0,
        ...(runs.value >= (result.changesTried?.length ?? 0) && { runs }),
      },
    ];
  return (result.cures ?? []).flatMap((cure, at): Finding[] => {
    const { what, more, condition, standby, cost, fitsOnlyThis = false, set } = cure;
    const goals = [...new Set([cure.goals, cure.closeGoals ?? [], cure.unconfirmedGoals ?? []].flat())];
    const weight = (result.cures?.length ?? 0) - at;
    if (standby !== undefined)
      return [{ question: "help", kind: "standby", part: standby, missed: cure.missed ?? [], weight }];
    const changed = compareCure(result, at);
    // Several seeds may miss a goal that this run meets. The default goal has no name that readers know.
    const stateOf = (id: string) => result.goals?.find((goal) => goal.id === id)?.isKept;
    const met = goals.filter((id) => stateOf(id) !== true && (id !== "answered" || stateOf(id) === false));
    // A goal that chance decides, and no count that is better, are no evidence.
    const isShown =
      changed?.effect === "better" || met.some((id) => !changed?.unconfirmedGoals?.includes(id));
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
    if (
      (isRefuted(changed) || isUselessWithOtherSeed(changed)) &&
      !met.some((id) => !changed.unconfirmedGoals?.includes(id))
    )
      return [];
    const failing = stillFailing(result, cure).filter(
      (step) => !changed.worse.some((worse) => worse.step === step),
    );
    const wasBeyond = (id: string) => result.goals?.some((goal) => goal.id === id && isBeyond(goal));
    const chance = chanceOfCure(result, at);
    const isMissedByOthers = (id: string) => cure.others?.every(({ missed }) => missed?.includes(id));
    const isProbablyBroken = (id: string) =>
      cure.unsettled === undefined && changed.probablyMissed?.includes(id) && !chance?.goals.includes(id);
    const unit = result.costs?.unit;
    const stillSlow = slowAnswersLeft(result, at, changed);
    return [
      {
        ...{ question: "help", kind: "remedy", weight, changed },
        // The condition may say as much.
        isForThisOnly: fitsOnlyThis && !condition?.includes(NO_SLOWER),
        what: what === undefined ? sizesText(more) : [{ name: what }],
        smaller: smallerText(cure),
        goals: met,
        ofAnswers: met.filter((id) => ignoresLosses(result, cure, id)),
        chance,
        ...(stillSlow && { stillSlow }),
        stillFailing: {
          steps: failing,
          areAll: failing.every((step) => cure.unansweredBy?.[step] === cure.askedBy?.[step]),
        },
        onlyFailing: failing.length === 0 ? onlyFailing(result, cure, changed) : undefined,
        isStillDown:
          changed.measure === "unanswered" &&
          (cure.lostUntilMs ?? 0) >= result.clock.toMs &&
          changed.after.value > TENTH * changed.before.value &&
          hasLastingOutage(result),
        ...(isDegrading(result, cure) && { degraded: sumAt(result, "cures", at, "degraded") }),
        ...(cure.backfires && {
          backfires: {
            when: cure.backfires.when,
            before: sumAt(result, "cures", at, "backfires", "before"),
            after: sumAt(result, "cures", at, "backfires", "after"),
          },
        }),
        ...(cure.usuallyUnanswered && { usuallyUnanswered: sumAt(result, "cures", at, "usuallyUnanswered") }),
        ...(cure.caveat !== undefined && { caveat: cure.caveat }),
        missed: (cure.missed ?? []).filter(wasBeyond),
        undecided: (result.goals ?? []).flatMap(({ id, isKept, unsettled }) =>
          (isKept === false ||
            (isKept === null ? unsettled === undefined && isMissedByOthers(id) : isProbablyBroken(id))) &&
          cure.missed?.includes(id) === false &&
          !goals.includes(id)
            ? [id]
            : [],
        ),
        broken: (cure.missed ?? []).filter((id) => stateOf(id) !== undefined && !wasBeyond(id)),
        ...(cure.unsettled !== undefined &&
          !isTold(result, cure.unsettled) && { unsettled: withKnownGoal(result, cure.unsettled) }),
        command: changedCommand(plainCommand(result), set),
        ...(condition === undefined ? {} : { condition }),
        ...(cost === undefined || unit === undefined
          ? {}
          : { cost: { amount: sumAt(result, "cures", at, "cost"), unit } }),
      },
    ];
  });
}

/** The slow answers by which a fix misses a goal, although it saves nearly all requests. Its count alone would contradict its verdict. */
function slowAnswersLeft(
  result: Result,
  at: number,
  { measure, before, after, worse }: Comparison,
): LatencyLimit | undefined {
  const limit = slowAnswers(result).find(({ id }) => result.cures?.[at]?.missed?.includes(id));
  const count = limit && accountOfCure(result, at).tooSlow(limit.id);
  const isUntold = measure === "unanswered" && after.value <= TENTH * before.value && worse.length === 0;
  // "Still" would hide that more answers are slow than before.
  return limit && count && isUntold && after.value < count.value && count.value <= limit.count.value
    ? { ...limit, count }
    : undefined;
}

/** Whether a fix degrades enough further answers for a sentence. */
export function isDegrading(result: Result, { degraded = 0, askedBy = {}, unanswered }: Cure): boolean {
  const saved = unansweredRequests(result).value - unanswered;
  return (
    degraded - sumAt(result, "totals", "*", "answered", "degraded").value >
    Math.min(
      LOSS_SHARES.some * sum(Object.values(askedBy)),
      Math.max(REPORTED_MIN * result.scale.k, saved / 2),
    )
  );
}

/** A small count of unanswered requests may be nearly all requests of a rare kind. */
function stillFailing(result: Result, { askedBy = {}, unansweredBy = {}, unanswered }: Cure): Step[] {
  const isMost = (lost = 0, all = 0) =>
    lost > Math.max(REPORTED_MIN * result.scale.k, LOSS_SHARES.most * all);
  if (isMost(unanswered, sum(Object.values(askedBy)))) return [];
  const steps = stepsOf(result).filter((step) => isMost(unansweredBy[step], askedBy[step]));
  return steps.slice(0, NAMED_MAX);
}

/** The one kind of requests that a fix leaves unanswered, if it saves other kinds. A small count may be a whole outage of that kind. */
function onlyFailing(
  result: Result,
  { unansweredBy = {}, unanswered }: Cure,
  changed: Comparison,
): Step | undefined {
  const step = stepsOf(result).find((one) => unansweredBy[one] === unanswered);
  const isUntold =
    changed.measure === "unanswered" && changed.only === undefined && changed.worse.length === 0;
  if (step === undefined || !isUntold || unanswered < REPORTED_MIN * result.scale.k) return undefined;
  return unansweredRequests(result, step).value < (1 - TENTH) * changed.before.value ? step : undefined;
}

/** Whether a doubt is about a goal that the run itself leaves undecided, which its own sentence says. */
const isTold = ({ goals = [] }: Result, doubt: string): boolean =>
  goals.some(
    ({ id, isKept, unsettled }) => isKept === null && unsettled !== undefined && isAboutGoal(doubt, id),
  ) ||
  (goals.some(({ unsettled }) => unsettled === doubt) &&
    goals.every(({ isKept, unsettled }) => unsettled !== doubt || isKept === null));

/** A change that operators should not make. Undefined if it does no harm in the run with the first seed. */
export function harmful(result: Result, cure: Cure, hint?: string): FindingOf<"harmful"> | undefined {
  const changed = compareCure({ ...result, cures: [cure] }, 0);
  const { what = "", goals } = cure;
  if (changed === undefined || (changed.effect !== "worse" && changed.worse.length + goals.length === 0))
    return undefined;
  const found = {
    question: "help",
    kind: "harmful",
    weight: 0,
    what: [{ name: what }],
    changed,
    goals,
    isTradeOff: changed.effect === "better",
  } as const;
  return hint === undefined ? found : { ...found, hint };
}

/** The run's command without `--advise`, and without a seed and scale that the file sets anyway. */
function plainCommand(result: Result): string {
  const { command = aboutFile("", "run"), seed, scale } = result;
  const fileValue = (key: string) => scenarioValue(result, "run", key);
  const once = command.replace(" --advise", "");
  const seedless = fileValue("seed") === seed ? once.replace(/ --seed=(?:'(?:[^']|'\\'')*'|\S+)/, "") : once;
  return fileValue("scale") === scale.k ? seedless.replace(/ --scale \S+/, "") : seedless;
}

/** Readers of a run do not know the default goal by its name. */
const withKnownGoal = ({ goals = [] }: Result, text: string): string =>
  goals.some(({ id }) => id === "answered")
    ? text
    : text.replace("“answered”", `a goal of ${percentText(1 - LOSS_SHARES.few)} answered requests`);
