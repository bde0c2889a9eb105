import type { CapacityResult } from "../../result/capacity/capacity-result.ts";
import type { System } from "../../result/capacity/system.ts";
import { theLimit } from "../../result/capacity/the-limit.ts";
import { rareNeeds } from "../../result/parts/needs.ts";
import { needsSentence } from "../../result/parts/needs-text.ts";
import { listText } from "../../result/text/listed.ts";
import { capitalised, plainText, uncapitalised } from "../../result/text/message.ts";
import { goalsText } from "../run/verdict-text.ts";
import { isRefuted, loadsOf, loadText, placeOf, verdictAt } from "./loads.ts";
import type { Options } from "./options.ts";
import { isClusterFull, missedText, type SearchAnswer, valueText } from "./search-words.ts";

/** The load that today's system handles, and the load that it has to handle. */
export function loadAnswer(
  result: CapacityResult,
  { all: [today], advised, isGateOpen }: Options,
): SearchAnswer {
  const { status, limit, proven, to, from, system } = result;
  const { plan, wanted = 1 } = loadsOf(result);
  const { needs = [], unlimited = [], withoutFaults } = system ?? {};
  const rare = rareNeeds(needs);
  const most = (theLimit(result) ?? (status === "none holds" ? from : to)).number;
  const figure = loadText(result, most);
  const need = `; ${plan === undefined ? "today’s peak is" : "the plan needs"} ${valueText(result, placeOf(wanted))}`;
  // Otherwise the advice becomes the headline, and names the wanted load.
  const isHeadline = advised === today || (advised === undefined && result.order === undefined);
  const verdict = verdictAt(result, wanted);
  const isEnough = verdict === "met" && advised === today && !isGateOpen;
  const answer = (tone: SearchAnswer["tone"], finding: string, ...details: string[]): SearchAnswer => ({
    tone: withoutFaults && tone === "good" ? "warn" : tone,
    figure,
    headline: `${withoutFaults ? `Without the faults, ${uncapitalised(finding)}` : finding}${isHeadline ? need : ""}`,
    details: [...details, ...faultsText(result)],
    hints:
      status === "all hold" && unlimited.length === 0
        ? [`To test higher loads: --vary traffic.load=${to.text}..HIGHEST`]
        : [],
  });
  if (status === "none holds")
    return isClusterFull(result)
      ? answer("bad", `The cluster is full even at ${figure}`)
      : answer("bad", `A budget is missed even at ${figure}`, `${missedText(result)} at every tested load.`);
  if (status !== "all hold" && limit === null)
    return answer(
      "warn",
      "The limit is not known",
      hasIncompleteRun(result)
        ? "Some runs gave no usable metrics."
        : "At one end of the tested range, there are too few requests to evaluate a budget.",
    );
  if (isRefuted(result, most)) {
    const isOpen = today.cells[0]?.verdict === "undecided";
    const headline = `Today’s system ${isOpen ? "may not be" : "is not"} enough for the planned ${loadText(result, wanted)}`;
    return { tone: isOpen ? "warn" : "bad", figure: "not enough", headline, details: [] };
  }
  if (status === "all hold" && unlimited.length > 0)
    return answer(
      "warn",
      `No limit found up to ${figure}`,
      `The scenario limits ${listText(unlimited.map(limitsText), 3)}.`,
    );
  if (rare.length > 0)
    return answer(
      "warn",
      `It is undecided whether the budgets are met at ${figure}`,
      `${capitalised(plainText(needsSentence(rare, "would")))}.`,
    );
  // The end of a range gets no check. Only a plan has a check of its own.
  if (status === "all hold")
    return answer(
      isEnough ? "good" : "warn",
      `${isEnough && result.order ? "Today’s system is enough: no" : "No"} limit found up to ${figure}`,
    );
  const handles = proven ? "handles" : "may handle";
  return isEnough
    ? answer("good", `Today’s system is enough: it ${handles} ${figure}`)
    : answer(verdict === "missed" ? "bad" : "warn", `Today’s system ${handles} ${figure}`);
}

/** "neither cores nor threads of web", "no threads of web" */
const limitsText = ({ name, limits }: NonNullable<System["unlimited"]>[number]): string =>
  `${limits.length === 1 ? "no" : "neither"} ${limits.join(" nor ")} of ${name}`;

/** The reason for leaving out the scenario's faults; none if the runs include them. */
export function faultsText(result: CapacityResult): string[] {
  const { withoutFaults, lowestWithFaults } = result.system ?? {};
  if (withoutFaults === undefined) return [];
  const subject =
    withoutFaults.length === 0
      ? "a budget is"
      : `${goalsText(withoutFaults)} ${withoutFaults.length > 1 ? "are" : "is"}`;
  const at =
    lowestWithFaults === undefined ? "at every tested load" : `even at ${loadText(result, lowestWithFaults)}`;
  return [`With the faults, ${subject} missed ${at}.`];
}

const hasIncompleteRun = ({ tested }: CapacityResult): boolean =>
  tested.points.some(({ runs }) => runs.some(({ status }) => status === "incomplete"));
