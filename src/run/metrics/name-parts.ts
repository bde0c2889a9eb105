import type { Result } from "../../result/result.ts";
import { coreStepsOf, GROUP_TEXTS, isAllCore } from "../../result/steps.ts";
import { listText } from "../../result/text/listed.ts";
import { typeName } from "../../result/text/type-name.ts";
import { faultInWords } from "../../scenario/names.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { Steps } from "../observe/request-outcomes.ts";

/** Maximum number of core request types that are named instead of their group. */
const NAMED_MAX = 3;

export function requestsText(steps: Steps, result: Result): string {
  if (typeof steps !== "string") return `${listText(steps.map(typeName))} requests`;
  if (steps !== "core") return GROUP_TEXTS[steps];
  const core = coreStepsOf(result);
  if (isAllCore(result) && core.length > 1) return GROUP_TEXTS.whole;
  return core.length > 0 && core.length <= NAMED_MAX ? requestsText([...core], result) : GROUP_TEXTS.core;
}

export const afterFaultText = (fault: string | undefined, scenario: Scenario): string =>
  fault === undefined ? "" : ` after the start of ${faultInWords(scenario, fault)}`;
