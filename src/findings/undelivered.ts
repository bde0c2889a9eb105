import { REPORTED_MIN, REPORTED_SHARE_MIN } from "../result/derived/loss-windows.ts";
import { messageWeight } from "../result/derived/significance.ts";
import { moneyText } from "../result/number-text.ts";
import type { Result } from "../result/result.ts";
import { hasPackets } from "../result/steps.ts";
import { minus, msg, type Sentence, type SourcedNumber, sumAt, withText } from "../result/text/message.ts";
import { roundedCountText } from "../result/text/people-text.ts";
import { countIn } from "./form/cells.ts";

/** Queues of the gala. */
const BUILT_IN = ["wallet", "lists", "orders", "avatars"];

/** Of the gala's queues, only that of payments affects users. */
export const userFacingQueues = (result: Result): string[] =>
  hasPackets(result) ? ["wallet"] : Object.keys(result.books ?? {});

/**
 * Unprocessed work at the end of a run: opened money that is in no wallet, or messages of the scenario's own queues. Undefined if it is no more than usual.
 *
 * @param except queues to leave out
 */
export function undeliveredText(result: Result, except: readonly string[] = []): Sentence | undefined {
  return owedMoney(result) ?? owedMessages(result, except);
}

function owedMoney(result: Result): Sentence | undefined {
  if (!hasPackets(result)) return undefined;
  const owed = sumAt(result, "money", "owedFen");
  const isWrong = result.money.rightAgainAtMs === null;
  if (!isWrong && owed.value <= REPORTED_SHARE_MIN * result.money.openedFen) return undefined;
  return owed.value > 0
    ? msg`${withText(owed, moneyText)} were still owed`
    : msg`${withText(sumAt(result, "books", "wallet", "excessFen"), moneyText)} too much had been paid into wallets`;
}

function owedMessages(result: Result, except: readonly string[]): Sentence | undefined {
  const [most] = Object.keys(result.books ?? {})
    .filter((queue) => ![...(hasPackets(result) ? BUILT_IN : ["wallet"]), ...except].includes(queue))
    .map((queue) => ({ queue, left: unprocessedMessages(result, queue) }))
    .filter(({ queue, left }) => isMuch(result, queue, left.value))
    .sort((a, b) => b.left.value - a.left.value);
  if (most === undefined) return undefined;
  const [noun, verb] = most.left.value === 1 ? ["message", "was"] : ["messages", "were"];
  return msg`${countIn(result, most.left, roundedCountText)} ${noun} in the queue ${{ name: most.queue }} ${verb} ${lossWords(result, most.queue) ?? "still unprocessed"}`;
}

/** What became of the unprocessed messages of a queue; undefined if some still wait. */
export function lossWords(result: Result, queue: string): string | undefined {
  const { lost = 0, dead = 0, expired = 0 } = result.books?.[queue] ?? {};
  if (lost + dead < unprocessedMessages(result, queue).value) return undefined;
  if (dead === 0 && expired > 0 && expired === lost) return "lost through expiry";
  return dead === 0 ? "lost" : `${lost === 0 ? "" : "lost or "}in the dead-letter queue`;
}

/** Messages of a queue that were not processed by the end of the run. */
export const unprocessedMessages = (result: Result, queue: string): SourcedNumber =>
  minus(sumAt(result, "books", queue, "owed"), sumAt(result, "books", queue, "written"));

function isMuch(result: Result, queue: string, left: number): boolean {
  const { owed = 0, missing = 0 } = result.books?.[queue] ?? {};
  return (
    missing > 0 || (left / messageWeight(result, queue) >= REPORTED_MIN && left > REPORTED_SHARE_MIN * owed)
  );
}
