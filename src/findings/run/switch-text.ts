import { roundedCountText } from "../../result/text/people-text.ts";
import { goalsText } from "./verdict-text.ts";

/** What `ask plan` has found about a switch, besides its effect on requests. */
export type SwitchFinding =
  /** A switch that loses or repeats messages, whatever else it does. */
  | {
      readonly kind: "messages";
      readonly what: string;
      readonly impact: "missing" | "twice";
      readonly before: number;
      readonly after: number;
      readonly set: readonly string[];
    }
  /** The last times of day at which the switch before meets its goals, and has half of its effect. */
  | {
      readonly kind: "inTime";
      readonly goals: readonly string[];
      readonly thrownAt: string | null;
      readonly keepsUntil: string | null;
      readonly helpsUntil: string | null;
      /** An earlier time at which it helps less. */
      readonly tooEarlyAt: string | null;
    };

export const switchTexts = (finding: SwitchFinding): string[] =>
  finding.kind === "messages" ? [`Avoid ${finding.what}. ${messagesText(finding)}`] : inTimeText(finding);

export const messagesText = ({
  impact,
  before,
  after,
}: Extract<SwitchFinding, { kind: "messages" }>): string =>
  `With it, ${roundedCountText(after)} messages would have been ${impact === "missing" ? "missing at the end" : "handled twice"} instead of ${roundedCountText(before)}.`;

function inTimeText({
  goals: met,
  thrownAt,
  keepsUntil,
  helpsUntil,
  tooEarlyAt,
}: Extract<SwitchFinding, { kind: "inTime" }>): string[] {
  const sentences = [
    ...(helpsUntil === null
      ? []
      : [`To get at least half of this effect, turn on the switch by ${helpsUntil}.`]),
    ...(keepsUntil === null ? [] : [`To meet ${goalsText(met)}, turn on the switch by ${keepsUntil}.`]),
    ...(keepsUntil === thrownAt ? ["A few seconds later may be too late."] : []),
    ...(tooEarlyAt === null ? [] : [`The switch helps less if you turn it on earlier, at ${tooEarlyAt}.`]),
  ];
  return sentences.length === 0 ? [] : [sentences.join(" ")];
}
