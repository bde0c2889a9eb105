import type { CapacityResult } from "../../result/capacity/capacity-result.ts";
import type { Exclusion } from "../../result/capacity/exclusion.ts";
import { listText } from "../../result/text/listed.ts";
import { capitalised } from "../../result/text/message.ts";
import { decidingExclusion } from "./deciding-exclusion.ts";
import { atText } from "./search-words.ts";

/** "the backlog of the queue mails keeps growing", "the failure gate fails for server/web/down" */
export function exclusionText({ cause, names, isUndecided }: Exclusion): string {
  const list = listText(names, 3);
  if (cause === "queue")
    return names.length === 1
      ? `the backlog of the queue ${list} keeps growing`
      : `the backlogs of the queues ${list} keep growing`;
  return `the failure gate ${isUndecided ? "has no verdict" : "fails"} for ${list}`;
}

/** "With 3 servers of web, the failure gate fails for server/web/down." Undefined if budgets alone decide the answer. */
export function decidingExclusionText(result: CapacityResult): string | undefined {
  const excluded = decidingExclusion(result);
  return excluded && `${capitalised(atText(result, excluded.at))}, ${exclusionText(excluded)}.`;
}
