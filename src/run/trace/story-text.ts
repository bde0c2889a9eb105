import type { Hop, RequestTrace } from "../../model/trace/story.ts";
import { durationText } from "../../result/number-text.ts";
import { clockText } from "../../result/text/clock-text.ts";

/**
 * Traces as text: a line with the request and how it ended, then a line for each hop.
 *
 * @param start the scenario's first moment, "2015-02-18T20:00:00"
 */
export function storiesText(stories: readonly RequestTrace[], start: string): string {
  return stories.map((story, i) => storyText(story, start, `${i + 1} of ${stories.length}`)).join("\n");
}

const ENDINGS: Readonly<Partial<Record<string, string>>> = {
  full: "complete response",
  degraded: "degraded response",
};

function storyText(story: RequestTrace, start: string, place: string): string {
  const { step, region, carrier, access, order, attempts, beganMs, endedMs, ending, because } = story;
  const about =
    order === null
      ? ""
      : `, ${order.packet === undefined ? "data in" : `packet ${order.packet} of`} ${order.set}`;
  const tries = attempts === 1 ? "one attempt" : `${attempts} attempts`;
  const head = `${step} request ${place}: ${ENDINGS[ending] ?? ending} (${ending === "failed" ? "reason: " : ""}${because}) after ${durationText(endedMs - beganMs)} and ${tries}`;
  const userText =
    access === "direct"
      ? `a client in the data centre of ${region}${about}`
      : `a user in region ${region}, over ${access} of carrier ${carrier.slice(region.length + 1)}${about}`;
  const width = Math.max(...story.hops.map((hop) => placeText(hop).length));
  const lines = inOrder(story.hops).map(
    (hop) =>
      `  ${timeText(start, hop.fromMs)}  ${lengthText(hop).padStart(11)}  ${placeText(hop).padEnd(width)}  ${hop.what}\n`,
  );
  return `${head}\n${userText}\n${lines.join("")}`;
}

/** "s2/access/147" is server 147 of the access servers in data centre s2. */
const placeText = ({ where }: Hop): string =>
  where === "air" ? "user's network" : where.replace(/^(.+)\/access\/(\d+)$/, "access server $2 in $1");

/** Sorts hops by time, because some are recorded before earlier ones. */
function inOrder(hops: readonly Hop[]): Hop[] {
  return hops.toSorted((a, b) => a.fromMs - b.fromMs || a.toMs - b.toMs);
}

/** Duration of a hop, rounded to the microsecond; "" if that is 0. */
function lengthText({ fromMs, toMs }: Hop): string {
  const ms = Number((toMs - fromMs).toFixed(3));
  return ms > 0 ? `+${durationText(ms)}` : "";
}

/** "22:30:05.012" */
function timeText(start: string, atMs: number): string {
  const text = clockText(start, atMs).slice("2015-02-18T".length);
  return text.includes(".") ? text : `${text}.000`;
}
