import type { Drawback, KindOfChange, TriedChange } from "../result/schema/trials.ts";
import { goalsText } from "./run/verdict-text.ts";

const DRAWBACKS: Readonly<Record<Exclude<Drawback["kind"], "breaksGoals">, string>> = {
  sellsLess: "sells fewer items",
  losesMessages: "loses or duplicates more messages",
  losesWrites: "loses more acknowledged writes",
  staysDown: "keeps calls failing long after the fault",
  moreUnanswered: "causes more errors",
  moreLate: "delays more messages",
  longWaits: "makes more responses slower than 10 s",
  harmsQuietDay: "makes things worse when there is no fault",
  movesHarm: "only moves the problem: these requests miss a budget even without other traffic",
  failsWithOtherSeeds: "fails with other seeds",
};

/** Text that fits after "the change". */
export const drawbackText = ({ kind, goals = [] }: Drawback): string =>
  kind === "breaksGoals" ? `misses ${goalsText(goals)}` : DRAWBACKS[kind];

/** "meets the budget “fast”, but sells fewer items"; empty for a change without an effect. */
export function effectOfTriedText({
  meets,
  helps,
  drawback,
}: Pick<TriedChange, "meets" | "helps" | "drawback">): string {
  const gain = meets.length > 0 ? `meets ${goalsText(meets)}` : helps ? "reduces the impact" : "";
  if (drawback === undefined) return gain && `${gain} in a first run`;
  return `${gain && `${gain}, but `}${drawbackText(drawback)}`;
}

/** A change with its effect, without which a reader would take it for useless. */
export function triedText(tried: Omit<TriedChange, "set">): string {
  const effect = effectOfTriedText(tried);
  const condition = tried.condition && !tried.drawback ? `; only if ${tried.condition}` : "";
  return effect === "" ? tried.what : `${tried.what} (${effect}${condition})`;
}

export const UNTRIED: Readonly<Record<KindOfChange, string>> = {
  settings: "rules, limits and degraded responses",
  sizes: "increases in capacity",
  switches: "feature switches",
  values: "settings of timeouts, retries, pools and circuit breakers",
};
