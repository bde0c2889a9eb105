import { LOSS_SHARES } from "../../result/derived/losses.ts";
import { percentText } from "../../result/number-text.ts";
import type { Result, Step } from "../../result/result.ts";
import { timeOfDay } from "../../result/text/clock-text.ts";
import { plainText } from "../../result/text/message.ts";
import { clip } from "../../result/text/terminal-text.ts";
import { columnsOf } from "./columns.ts";
import { requestNoun } from "./words.ts";

const BLOCKS = "▁▂▃▄▅▆▇█";
const LOST = "×";
const WIDTH = 48;
const NAME_MAX = 24;

/** The responses to a request type over time, as a line of text and its legend. Empty without requests. */
export function linePicture(result: Result, step: Step): string[] {
  const { whole, reduced, lost, fromMs, toMs, columnMs } = columnsOf(result, step, result.clock.toMs);
  const width = Math.min(WIDTH, whole.length);
  const slots = Array.from({ length: width }, (_, i) => {
    const mean = (counts: readonly number[]) => {
      const slot = counts.slice(
        Math.floor((i * counts.length) / width),
        Math.floor(((i + 1) * counts.length) / width),
      );
      return slot.reduce((total, count) => total + count, 0) / slot.length;
    };
    return { good: mean(whole) + mean(reduced), bad: mean(lost) };
  });
  const most = Math.max(0, ...slots.map(({ good }) => good));
  if (slots.every(({ good, bad }) => good + bad === 0)) return [];
  const signs = slots
    .map(({ good, bad }) =>
      bad > LOSS_SHARES.many * (good + bad)
        ? LOST
        : good === 0
          ? " "
          : BLOCKS[Math.min(7, Math.floor((8 * good) / most))],
    )
    .join("");
  const time = (atMs: number) => timeOfDay(result.clock.start, atMs);
  const which = clip(plainText(requestNoun(result, step)), NAME_MAX);
  const legend = `chart: successful ${which} per second${signs.includes(LOST) ? `; ${LOST} = over ${percentText(LOSS_SHARES.many)} errors` : ""}`;
  // The last column may reach beyond the period that the title names.
  const endMs = toMs - columnMs < result.clock.toMs ? Math.min(toMs, result.clock.toMs) : toMs;
  const start = `${time(fromMs)}  `;
  return [`${start}${signs}  ${time(endMs)}`, `${" ".repeat(start.length)}${legend}`];
}
