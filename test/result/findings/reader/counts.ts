import { mean, range } from "d3-array";
import { allOf } from "./answer-runs.ts";
import {
  answeredOf,
  between,
  COUNT,
  checked,
  DURATION,
  degradedOf,
  type Form,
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
  offeredOf,
  shareIn,
  slowOf,
  sum,
  TIME,
  trafficEndOf,
  type Verdict,
} from "./figures.ts";

/** Whether a goal on the age of waiting messages is not missed, although messages are late. */
export function isMetByWaits(run: Json, id: string): Verdict {
  const goal = run.goals?.find((one) => one.id === id);
  return (goal?.figure === "queueAge" && goal.isKept !== false && lateOf(run) > 0) || "it is another goal";
}

/** The words for messages that wait no more. */
const GONE = "lost|(?:lost or )?in the dead-letter queue";

/** Whether the books of a queue have the lost messages and dead letters that these words name, and no others. */
const fits = (how: string, { lost = 0, dead = 0 }): boolean =>
  how.startsWith("still") || (how.includes("lost") === lost > 0 && how.includes("dead") === dead > 0);

/** Orders of magnitude, which stand for counts that a coarse scale does not know better. */
const MAGNITUDES = [
  "dozens",
  "hundreds",
  "thousands",
  "tens of thousands",
  "hundreds of thousands",
  "millions",
  "tens of millions",
  "hundreds of millions",
];
const PART = String.raw`((?:[Aa]bout )?[\d.,]+(?: (?:million|billion))?|\D+? out) of ${COUNT}`;
const SHARE = String.raw`((?:nearly )?all|\d+ in [\d,]+)`;
const GOALS = "(?:Goal|Expectation)s?";

/** Whether a text tells a part of a whole. An order of magnitude may stand only for a small share, counted at a coarse scale. */
function isPart(
  { scale }: Json,
  [part, whole]: readonly [string, string],
  value: number,
  of: number,
): Verdict {
  const text = part.toLowerCase().replace(/ out$/, "");
  const power = 1 + MAGNITUDES.indexOf(text);
  const isRough = power > 0 || text.startsWith("about ");
  const isSo =
    power > 0
      ? Math.floor(Math.log10(value)) === power
      : isRough
        ? Math.abs(numberIn(text) - value) <= 0.1 * value
        : isNear(text, value);
  const mayBeRough = scale.k > 1 && (value < 0.03 * of || value < 100 * scale.k);
  return (isSo && isNear(whole, of) && (!isRough || mayBeRough)) || `${value} of ${of}`;
}

const isPartOfAll = (own: Json, part: string, whole: string) =>
  isPart(own, [part, whole], lostOf(own), offeredOf(own));

/** Requests in "10:02:00 to 10:04:00 and from 10:08:00 to the end". */
function inTimes(own: Json, when: string, kinds?: string[], endMs = Number.POSITIVE_INFINITY) {
  const at = (time = "") => (time === "the end" ? endMs : msAt(own, time));
  const spells = when.split(" and from ").map((spell) => spell.split(" to ").map(at) as [number, number]);
  const counts = spells.map(([from, to]) => between(own, from, to, kinds));
  const [lost, answered] = [sum(counts.map((one) => one.lost)), sum(counts.map((one) => one.answered))];
  // A time is too early, or too late, if nothing was lost in its first or last tenth.
  const isLoose = spells.some(([from, to]) => {
    const until = Math.min(to, trafficEndOf(own));
    const tenth = Math.max(own.series.stepWindowMs, (until - from) / 10);
    const first = between(own, from, from + tenth, kinds);
    // Requests may wait for a while before the first of them fails.
    const isEarly = first.lost === 0 && first.answered >= 0.1 * first.offered;
    return isEarly || between(own, until - tenth, to, kinds).lost === 0;
  });
  // Requests may have waited until the outage was over.
  const offered = when.endsWith("the end") ? 0 : sum(counts.map((one) => one.offered));
  const haveWaited = (of: { lost: number; answered: number; offered: number }) =>
    (of.lost > 9 * of.answered ? 0.9 : 0.8) * of.offered > of.lost + of.answered;
  const all = haveWaited({ lost, answered, offered }) ? offered : lost + answered;
  const shares = counts.map((one, i) =>
    spells[i]?.[1] !== endMs && haveWaited(one) ? one.lost / one.offered : one.share,
  );
  return { lost, share: lost / all, shares, isLoose };
}

