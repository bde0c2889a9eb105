import type { Drawback, KindOfChange, TriedChange } from "../result/trials.ts";
import { goalsText } from "./findings/verdict-text.ts";

const DRAWBACKS: Readonly<Record<Exclude<Drawback["kind"], "breaksGoals">, string>> = {
  sellsLess: "sells less",
  losesMessages: "loses or repeats more messages",
  staysDown: "lets calls fail long after the fault",
  moreUnanswered: "leaves more requests unanswered",
  moreLate: "makes more messages late",
  longWaits: "makes more users wait for over 10 s",
  harmsQuietDay: "does harm outside the fault",
  movesHarm: "only moves the harm: these requests miss a goal even without other traffic",
  failsWithOtherSeeds: "fails with other seeds",
};

/** Text that fits after "the change". */
export const drawbackText = ({ kind, goals = [] }: Drawback): string =>
  kind === "breaksGoals" ? `misses ${goalsText(goals)}` : DRAWBACKS[kind];

/** "meets the goal “fast”, but sells less"; empty for a change without an effect. */
export function effectOfTriedText({
  meets,
  helps,
  drawback,
}: Pick<TriedChange, "meets" | "helps" | "drawback">): string {
  const gain = meets.length > 0 ? `meets ${goalsText(meets)}` : helps ? "reduces the harm" : "";
  if (drawback === undefined) return gain && `${gain} in a first run`;
  return `${gain && `${gain}, but `}${drawbackText(drawback)}`;
}

/** A change with its effect, without which a reader would take it for useless. */
export function triedText(tried: Omit<TriedChange, "set">): string {
  const effect = effectOfTriedText(tried);
  return effect === "" ? tried.what : `${tried.what} (${effect})`;
}

export const UNTRIED: Readonly<Record<KindOfChange, string>> = {
  settings: "rules, limits and smaller answers",
  sizes: "larger sizes",
  switches: "prepared switches",
  values: "other timeouts, retries, pools and breakers",
};
