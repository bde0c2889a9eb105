/** Up to release 0.55, some facts about a budget were stored only as phrases in its text. No other file knows these phrases. */
import type { z } from "zod";
import { type MetricNotes, metricNoteTexts } from "../figures/metric-notes.ts";
import {
  correctAgainMetric,
  LEDGER_METRIC,
  latencyMetric,
  REQUEST_METRICS,
  STALE_READS_METRIC,
  withNotes,
} from "../figures/metric-text.ts";
import { scenarioList, textMember } from "../resolved.ts";
import { type Goal, type Result, resultSchema } from "../result.ts";

/** Each phrase is followed by a duration. */
const DURATION_PHRASES = [
  ["errorsCountAsMs", ", no answer counting as "],
  ["lostCountAsMs", ", a lost message counting as "],
  ["stoppedCountAsMs", ", a message in the permanently stopped queue counting as "],
] as const;

const FLAG_PHRASES = [
  ["ignoresLaterFault", ", apart from a later fault"],
  ["isUnrecovered", ", but a run ended before that"],
] as const;

const TOO_CLOSE = ", too close to its limit for one run to tell";
const TOO_FEW = /, of (\d+) simulated: too few to tell$/;
const MISSED_IN = /, missed in \d+ of \d+ runs$/;
const CHANCE_DECIDES = "chance decides:";

export const oldGoalSchema = resultSchema.shape.goals.unwrap().element.partial({ figure: true });

export function migratedGoal(result: Result, goal: z.infer<typeof oldGoalSchema>): Goal {
  const budget = scenarioList(result, "budgets").find(({ id }) => id === goal.id.replace(/\[.*$/s, ""));
  const text = goal.text.replace(TOO_CLOSE, "").replace(MISSED_IN, "");
  const [, few] = TOO_FEW.exec(text) ?? [];
  return {
    ...(goal.unsettled !== undefined && { unsettledAbout: goal.unsettled.split(" ") }),
    ...goal,
    figure: goal.figure ?? textMember(budget ?? {}, "figure"),
    ...upgradedMetric(text.replace(TOO_FEW, "")),
    ...(goal.text.endsWith(TOO_CLOSE) && { isTooClose: true }),
    ...(few !== undefined && { fewSamples: Number(few) }),
  };
}

/** A verdict of a stored check, with today's members and words. */
export function upgradedVerdict<
  Verdict extends { text: string; why: string | null; change?: string | undefined },
>(verdict: Verdict): Verdict {
  if (verdict.change !== undefined) return verdict;
  const [change] = /^(?:in|de)crease(?= of )/.exec(verdict.text) ?? [];
  if (change !== undefined) return { ...verdict, change };
  return {
    ...verdict,
    ...upgradedMetric(verdict.text),
    ...(verdict.why?.startsWith(CHANCE_DECIDES) && { isDecidedByChance: true }),
  };
}

const UNITS_MS: Readonly<Record<string, number>> = { ms: 1, s: 1000, min: 60_000, h: 3_600_000 };

/** Reads "1 min 30 s". */
function durationMs(text: string): number {
  const parts = [...text.matchAll(/([\d.]+) (ms|s|min|h)/g)];
  return parts.reduce((total, [, count, unit = ""]) => total + Number(count) * (UNITS_MS[unit] ?? 0), 0);
}

function upgradedMetric(stored: string): MetricNotes & { text: string } {
  const notes: MetricNotes = {};
  let text = stored;
  for (const [member, phrase] of DURATION_PHRASES) {
    const [found, duration] = new RegExp(`${phrase}([^,]+)`).exec(text) ?? [];
    if (found === undefined || duration === undefined) continue;
    notes[member] = durationMs(duration);
    text = text.replace(found, "");
  }
  for (const [member, phrase] of FLAG_PHRASES) {
    if (text.includes(phrase)) notes[member] = true;
    text = text.replace(phrase, "");
  }
  return { ...notes, text: withNotes(asNounPhrase(text), metricNoteTexts(notes)) };
}

const REQUESTS = String.raw`(?:[\w-]+ and )*[\w-]+ requests|winning shakes|requests of all steps`;
const ofRequests = (verb: string) => new RegExp(`^(${REQUESTS}) ${verb}`);

/** Older names that do not fit "METRIC is 83.2 %", and their replacements. The first match counts. */
const OLDER_NAMES: readonly (readonly [RegExp, string])[] = [
  [ofRequests("answered in full"), REQUEST_METRICS.full("$1")],
  [ofRequests("answered a second"), REQUEST_METRICS.goodput("$1")],
  [ofRequests("answered"), REQUEST_METRICS.availability("$1")],
  [ofRequests("refused"), REQUEST_METRICS.refused("$1")],
  [ofRequests("failed"), REQUEST_METRICS.failed("$1")],
  [new RegExp(`^attempts for each of (${REQUESTS})`), REQUEST_METRICS.amplification("$1")],
  [/^(\S+) of the client latency of ([\w-]+)/, latencyMetric("$1", "client", "$2")],
  [/^(\S+) of the service latency of ([\w-]+)/, latencyMetric("$1", "service", "$2")],
  [/^(.+) later than allowed, or missing/, "share of late or missing $1"],
  [/^time until the money was right for good/, correctAgainMetric("wallet")],
  [/^time from "(.+)" until the money was right for good/, correctAgainMetric("wallet", "“$1”")],
  [/^(\S+) of the lag of credits/, "$1 lag of payments"],
  [/^what the books are off by/, LEDGER_METRIC],
  [/^stale reads(?=$|,(?! which )| of | by )/, STALE_READS_METRIC],
  [/^(\w+) hurt at once, each by more than ([\d.]+)%/, "share of $1 with over $2 % errors at the same time"],
  [/^records of (\S+) missing, or made twice/, "number of missing or duplicate records of $1"],
];

function asNounPhrase(text: string): string {
  const [pattern, name] = OLDER_NAMES.find(([older]) => older.test(text)) ?? [];
  return pattern === undefined || name === undefined ? text : text.replace(pattern, name);
}
