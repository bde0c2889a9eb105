import { median } from "d3-array";
import { isMetByWaits, isWarningOf } from "./counts.ts";
import {
  answeredOf,
  between,
  COUNT,
  checked,
  degradedOf,
  type Entry,
  type Form,
  type Goal,
  idsIn,
  isNear,
  type Json,
  kindsIn,
  lateOf,
  lostOf,
  msAt,
  msIn,
  numberIn,
  ofBooks,
  type Simulate,
  slowOf,
  TIME,
  type Verdict,
} from "./figures.ts";
import { backfires } from "./side-effects.ts";

/** A finding about two runs, while its sentences are read. */
export interface Compared {
  readonly own: Json;
  readonly changed: Json;
  readonly set: readonly string[];
  readonly text: string;
  readonly simulate: Simulate;
}

const GOALS = "the goals? (.+)";
const VERBS = String.raw`(gone unanswered|been answered|taken over (?:[\d.]+ (?:ms|s|min) ?)+?(?: at the servers)?|been handled twice|been degraded|been late|arrived late|been missing at the end)(?: or missing)?(?=$|[.,:]| instead)`;

/** What a finding counts, by its first sentence with a count. */
function measureIn({ own, text }: Pick<Compared, "own" | "text">): (run: Json) => number {
  if (text.includes(" missing messages would have arrived"))
    return countOf(own, "messages", "been missing at the end");
  if (text.includes(" would have been complete")) return countOf(own, "answers", "been degraded");
  if (text.includes(" would have been faster")) return countOf(own, "answers", "taken over 10 s");
  const [, count = "", who = "requests", verb = "gone unanswered"] =
    new RegExp(String.raw`(all|no|\d|illion) ([^\d.]+?) would have ${VERBS}`).exec(text) ?? [];
  return countOf(own, who.replace(/^[mb]illion /, ""), count === "all" ? "gone unanswered" : verb);
}

function countOf(own: Json, who: string, verb: string): (run: Json) => number {
  const [, queue = ""] = / in the queue (.+)$/.exec(who) ?? [];
  if (verb === "been late" && queue !== "")
    return ({ books = {} }) => (books[queue]?.late ?? 0) + (books[queue]?.missing ?? 0);
  if (verb === "been late") return lateOf;
  if (verb === "arrived late") return (run) => lateOf(run) - ofBooks(run, "missing");
  if (verb === "been degraded") return (run) => degradedOf(run);
  if (verb === "been handled twice")
    return (run) => ofBooks(run, "writtenTwice") + ofBooks(run, "publishedTwice");
  if (verb === "been missing at the end") return (run) => ofBooks(run, "missing");
  const kinds = /^answers?$/.test(who) ? undefined : kindsIn(own, who);
  const [, limit, atServers] = /^taken over (.+?)( at the servers)?$/.exec(verb) ?? [];
  if (limit !== undefined) return (run) => slowOf(run, msIn(limit), kinds, atServers ? "service" : "client");
  return (run) => (verb === "been answered" ? answeredOf : lostOf)(run, kinds);
}

/** A run at a coarser scale only estimates a count: to this share of the count in the unchanged run. */
const ESTIMATED = 0.1;

const triedIn = ({ own, set }: Pick<Compared, "own" | "set">) =>
  [...(own.reruns ?? []), ...(own.cures ?? [])].find((one) => one.set.join() === set.join());

function areCounts(compared: Compared, count: (run: Json) => number, now: string, was: string): Verdict {
  const [before, after] = [count(compared.own), count(compared.changed)];
  const isEstimate = (triedIn(compared)?.k ?? 0) > compared.own.scale.k;
  const isSo = isEstimate ? Math.abs(numberIn(now) - after) <= ESTIMATED * before : isNear(now, after);
  if (isEstimate && numberIn(now) > 0 && !compared.text.includes(`about ${now} `))
    return "an estimate is told as a count";
  return (isSo && isNear(was, before)) || `${after} instead of ${before}`;
}

export const isWithin = ({ value, max, min }: Goal): boolean =>
  value !== null && value <= (max ?? value) && value >= (min ?? value);

const isMet = ({ isKept }: Goal): boolean => isKept === true;

function areGoals({ changed }: Compared, list: string, isSo: (goal: Goal) => boolean): Verdict {
  const other = (changed.goals ?? []).filter((goal) => idsIn(list).ids.includes(goal.id) && !isSo(goal));
  return (
    other.length === 0 || other.map(({ id, value, isKept }) => `${id} is ${value}, kept: ${isKept}`).join()
  );
}