const isShare = (said: string, share: number): boolean =>
  Math.abs(shareIn(said) - share) <= (share < 0.1 ? 0.2 * share : Math.max(0.06, 0.1 * share));

function areGoals(own: Json, list: string, isKept: boolean | null): Verdict {
  const all = (own.goals ?? []).flatMap((goal) => (goal.isKept === isKept ? [goal.id] : []));
  const { ids, count } = idsIn(list);
  return (all.length === count && ids.every((id) => all.includes(id))) || all.join();
}

/** A time, a share, a rate or a factor as a result has it. */
const figureIn = (text: string): number =>
  new RegExp(`^${DURATION}$`).test(text)
    ? msIn(text)
    : Number.parseFloat(text.replaceAll(",", "")) *
      (text.endsWith("%") ? 0.01 : / k/.test(text) ? 1e3 : / M/.test(text) ? 1e6 : 1);

/** Whether a missed goal has this figure and this limit. */
function isFigure(own: Json, id: string, said: string, saidLimit: string): Verdict {
  const { value, max, min, isKept } = own.goals?.find((goal) => goal.id === id) ?? {};
  const isSo = (text: string, figure?: number | null) =>
    Math.abs(figureIn(text) - (figure ?? Number.NaN)) <= 0.06 * (figure ?? 0);
  return (
    (isKept === false && isSo(said, value) && (isSo(saidLimit, max) || isSo(saidLimit, min))) ||
    `${value}, limits ${min} and ${max}`
  );
}

const SPELL = `(?:From|On and off from) ([^,]+), ${SHARE} (.+?) went unanswered`;

/** The times that a finding names hold nearly all losses of the kinds that it names. */
export function areTimesWhole(own: Json, text: string): Verdict {
  const spells = [...text.matchAll(new RegExp(SPELL, "g"))];
  const kinds = [...new Set(spells.flatMap(([, , , who = ""]) => kindsIn(own, who)))];
  const lostUntil = (endMs?: number) =>
    sum(spells.map(([, when = ""]) => inTimes(own, when, kinds, endMs).lost));
  const endMs = trafficEndOf(own);
  const told = text.includes("After the traffic had ended at ")
    ? lostUntil(endMs) + between(own, endMs, Number.POSITIVE_INFINITY, kinds).lost
    : lostUntil();
  const part = told / lostOf(own, kinds);
  return (
    spells.length === 0 ||
    part >= (spells.length === 1 ? 0.9 : 0.8) ||
    `only ${part} of the losses are in this time`
  );
}

/** Some metrics of a part, averaged over the last windows of the traffic, and in the last window of the run. */
function lastValues(
  { series, clock }: Json,
  family: string,
  name: string,
  metric: RegExp,
  windows = 1,
): number[] {
  const last = Math.floor((clock.toMs - series.fromMs) / series.partWindowMs) - 1;
  return Object.entries(series.parts[family] ?? {})
    .filter(([part]) => part.split(/[:/]/)[0] === name)
    .flatMap(([, metrics]) => Object.entries(metrics).filter(([key]) => metric.test(key)))
    .flatMap(([, values]) => [mean(values.slice(0, last + 1).slice(-windows)) ?? 0, values.at(-1) ?? 0]);
}

