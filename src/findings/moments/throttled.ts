import { withoutPlace } from "../../result/component-id.ts";
import { percentText } from "../../result/number-text.ts";
import type { Result } from "../../result/result.ts";
import { listText } from "../../result/text/listed.ts";
import { maxAt, msg, withText } from "../../result/text/message.ts";
import { type Moment, moment, startOf } from "./moment.ts";

/** Throttling is reported from this share of throttled periods on. With less, hardly 1 request in 100 waits for the next period. */
const THROTTLED_MIN = 0.05;
/** The part of the largest share that fits the words "up to". */
const SIMILAR = 0.5;

/** Services whose servers often used up their CPU limit, the most throttled first. */
export function throttledServices({ series }: Result): string[] {
  const parts = Object.entries(series.parts.services ?? {}).flatMap(([part, { throttledShare = [] }]) => {
    const most = Math.max(0, ...throttledShare.map((share) => share ?? 0));
    return most >= THROTTLED_MIN ? [{ name: withoutPlace(part), most }] : [];
  });
  return [...new Set(parts.sort((a, b) => b.most - a.most).map(({ name }) => name))];
}

const upToText = (share: number): string => `up to ${percentText(share, 2)} of`;

/** When servers were first throttled in many periods of their CPU limit. */
export function throttled(result: Result): Moment[] {
  const { services = {} } = result.series.parts;
  const names = throttledServices(result);
  const [first = ""] = names;
  if (first === "") return [];
  const most = maxAt(result, "series", "parts", "services", "*", "throttledShare");
  // The sentence tells the largest share, so its time is that of a similar one.
  const least = Math.max(THROTTLED_MIN, SIMILAR * most.value);
  const windows = Object.values(services).flatMap(({ throttledShare = [] }) => {
    const window = throttledShare.findIndex((share) => (share ?? 0) >= least);
    return window < 0 ? [] : [window];
  });
  const isOne = names.length === 1;
  const limits = msg`CPU limit${isOne ? "" : "s"} of ${{ name: listText(names) }}`;
  const start = startOf(result, "partWindowMs", Math.min(...windows));
  const text = msg`the ${limits} throttle${isOne ? "s its" : " their"} servers in ${withText(most, upToText)} CFS periods`;
  return [moment(result, start, "throttling", text, [], first)];
}
