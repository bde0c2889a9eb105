import { extent } from "d3-array";
import type { CapacityResult } from "../../result/capacity/capacity-result.ts";
import type { Curve } from "../../result/capacity/curve.ts";
import { endsDuringPeak } from "../../result/capacity/demand.ts";
import type { FailureLimit } from "../../result/capacity/failure-limit.ts";
import {
  type CaseResult,
  caseResultOf,
  isDegraded,
  type Order,
  type OtherOption,
} from "../../result/capacity/order.ts";
import { BUSY_MIN, type SystemPart } from "../../result/capacity/system.ts";
import { countText, durationText, percentText } from "../../result/number-text.ts";
import { conditionsOf, rareNeeds } from "../../result/parts/needs.ts";
import { keysSentence, needsSentence } from "../../result/parts/needs-text.ts";
import { timeOfDay } from "../../result/text/clock-text.ts";
import { listText } from "../../result/text/listed.ts";
import { capitalised, plainText } from "../../result/text/message.ts";
import { goalsText } from "../run/verdict-text.ts";
import { missText } from "./advice.ts";
import { bottlenecksOf } from "./bottlenecks.ts";
import { utilisationsOf } from "./load-columns.ts";
import { isWithheld, loadText, shownLimit } from "./loads.ts";
import { giveBackCommand } from "./next-commands.ts";
import { cellFrom, optionsOf } from "./options.ts";
import { letterAt, quotedText, visibleShareText } from "./order-table.ts";
import { type Fact, sureText, useText } from "./search-words.ts";

/** A fact with those of its clauses that apply, each as a sentence. */
function fact(label: string, ...clauses: readonly (string | false | null | undefined)[]): Fact[] {
  const texts = clauses.flatMap((clause) => (clause ? `${capitalised(clause)}.` : []));
  return texts.length === 0 ? [] : [{ label, texts }];
}

/** What the answer of a search rests on. */
export function factsOf(result: CapacityResult): Fact[] {
  const { order, system, notes } = result;
  const remarks =
    notes.length === 0 ? [] : [{ label: "Note", texts: notes.map((note) => `${capitalised(note)}.`) }];
  if (isWithheld(result)) return remarks;
  const demand = (order ?? system)?.demand;
  return [
    ...limitFacts(result),
    ...bottleneckFacts(result),
    ...curveFacts(result),
    ...fact(
      "Oversized",
      giveBackCommand(result) &&
        "today’s system handles at least twice the planned traffic. The command “Find spare servers” makes a plan from far fewer servers, and so finds those that you need",
    ),
    ...fact("Not found", ...(order?.unmet.map((unmet) => unmetText(order, unmet)) ?? [])),
    ...(order ? confirmationFacts(order) : []),
    ...notSearchedFacts(order?.notSearched),
    ...failureFacts(result),
    ...assumptionFacts(result),
    ...(order ? sensitivityFacts(order) : []),
    ...fact(
      "Simulated",
      demand &&
        `from ${timeOfDay(demand.start, demand.simulated.fromMs)} to ${timeOfDay(demand.start, demand.simulated.toMs)}`,
    ),
    ...remarks,
  ];
}

/** The scale that confirmed the recommendation, and the purchases that have only passed at the coarse scale of the search. */
function confirmationFacts({ choices, recommended }: Order): Fact[] {
  const planned = choices.map((choice) => caseResultOf(choice, "planned"));
  const k = planned[recommended ?? -1]?.k;
  if (recommended === null || k === undefined) return [];
  const unconfirmed = planned.flatMap((cell, i) =>
    cell?.verdict === "met" && cell.k === undefined ? `option ${letterAt(i)}` : [],
  );
  return fact(
    "Checked",
    `option ${letterAt(recommended)} was checked at the scale 1/${k}`,
    unconfirmed.length > 0 &&
      `not confirmed: ${listText(unconfirmed)}. A budget that is close to its limit may still be missed, so run an option’s check before you buy it`,
  );
}

function limitFacts(result: CapacityResult): Fact[] {
  const { first, isGrowing, order, system } = result;
  if (shownLimit(result) === undefined) return [];
  return fact(
    "Limit",
    ...sureText(result),
    includesFaults(result) && "these runs include the scenario’s faults",
    first &&
      `beyond the limit, ${goalsText([first])} is missed first${isGrowing ? ", but only in a longer run, because queues keep growing" : ""}`,
    order && system?.caveat && `warning at the limit: ${system.caveat}`,
  );
}