/** Sentences that follow from the figures of the run alone. */
export const COUNTS: readonly Form<Json>[] = [
  ["Also, (.+)", (own, warning) => checked(COUNTS, own, `But ${warning}`)],
  [
    "But the queue (\\S+) was filling up at the end, so a longer run may miss goals",
    (own, queue) => lastValues(own, "queues", queue, /^depth$/).some((depth) => depth > 0) || "it is empty",
  ],
  [
    SPELL,
    (own, when, said, who) => {
      // "The end" is that of the traffic, or a later time at which the last requests fail.
      const { fromMs, stepWindowMs, steps } = own.series;
      const windows = Math.max(...Object.values(steps).map(({ failed }) => failed.length));
      const ends = range(trafficEndOf(own), fromMs + (windows + 1) * stepWindowMs, stepWindowMs);
      const all = (when.endsWith("the end") ? ends : [0]).map((endMs) =>
        inTimes(own, when, kindsIn(own, who), endMs),
      );
      if (all.every(({ isLoose }) => isLoose)) return "nothing is lost at its start or end";
      const isSo = all.some(
        ({ share, shares }) => isShare(said, share) && Math.max(...shares) < 2 * Math.min(...shares),
      );
      return isSo || `the shares are ${all[0]?.shares}`;
    },
  ],
  [
    `Most other .+ were kept waiting until ${TIME}`,
    (own, end) => {
      const { text = "" } = own.findings?.find((one) => one.text.includes(" were kept waiting until ")) ?? {};
      const [, when = "", , who = ""] = new RegExp(SPELL).exec(text) ?? [];
      const [from = 0, to = 0] = when.split(" to ").map((time) => msAt(own, time));
      const { answered, offered, lost } = between(own, from, to, kindsIn(own, who));
      if (msAt(own, end) !== to) return "the outage ended at another time";
      return answered < 0.25 * (offered - lost) || `${answered} were answered meanwhile`;
    },
  ],
  [
    `Requests had been piling up since ${TIME}`,
    (own, time) => {
      const { text = "" } = own.findings?.find((one) => one.text.includes(" piling up since ")) ?? {};
      const [, first = ""] = new RegExp(`rom ${TIME}`).exec(text) ?? [];
      const growthOf = (kind: string) => {
        const { answered, offered, lost } = between(own, msAt(own, time), msAt(own, first), [kind]);
        return (offered - answered - lost) / offered;
      };
      return Object.keys(own.totals).some((kind) => growthOf(kind) > 0.15) || "nearly all of them ended";
    },
  ],
  [
    `Hardly any .+ were answered until ${TIME}`,
    (own, until) => {
      const { text = "" } = own.findings?.find((one) => one.text.includes(" were answered until ")) ?? {};
      const [, when = "", , who = ""] = new RegExp(SPELL).exec(text) ?? [];
      const { answered, offered } = between(
        own,
        msAt(own, when.slice(0, 8)),
        msAt(own, until),
        kindsIn(own, who),
      );
      return answered < 0.1 * offered || `${answered} were answered`;
    },
  ],
  [
    `Earlier, ${COUNT} (.+) had gone unanswered, the first at ${TIME}`,
    (own, count, who, first) => {
      const { text = "" } = own.findings?.find((one) => one.text.includes(" Earlier, ")) ?? {};
      const starts = [...text.matchAll(new RegExp(`[Ff]rom ${TIME}`, "g"))].map(([, time = ""]) =>
        msAt(own, time),
      );
      const { lost } = between(own, msAt(own, first), Math.min(...starts), kindsIn(own, who));
      return isNear(count, lost) || `${lost} then`;
    },
  ],
  [
    `After that, ${COUNT} more (.+) went unanswered until ${TIME}`,
    (own, count, who, until) => {
      const { text = "" } = own.findings?.find((one) => one.text.includes(" After that, ")) ?? {};
      const [, end = ""] = [...text.matchAll(new RegExp(` to ${TIME}`, "g"))].at(-1) ?? [];
      const { lost } = between(own, msAt(own, end), msAt(own, until), kindsIn(own, who));
      return isNear(count, lost) || `${lost} then`;
    },
  ],
  [
    `At worst, between ${TIME} and ${TIME}, ${SHARE} (.+) went unanswered`,
    (own, from, to, said, who) => {
      const { share } = between(own, msAt(own, from), msAt(own, to), kindsIn(own, who));
      return isShare(said, share) || `the share is ${share}`;
    },
  ],
  [
    `But ${PART} (.+) went unanswered, and no goal on availability covers them`,
    (own, part, whole, who) =>
      isPart(own, [part, whole], lostOf(own, kindsIn(own, who)), offeredOf(own, kindsIn(own, who))),
  ],
  [
    `In the last ${DURATION} of the traffic, ${SHARE} (.+) still went unanswered`,
    (own, time, said, who) => {
      const { share } = between(own, own.clock.toMs - msIn(time), own.clock.toMs, kindsIn(own, who));
      return isShare(said, share) || `the share is ${share}`;
    },
  ],
  [
    String.raw`But the simulation assumes that the health checks of (\S+) pass while (\S+) fails, because .whenFailed. also applies to them`,
    ({ series }, from, to) =>
      Object.entries(series.parts.calls ?? {}).some(
        ([call, { failShare = [] }]) => call.startsWith(`${from} > ${to}`) && failShare.some(Boolean),
      ) || "no such call fails",
  ],
  [
    String.raw`But the simulation assumes that \S+ recognises ${COUNT} repeated messages from the queue (\S+)`,
    ({ books }, count, queue) => isNear(count, books?.[queue]?.duplicatesStopped ?? 0) || "another count",
  ],
  [`In the whole run: ${PART} requests(?: of all kinds)?`, isPartOfAll],
  [
    `Fewer than ${COUNT} of ${COUNT} requests went unanswered`,
    (own, most, all) => (lostOf(own) < numberIn(most) && isNear(all, offeredOf(own))) || `${lostOf(own)}`,
  ],
  [`${PART} requests went unanswered(?:, spread over the whole run)?`, isPartOfAll],
  [
    `${PART} requests went unanswered, nearly all (?:on and off )?from (.+)`,
    (own, part, whole, when) =>
      inTimes(own, when).lost < 0.9 * lostOf(own)
        ? "many are lost at other times"
        : isPartOfAll(own, part, whole),
  ],
  [
    `${PART} requests went unanswered, (?:nearly all|mostly (.+) that failed) after the traffic had ended at ${TIME}`,
    (own, part, whole, who, end) => {
      const { lost } = between(
        own,
        msAt(own, end),
        Number.POSITIVE_INFINITY,
        kindsIn(own, who || "requests"),
      );
      return msAt(own, end) === own.clock.toMs && 2 * lost > lostOf(own)
        ? isPartOfAll(own, part, whole)
        : `${lost} then`;
    },
  ],
  [
    `All ${COUNT} requests were answered`,
    (own, all) => (lostOf(own) === 0 && isNear(all, offeredOf(own))) || `${lostOf(own)} were not`,
  ],
  [
    `(?:Nearly all|All) ${COUNT} (?:answered )?(.+) took over ${DURATION}( at the servers)?`,
    (own, all, who, limit, atServers) => {
      const kinds = kindsIn(own, who);
      const count = slowOf(own, msIn(limit), kinds, atServers === "" ? "client" : "service");
      const answered = answeredOf(own, kinds);
      return (count >= 0.95 * answered && isNear(all, answered)) || `${count} of ${answered}`;
    },
  ],
  [
    `${COUNT} of ${COUNT} (?:answered )?(.+) took over ${DURATION}( at the servers)?`,
    (own, slow, all, who, limit, atServers) => {
      const kinds = kindsIn(own, who);
      const count = slowOf(own, msIn(limit), kinds, atServers === "" ? "client" : "service");
      return (
        (isNear(slow, count) && isNear(all, answeredOf(own, kinds))) ||
        `${count} of ${answeredOf(own, kinds)}`
      );
    },
  ],
  [
    `${PART} (?:payments|messages in the queue (.+)) (?:was|were) not handled within ${DURATION}`,
    (own, part, whole, queue) => {
      const { late = 0, missing = 0, owed = 0 } = own.books?.[queue || "wallet"] ?? {};
      return isPart(own, [part, whole], queue === "" ? lateOf(own) : late + missing, owed);
    },
  ],
  [
    "These clients wait for each answer, so real users would see more slow ones",
    (own) => JSON.stringify(own.scenario.resolved).includes('"closed":') || "no client waits",
  ],
  [
    "(?:For the goals? .+, u|U)nanswered requests count as too slow|In this mean, an unanswered request counts .+",
    (own) =>
      (own.goals?.some(({ isKept, max }) => isKept === false && max !== null) && lostOf(own) > 0) ||
      "none is lost",
  ],
  [
    "That goal also counts copies that are delivered again after the visibility time-out",
    (own) => JSON.stringify(own.scenario.resolved).includes('"visibilityTimeout":') || "no queue has one",
  ],
  [
    `Of these messages, ${COUNT} (?:was|were) (${GONE}|still not handled at the end), and the other messages arrived late`,
    (own, lost, how) =>
      Object.values(own.books ?? {}).some(
        (book) => isNear(lost, book.missing ?? 0) && Boolean(book.late) && fits(how, book),
      ) || "no queue has as many",
  ],
  [
    "For the goals? .+, lost messages count as too old",
    (own) => ofBooks(own, "missing") > 0 || "no message is lost",
  ],
  [
    `${PART} messages in the queue (.+) (?:was|were) handled twice`,
    (own, part, whole, queue) => {
      const { writtenTwice = 0, publishedTwice = 0, owed = 0 } = own.books?.[queue] ?? {};
      return isPart(own, [part, whole], writtenTwice + publishedTwice, owed);
    },
  ],
  [
    `${PART} messages in the queue (.+) (?:was|were) never handled`,
    (own, part, whole, queue) => {
      const { missing = 0, owed = 0 } = own.books?.[queue] ?? {};
      return isPart(own, [part, whole], missing, owed);
    },
  ],
  [
    "(?:It|They) went to the dead-letter queue",
    ({ books = {} }) =>
      Object.values(books).some(({ dead = 0, missing = 0 }) => missing > 0 && dead >= missing) ||
      "no queue has given up all of its missing messages",
  ],
  [
    `${COUNT} of ${COUNT} (.+?) were answered .+`,
    (own, some, all, who) =>
      isPart(own, [some, all], degradedOf(own, kindsIn(own, who)), offeredOf(own, kindsIn(own, who))),
  ],
  [
    `In the minute from ${TIME} on, ${SHARE} (.+) went unanswered`,
    (own, from, said, who) => {
      const { share } = between(own, msAt(own, from), msAt(own, from) + 60_000, kindsIn(own, who));
      return isShare(said, share) || `the share is ${share}`;
    },
  ],
  [
    String.raw`${GOALS} missed(?: at this scale)?: (.+?)(?: \(\d+ of \d+\))?`,
    (own, list) => areGoals(own, list, false),
  ],
  [
    String.raw`${GOALS} undecided: (.+?)(?: \(\d+ of \d+\))?(?:, because .+)?`,
    (own, list) => areGoals(own, list, null),
  ],
  [
    "The goals? (“.+”.*?) (?:was|were) met, but no goal on availability covers the unanswered (.+)",
    (own, list, who) =>
      lostOf(own, kindsIn(own, who)) > 0
        ? areGoals(own, list.replace(/[“”]/g, ""), true)
        : "all are answered",
  ],
  [
    "The goals? (“.+”.*?) (?:is|are) undecided(?:: .+)?",
    (own, list) => areGoals(own, list.replace(/[“”]/g, ""), null),
  ],
  [
    String.raw`(?:The (?:goal|expectation) was|(?:Both|All \d+) (?:goal|expectation)s were) met(?: in this run)?, with ${COUNT} .+ a second in the busiest 10 s`,
    (own, rate) => {
      const { fromMs, toMs } = own.clock;
      const rates = range(fromMs, toMs, 10_000).map((ms) => between(own, ms, ms + 10_000).offered / 10);
      const isPeak =
        toMs - fromMs < 10_000 ||
        "shake" in own.totals ||
        Math.abs(numberIn(rate) - Math.max(...rates)) <= 0.06 * Math.max(...rates);
      return own.goals?.every(({ isKept }) => isKept === true) ? isPeak || `${rates}` : "not all were met";
    },
  ],
  [
    `(?:At the time of|When) .+?, (at least )?${COUNT} .+?(, and none at other times)?`,
    (own, isLowerBound, count, isAll) => {
      if (isAll && Math.abs(numberIn(count) - lostOf(own)) > 0.051 * lostOf(own))
        return `${lostOf(own)} in all`;
      const harms = (own.incidents ?? []).map(({ harm }) => harm?.count ?? 0);
      const [least, most] = isLowerBound ? [0.9, 1] : [0.949, 1.051];
      return (
        (numberIn(count) <= most * sum(harms) && numberIn(count) >= least * Math.min(...harms)) || `${harms}`
      );
    },
  ],
  [
    "(The|In [^,]+, the) .+ was (.+), and the goal “(.+)” (?:needs|allows) (.+)",
    (own, period, value, id, limit) => {
      const { budgets = [] } = own.scenario.resolved as {
        budgets?: { id: string; slices?: unknown; when?: unknown }[];
      };
      const { slices, when } = budgets.find((budget) => budget.id === id) ?? {};
      return period === "The" && (slices ?? when)
        ? "that is not the whole run"
        : isFigure(own, id, value, limit);
    },
  ],
  [
    "It took (.+) until .+ answered(?: in full)? in every second, and the goal “(.+)” allows (.+)",
    (own, value, id, limit) => isFigure(own, id, value, limit),
  ],
  [
    "For the goal “(.+)”, the time counts from the start of the fault, not from its end",
    ({ scenario }, id) => {
      const { budgets = [] } = scenario.resolved as {
        budgets?: { id: string; figure: string; fault?: string }[];
      };
      const { figure, fault } = budgets.find((budget) => budget.id === id) ?? {};
      return (figure === "recovery" && fault !== undefined) || "that is no goal on the recovery from a fault";
    },
  ],
  [
    "Some seconds before the fault were below that share, too",
    (own) => {
      const firstMs = Math.min(...(own.incidents ?? []).map(({ atMs }) => atMs));
      return between(own, own.clock.fromMs, firstMs).lost > 0 || "no request is lost before it";
    },
  ],
  [
    `At the end, ${COUNT} messages? in the queue (.+) (?:was|were) (${GONE}|still not handled)`,
    (own, count, queue, how) => {
      const { owed = 0, written = 0, ...book } = own.books?.[queue] ?? {};
      return (isNear(count, owed - written) && fits(how, book)) || `${owed - written} are left`;
    },
  ],
  [
    String.raw`At the end, (?:about (\d+) %|nearly all) of the threads of (\S+) were still blocked on (\S+)`,
    (own, percent, from, to) => {
      const shares = lastValues(own, "calls", `${from} > ${to}`, /^threadsShare$/);
      return shares.some((share) => Math.abs(100 * share - Number(percent || 100)) <= 10) || `${shares}`;
    },
  ],
  [
    String.raw`At the end, (\S+) was ((?:nearly )?saturated|(?:close to|at) its admission limit), so a longer run may (?:miss goals|fare worse)`,
    (own, part, how) => {
      const [ofMinute, isNearly] = [
        lastValues(own, "services", part, /tilisation$/, 6),
        /^(nearly|close)/.test(how),
      ];
      if (isNearly && ofMinute.some((share) => share > 0.9)) return true;
      const shares = ["services", "items"].flatMap((family) => lastValues(own, family, part, /tilisation$/));
      return shares.some((share) => share > 0.95) || `${shares}`;
    },
  ],
  [
    String.raw`At the end, (?:\S+ and )?the consumers of (\S+) were (nearly )?saturated, so a longer run may (?:miss goals|fare worse)`,
    (own, queue, nearly) =>
      [1, 6]
        .flatMap((windows) => lastValues(own, "queues", queue, /^utilisation$/, windows))
        .some((share) => share > (nearly ? 0.9 : 0.95)) || "they had time",
  ],
  [
    String.raw`At the end, the pool from (\S+) to (\S+) was saturated, so a longer run may (?:miss goals|fare worse)`,
    (own, from, to) =>
      lastValues(own, "calls", `${from} > ${to}`, /^poolUtilisation$/).some((share) => share > 0.95) ||
      "connections were free",
  ],
  [
    String.raw`At the end, the hot partition of (\S+) was (?:nearly )?saturated, so a longer run may (?:miss goals|fare worse)`,
    (own, queue) =>
      lastValues(own, "queues", queue, /^peakAgeMs$/).some((ms) => ms > 0) || "no message waits",
  ],
  [
    String.raw`But most calls from (\S+) to (\S+) still failed at the end, (.+) after the (?:last )?fault`,
    (own, from, to, time) =>
      (lastValues(own, "calls", `${from} > ${to}`, /^failShare$/).some((share) => share > 0.5) &&
        own.incidents?.every(({ untilMs }) => (untilMs ?? 0) + msIn(time) < own.clock.toMs + 1000)) ||
      "they work, or a fault ended later",
  ],
  [
    "But no request needed (.+) during its fault",
    ({ incidents = [], series }, name) =>
      incidents.some(({ blast, part, atMs }) => {
        const rate =
          series.parts.services?.[name]?.callsRps?.[Math.floor((atMs - series.fromMs) / series.partWindowMs)];
        return blast?.inside.requests === 0 || (part === name && !rate);
      }) || "each fault had requests",
  ],
  [
    `After the traffic had ended at ${TIME}, ${COUNT} more requests? went unanswered`,
    (own, time, count) => {
      const { lost } = between(own, own.clock.toMs, Number.POSITIVE_INFINITY);
      const isAtEnd = Math.abs(msAt(own, time) - own.clock.toMs) < 1000;
      return (
        (isAtEnd && lost > 0 && Math.abs(numberIn(count) - lost) <= 0.051 * lost) || `${lost} failed then`
      );
    },
  ],
  [
    `(?:But f|F)rom ${TIME} (?:on, all|to ${TIME},) (.+) (?:had to wait: no answer came|failed) for (.+)`,
    (own, from, to, who, lasted) => {
      if (to && Math.abs(msAt(own, to) - msAt(own, from) - msIn(lasted)) >= 1000) return "the times differ";
      const { answered } = between(own, msAt(own, from), msAt(own, from) + msIn(lasted), kindsIn(own, who));
      return answered === 0 || `${answered} were answered`;
    },
  ],
  [
    "Their clients sent few other requests meanwhile, so the goals hardly count this wait|Their clients wait for each failure, so the goals may count too few",
    (own) => JSON.stringify(own).includes('"closed":') || "no clients wait for their answers",
  ],
  [
    "But a fault that (?:loses requests|does not stop) began only (.+) before the end, so a longer run may miss goals",
    (own, lasted) =>
      own.incidents?.some(({ atMs }) => Math.abs(own.clock.toMs - atMs - msIn(lasted)) < 1000) === true ||
      "no fault began then",
  ],
  [
    "But a fault has not ended, and requests still fail at a higher rate than the goal “(.+)” allows, so a longer run may miss goals",
    (own, id) => {
      const { atMs = Number.NaN } = own.incidents?.find(({ untilMs }) => untilMs === null) ?? {};
      const { budgets = [] } = own.scenario.resolved as { budgets?: { id: string; steps?: unknown }[] };
      const { steps } = budgets.find((budget) => budget.id === id) ?? {};
      const { share } = between(
        own,
        (atMs + own.clock.toMs) / 2,
        own.clock.toMs,
        Array.isArray(steps) ? steps : undefined,
      );
      return share > 0.9 * (1 - (own.goals?.find((goal) => goal.id === id)?.min ?? 0)) || `${share} are lost`;
    },
  ],
  [
    "But the update of (.+) had not finished when the run ended, so a longer run may miss goals",
    (own) =>
      own.incidents?.some(({ updatedAfterMs }) => updatedAfterMs === null) === true || "it has finished",
  ],
  [
    "But the rush “(.+)” begins only after the end of the run, so a longer run may miss goals",
    ({ scenario, clock }) =>
      Object.values(scenario.resolved.traffic).some(({ rounds = [] }) =>
        rounds.some(({ at }) => at >= clock.toMs),
      ) || "all rushes have begun",
  ],
  [
    "But the scaling rule of (.+) will stop servers after the end of the run, so a longer run may miss goals",
    ({ scenario }, name) => "scaling" in Object(scenario.resolved.services?.[name]) || "it has no rule",
  ],
  [
    "That time is `queues\\.(\\S+)\\.allowedLag`, not the longer limit of the goal “(.+)”",
    ({ goals = [], findings = [] }, queue, id) => {
      const told = findings.map(({ text }) => text.split(` in the queue ${queue} `)[1]?.split(". ")[0]);
      const [, time = ""] = /not handled within (.+)/.exec(told.join("\n")) ?? [];
      return (goals.find((goal) => goal.id === id)?.max ?? 0) > msIn(time) || "the goal allows no more";
    },
  ],
  ["The goal “(.+)” is met anyway, because it counts only the wait for a consumer", isMetByWaits],
  // These sentences repeat members of the result, or tell what was tried.
  [
    "(?:At the end, .+ (?:were still owe|too much was in wallet)|The simulation assumes |A database needs that much |Not set in the file: |No verdict|At a scale |What was simulated |But (?:only |no |\\d).+ request|Judged alone, |Tried: ).+",
    () => true,
  ],
  [
    String.raw`No (?:cause|fix)(?: for the unanswered requests)? was found(?: in \d+ runs with changes|, but only one change was tried| for the (?:(?:other )?unanswered requests|slow answers|late(?: or missing)? messages))?`,
    () => true,
  ],
  [
    "(?:A second run with other random numbers confirms|(?:Two|Three|Four|Five|Six) more runs with other random numbers confirm|No second run was made to confirm) (?:(?:the gain from )?(?:the fix|these fixes)|the causes?)",
    () => true,
  ],
];

/** Warnings that `hongbao run` has other words for. */
const WARNINGS: readonly Form<Json>[] = [
  [
    "the goal .+ is met only by all requests together, not by the (\\S+) requests alone",
    ({ totals }, step) =>
      totals[step]?.answered.full !== totals[step]?.offered || "these requests are all answered",
  ],
  [
    "(most|all) answers to (.+) were degraded",
    (run, many, who) => {
      const share = degradedOf(run, kindsIn(run, who)) / answeredOf(run, kindsIn(run, who));
      return (share > 0.5 && (many === "all") === (share === 1)) || `${share} are degraded`;
    },
  ],
  ["(.+ handled twice)", (run, text) => checked(COUNTS, run, text)],
  [
    "(.+?)(?:\\. Their .+)?",
    (run, text) => checked(COUNTS, run, `But ${text}`.replace("But at the end", "At the end")),
  ],
];

export const isWarningOf = (run: Json, warnings: string): Promise<Verdict> =>
  allOf(...warnings.split(". Also, ").map((warning) => () => checked(WARNINGS, run, warning)));
