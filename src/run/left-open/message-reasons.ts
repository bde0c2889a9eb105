/** The sentences of the doubts that `messages.ts` finds. */

import { significantCount } from "../../result/derived/significance.ts";
import { countText, durationText } from "../../result/number-text.ts";
import type { LaterBacklog } from "../settling/later-consumers.ts";
import type { Doubt } from "./doubt.ts";

const about = (queue: string, why: string): Doubt => ({ why, about: [queue] });

/** A count with the digits that are significant at a scale of 1/k. */
const scaledCountText = (count: number, k: number): string => countText(significantCount(count, k));

export const REASONS = {
  waiting: (queue: string, count: number, k: number) =>
    about(
      queue,
      `${scaledCountText(count, k)} ${queue} messages are still waiting when the run ends, and may be late: set a longer \`run.drain\` to find out`,
    ),
  unprocessed: (queue: string, count: number, k: number) =>
    about(queue, `${scaledCountText(count, k)} ${queue} messages have not arrived when the run ends`),
  outage: (queue: string) =>
    about(
      queue,
      `the last ${queue} messages never arrived, so a longer run may have more that are late or missing`,
    ),
  laterScaleDown: (queue: string, { kept, ageMs }: LaterBacklog) =>
    about(
      queue,
      `the autoscaler of ${queue} keeps ${kept === 0 ? "no consumer" : `only ${countText(kept)} of its consumers`} after 5 min without a backlog, and messages then wait about ${durationText(ageMs)}: raise \`scaling.min\`, or run for longer`,
    ),
  stuckConsumer: (queue: string) =>
    about(
      queue,
      `a consumer still holds ${queue} messages when the run ends: set a longer \`run.drain\` to see whether they return`,
    ),
  prefetched: (queue: string) =>
    about(
      queue,
      `the age of ${queue} messages does not count the time after a consumer has prefetched them, and some took longer than allowed: use a budget on \`bookLag\` instead`,
    ),
  blockedPartition: (queue: string) =>
    about(queue, `a partition of ${queue} still waits for a frozen consumer when the run ends`),
  blockedPublishing: (queue: string) =>
    about(
      queue,
      `publishing to ${queue} still fails when the traffic ends, and the queue's metrics do not count these messages`,
    ),
  lost: (queue: string) =>
    about(
      queue,
      `${queue} messages were lost, but are not yet overdue when the run ends: set a longer \`run.drain\` to see whether they are repaired`,
    ),
  stillWrong: (queue: string) => about(queue, `records of ${queue} are still wrong when the run ends`),
  caughtUpInDrain: (queue: string) =>
    about(
      queue,
      `${queue} caught up only after the traffic had ended, so a later \`run.to\` may show a longer time`,
    ),
  lostPayments: (): Doubt => ({
    why: "the messages of some payments were lost, and are not repaired when the run ends: set a longer `run.drain` to see whether they will be",
  }),
};