/** Older results name a fault only where it saturates a component. */
const includesFaults = ({ system }: CapacityResult): boolean =>
  system?.withoutFaults === undefined && Boolean(system?.hasFaults ?? system?.parts[0]?.full?.when);

/** Consumers that work off a backlog are always busy, so the utilisation of a queue says little. */
const isQueue = ({ size }: SystemPart): boolean => size?.key.startsWith("queues.") === true;

function bottleneckFacts(result: CapacityResult): Fact[] {
  const { parts = [], bottlenecks, clusterShortage, demand, larger } = result.system ?? {};
  const [first] = parts;
  if (shownLimit(result) && clusterShortage !== undefined)
    return fact("Bottleneck", `beyond the limit, ${clusterShortage}`);
  const found = bottlenecksOf(result);
  if (found === undefined || first === undefined) return [];
  const { named, isKnown } = found;
  const texts = named.map((part) => {
    const inMiss = bottlenecks?.find((one) => one.part === part.name);
    const use =
      inMiss && part.busy < BUSY_MIN
        ? `${useText(inMiss.busy)} in a run that missed the budget`
        : `${useText(part.busy)} at the limit`;
    return `${part.name}${inMiss?.region ? ` in ${inMiss.region}` : ""}${part.busy && !isQueue(part) ? ` (${use})` : ""}`;
  });
  const { most, count = 0, what } = first.size ?? {};
  return fact(
    isKnown ? "Bottleneck" : "Busiest",
    listText(texts, 3),
    !larger &&
      most &&
      `with more ${most.count > count ? `than ${countText(most.count)} ` : ""}${what}, ${most.why}`,
    isQueue(first) &&
      demand &&
      endsDuringPeak(demand) &&
      "the runs end during the peak, so the backlog may keep growing, and the real limit may be lower",
  );
}

/** How far the purchase reaches, and its next bottleneck. */
function curveFacts(result: CapacityResult): Fact[] {
  const { curve } = result;
  const { points = [] } = curve ?? {};
  const letter = optionsOf(result)?.purchase?.letter;
  if (letter === undefined) return [];
  const met = points.findLast(({ verdict }) => verdict === "met");
  const missed = points.find(({ verdict }) => verdict !== "met");
  const miss = missed?.goals.length
    ? `${missed.verdict === "missed" ? "missed" : "did not meet"} ${goalsText(missed.goals)}`
    : "was overloaded";
  return fact(
    `Option ${letter}`,
    met && `one run met all budgets at ${loadText(result, met.load)}`,
    missed && `one run ${miss} at ${loadText(result, missed.load)}`,
    curve && nextBottleneckText(result, curve, missed !== undefined),
  );
}

function nextBottleneckText(
  result: CapacityResult,
  { busiest, alsoFull = [] }: Curve,
  hasMiss: boolean,
): string | undefined {
  if (busiest === null) return undefined;
  const bought = utilisationsOf(result)?.rows.filter(({ isBought }) => isBought) ?? [];
  const nameOf = (part: string) => (bought.some(({ name }) => name === part) ? `the enlarged ${part}` : part);
  if (alsoFull.length > 0)
    return `next bottleneck: ${listText([busiest.part, ...alsoFull].map(nameOf), 4, "or")}`;
  const label = hasMiss && busiest.busy >= BUSY_MIN ? "next bottleneck" : "busiest component";
  return `${label}: ${nameOf(busiest.part)} (${useText(busiest.busy)} in that run)`;
}

/** What is lacking if no purchase serves a purpose. */
const UNMET = {
  minimum: "meets the budgets",
  reserve: "has the headroom",
  survives: "survives a failure",
  fullAnswers: "avoids degradation",
} as const;

function unmetText(order: Order, { purpose, cell, full, clusterShortage }: Order["unmet"][number]): string {
  const opening = `no tested purchase ${UNMET[purpose]}`;
  if (clusterShortage !== undefined)
    return `${opening}, because ${clusterShortage}. Raise that key, and plan again`;
  const missOf = (one: CaseResult) => missText(order, cellFrom(one), "the largest");
  const known = caseResultOf(order.choices[order.recommended ?? 0], cell.case);
  const reason =
    purpose === "fullAnswers" && isDegraded(cell)
      ? `${visibleShareText(cell.degraded ?? 0)} of responses stay degraded`
      : missOf(cell);
  const isKnown = known !== undefined && missOf(known) === reason;
  return `${opening}${isKnown ? "" : `: ${reason}`}${full === null ? "" : `. Still saturated: ${full}`}`;
}

