/**
 * Reads the sentences of an answer of `hongbao ask` back, as a user would: it sets the values that the words name, and runs the scenario with its own
 * seed and with new ones.
 */

import {
  type Asked,
  type Changes,
  clearGoals,
  faultsOf,
  goalsIn,
  goalsOf,
  haveVerdict,
  isAlways,
  verdictOn,
  withoutFaults,
} from "./answer-runs.ts";
import { isWithin } from "./comparisons.ts";
import { isWarningOf } from "./counts.ts";
import {
  COUNT,
  checked,
  DURATION,
  type Entry,
  type Form,
  idsIn,
  isNear,
  type Json,
  lostOf,
  msIn,
  ofBooks,
  type Simulate,
  TIME,
  type Verdict,
} from "./figures.ts";
import { isLimit, isNoWorse, times } from "./limits.ts";
import { falseClaims, isMissedByChance } from "./read-claims.ts";
import { failsLater, isOverloaded, isRecovery, staysDown } from "./recoveries.ts";
import { troubleIn } from "./troubles.ts";

/** What is wrong with the sentences of an answer; empty if all are true. */
export async function falseAnswers(asked: Asked): Promise<string[]> {
  const wrong: string[] = [];
  const { findings = [] } = asked.answer;
  if (findings[0]?.kind === "unlucky") return falseAboutOtherRun(asked, findings[0].text);
  for (const [i, { kind, text, set }] of findings.entries()) {
    const verdict = await verdictOnFinding(asked, kind, text, set, findings[i - 1]?.set);
    if (verdict !== true) wrong.push(`${text} (${verdict})`);
  }
  return wrong;
}

/** An answer that begins by naming another seed is read with that seed. */
async function falseAboutOtherRun(
  { own, answer, simulate, isValid }: Asked,
  text: string,
): Promise<string[]> {
  const verdict = await isMissedByChance(own, text, simulate);
  if (verdict !== true) return [`${text} (${verdict})`];
  const [, seed = ""] = /--seed=(.+)\.$/.exec(text) ?? [];
  const withSeed: Simulate = (set, other) => simulate(set, { seed, k: own.scale.k, ...other });
  const rest = { ...answer, findings: answer.findings?.slice(1) };
  return falseAnswers({ answer: rest, own: await withSeed([]), simulate: withSeed, isValid });
}

/** @param before the change of the finding before */
function verdictOnFinding(
  asked: Asked,
  kind: string,
  text: string,
  set?: Changes,
  before: Changes = [],
): Promise<Verdict> {
  if (kind === "limit") return isLimit(asked, text);
  if (kind === "recovery") return isRecovery(asked, text, set);
  if (kind === "brokeFirst")
    return isMoment(asked, text.replace(/^The overload shows from (\S+) on \((.+)\)\.$/, "$1 $2"));
  if (kind === "messages") return losesMessages(asked, text, set ?? []);
  if (kind === "inTime") return isInTime(asked, text, before);
  if (set === undefined && !["standby", "otherSeeds", "unanswered", "late", "twice"].includes(kind))
    return checked(FORMS, asked, text.replace(/\.$/, ""));
  return isClaimOfRun(asked, text, set ?? []);
}

async function isMoment({ own, simulate }: Asked, text: string): Promise<Verdict> {
  const [wrong] = await falseClaims(own, simulate, [{ question: "when", text }]);
  return wrong ?? true;
}

/** Causes and remedies have the words of `hongbao run`. */
async function isClaimOfRun({ own, answer, simulate }: Asked, text: string, set: Changes): Promise<Verdict> {
  const reruns = answer.tries.map(({ set, k, seeds }) => ({
    ...{ set, k, unanswered: 0 },
    others: seeds.slice(1).map((seed) => ({ seed })),
  }));
  const findings = (answer.findings ?? []).map((one) => ({ text: one.text, set: one.set ?? [] }));
  const [wrong] = await falseClaims({ ...own, reruns, findings }, simulate, [{ text, set }]);
  return wrong?.slice(text.length + 2, -1) ?? true;
}

/** A switch that is thrown at the last time still meets its goals, or saves a good part of the requests. */
async function isInTime(asked: Asked, text: string, set: Changes): Promise<Verdict> {
  const [, goals = "", last] = new RegExp(`To meet (.+), throw the switch by ${TIME}`).exec(text) ?? [];
  const [, half] = new RegExp(`half of this effect, throw the switch by ${TIME}`).exec(text) ?? [];
  const lateAt = (time: string) => set.map((change) => change.replace(/\.at=.*/, `.at=${time}`));
  if (half !== undefined) {
    const before = lostOf(asked.own);
    const saved = before - lostOf(await asked.simulate(set));
    const isUseless = (run: Json) => before - lostOf(run) < 0.1 * saved;
    const isRefuted =
      saved > Math.max(50, 0.05 * before) &&
      isUseless(await asked.simulate(lateAt(half))) &&
      (await isAlways(asked, lateAt(half), isUseless));
    if (isRefuted) return `hardly a request is saved at ${half}`;
  }
  return last === undefined || haveVerdict(asked, [lateAt(last)], goalsIn(goals), true);
}

