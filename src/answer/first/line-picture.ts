import { timeOfDay } from "../../result/clock-text.ts";
import { plainText } from "../../result/message.ts";
import type { Result, Step } from "../../result/result.ts";
import { clip } from "../../result/terminal-text.ts";
import { columnsOf } from "./columns.ts";
import { requestNoun } from "./words.ts";

const BLOCKS = "▁▂▃▄▅▆▇█";
const LOST = "×";
const WIDTH = 48;
const NAME_MAX = 24;

/** The responses to a request type over time, as a line of text and its legend. Empty without requests. */
export function linePicture(result: Result, step: Step): string[] {
  const { whole, reduced, lost, fromMs, toMs } = columnsOf(result, step, 0);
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
      bad > good ? LOST : good === 0 ? " " : BLOCKS[Math.min(7, Math.floor((8 * good) / most))],
    )
    .join("");
  const time = (atMs: number) => timeOfDay(result.clock.start, atMs);
  const which = clip(plainText(requestNoun(result, step)), NAME_MAX);
  const legend = `chart: successful ${which} per second${signs.includes(LOST) ? `; ${LOST} = mostly errors` : ""}`;
  const start = `${time(fromMs)}  `;
  return [`${start}${signs}  ${time(toMs)}`, `${" ".repeat(start.length)}${legend}`];
}
