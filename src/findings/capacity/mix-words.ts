import { exclusionAtPoint, isGateUndecided } from "../../result/capacity/exclusion.ts";
import type { MixResult, TriedMix } from "../../result/capacity/mix-result.ts";
import { amountText, costText } from "../../result/schema/bill.ts";
import { listText } from "../../result/text/listed.ts";
import { capitalised } from "../../result/text/message.ts";
import type { ReportTable } from "../../result/text/report-table.ts";
import { terminalTable } from "../../result/text/terminal-table.ts";
import { clip, wrapped } from "../../result/text/terminal-text.ts";
import { goalsText } from "../run/verdict-text.ts";
import { exclusionText } from "./exclusion-words.ts";
import { coarseAnswer, missAt, type SearchAnswer, useText, withSearchDoubts } from "./search-words.ts";
import { nounAt, partText } from "./size-words.ts";

/** "40 access servers and 12 sets" */
export function mixText({ axes }: MixResult, { values }: TriedMix): string {
  const parts = axes.map(({ path }, axis) => partText(path, values[axis] ?? ""));
  return listText(parts, parts.length);
}

/** The result of a mix: "meets all budgets, but costs more; sets 80 % busy", or its missed budgets. */
export function fateText(result: MixResult, mix: TriedMix): string {
  const { verdict, fullest: busiest } = mix;
  if (verdict === "no data") return "too few requests to evaluate a budget";
  if (verdict === "holds") {
    const text =
      mix === cheapestOf(result)
        ? `the cheapest that ${requirementText(result)}`
        : "meets all budgets, but costs more";
    return busiest?.busy ? `${text}; ${busiest.name} ${useText(busiest.busy)}` : text;
  }
  const [worstBudget, ...otherBudgets] = missedBudgets(result, mix);
  if (worstBudget === undefined) return exclusionTextOf(result, mix) ?? "misses a budget";
  const miss = missAt(result, result.mixes.indexOf(mix), worstBudget);
  return otherBudgets.length > 0 ? `${miss}. Also missed: ${goalsText(otherBudgets)}` : miss;
}

function exclusionTextOf(result: MixResult, mix: TriedMix): string | undefined {
  const exclusion = exclusionAtPoint(result, result.mixes.indexOf(mix));
  return exclusion && exclusionText(exclusion);
}

/** What a mix has to do. */
function requirementText({ excluded = [] }: MixResult): string {
  if (excluded.some(({ cause }) => cause === "gate")) return "meets all budgets and passes the gate";
  return excluded.length > 0 ? "meets all budgets without a growing queue" : "meets all budgets";
}

/** Missed budgets that are required. */
function missedBudgets({ budgets }: MixResult, { broken }: TriedMix): string[] {
  return broken.filter((id) => budgets.some((budget) => budget.id === id && budget.severity === "error"));
}

function cheapestOf({ cheapest, mixes }: MixResult): TriedMix | undefined {
  return cheapest === null ? undefined : mixes[cheapest];
}

/** The search ignores savings below 1 %. So a cheaper mix is only said to be possible below this factor on the cost. */
const COST_FACTOR_MIN = 0.989;

export function mixAnswer(result: MixResult): SearchAnswer {
  if (result.tooCoarse !== undefined) return coarseAnswer(result.tooCoarse, "capacity plan");
  return withSearchDoubts(result, cheapestAnswer(result));
}

function cheapestAnswer(result: MixResult): SearchAnswer {
  const { status, unit, proven, atLeast } = result;
  const cheapest = cheapestOf(result);
  if (cheapest === undefined || status === "none holds" || status === "no data") return noMixAnswer(result);

  const figure = costText(cheapest.cost, unit);
  const headline = `${figure} is enough: ${mixText(result, cheapest)}`;
  if (status === "all hold") {
    const details = ["Every mix in these ranges meets all budgets, so a smaller mix may, too."];
    return { tone: "warn", headline, figure, details };
  }
  const more = [proofSentence(result, cheapest), boundSentence(result, cheapest)];
  if ((atLeast ?? 0) < COST_FACTOR_MIN * cheapest.cost) more.push("A cheaper mix than this one may exist.");
  return {
    tone: proven === null ? "warn" : "good",
    headline,
    figure,
    details: fewerSentences(result, cheapest),
    more,
  };
}

