import type { MixResult, TriedMix } from "../../result/capacity/mix-result.ts";
import { amountText, costText } from "../../result/schema/bill.ts";
import { listText } from "../../result/text/listed.ts";
import { capitalised } from "../../result/text/message.ts";
import type { ReportTable } from "../../result/text/report-table.ts";
import { terminalTable } from "../../result/text/terminal-table.ts";
import { clip, wrapped } from "../../result/text/terminal-text.ts";
import { goalsText } from "../run/verdict-text.ts";
import {
  coarseAnswer,
  missAt,
  type SearchAnswer,
  useText,
  withSearchDoubts,
  withUntestedSurvival,
} from "./search-words.ts";
import { nounAt, partText } from "./size-words.ts";

/** "40 access servers and 12 sets" */
export function mixText({ axes }: MixResult, { values }: TriedMix): string {
  const parts = axes.map(({ path }, axis) => partText(path, values[axis] ?? ""));
  return listText(parts, parts.length);
}

/** The result of a mix: "meets all budgets, but costs more; sets 80 % busy", or its missed budgets. */
export function fateText(result: MixResult, mix: TriedMix): string {
  const { verdict, fullest } = mix;
  const busiest = fullest?.busy ? `; ${fullest.name} ${useText(fullest.busy)}` : "";
  if (verdict === "holds")
    return `${mix === cheapestOf(result) ? "the cheapest that meets all budgets" : "meets all budgets, but costs more"}${busiest}`;
  if (verdict === "no data") return "too few requests to evaluate a budget";
  const [first, ...others] = errorsOf(result, mix);
  if (first === undefined) return "misses a budget";
  return `${missAt(result, result.mixes.indexOf(mix), first)}${others.length > 0 ? `. Also missed: ${goalsText(others)}` : ""}`;
}

/** Missed budgets that are required. */
function errorsOf({ budgets }: MixResult, { broken }: TriedMix): string[] {
  return broken.filter((id) => budgets.some((budget) => budget.id === id && budget.severity === "error"));
}

function cheapestOf({ cheapest, mixes }: MixResult): TriedMix | undefined {
  return cheapest === null ? undefined : mixes[cheapest];
}

/** The search does not look for mixes that are cheaper by less than this factor. */
const NEARLY = 0.989;

export function mixAnswer(result: MixResult): SearchAnswer {
  if (result.tooCoarse !== undefined) return coarseAnswer(result.tooCoarse, "capacity plan");
  return withUntestedSurvival(result, withSearchDoubts(result, cheapestAnswer(result)));
}

function cheapestAnswer(result: MixResult): SearchAnswer {
  const { status, mixes, unit, proven } = result;
  const cheapest = cheapestOf(result);
  const dearest = mixes.at(-1);
  if (cheapest === undefined || status === "none holds" || status === "no data") {
    const why =
      dearest === undefined
        ? []
        : [`${capitalised(mixText(result, dearest))}: ${fateText(result, dearest)}.`];
    const reason =
      dearest?.verdict === "breaks"
        ? "no tested mix meets all budgets"
        : "even with the largest mix, there are too few requests to evaluate a budget";
    const headline =
      status === "no data"
        ? `Undecided: ${reason}`
        : "No mix in these ranges meets all budgets, not even the largest";
    return { tone: status === "no data" ? "warn" : "bad", headline, figure: "", details: why };
  }
  const figure = costText(cheapest.cost, unit);
  const headline = `${figure} is enough: ${mixText(result, cheapest)}`;
  if (status === "all hold")
    return {
      tone: "warn",
      headline,
      figure,
      details: ["Every mix in these ranges meets all budgets, so a smaller mix may, too."],
    };
  const sure = proven === null ? undefined : mixes[proven.mix];
  const seeds = proven?.seeds ?? 0;
  return {
    tone: sure === undefined ? "warn" : "good",
    headline,
    figure,
    details: fewerSentences(result, cheapest),
    more: [
      sure === undefined
        ? "This result is only an estimate. To confirm it, allow more runs (--runs)."
        : sure === cheapest
          ? `This mix met all budgets in ${seeds} runs with different seeds.`
          : `This result is only an estimate. A larger mix was confirmed in ${seeds} runs with different seeds: ${mixText(result, sure)}, for ${costText(sure.cost, unit)}.`,
      boundSentence(result, cheapest),
      ...((result.atLeast ?? 0) < NEARLY * cheapest.cost ? ["A cheaper mix than this one may exist."] : []),
    ],
  };
}

