import { extent } from "d3-array";
import type { CapacityResult } from "../../result/capacity/capacity-result.ts";
import type { FailureLimit } from "../../result/capacity/failure-limit.ts";
import { theLimit } from "../../result/capacity/the-limit.ts";
import { durationText } from "../../result/number-text.ts";
import { listText } from "../../result/text/listed.ts";
import { capitalised } from "../../result/text/message.ts";
import type { ReportTable } from "../../result/text/report-table.ts";
import { goalsText } from "../run/verdict-text.ts";
import { errorsClause } from "./load-words.ts";
import { ifText, type SearchAnswer, valueTexts } from "./search-words.ts";

const TONES = { met: "good", missed: "bad", undecided: "warn" } as const;

/** The verdict on today's traffic, given a load that meets all goals and a load that does not. */
const verdictOn = (today: number, met = 0, missed = Number.POSITIVE_INFINITY): keyof typeof TONES =>
  today <= met ? "met" : today >= missed ? "missed" : "undecided";

const verdictAfter = ({ today, met, missed }: FailureLimit) => verdictOn(today, met?.load, missed?.load);

/** The limit, and the limit after each failure; undefined without failures. */
export function limitsTable(result: CapacityResult): ReportTable | undefined {
  const { afterFailures, system, to } = result;
  if (afterFailures?.[0] === undefined) return undefined;
  const loadText = (load: number) => valueTexts(result, { number: load, text: String(load) })[0];
  const limit = theLimit(result);
  const whole = {
    name: system?.hasFaults ? "With the scenario’s faults" : "Without a failure",
    limit: limit === undefined ? `over ${loadText(to.number)}` : loadText(limit.number),
    verdict: verdictOn(afterFailures[0].today, (limit ?? to).number, result.limit?.high.number),
    avoided: "",
  };
  const limitText = ({ met, missed, unknown }: FailureLimit) => {
    if (met) return loadText(met.load);
    if (missed) return `missed even at ${loadText(missed.load)}`;
    return unknown === "not possible in this run" ? "not tested" : (unknown ?? "");
  };
  const rows = afterFailures.map((after) => {
    const { label, met } = after;
    const ms = met?.avoidedAfterMs ?? null;
    return {
      name: capitalised(label),
      limit: limitText(after),
      verdict: verdictAfter(after),
      avoided: ms === null ? "" : durationText(ms, 2),
    };
  });
  const within = new Set(extent(afterFailures, ({ withinMs }) => withinMs).map((ms = 0) => durationText(ms)));
  const unjudged = [...new Set(afterFailures.flatMap((after) => after.unjudged))];
  const hasRemoval = rows.some(({ avoided }) => avoided !== "");
  return {
    caption: "Case",
    columns: [
      "Case",
      system === undefined ? "Max. load" : "Max. requests/s",
      "Budgets today",
      ...(hasRemoval ? ["Removed after"] : []),
    ],
    rows: [whole, ...rows].map(({ name, limit, verdict, avoided }) => [
      name,
      limit,
      verdict,
      ...(hasRemoval ? [avoided] : []),
    ]),
    marks: [whole, ...rows].map(({ verdict }) => ({ tone: TONES[verdict] })),
    notes: [
      `Each failure is tested at peak traffic. Requests may fail until the failed component is removed, so budgets do not count the first ${[...within].join(" to ")}.`,
      ...afterFailures.flatMap(({ label, why }) => (why === undefined ? [] : `${label}: ${why}.`)),
      ...(unjudged.length === 0 ? [] : [`Not evaluated after a failure: ${goalsText(unjudged)}.`]),
    ],
  };
}

/** Adds the failures that today's traffic does not survive. An answer is good only if all required failures are survived. */
export function withFailures(result: CapacityResult, answer: SearchAnswer): SearchAnswer {
  const { afterFailures = [], system } = result;
  const fatal = afterFailures.filter((after) => verdictAfter(after) === "missed");
  const isOpen = afterFailures.some((after) => after.isRequired && verdictAfter(after) !== "met");
  const lost = afterFailures.length === 0 && system?.lost?.holds === false ? system.lost : undefined;
  return {
    ...answer,
    tone: isOpen && answer.tone === "good" ? "warn" : answer.tone,
    but:
      fatal.length > 0
        ? `At today’s peak, a budget is missed ${listText(
            fatal.map(({ label }) => ifText(label)),
            3,
            "or",
          )}.`
        : lost && `If data centre ${lost.campus} is down, ${errorsClause(lost.answered)}.`,
  };
}
