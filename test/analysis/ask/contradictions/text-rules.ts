import { formOf } from "../../../../src/findings/form/form.ts";
import { titleOf } from "../../../../src/findings/form/title.ts";
import { judgementOf } from "../../../../src/findings/judgement.ts";
import { momentsOf } from "../../../../src/findings/moments/moments.ts";
import { REPORTED_MIN } from "../../../../src/result/derived/loss-windows.ts";
import { unansweredRequests } from "../../../../src/result/derived/unanswered.ts";
import type { Result } from "../../../../src/result/result.ts";
import { stepsOf } from "../../../../src/result/steps.ts";
import { plainText, type Sentence } from "../../../../src/result/text/message.ts";
import { run } from "../../../../src/run/run.ts";
import { workOut } from "../../../report/formula.ts";
import { scenarioOf } from "../../../system/laws/small-night.ts";
import type { Examined } from "./examined.ts";

type Rule = (system: Examined) => Promise<readonly string[]>;

/** The sentences that a run prints about itself. */
function sentencesOf(result: Result): Sentence[] {
  const { lines, rows, notes, timeline } = formOf(result);
  const all = [...lines, ...rows.flatMap(({ cells }) => cells), ...notes, ...timeline];
  return [titleOf(result), ...all.map(({ text }) => (typeof text === "string" ? [text] : text))];
}

/** Sentences in which a figure is compared with itself, or in which a name has an article. */
const WRONG_WORDS = [
  /(\d[\d.,]*(?: [a-zA-Z%]+)?) instead of \1(?![\d.,])/,
  /\b[Aa]n? (?:slow |silent |failing |frozen )?(?:web|stock|bank)\b/,
];

/** Each figure in a sentence is that of the result. */
const figures: Rule = async ({ own }) => {
  const all = sentencesOf(own);
  const wrong = all.flatMap((sentence) =>
    sentence.flatMap((part) => {
      if (typeof part === "string" || "name" in part) return [];
      const value = workOut(own, part.from);
      const isSame = Math.abs(value - part.value) <= 1e-6 * Math.abs(value);
      return isSame ? [] : [`${part.text} is ${part.value}, but ${part.from} is ${value}`];
    }),
  );
  const texts = all.map(plainText);
  return [...wrong, ...texts.filter((text) => WRONG_WORDS.some((words) => words.test(text)))];
};

/** A budget that expects a failure makes no verdict better. */
const claims: Rule = async ({ text, own }) => {
  const claim = await run(scenarioOf(`${text}  - {id: outage, figure: availability, max: 99.8%}\n`));
  const isMet = claim.goals?.find(({ id }) => id === "outage")?.isKept === true;
  const before = judgementOf(own);
  const after = judgementOf(claim);
  const isBetter = isMet && before.tone !== "good" && after.tone === "good";
  return isBetter ? [`${before.tone}, but ${after.tone} with a budget that expects an outage`] : [];
};

/** Sentences about a run follow its figures: its end, the order of its events, and its praise. */
const course: Rule = async ({ own }) => {
  const moments = momentsOf(own);
  const texts = moments.map(({ text, detail }) => `${plainText(text)} ${plainText(detail)}`);
  const { tone } = judgementOf(own);
  const worst = Math.max(
    ...stepsOf(own).map(
      (step) => unansweredRequests(own, step).value / Math.max(1, own.totals[step].offered),
    ),
  );
  const isMissed = own.goals?.some(({ isKept }) => isKept === false) === true;
  const firstFault = Math.min(...moments.flatMap(({ role, atMs }) => (role === "fault" ? [atMs] : [])));
  const early = moments.filter(({ role, atMs }) => role === "broke" && atMs < firstFault);
  const has = (wanted: string) => moments.some(({ role }) => role === wanted);
  const wasDown = moments.some(({ event }) => event === "standstill");
  const lastFault = Math.max(...(own.incidents ?? []).map(({ untilMs }) => untilMs ?? own.clock.endedMs));
  const goesOn = lostBetween(own, lastFault + AFTERMATH_MS, own.clock.endedMs);
  return [
    ...(tone === "good" && (isMissed || worst > 0.1) ? [`praised: ${plainText(titleOf(own))}`] : []),
    ...(wasDown && !has("open") && !has("end") ? ["an outage without an end"] : []),
    ...(Number.isFinite(firstFault) && lostBetween(own, 0, firstFault) === 0
      ? early.map(({ text }) => `before its cause: ${plainText(text)}`)
      : []),
    ...(has("open") && lostBetween(own, own.clock.toMs - 2000, own.clock.endedMs) === 0
      ? [`nothing fails at the end: ${texts.at(-1)}`]
      : []),
    ...(goesOn > 0.5 * unansweredRequests(own).value && goesOn >= REPORTED_MIN && !has("broke")
      ? [`${goesOn} requests are lost after the faults, for no reason`]
      : []),
  ];
};

/** Requests that a fault delayed may fail this long after its end [ms]. */
const AFTERMATH_MS = 5000;

/** Counts of all steps in a time. */
function countsBetween({ series }: Result, fromMs: number, toMs: number) {
  const window = (ms: number) => Math.max(0, Math.floor((ms - series.fromMs) / series.stepWindowMs));
  const sum = (...names: readonly ("full" | "degraded" | "refused" | "failed")[]) =>
    Object.values(series.steps)
      .flatMap((stepSeries) => names.map((name) => stepSeries[name]))
      .reduce(
        (total, counts) => total + counts.slice(window(fromMs), window(toMs)).reduce((a, b) => a + b, 0),
        0,
      );
  return { answered: sum("full", "degraded"), lost: sum("refused", "failed") };
}

const lostBetween = (result: Result, fromMs: number, toMs: number): number =>
  countsBetween(result, fromMs, toMs).lost;

export const TEXT_RULES = { figures, claims, course } satisfies Record<string, Rule>;