/** "With one fewer access server, budget “fast” is missed: p99 latency is 2.4 s; it must be at most 2 s." */
function fewerSentences(result: MixResult, cheapest: TriedMix): string[] {
  return result.fewer.flatMap(({ axis, mix }) => {
    const less = result.mixes[mix];
    const path = result.axes[axis]?.path ?? "";
    const value = less?.values[axis] ?? "";
    const [first] = less === undefined ? [] : errorsOf(result, less);
    if (less === undefined || first === undefined) return [];
    const thing = nounAt(path);
    const isOne = thing !== undefined && Number(cheapest.values[axis]) - Number(value) === 1;
    const what = isOne ? `one fewer ${thing.one}` : `only ${partText(path, value)}`;
    return [`With ${what}, ${missAt(result, mix, first)}.`];
  });
}

function boundSentence({ atLeast, unit, mixes, runs }: MixResult, { cost }: TriedMix): string {
  const cheaper =
    atLeast === null || atLeast >= cost
      ? "cheaper mix in these ranges"
      : `mix below ${costText(atLeast, unit)}`;
  return `No ${cheaper} meets all budgets, assuming that more capacity never makes results worse (${runs} runs of ${mixes.length} mixes).`;
}

/** Maximum number of mixes in the terminal. The CSV tables have all. */
const SHOWN_MAX = 16;

/** The result of a search for the cheapest mix for a terminal, with the answer first. */
export function mixLines(result: MixResult): string[] {
  const { headline, details, more = [], but, hints = [] } = mixAnswer(result);
  if (result.tooCoarse !== undefined) return [`${headline}.`, ...details, ...hints];
  const { notes, tested } = result;
  const flags = tested.plan.flags.length === 0 ? "" : `, ${tested.plan.flags.join(" ")}`;
  const sentences = [
    `${headline}.`,
    ...details,
    ...(but === undefined ? [] : [but]),
    ...more,
    ...hints,
    ...notes.map((note) => `Note: ${note}.`),
  ];
  return [
    ...sentences.flatMap((sentence) => wrapped(sentence)),
    "",
    clip(`${tested.plan.scenario.name}${flags}`, 300),
    ...terminalTable(mixTable(result, shownMixes(result))),
  ];
}

/** The verdict on a mix in a few words. */
function resultText(result: MixResult, mix: TriedMix): string {
  const missed = errorsOf(result, mix);
  return mix.verdict === "breaks" && missed.length > 0
    ? `misses ${goalsText(missed)}`
    : fateText(result, mix);
}

/** Every mix with its cost and verdict, cheapest first; in a terminal, only the mixes around the answer. */
export const mixTable = (result: MixResult, mixes: readonly TriedMix[] = result.mixes): ReportTable => ({
  caption: "All tested mixes, cheapest first",
  columns: [`cost [${result.unit}]`, ...result.axes.map(({ path }) => path), "runs", "result"],
  rows: mixes.map((mix) => [amountText(mix.cost), ...mix.values, String(mix.seeds), resultText(result, mix)]),
});

/** The mixes around the answer: far cheaper and far dearer mixes say little. */
function shownMixes({ mixes, cheapest }: MixResult) {
  const from = Math.max(0, Math.min((cheapest ?? mixes.length) - SHOWN_MAX / 2, mixes.length - SHOWN_MAX));
  return mixes.slice(from, from + SHOWN_MAX);
}
