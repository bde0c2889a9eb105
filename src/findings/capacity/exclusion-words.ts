import type { CapacityResult } from "../../result/capacity/capacity-result.ts";
import type { Exclusion } from "../../result/capacity/exclusion.ts";
import { listText } from "../../result/text/listed.ts";
import { capitalised } from "../../result/text/message.ts";
import { decidingExclusion } from "./deciding-exclusion.ts";
import { atText } from "./search-words.ts";

/** "the failure gate fails for server/web/down" */
export function exclusionText({ names, isUndecided }: Exclusion): string {
  return `the failure gate ${isUndecided ? "has no verdict" : "fails"} for ${listText(names, 3)}`;
}

/** "With 3 servers of web, the failure gate fails for server/web/down." Undefined if budgets alone decide the answer. */
export function decidingExclusionText(result: CapacityResult): string | undefined {
  const excluded = decidingExclusion(result);
  return excluded && `${capitalised(atText(result, excluded.at))}, ${exclusionText(excluded)}.`;
}