/** Clauses on what a change does for goals. */
const VERDICTS: readonly Form<Compared>[] = [
  [
    "(?:meets|would have met) (.+) in this run, but not in every run",
    async (compared, list) => {
      const missed = await missedWithOtherSeeds(compared, (goal) => !isWithin(goal));
      return areGoals(compared, list, (goal) => isWithin(goal) && missed.includes(goal.id));
    },
  ],
  [
    "(?:meets|would have met) (.+) in this run, but another run gives no verdict",
    async (compared, list) => {
      const open = await missedWithOtherSeeds(compared, (goal) => goal.isKept === null);
      return areGoals(compared, list, (goal) => isWithin(goal) && open.includes(goal.id));
    },
  ],
  ["(?:meets|would have met) (.+)", (compared, list) => areGoals(compared, list, isMet)],
  ["(?:probably meets|would probably have met) (.+)", (compared, list) => areGoals(compared, list, isWithin)],
  [
    "probably misses (.+)",
    async (compared, list) => {
      const missed = await missedWithOtherSeeds(compared);
      return areGoals(compared, list, (goal) => missed.includes(goal.id) || !isWithin(goal));
    },
  ],
  ["may still miss (.+)", (compared, list) => areGoals(compared, list, (goal) => goal.isKept !== false)],
  [
    "newly misses (.+)",
    (compared, list) => {
      const wasMissed = areGoals(
        { ...compared, changed: compared.own },
        list,
        (goal) => goal.isKept !== false,
      );
      return wasMissed === true ? areGoals(compared, list, (goal) => goal.isKept === false) : wasMissed;
    },
  ],
  ["still misses (.+)", (compared, list) => areGoals(compared, list, (goal) => goal.isKept === false)],
];

const clausesOf = (text: string): string[] =>
  text.replace(/the goals? /, "").split(/, (?:and |but )?(?=would|meets|probably|still|may still|newly)/);

async function areVerdicts(compared: Compared, text: string): Promise<Verdict> {
  for (const clause of clausesOf(text)) {
    const verdict = await checked(VERDICTS, compared, clause);
    if (verdict !== true) return verdict;
  }
  return true;
}

const OUTCOMES: readonly Form<Compared>[] = [
  [
    "all (.+) would have been answered",
    (compared, who) =>
      areCounts(
        compared,
        countOf(compared.own, who, ""),
        "0",
        String(lostOf(compared.own, kindsIn(compared.own, who))),
      ),
  ],
  [
    "just as many requests would have been answered",
    ({ own, changed }) => answeredOf(own) === answeredOf(changed) || `${answeredOf(changed)} are answered`,
  ],
  [
    "just as many requests would have gone unanswered",
    ({ own, changed }) => lostOf(own) === lostOf(changed) || `${lostOf(changed)} are lost`,
  ],
  [
    `(?:no|(?:about )?${COUNT}) (.+) would have ${VERBS},? instead of ${COUNT}(?:, because clients would have sent more)?(?:, a difference that may be chance)?`,
    (compared, now, who, verb, was) => {
      const isBetter = (verb === "been answered") === numberIn(now) > numberIn(was);
      if (!isBetter && /^(Minor c|C)ause/.test(compared.text)) return "it is no better";
      return areCounts(compared, countOf(compared.own, who, verb), now, was);
    },
  ],
  [
    `(?:about )?${COUNT} instead of ${COUNT} (.+) would have (taken over [^,]+)(?:, a difference that may be chance)?`,
    (compared, now, was, who, verb) =>
      numberIn(now) > numberIn(was) && /^(Minor c|C)ause/.test(compared.text)
        ? "it is no better"
        : areCounts(compared, countOf(compared.own, who, verb), now, was),
  ],
  [
    `the ${COUNT} degraded answers would have been complete`,
    (compared, was) => areCounts(compared, (run) => degradedOf(run), "0", was),
  ],
  [
    `the ${COUNT} missing messages would have arrived`,
    (compared, was) => areCounts(compared, (run) => ofBooks(run, "missing"), "0", was),
  ],
  [
    `the ${COUNT} answers? that took over 10 s would have been faster`,
    (compared, was) => areCounts(compared, countOf(compared.own, "answers", "taken over 10 s"), "0", was),
  ],
  [`${GOALS} would have been met`, (compared, list) => areGoals(compared, list, isMet)],
  [`${GOALS} would probably have been met`, (compared, list) => areGoals(compared, list, isWithin)],
  ["the system (would .+)", areVerdicts],
  [
    "no (.+) would have (taken over [^,]+|been handled twice|been late|been missing at the end)(?: or missing)?",
    (compared, who, verb) => {
      const count = countOf(compared.own, who, verb);
      return areCounts(compared, count, "0", String(count(compared.own)));
    },
  ],
  [
    `(?:In this run, )?${GOALS} would have been missed(?: without it, too)?`,
    (compared, list) => areGoals(compared, list, (goal) => !isWithin(goal)),
  ],
];

