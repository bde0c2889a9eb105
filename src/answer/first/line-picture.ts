import { timeOfDay } from "../../result/clock-text.ts";
import type { Result, Step } from "../../result/result.ts";
import { stepsOf } from "../../result/steps.ts";
import { clip, columnsOf as columnsOfText } from "../../result/terminal-text.ts";
import { columnsOf } from "./columns.ts";

const BLOCKS = "▁▂▃▄▅▆▇█";
const LOST = "×";
const WIDTH = 48;
const NAME_MAX = 16;

/** A step's requests over time, as one line of text, with its name if there are others: "shake 22:30:00 ▁▅████▇▆××▅▄▃ 22:34:00  × unanswered". Undefined without requests. */
export function linePicture(result: Result, step: Step): string | undefined {
  const { whole, reduced, lost, fromMs, toMs } = columnsOf(result, step, 0);
  const isOneOfSeveral = stepsOf(result).some((other) => other !== step && result.totals[other].offered > 0);
  const name = isOneOfSeveral ? `${clip(step, NAME_MAX)} ` : "";
  const width = Math.min(WIDTH - columnsOfText(name), whole.length);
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
  if (slots.every(({ good, bad }) => good + bad === 0)) return undefined;
  const signs = slots
    .map(({ good, bad }) =>
      bad > good ? LOST : good === 0 ? " " : BLOCKS[Math.min(7, Math.floor((8 * good) / most))],
    )
    .join("");
  const time = (atMs: number) => timeOfDay(result.clock.start, atMs);
  return `${name}${time(fromMs)} ${signs} ${time(toMs)}${signs.includes(LOST) ? `  ${LOST} unanswered` : ""}`;
}