/** If no mix is known to be enough, the most expensive one shows why. */
function noMixAnswer(result: MixResult): SearchAnswer {
  const dearest = result.mixes.at(-1);
  const details = dearest ? [`${capitalised(mixText(result, dearest))}: ${fateText(result, dearest)}.`] : [];
  if (result.status !== "no data")
    return {
      tone: isGateUndecided(result) ? "warn" : "bad",
      headline: `No mix in these ranges ${result.excluded ? "passes" : "meets all budgets"}, not even the largest`,
      figure: "",
      details,
    };
  const reason =
    dearest?.verdict === "breaks"
      ? "no tested mix meets all budgets"
      : "even with the largest mix, there are too few requests to evaluate a budget";
  return { tone: "warn", headline: `Undecided: ${reason}`, figure: "", details };
}

function proofSentence(result: MixResult, cheapest: TriedMix): string {
  const { proven, mixes, unit } = result;
  const provenMix = proven && mixes[proven.mix];
  if (!provenMix) return "This result is only an estimate. To confirm it, allow more runs (--runs).";
  const runs = `${proven.seeds} runs with different seeds`;
  if (provenMix === cheapest) return `This mix met all budgets in ${runs}.`;
  return `This result is only an estimate. A larger mix was confirmed in ${runs}: ${mixText(result, provenMix)}, for ${costText(provenMix.cost, unit)}.`;
}

/** "With one fewer access server, budget “fast” is missed: p99 latency is 2.4 s; it must be at most 2 s." */
function fewerSentences(result: MixResult, cheapest: TriedMix): string[] {
  const sentences: string[] = [];
  for (const { axis, mix: mixIndex } of result.fewer) {
    const smallerMix = result.mixes[mixIndex];
    if (smallerMix === undefined) continue;
    const [worstBudget] = missedBudgets(result, smallerMix);
    const miss = worstBudget ? missAt(result, mixIndex, worstBudget) : exclusionTextOf(result, smallerMix);
    if (miss === undefined) continue;
    const key = result.axes[axis]?.path ?? "";
    const value = smallerMix.values[axis] ?? "";
    const noun = nounAt(key);
    const isOneFewer = Number(cheapest.values[axis]) - Number(value) === 1;
    const change = noun && isOneFewer ? `one fewer ${noun.one}` : `only ${partText(key, value)}`;
    sentences.push(`With ${change}, ${miss}.`);
  }
  return sentences;
}

function boundSentence(result: MixResult, { cost }: TriedMix): string {
  const { atLeast, unit, mixes, runs } = result;
  const cheaper =
    atLeast === null || atLeast >= cost
      ? "cheaper mix in these ranges"
      : `mix below ${costText(atLeast, unit)}`;
  return `No ${cheaper} ${requirementText(result)}, assuming that more capacity never makes results worse (${runs} runs of ${mixes.length} mixes).`;
}

/** Maximum number of mixes in the terminal. The CSV tables have all. */
const SHOWN_MAX = 16;

/** The result of a search for the cheapest mix for a terminal, with the answer first. */
export function mixLines(result: MixResult): string[] {
  const { headline, details, more: certainty = [], hints = [] } = mixAnswer(result);
  if (result.tooCoarse !== undefined) return [`${headline}.`, ...details, ...hints];
  const { notes, tested } = result;
  const flags = tested.plan.flags.length === 0 ? "" : `, ${tested.plan.flags.join(" ")}`;
  const sentences = [
    `${headline}.`,
    ...details,
    ...certainty,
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
  const missed = missedBudgets(result, mix);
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