/** The fault that a change leaves out. */
function faultOf({ scenario }: Json, change: string): Entry | undefined {
  const { faults = [] } = scenario.resolved;
  const [, which] = /^faults\.([^.]+)\.off=true$/.exec(change) ?? [];
  return which === undefined
    ? undefined
    : (faults[Number(which)] ?? faults.find(({ kind }) => kind === which));
}

/** Names of the scenario's own parts that a fault hits. Words for the gala's parts are no names. */
const partsOf = (own: Json, fault: Entry = {}): string[] =>
  ["partner", "service", "from", "to", "queue", "carrier", "idc", "line"]
    .flatMap((key) => fault[key] ?? [])
    .map((part) => String(own.scenario.resolved.words?.[String(part)] ?? part));

/** Whether the text of a cause names a part of each fault that its run leaves out, or the fault's own name. */
function namesFaults({ own, set }: Compared, text: string): Verdict {
  const isNamed = (change: string) => {
    const fault = faultOf(own, change);
    const parts = partsOf(own, fault);
    return parts.length === 0 || [...parts, String(fault?.name)].some((part) => text.includes(part));
  };
  const unnamed = Number(/ and (\d+) more$/.exec(text)?.[1] ?? 0);
  return (
    set.filter((change) => !isNamed(change)).length <= unnamed ||
    `it names another part than ${set.join(" ")}`
  );
}

/** Puts each change of a cause back alone. Faults of one kind or name that begin and end together are one change. */
async function isEachEnough(compared: Compared): Promise<Verdict> {
  const { own, changed, set, simulate } = compared;
  const groupOf = (change: string) => {
    const fault = faultOf(own, change);
    return fault === undefined ? change : JSON.stringify([fault.name ?? fault.kind, fault.at, fault.for]);
  };
  const count = measureIn(compared);
  const met = (own.goals ?? []).filter(
    ({ id, isKept }) => isKept === false && compared.text.includes(`“${id}”`),
  );
  for (const group of new Set(set.map(groupOf))) {
    const alone = await simulate(set.filter((change) => groupOf(change) !== group));
    const isEnough = / would have been met[.,]|, the system would /.test(compared.text)
      ? met.every(({ id }) => alone.goals?.find((goal) => goal.id === id)?.isKept !== true)
      : (count(alone) - count(changed)) / (count(own) - count(changed)) > 0.5;
    if (!isEnough) return `${group} is not enough`;
  }
  return true;
}

/** The effect of the change with each other seed with which it was tried. */
async function withOtherSeeds(compared: Compared): Promise<{ before: number; after: number }[]> {
  const { set, simulate, own } = compared;
  const count = measureIn(compared);
  const { others = [], k = own.scale.k } = triedIn(compared) ?? {};
  const found = [];
  for (const { seed } of others)
    found.push({
      before: count(await simulate([], { seed, k })),
      after: count(await simulate(set, { seed, k })),
    });
  return found;
}

/** Ids of the goals that the change misses with some other seed with which it was tried. */
async function missedWithOtherSeeds(
  compared: Compared,
  isMiss = (goal: Goal): boolean => !isWithin(goal) || goal.unsettled !== undefined,
): Promise<string[]> {
  const { others = [], k = compared.own.scale.k } = triedIn(compared) ?? {};
  const missed: string[] = [];
  for (const { seed } of others) {
    const { goals = [] } = await compared.simulate(compared.set, { seed, k });
    missed.push(...goals.flatMap((goal) => (goal.value !== null && isMiss(goal) ? [goal.id] : [])));
  }
  return missed;
}

/** Whether each other seed has at least half of the effect, within rounding, and meets the same goals. */
export async function isConfirmed(compared: Compared): Promise<Verdict> {
  const met = [...compared.text.matchAll(/(?:This|It) ((?:would|meets|probably) [^.]+)/g)]
    .flatMap(([, verdicts = ""]) => clausesOf(verdicts))
    .filter((clause) => !/^((may )?still|probably misses|newly)/.test(clause))
    .flatMap((clause) => idsIn(clause.replace(/^[^“]+/, "")).ids);
  const missed = (await missedWithOtherSeeds(compared)).filter((id) => met.includes(id));
  if (missed.length > 0) return `other seeds miss ${missed}`;
  const count = measureIn(compared);
  const [was, is] = [count(compared.own), count(compared.changed)];
  const others = await withOtherSeeds(compared);
  // About as many are saved, or as large a share of a smaller harm.
  const isAlike = ({ before, after }: (typeof others)[number]) =>
    (before - after) / (was - is) >= 0.45 ||
    (is < was && before > 0.09 * was && after / before < is / was + 0.11);
  return others.every(isAlike) || `${JSON.stringify(others)} with other seeds, and ${is} instead of ${was}`;
}