const OTHER_OPTION_NAMES: Readonly<Record<OtherOption, string>> = {
  survives: "a purchase that survives a failure",
  redesign: "a change of design that survives the loss of a data centre",
  fullAnswers: "a purchase without degradation",
};

function notSearchedFacts(notSearched: Order["notSearched"]): Fact[] {
  if (notSearched === undefined) return [];
  return fact(
    "Not searched",
    ...notSearched.options.map((option) => OTHER_OPTION_NAMES[option]),
    `the runs are long, so the search stopped early. To continue it, repeat the command with \`--runs ${notSearched.runs}\``,
  );
}

function failureFacts(result: CapacityResult): Fact[] {
  const { order, afterFailures = [] } = result;
  const shown = order?.choices.flatMap((choice) => caseResultOf(choice, "failure")?.failure ?? []) ?? [];
  const graces = [
    ...afterFailures.map(({ withinMs }) => withinMs),
    ...shown.map((one) => one.judgedFromMs - one.atMs),
  ];
  const grace = [...new Set(extent(graces).map((ms = 0) => durationText(ms)))].join(" to ");
  const unjudged = order?.failures.unjudged ?? [...new Set(afterFailures.flatMap((after) => after.unjudged))];
  const tested = order?.failures.tested ?? [];
  const others = order?.gate?.others ?? [];
  return fact(
    "Failures",
    ...afterFailures.map((after) => failureLimitText(result, after)),
    order?.failures.count === 0 && "the options were not tested with failures",
    tested.length > 0 &&
      `tested only with ${order?.failures.isEachCampus ? "the loss of one data centre at a time" : quotedText(tested, tested.length)}`,
    others.length > 0 &&
      `for the failure gate, option ${letterAt(order?.recommended ?? 0)} was also tested with ${listText(others, others.length)}`,
    graces.length > 0 && `budgets apply from ${grace} after a failure, which lasts through the peak`,
    unjudged.length > 0 && `not evaluated after a failure: ${goalsText(unjudged)}`,
  );
}

function failureLimitText(
  result: CapacityResult,
  { label, met, missed, unknown, why }: FailureLimit,
): string {
  const clauses = [
    met && `met at ${loadText(result, met.load)}`,
    missed && `missed ${met ? "" : "even "}at ${loadText(result, missed.load)}`,
    met?.avoidedAfterMs && `removed after ${durationText(met.avoidedAfterMs, 2)}`,
    unknown,
    why,
  ];
  return `${label}: ${clauses.filter(Boolean).join("; ")}`;
}

/** What the answer needs of components whose limits the file does not give. */
function assumptionFacts({ order, system, assumes: ofLimit }: CapacityResult): Fact[] {
  const { needs = [], assumes } = order?.choices[order.recommended ?? 0] ?? {
    needs: system?.needs,
    assumes: ofLimit,
  };
  const conditions = conditionsOf(needs);
  const unset = rareNeeds(needs).length > 0 ? rareNeeds(needs) : conditions;
  return fact(
    "Assumed",
    assumes && `this assumes that ${assumes}`,
    conditions.length > 0 && `this assumes that ${plainText(needsSentence(conditions, "has"))}`,
    unset.length > 0 && plainText(keysSentence(unset)),
  );
}

/** "170 µs", "50 ms" */
const workText = (ms: number): string => (ms < 1 ? `${countText(1000 * ms)} µs` : durationText(ms));

/** The time on which a plan depends most, and an option that is enough only if that time is shorter. The table of options has the other cases. */
function sensitivityFacts({ assumption, choices, reserve, recommended }: Order): Fact[] {
  if (recommended === null || assumption === null) return [];
  const { key, meanMs, mark, source } = assumption;
  const smallest = choices.findIndex((choice) => caseResultOf(choice, "lessWork")?.verdict === "met");
  const needsSpeed = smallest >= 0 && caseResultOf(choices[smallest], "planned")?.verdict !== "met";
  return fact(
    "Key input",
    `measure \`${key}\` (${workText(meanMs)}, ${mark === "yours" ? "in your file" : `a default: ${source}`})`,
    needsSpeed &&
      `if processing is ${percentText(reserve)} faster, option ${letterAt(smallest)} handles the plan`,
  );
}