async function losesMessages({ own, simulate }: Asked, text: string, set: Changes): Promise<Verdict> {
  const [, now = "", how, was = ""] =
    new RegExp(`${COUNT} messages would have been (.+) instead of ${COUNT}\\.$`).exec(text) ?? [];
  const count = (run: Json) =>
    how === "missing at the end"
      ? ofBooks(run, "missing")
      : ofBooks(run, "writtenTwice") + ofBooks(run, "publishedTwice");
  const [before, after] = [count(own), count(await simulate(set))];
  return (isNear(now, after) && isNear(was, before)) || `${after} instead of ${before}`;
}

/** No variant turns a clear verdict, with the scenario's own seed and all new ones. */
async function turnsNothing(
  asked: Asked,
  variants: readonly Changes[],
  verdicts = [true, false],
): Promise<Verdict> {
  const leftOut = asked.answer.findings?.find(({ kind }) => kind === "close")?.text ?? "";
  for (const isMet of verdicts)
    for (const goal of await clearGoals(asked, isMet))
      for (const set of leftOut.includes(`“${goal}”`) ? [] : variants.filter(asked.isValid)) {
        const isTurned = (run: Asked["own"]) => verdictOn(run, goal) === !isMet;
        if (isTurned(await asked.simulate(set)) && (await isAlways(asked, set, isTurned)))
          return `${goal} is ${isMet ? "missed" : "met"} with ${set.join(" ")}`;
      }
  return true;
}

const valueAt = ({ own }: Asked, key: string): unknown =>
  key
    .split(".")
    .reduce((value, name) => (value as Entry | undefined)?.[name], own.scenario.resolved as unknown);

/** Each of these settings, alone, times each factor. */
const scaled = (asked: Asked, keys: readonly string[], factors: readonly number[]): Changes[] =>
  keys.flatMap((key) => {
    const value = valueAt(asked, key);
    const number = typeof value === "number" ? value : (value as Entry | undefined)?.value;
    const unit = /(timeout|Time|Pause)$/.test(key) ? "ms" : "";
    return typeof number === "number"
      ? factors.map((factor) => [`${key}=${times(`${number}${unit}`, factor)}`])
      : [];
  });

/** Idle guesses of the kinds that decide goals most often. */
const guessesOf = ({ answer }: Asked): string[] =>
  (answer.guesses?.quiet ?? []).filter((key) =>
    /^(services|partners)\..*\.(threads|queue|pool|timeout|serviceTime)$/.test(key),
  );

const thrown = ({ own, answer }: Asked, names?: readonly string[]): Changes[] =>
  (own.scenario.resolved.switches ?? []).flatMap(({ name }, i) =>
    names?.includes(`"${name}"`) === false ? [] : [[`switches.${i}.at=${answer.plan?.at}`]],
  );

