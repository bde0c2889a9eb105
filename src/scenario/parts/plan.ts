import { addProblem } from "../problem.ts";
import { leaf, positive, read } from "../schema/leaf.ts";
import { factor, isQuantity, rate, share } from "../units/unit.ts";

/** A value of `traffic.load`, and the number of requests in the busiest second at this load. */
interface PeakLoad {
  readonly load: number;
  readonly perSecond: number;
}

export const PLAN_EXPECTED =
  "a factor for today's traffic, above 0 and up to a million, such as 1.5, or the requests in the busiest second, such as 120k/s";

/** Converts a plan into a function from today's load to the planned `traffic.load`; undefined if the text is not a plan. */
export function plannedLoad(text: string): ((today: PeakLoad) => number) | undefined {
  const times = factor.parse(text.trim());
  if (isQuantity(times) && times > 0) return ({ load }) => times * load;
  const perSecond = rate.parse(text.trim());
  if (isQuantity(perSecond) && perSecond > 0) return (today) => (today.load * perSecond) / today.perSecond;
  return undefined;
}

/** The planned traffic. It does not change a run; `hongbao capacity` checks whether the system can handle it. */
export const planSchema = leaf(
  read((input, sink) => {
    const text = typeof input === "number" ? String(input) : input;
    if (typeof text === "string" && plannedLoad(text) !== undefined) return text;
    addProblem(sink, input, { kind: "bad-value", expected: PLAN_EXPECTED });
    return "";
  }),
  "Planned traffic, which `hongbao capacity` checks: a factor for today's traffic, such as 1.5, or the peak rate, such as 120k/s",
  {
    unit: "text",
    example: 1.5,
    expected: PLAN_EXPECTED,
    type: ["number", "string"],
    pattern: `^(?:${factor.pattern}|${rate.pattern})$`,
  },
).optional();

export const DEFAULT_RESERVE = 0.2;

export const reserveSchema = positive(
  share,
  `Headroom of the capacity plan: how much more work than assumed the system must handle in \`hongbao capacity\`; without it, [[${share.print(DEFAULT_RESERVE)}]]`,
).optional();
