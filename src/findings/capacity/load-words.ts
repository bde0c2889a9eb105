import type { CapacityResult } from "../../result/capacity/capacity-result.ts";
import type { System } from "../../result/capacity/system.ts";
import { theLimit } from "../../result/capacity/the-limit.ts";
import { rareNeeds } from "../../result/parts/needs.ts";
import { needsSentence } from "../../result/parts/needs-text.ts";
import { listText } from "../../result/text/listed.ts";
import { capitalised, plainText, uncapitalised } from "../../result/text/message.ts";
import { goalsText } from "../run/verdict-text.ts";
import { decidingExclusionText } from "./exclusion-words.ts";
import { loadsOf, loadText, placeOf, verdictAt } from "./loads.ts";
import type { Options } from "./options.ts";
import { isClusterFull, missedText, type SearchAnswer, valueText } from "./search-words.ts";

/** What a search found out about the largest load. */
type Outcome =
  | "every load misses"
  | "limit unknown"
  // The scenario sets no cores or threads for a service, so no load can saturate it.
  | "unlimited components"
  // The budgets are met only with sizes that the scenario leaves open, and that hardly any machine has.
  | "unlikely assumptions"
  | "no limit in range"
  | "limit found";

interface Wording {
  readonly tone: SearchAnswer["tone"];
  readonly finding: string;
  readonly detail?: string;
}

/** The headline and details of a search for the load: which load today's system handles, and which load it has to handle. */
export function loadAnswer(result: CapacityResult, options: Options): SearchAnswer {
  const outcome = outcomeOf(result);
  const { status, to, system } = result;
  const { tone, finding, detail } = wordingOf(outcome, result, options);
  const isWithoutFaults = system?.withoutFaults !== undefined;
  const statement = isWithoutFaults ? `Without the faults, ${uncapitalised(finding)}` : finding;
  const mayHaveHigherLimit = status === "all hold" && outcome !== "unlimited components";
  return {
    tone: isWithoutFaults && tone === "good" ? "warn" : tone,
    figure: loadText(result, namedLoad(result)),
    headline: `${statement}${wantedLoadClause(result, options)}`,
    details: [detail, decidingExclusionText(result), ...faultsText(result)].filter(
      (text) => text !== undefined,
    ),
    hints: mayHaveHigherLimit ? [`To test higher loads: --vary traffic.load=${to.text}..HIGHEST`] : [],
  };
}

function outcomeOf(result: CapacityResult): Outcome {
  const { status, limit, system } = result;
  if (status === "none holds") return "every load misses";
  if (status !== "all hold" && limit === null) return "limit unknown";
  if (status === "all hold" && system?.unlimited?.length) return "unlimited components";
  if (rareNeeds(system?.needs ?? []).length > 0) return "unlikely assumptions";
  return status === "all hold" ? "no limit in range" : "limit found";
}

/** The limit, or else the end of the range that the headline names. */
function namedLoad(result: CapacityResult): number {
  const end = result.status === "none holds" ? result.from : result.to;
  return (theLimit(result) ?? end).number;
}

function wordingOf(
  outcome: Outcome,
  result: CapacityResult,
  { all: [today], advised, isGateOpen }: Options,
): Wording {
  const { needs = [], unlimited = [] } = result.system ?? {};
  const load = loadText(result, namedLoad(result));
  const verdict = verdictAt(result, wantedLoad(result));
  const isEnough = verdict === "met" && advised === today && !isGateOpen;
  switch (outcome) {
    case "every load misses":
      if (isClusterFull(result)) return { tone: "bad", finding: `The cluster is full even at ${load}` };
      if (result.excluded) return { tone: "bad", finding: `The system is overloaded even at ${load}` };
      return {
        tone: "bad",
        finding: `A budget is missed even at ${load}`,
        detail: `${missedText(result)} at every tested load.`,
      };
    case "limit unknown": {
      const detail = hasIncompleteRun(result)
        ? "Some runs gave no usable metrics."
        : "At one end of the tested range, there are too few requests to evaluate a budget.";
      return { tone: "warn", finding: "The limit is not known", detail };
    }
    case "unlimited components": {
      const detail = `The scenario limits ${listText(unlimited.map(limitsText), 3)}.`;
      return { tone: "warn", finding: `No limit found up to ${load}`, detail };
    }
    case "unlikely assumptions": {
      const detail = `${capitalised(plainText(needsSentence(rareNeeds(needs), "would")))}.`;
      return { tone: "warn", finding: `It is undecided whether the budgets are met at ${load}`, detail };
    }
    case "no limit in range":
      // "Enough" needs a passed check. The end of a range gets none, but a capacity plan checks today's system itself.
      if (isEnough && result.order)
        return { tone: "good", finding: `Today’s system is enough: no limit found up to ${load}` };
      return { tone: isEnough ? "good" : "warn", finding: `No limit found up to ${load}` };
    case "limit found": {
      const handles = result.proven ? "handles" : "may handle";
      if (isEnough) return { tone: "good", finding: `Today’s system is enough: it ${handles} ${load}` };
      return { tone: verdict === "missed" ? "bad" : "warn", finding: `Today’s system ${handles} ${load}` };
    }
  }
}

/** What a plan that has not searched for the limit knows about today's system. */
export function todayAtPlan(result: CapacityResult, { all: [today], advised }: Options): SearchAnswer {
  const { verdict } = today.cells[0] ?? {};
  const figure = loadText(result, wantedLoad(result));
  const isEnough = verdict === "met" && advised === today;
  const finding = { met: "meets its budgets at", undecided: "may not be enough for" }[verdict as string];
  return {
    tone: isEnough ? "good" : verdict === "met" || verdict === "undecided" ? "warn" : "bad",
    figure,
    headline: `Today’s system ${isEnough ? "is enough for" : (finding ?? "is not enough for")} the planned ${figure}`,
    details: [],
  };
}

/** The planned load, or else today's. */
const wantedLoad = (result: CapacityResult): number => loadsOf(result).wanted ?? 1;

/** "; the plan needs 500". It is left out if the report begins with advice, because that names the wanted load already. */
function wantedLoadClause(result: CapacityResult, { all: [today], advised }: Options): string {
  const hasAdvice = advised === undefined ? result.order !== undefined : advised !== today;
  if (hasAdvice) return "";
  const subject = loadsOf(result).plan === undefined ? "today’s peak is" : "the plan needs";
  return `; ${subject} ${valueText(result, placeOf(wantedLoad(result)))}`;
}

/** "neither cores nor threads of web", "no threads of web" */
const limitsText = ({ name, limits }: NonNullable<System["unlimited"]>[number]): string =>
  `${limits.length === 1 ? "no" : "neither"} ${limits.join(" nor ")} of ${name}`;

/** The reason for leaving out the scenario's faults; none if the runs include them. */
export function faultsText(result: CapacityResult): string[] {
  const { withoutFaults, lowestWithFaults } = result.system ?? {};
  if (withoutFaults === undefined) return [];
  const loads =
    lowestWithFaults === undefined ? "at every tested load" : `even at ${loadText(result, lowestWithFaults)}`;
  const budgets = withoutFaults.length === 0 ? "a budget" : goalsText(withoutFaults);
  return [`With the faults, ${budgets} ${withoutFaults.length > 1 ? "are" : "is"} missed ${loads}.`];
}

const hasIncompleteRun = ({ tested }: CapacityResult): boolean =>
  tested.points.some(({ runs }) => runs.some(({ status }) => status === "incomplete"));