/** Sentences of a cause or a remedy. */
export const COMPARISONS: readonly Form<Compared>[] = [
  ["Each of them (?:does most of the harm by itself|is enough to miss a goal)", isEachEnough],
  [
    "But most requests were already failing, so it may still harm a healthy system",
    ({ own, set }) => {
      const atMs = Math.min(...set.map((change) => Number(faultOf(own, change)?.at ?? own.clock.toMs)));
      const endMs = atMs - ((atMs - own.series.fromMs) % 10_000);
      const { lost, answered } = between(own, endMs - 10_000, endMs);
      return lost > answered || `only ${lost} were lost before it`;
    },
  ],
  [
    "That run keeps the CPU request of (\\S+), by which the autoscaler adds servers",
    ({ set }, cores) => set.some((change) => change.endsWith(`.scaling.request=${cores}`)) || "it sets none",
  ],
  [
    `${COUNT} (.+) would still have taken over (.+?)( at the servers)?`,
    ({ own, changed }, count, who, limit, atServers) => {
      const slow = slowOf(changed, msIn(limit), kindsIn(own, who), atServers ? "service" : "client");
      return isNear(count, slow) || `${slow} are slow`;
    },
  ],
  ["(?:Possible c|C|(?:Hardly|Not) a c)ause(?: of the unanswered requests)?: (.+)", namesFaults],
  [
    "(?:Second cause|Another cause|Other causes): (.+)",
    (compared, what) => {
      const { own, set } = compared;
      const first = own.findings?.find(
        (one) => one.text.startsWith("Cause: ") && one.set?.every((change) => set.includes(change)),
      )?.set;
      return first === undefined
        ? "there is no first cause"
        : namesFaults({ ...compared, set: set.filter((change) => !first.includes(change)) }, what);
    },
  ],
  [
    "With this change, (\\d+) of (\\d+) runs gave no verdict on (.+)",
    async ({ own, set, simulate }, runs, of, list) => {
      const isOpen = (goal: Goal) =>
        goal.isKept !== false && (goal.value === null || isWithin(goal)) && goal.unsettled !== undefined;
      const open = (await goalsOfSeeds({ own, set, simulate }, Number(of))).filter((goals) =>
        goals.some((goal) => isOpen(goal) && list.includes(`“${goal.id}”`)),
      ).length;
      return open === Number(runs) || `${open} runs have no verdict`;
    },
  ],
  [
    "The change missed (?:that goal|one of these goals) in (\\d+) of the other runs",
    async ({ own, set, text, simulate }, runs) => {
      const [, of = "", list = ""] =
        /of (\d+) runs gave no verdict on (.+?)\. In one of them/.exec(text) ?? [];
      const all = await goalsOfSeeds({ own, set, simulate }, Number(of));
      const isMissed = (goal: Goal) =>
        list.includes(`“${goal.id}”`) && goal.value !== null && !isWithin(goal);
      const missed = all.filter((goals) => goals.some(isMissed)).length;
      return missed === Number(runs) || `${missed} runs miss a goal`;
    },
  ],
  [
    "With this change, (\\d+) of (\\d+) runs met (.+), and the other runs gave no verdict",
    async ({ own, set, simulate }, runs, of, list) => {
      const all = (await goalsOfSeeds({ own, set, simulate }, Number(of))).map((goals) =>
        goals.filter(({ id }) => list.includes(`“${id}”`)),
      );
      if (!all.flat().every((goal) => goal.value === null || isWithin(goal))) return "a run misses a goal";
      const met = all.filter((goals) => goals.every(({ unsettled }) => unsettled === undefined)).length;
      return met === Number(runs) || `${met} runs meet them`;
    },
  ],
  // The sentence before it has counted these runs.
  ["In one of them, .+", ({ text }) => text.includes("gave no verdict") || "no runs were named"],
  [
    "The file does not set `client\\.retries`, so retries were assumed",
    ({ text }) => text.includes("if users retry") || "no goal depends on retries",
  ],
  [
    "(?:With other random numbers, this change met|This change (?:still )?missed) the goals? (.+) in (?:each|only (\\d+)) of (\\d+) runs",
    async ({ own, set, simulate }, list, runs, of) => {
      const isMet = (goal: Goal) =>
        goal.isKept !== false && (goal.value === null || isWithin(goal)) && !goal.unsettled;
      const met = (await goalsOfSeeds({ own, set, simulate }, Number(of))).filter((goals) =>
        goals.filter(({ id }) => idsIn(list).ids.includes(id)).every(isMet),
      ).length;
      return met === Number(runs || 0) || `${met} runs meet them`;
    },
  ],
  [
    "The unchanged system can miss the goals? (.+), too",
    async ({ own, simulate }, list) => {
      const open = new Set(idsIn(list).ids);
      for (let n = 2; n <= 20 && open.size > 0; n++) {
        const { goals = [] } = await simulate([], { seed: `${own.seed}/${n}`, k: own.scale.k });
        for (const { id, isKept } of goals) if (isKept === false) open.delete(id);
      }
      return open.size === 0 || "20 runs of the unchanged system do not miss it";
    },
  ],
  [
    "Minor cause: (.+)",
    (compared, what) => {
      const count = measureIn(compared);
      return count(compared.changed) > 0.7 * count(compared.own)
        ? namesFaults(compared, what)
        : "it is a main one";
    },
  ],
  [
    `(?:But|And) those ${COUNT} messages would have come late`,
    ({ own, changed }, count) => {
      const saved = ofBooks(own, "missing") - ofBooks(changed, "missing");
      const isAsLate = Math.abs(lateOf(changed) - lateOf(own)) <= 0.1 * saved;
      return (isNear(count, saved) && isAsLate) || `${saved} are saved, ${lateOf(changed)} are late`;
    },
  ],
  [
    `(?:But|And|Then|With it,) (more|most) (.+) would have ${VERBS}: ${COUNT} instead of ${COUNT}`,
    ({ own, changed }, many, who, verb, now, was) => {
      const count = countOf(own, who, verb);
      if (many === "most" && count(changed) <= answeredOf(changed, kindsIn(changed, who)))
        return "most are answered";
      return (
        (isNear(now, count(changed)) && isNear(was, count(own)) && count(changed) > count(own)) ||
        `${count(changed)} instead of ${count(own)}`
      );
    },
  ],
  [
    `(?:But|And) the remaining losses are (all|most of the) (.+?)(?:, which fare worse)?: ${COUNT} unanswered instead of ${COUNT}`,
    (compared, many, who, now, was) => {
      const { changed } = compared;
      const count = countOf(compared.own, who, "");
      if (many !== "all" && count(changed) <= answeredOf(changed, kindsIn(changed, who)))
        return "most are answered";
      return count(compared.changed) > count(compared.own)
        ? areCounts(compared, count, now, was)
        : "they fare no worse";
    },
  ],
  [
    `(?:But|And|Then|With it,) ${COUNT} (.+) would have ${VERBS}, instead of none`,
    (compared, now, who, verb) => areCounts(compared, countOf(compared.own, who, verb), now, "0"),
  ],
  [
    `Of these messages, ${COUNT} would still have been missing at the end`,
    ({ changed }, count) =>
      isNear(count, ofBooks(changed, "missing")) || `${ofBooks(changed, "missing")} are missing`,
  ],
  [
    `${COUNT} messages? would still have (been handled twice|been missing at the end)`,
    ({ own, changed }, count, verb) => isNear(count, countOf(own, "", verb)(changed)) || "another number",
  ],
  [
    `These ${COUNT} would still have been missing at the end`,
    ({ changed }, count) =>
      (isNear(count, ofBooks(changed, "missing")) && isNear(count, lateOf(changed))) || "some were only late",
  ],
  [
    "Leaving out both (.+) would also have met the goals? (.+)",
    (compared, what, list) => {
      const verdict = namesFaults(compared, what);
      return verdict === true ? areGoals(compared, list, isMet) : verdict;
    },
  ],
  [
    "(?:Leaving out only (.+)|That) (?:is not|may not be) enough for the goals? (.+?)(?:(?::|, although) (.+))?",
    (compared, what, list, outcome) => {
      const isEnough = areGoals(compared, list, isMet) === true;
      const verdict = isEnough ? "these goals are met" : !what || namesFaults(compared, what);
      return verdict === true && outcome ? checked(OUTCOMES, compared, outcome) : verdict;
    },
  ],
  [
    "Leaving out only (.+) (would (?:probably )?have met .+)",
    (compared, what, verdicts) => {
      const verdict = namesFaults(compared, what);
      return verdict === true ? areVerdicts(compared, verdicts) : verdict;
    },
  ],
  [
    "The change includes a pool of only (\\d+) for each server, to stay within the connection limit of (\\S+)(?: when the autoscaler adds servers)?",
    ({ set }, size, to) =>
      set.some((change) => change.endsWith(`.${to}.pool=${size}`)) || "it sets no such pool",
  ],
  [
    "The goals? (.+) would still have been missed(?:, and the goals? (.+) too)?",
    (compared, still, newly) => areGoals(compared, `${still}, ${newly}`, (goal) => goal.isKept === false),
  ],
  [
    `${COUNT} requests would still have gone unanswered`,
    ({ changed }, count) => isNear(count, lostOf(changed)) || `${lostOf(changed)} are lost`,
  ],
  [
    "(?:Some r|R)equests would still have been failing at the end of the run",
    ({ changed }) =>
      between(changed, changed.clock.toMs - 10_000, Number.POSITIVE_INFINITY).lost > 0 ||
      "none fails at the end",
  ],
  [
    `(?:But|And) ${COUNT} requests would have got a degraded answer`,
    ({ changed }, some) => isNear(some, degradedOf(changed)) || `${degradedOf(changed)}`,
  ],
  [
    "(?:A warning from the run with this change:|This warning remains:|Also,(?!.* would have )) (.+)",
    ({ changed }, warnings) => isWarningOf(changed, warnings),
  ],
  ["Their clients (?:sent few other requests meanwhile|wait for each failure), .+", () => true],
  [
    `The ${COUNT} unanswered requests would all have been (.+)`,
    ({ changed }, count, who) =>
      (isNear(count, lostOf(changed)) && lostOf(changed, kindsIn(changed, who)) === lostOf(changed)) ||
      "other kinds fail, too",
  ],
  [
    "(Most|All) (.+) would still have gone unanswered",
    ({ changed }, many, who) => {
      const answered = answeredOf(changed, kindsIn(changed, who));
      return (
        (lostOf(changed, kindsIn(changed, who)) > answered && (many === "All") === (answered === 0)) ||
        `${answered} are answered`
      );
    },
  ],
  [
    `But the system can also fail without it: a run with other random numbers still had ${COUNT} unanswered .+`,
    async (compared, now) => {
      const all = await withOtherSeeds(compared);
      return all.some(({ after }) => isNear(now, after)) || JSON.stringify(all);
    },
  ],
  [
    "But that run was lucky",
    ({ text }) => {
      const [, met = 0, of = 0] = / in (?:each|only (\d+)) of (\d+) runs/.exec(text) ?? [];
      return 2 * Number(met) < Number(of) || "most runs meet the goal";
    },
  ],
  ["(?:Then|But|And|Also,) (.+)", (compared, outcome) => checked(OUTCOMES, compared, outcome)],
  [
    String.raw`(?:With|Without|Even without) .+?, ((?:all|no|just as many|about|the goals?|the system|the \d[\d.,]*|\d[\d.,]*) (?:(?!: ).)*would (?:probably )?have .+)`,
    (compared, outcome) => checked(OUTCOMES, compared, outcome),
  ],
  [
    "This misses (.+)",
    (compared, list) => areGoals(compared, list.replace(/the goals? /, ""), (goal) => !isMet(goal)),
  ],
  ["(?:With it|In that run), (.+)", (compared, outcome) => checked(OUTCOMES, compared, outcome)],
  ["(?:This|It) ((?:would|meets|probably|still|may still|newly) .+)", areVerdicts],
  [
    `The number of [a-z ]+ depends on chance: the unchanged system had ${COUNT} in this run, and (?:none|only ${COUNT}) in another run`,
    async (compared, many, few) => {
      const own = measureIn(compared)(compared.own);
      if (!isNear(many, own)) return `this run has ${own}`;
      const all = await withOtherSeeds(compared);
      return (
        all.some(({ before }) => isNear(few || "0", before) && before <= 0.11 * own) || JSON.stringify(all)
      );
    },
  ],
  [
    `(?:With other random numbers|In one run), this (?:cause|change) had (no|little|less|more|a clear|the opposite) effect on [a-z ]+: (?:none|${COUNT}) with(?:out)? it, and (?:as many|${COUNT}) with(?:out)? it`,
    async (compared, how, now, was) => {
      const all = await withOtherSeeds(compared);
      const own = measureIn(compared)(compared.own) - measureIn(compared)(compared.changed);
      const fits = ({ before, after }: (typeof all)[number]) =>
        ({
          no: before === after,
          little: Math.abs(before - after) <= 0.1 * before,
          less: Math.abs(before - after) < Math.abs(own) && (before - after) * own > 0,
          "the opposite": (before - after) * own < 0,
        })[how] ?? Math.abs(before - after) > (how === "more" ? Math.abs(own) : 0);
      return (
        all.some(
          (one) => isNear(now || "0", one.after) && isNear(was || now || "0", one.before) && fits(one),
        ) || JSON.stringify(all)
      );
    },
  ],
  [
    "In this run, it made no clear difference",
    ({ own, changed }) => 2 * lostOf(changed) >= lostOf(own) || `${lostOf(changed)} are lost without it`,
  ],
  ["Unanswered requests count as too slow", ({ own }) => lostOf(own) > 0 || "all requests are answered"],
  [
    `The (?:last )?fault ended at ${TIME}, but the system had not recovered when the run ended`,
    ({ own }, time) => {
      const isEnd = own.incidents?.some(
        ({ atMs, untilMs, updatedAfterMs }) =>
          Math.abs((updatedAfterMs ? atMs + updatedAfterMs : (untilMs ?? Number.NaN)) - msAt(own, time)) <
          1000,
      );
      const last = between(own, own.clock.toMs - 10_000, own.clock.toMs);
      return (isEnd === true && last.share > 0.01) || `${last.share} are lost at the end`;
    },
  ],
  [
    `The outage began only after the (?:consumers had started on their backlog|fault had ended) at ${TIME}`,
    ({ own }, time) => {
      const isEnd = own.incidents?.some(
        ({ atMs, untilMs, updatedAfterMs }) =>
          Math.abs((updatedAfterMs ? atMs + updatedAfterMs : (untilMs ?? Number.NaN)) - msAt(own, time)) <
          1000,
      );
      const { lost } = between(own, 0, msAt(own, time));
      return (isEnd === true && lost <= 0.1 * lostOf(own)) || `${lost} were lost before`;
    },
  ],
  [
    `The outage would then have ended by ${TIME}`,
    ({ own, changed }, time) => {
      const shareAfter = (run: Json, fromMs: number) => between(run, fromMs, run.clock.toMs).share;
      const [was, is] = [shareAfter(own, own.clock.toMs - 10_000), shareAfter(changed, msAt(own, time))];
      return (was > 0.01 && is < was / 5) || `${is} are lost after it, and ${was} at the end of the run`;
    },
  ],
  [
    `The rush ended at ${TIME}, but the system had not recovered when the run ended`,
    ({ own }, time) => {
      const [first, then, last] = [0, msAt(own, time) + 1000, own.clock.toMs - 10_000].map((ms) =>
        between(own, ms, ms + 10_000),
      );
      const isOver = (then?.offered ?? 0) <= 1.5 * Math.max(first?.offered ?? 0, last?.offered ?? 0) + 10;
      return (
        (isOver && (last?.share ?? 0) > 0.01) ||
        `${then?.offered} requests after it, ${last?.share} lost at the end`
      );
    },
  ],
  [
    `It costs ${COUNT} .+ more`,
    ({ own, changed }, amount) =>
      isNear(amount, (changed.costs?.total ?? 0) - (own.costs?.total ?? 0)) ||
      `${changed.costs?.total} instead of ${own.costs?.total}`,
  ],
  [
    "(?:However,|With this change,) (.+)",
    async ({ changed, set, simulate }, told) => {
      const why = told.replace("a goal of 99.9 % answered requests", "“answered”");
      const says = ({ goals = [] }: Json) => goals.some((goal) => goal.unsettled?.split(". ")[0] === why);
      // If no goal of the file covers requests, the search has added this one. Published facts refer to the file's budgets.
      const usual = ["budgets=[{id: answered, figure: availability, min: 99.9%}]", "published=null"];
      return says(changed) || says(await simulate([...set, ...usual])) || "no wait grows";
    },
  ],
  [
    `Equal rows hold only ${COUNT} of the ${COUNT} (\\S+), so the run lacks the rest`,
    ({ own, changed }, is, was, item) => {
      const stockIn = ({ scenario }: Json) => {
        const { items } = scenario.resolved as { items?: Record<string, { count: number; stock: number }> };
        return (items?.[item]?.count ?? 0) * (items?.[item]?.stock ?? 0);
      };
      return (isNear(is, stockIn(changed)) && isNear(was, stockIn(own))) || "another stock";
    },
  ],
  ["The goal “(.+)” counts only the wait for a consumer", ({ changed }, id) => isMetByWaits(changed, id)],
  [
    "The time-out frees the threads of (\\S+) that wait for lost calls",
    ({ set }, from) =>
      set.some((change) => change.startsWith(`services.${from}.`) && change.includes(".timeout=")) ||
      "it sets no such time-out",
  ],
  [
    "That goal also counts copies that are delivered again after the visibility time-out",
    ({ changed }) =>
      JSON.stringify(changed.scenario.resolved).includes('"visibilityTimeout":') || "no queue has one",
  ],
  [
    "Of the servers of (\\S+), there would be (\\d+ in .+)",
    ({ set }, service, list) =>
      (list.match(/\d+(?= in )/g) ?? []).every((count) =>
        set.some(
          (change) => change.startsWith(`services.${service}.servers=`) && change.includes(`: ${count}`),
        ),
      ) || "it sets other numbers",
  ],
  [
    `This change can backfire: if (.+), the changed system loses ${COUNT} requests, and today’s system (?:none|${COUNT})`,
    backfires,
  ],
  [
    `That run was lucky: in a typical run with this change, ${COUNT} requests went unanswered`,
    async ({ own, set, changed, simulate }, count) => {
      const lost = [lostOf(changed)];
      const { others = [], mostlyMissed } = triedIn({ own, set }) ?? {};
      for (let n = 2; n <= (mostlyMissed?.of ?? 1 + others.length); n++)
        lost.push(lostOf(await simulate(set, { seed: `${own.seed}/${n}`, k: own.scale.k })));
      return isNear(count, Math.round(median(lost) ?? 0)) || `the runs lose ${lost}`;
    },
  ],
  [
    "Only answered requests count for the goals? (.+)",
    (compared, list) =>
      lostOf(compared.changed) > 0
        ? areGoals(compared, list, (goal) => goal.figure === "latency" && isWithin(goal))
        : "all requests are answered",
  ],
  [
    "Check that (\\S+) can take that many calls at a time: the file sets no limit for it",
    ({ own, set }, partner) =>
      (partner in (own.scenario.resolved.partners ?? {}) &&
        set.some((change) => change.includes(".consumers="))) ||
      "it adds no consumers of a partner",
  ],
  [
    "Losing the data centre (\\S+) may be worse, because more servers of (\\S+) stand there",
    ({ own, set }, campus, service) =>
      (own.incidents?.every(({ part }) => part !== campus) === true &&
        set.some((change) => change.startsWith(`services.${service}.servers=`))) ||
      "that data centre is the lost one",
  ],
  [
    "The higher limit also admits the (.+), which no goal covers",
    ({ own, changed }, who) =>
      answeredOf(changed, kindsIn(own, who)) > answeredOf(own, kindsIn(own, who)) || "it admits no more",
  ],
  [
    "Calls from (.+) to (.+) have no time-out, so each lost call blocks a thread for good",
    async ({ own, simulate }, from, to) =>
      2 * lostOf(await simulate([`services.${from}.calls.${to}.timeout=1s`])) < lostOf(own) ||
      "a time-out does not end the outage",
  ],
  [
    "A call from (.+) that times out keeps its connection, and the pool opens another one",
    async ({ own, set, simulate }, from) => {
      const cancelled = await simulate([`services.${from}.calls.${set[0]?.split(".")[1]}.cancel=true`]);
      return lostOf(cancelled) < lostOf(own) || "calls that are cancelled lose as many requests";
    },
  ],
  [
    "During the update, both old and new servers of (\\S+) hold connections",
    ({ own }, from) =>
      (own as { timeline?: Entry[] }).timeline?.some(
        ({ part, text }) =>
          part === from &&
          Number(/ of its (\d+) servers/.exec(String(text))?.[1]) >
            Number(
              (own.scenario.resolved as { services?: Record<string, { servers: number }> }).services?.[from]
                ?.servers,
            ),
      ) || "no more servers than usual lacked connections",
  ],
  [
    "The autoscaler added servers of (\\S+), and some of them got no connection to (\\S+)",
    ({ own }, from, to) =>
      (own as { timeline?: Entry[] }).timeline?.some(
        ({ part, text }) => part === from && String(text).startsWith(`no connection to ${to} `),
      ) || "all servers had connections",
  ],
  // These sentences have no figures of the two runs.
  [
    "What would help: .+|(?:First|Second|Third|Fourth), .+|This advice holds only if .+|It also requires that .+|Do not use .+|A trade-off: .+|But it ends the overload, .+|The added servers cost money in quiet hours, too|The maximum of the scaling rule has to rise, too|If .+ completes a call that has timed out, its work is done twice|(?:A smaller increase|Smaller increases|A smaller change|Fewer than .+) may be enough|This change helps less if the (?:fault is (?:longer and )?more severe|(?:fault|rush) lasts longer)",
    () => true,
  ],
];

/** Each part that needs a standby misses a goal without the faults of all other parts. */
export async function needsStandby(own: Json, list: string, simulate: Simulate): Promise<Verdict> {
  const { faults = [] } = own.scenario.resolved;
  for (const part of list === "every database" ? [] : idsIn(list).ids) {
    const hits = (fault: (typeof faults)[number]) =>
      part === "the database" ? "set" in fault : partsOf(own, fault).includes(part);
    const alone = await simulate(faults.flatMap((fault, i) => (hits(fault) ? [] : [`faults.${i}.off=true`])));
    if (lostOf(alone) === 0 && alone.goals?.every(isWithin)) return `the faults of ${part} do no harm`;
  }
  return true;
}

/** The goals of the runs with a change, for the first seeds. */
async function goalsOfSeeds(
  { own, set, simulate }: Pick<Compared, "own" | "set" | "simulate">,
  seeds: number,
): Promise<(readonly Goal[])[]> {
  const all: (readonly Goal[])[] = [];
  for (let n = 1; n <= seeds; n++) {
    const other = n === 1 ? undefined : { seed: `${own.seed}/${n}`, k: own.scale.k };
    all.push((await simulate(set, other)).goals ?? []);
  }
  return all;
}