const anyOf = (list: string): string[] => idsIn(list.replace(/ or (?=\S+( more)?$|")/, " and ")).ids;
const areMissed = (asked: Asked, goals: string) => haveVerdict(asked, [[]], goalsIn(goals), false);

/** Of the runs with the seeds "seed", "seed/2" and so on, this many are beyond the limit of one of the goals, and none clearly. */
async function isMissedIn(
  { own, simulate }: Asked,
  goals: string,
  said: number,
  of: string,
): Promise<Verdict> {
  let runs = 0;
  for (let i = 1; i <= Number(of); i++) {
    const run = await simulate([], { seed: i === 1 ? own.seed : `${own.seed}/${i}`, k: own.scale.k });
    const named = (run.goals ?? []).filter(({ id }) => goals.includes(`“${id}”`));
    if (named.some(({ isKept }) => isKept === false)) return `run ${i} clearly misses a goal`;
    runs += Number(!named.every(isWithin));
  }
  return runs === said || `${runs} runs miss a goal`;
}

const FAR = [1 / 8, 1 / 3, 3, 8];

const FORMS: readonly Form<Asked>[] = [
  [
    "(?:(?:No|Even so, no) goal (?:is clearly missed|was missed in any run)|The scenario has no goal for its messages)",
    async (asked) => (await clearGoals(asked, false)).join() || true,
  ],
  [
    "All (\\d+) runs meet (.+), some of them only narrowly",
    (asked, of, goals) => isMissedIn(asked, goals, 0, of),
  ],
  [
    "The scenario narrowly misses (.+) in (\\d+) of (\\d+) runs",
    (asked, goals, runs, of) => isMissedIn(asked, goals, Number(runs), of),
  ],
  ["No (?:fix was found|.+ that was tried is a fix) for (.+)", areMissed],
  [
    "The fault itself lasts longer than (.+) allows? for a recovery, which counts from the start of the fault",
    ({ own: { goals = [], incidents = [] } }, list) =>
      goals
        .filter(({ id }) => list.includes(`“${id}”`))
        .every(
          ({ figure, max }) =>
            figure === "recovery" &&
            incidents.every(({ atMs, untilMs }) => (untilMs ?? 0) - atMs > (max ?? 0)),
        ) || "a fault ends in time",
  ],
  ["At the lower loads that were tried, some runs may still miss (.+), so no limit was found", areMissed],
  [
    "But (?:even|already) [^,]+ load, (?:(?:most|over a tenth) of the (.+?) requests go unanswered)?(?:, and )?(?:messages in the queues? (.+) are late or lost)?(?:, and )?(?:most answers are degraded)?\\. No goal notices that",
    ({ own }, steps, queues) =>
      [steps, queues].every(
        (list, i) => list === "" || idsIn(list).ids.every((id) => id in ([own.totals, own.books][i] ?? {})),
      ) || "no such part",
  ],
  [
    "(The goals? .+?”) (?:is|are) at risk, so this answer counts (?:it|them) as missed: (.+)",
    ({ own }, goals, why) =>
      goalsIn(goals).every((id) =>
        own.goals?.some((goal) => goal.id === id && goal.unsettled === why.replace(/^it is/, `“${id}” is`)),
      ) || "the run gives another reason",
  ],
  ["No cause was found for missing (.+)", areMissed],
  [
    "With(?:out)? .+, some runs would have met (the goals? .+)",
    async (asked, goals) => {
      const met = new Set<string>();
      for (const { set, k, seeds } of asked.answer.tries.filter(({ set }) => set.length > 0))
        for (const seed of seeds)
          for (const goal of (await asked.simulate(set, { seed, k })).goals ?? [])
            if (isWithin(goal)) met.add(goal.id);
      return goalsIn(goals).every((goal) => met.has(goal)) ? areMissed(asked, goals) : "no run meets them";
    },
  ],
  ["With the values in the file, (.+) (?:is|are) missed", areMissed],
  [
    "Even without the cause, (.+) would have been missed",
    (asked, goals) => haveVerdict(asked, [asked.answer.findings?.[0]?.set ?? []], goalsIn(goals), false),
  ],
  [
    "No switch that was tried helps",
    async (asked) => {
      for (const set of thrown(asked)) {
        const run = await asked.simulate(set);
        const isSafe = goalsOf(run).every((goal) => verdictOn(run, goal) || !verdictOn(asked.own, goal));
        if (isSafe && 2 * lostOf(run) + 20 < lostOf(asked.own))
          return `${set} leaves ${lostOf(run)} unanswered`;
      }
      return true;
    },
  ],
  [
    "No verdict changes (?:with|if you throw only) the switch (.+)",
    (asked, names) => turnsNothing(asked, thrown(asked, anyOf(names))),
  ],
  [
    "In one run each, these settings decided no goal, from an eighth to 8 times their value: (.+)",
    (asked, keys) => turnsNothing(asked, scaled(asked, anyOf(keys), FAR)),
  ],
  [
    "The following settings fix no goal, from an eighth to 8 times their value: (.+)",
    (asked, keys) => turnsNothing(asked, scaled(asked, anyOf(keys), FAR), [false]),
  ],
  [
    "No verdict changes with half or twice .+",
    (asked) => turnsNothing(asked, scaled(asked, guessesOf(asked), [1 / 2, 2])),
  ],
  [
    "Missing (.+) is only a warning\\. For the limit of the other goals, add --set (.+)",
    (asked, goals, sets) => {
      const budgets = valueAt(asked, "budgets") as Entry[];
      const isWarning = (goal: string) =>
        budgets.some(({ id, severity }) => id === goal && severity === "warn");
      return (goalsIn(goals).every(isWarning) && asked.isValid(sets.split(" --set "))) || "it is required";
    },
  ],
  [
    "(.+) have no time-out, so they wait forever for a lost answer",
    (asked, list) => {
      const keys = [...list.matchAll(/from (\S+) to ([^\s,]+)|(\S+) requests/g)].map(([, from, to, step]) =>
        step === undefined ? `services.${from}.calls.${to}` : `requests.${step.toLowerCase()}`,
      );
      return keys.find((key) => Number(valueAt(asked, `${key}.timeout`)) < asked.own.clock.toMs) ?? true;
    },
  ],
  [
    String.raw`Keep (\S+) (?:at (?!most))?([^(]+ \(now \S+\)): other values may do harm`,
    (asked, key, range) => isNoWorse(asked, `if ${key} is ${range}`),
  ],
  [
    "No switch is needed for (.+) alone",
    (asked, names) => {
      const isNamed = ({ partner, service, queue }: Entry) =>
        names.includes(String(partner ?? service ?? queue));
      const named = faultsOf(asked).filter(isNamed);
      // Words may fit several faults of a part.
      const sure = named.length === names.split(/(?:,| or) (?=the )/).length ? named : [];
      return haveVerdict(
        asked,
        sure.map((fault) => withoutFaults(asked, fault)),
        goalsOf(asked.own),
        true,
      );
    },
  ],
  [
    "If a load of .+ went on, (?:it would be too much for|retries could overload) [^,]+, even without (.+?)(?:\\. Without retries, \\S+ is [\\d.]+ % busy)?(?:\\. At (\\d+) % of that load, (?:the queue keeps up|at least 19 in 20 requests get a full answer))?",
    isOverloaded,
  ],
  [
    "(?:The system does not recover in the scenario’s own run|Requests fail even without a fault)\\. In a run that is (.+) longer, requests still fail at the end\\. Ask .+",
    failsLater,
  ],
  [
    `The system never fully recovers\\. In a run where (.+) (?:for|lasts?) ${DURATION}, (?:about \\d+ %|nearly all) of the threads of (\\S+) were still blocked on (\\S+) long afterwards\\. Each such fault takes more threads, unless these calls get a time-out(?:\\. If the fault lasts ${DURATION}, the system stays down)?`,
    async (asked, words, time, from, to, down) => {
      const set = troubleIn(asked, words).lasting(msIn(time));
      // A goal for the time after a fault may allow no fault of this length.
      const run = asked.isValid(set) ? await asked.simulate(set) : asked.own;
      const { calls = {} } = run.series.parts;
      const shares = Object.entries(calls).flatMap(([call, { threadsShare = [] }]) =>
        call.startsWith(`${from} > ${to}`) ? threadsShare.slice(-1) : [],
      );
      if (!shares.some((share) => (share ?? 0) > 0)) return "no thread is blocked at the end";
      return down === "" || staysDown(asked, words, down);
    },
  ],
  ["A warning from the run without changes: (.+)", ({ own }, warnings) => isWarningOf(own, warnings)],
  [
    "A lower value of (\\S+) \\(now (\\d+)\\) does harm",
    async ({ own, simulate }, key) => {
      const run = await simulate([`${key}=0`]);
      return (
        lostOf(run) > lostOf(own) ||
        goalsOf(run).some((goal) => verdictOn(run, goal) !== true) ||
        "it does none"
      );
    },
  ],
  [
    "Setting (.+) met (the goals? .+) in a run\\. That is not advised, because it can prolong an overload",
    async (asked, changes, goals) => {
      for (const change of anyOf(changes)) {
        const run = await asked.simulate([change]);
        if (goalsIn(goals).some((goal) => verdictOn(run, goal) === false)) return `${change} misses a goal`;
      }
      return true;
    },
  ],
  // These sentences say what was tried or left out, and promise nothing.
  [
    "Tried: .+|The runs disagree on .+|However short the fault is, .+|Keep .+: other values may do harm|.+ met only narrowly|Each setting was varied alone.+|A single run has too few requests .+|Only the first fault was varied.+|A warning from .+|Near this limit, some runs fare far worse .+|Left out.+|(?:Without the cause|In the unchanged system), chance may decide .+|Even with(?:out)? .+, other runs may miss .+|There is no verdict on .+: in some runs, .+|Not varied: .+|A scaling rule may undo .+|Recovery was tried .+|Only a few requests decide .+|There are too few requests .+|The scenario has no .+|Faults were tried one at a time.+|No change that was tried lets the system recover|In the file, .+|With .+, there is no need for .+|No (?:cause|fix) was found.*|“.+” judges the whole run .+|Halved or doubled, .+|Also worth trying for the goals? .+|Do not combine .+|At the time of .+|When .+",
    () => true,
  ],
];
