import type { ComparedFigure } from "../../result/compare/comparison.ts";
import { figureHas } from "../../result/figures/budget-figures.ts";
import { countsUnanswered, type MetricNotes } from "../../result/figures/metric-notes.ts";

/** Patterns of ids, in the order in which users notice their figures. Other figures only matter to operators. */
const NOTICED = [
  /^ledger\./,
  /^core\.answered$/,
  /\.answered$/,
  /\.(failed|timedOut|lost)$/,
  /\.(refused|shed|abandoned)$/,
  /^(credits|money)\./,
  /^queues\..*\.late$/,
  /\.full$/,
  /\.(client|response)\./,
  /^reads\./,
];

/** Smaller changes are not noticeable: 1 request in 10,000 for shares, 1 % for other figures. */
const SHARE_MIN = 1e-4;
const PART_MIN = 0.01;

type FigureSides = Pick<ComparedFigure, "id" | "text" | "unit" | "a" | "b">;
export type MovedFigure = FigureSides & Pick<ComparedFigure, "move" | "better" | "figure"> & MetricNotes;

export function isNoticeable({ unit, a, b }: FigureSides): boolean {
  const by = Math.abs(b - a);
  if (by === 0) return false;
  return unit === "share" ? by >= SHARE_MIN : by >= PART_MIN * Math.max(Math.abs(a), Math.abs(b));
}

/** A collapse in a few runs moves the mean by this much, and widens the interval so that it contains no change. */
const MANY = 0.04;
export const movesManyAnswers = ({ id, a, b }: FigureSides): boolean =>
  id.endsWith(".answered") && Math.abs(b - a) >= MANY;

/** Removes duplicates, because a budget may measure a standard figure. */
export function onceEach<T extends FigureSides>(figures: readonly T[]): T[] {
  const seen = new Set<string>();
  return figures.filter(({ text, unit, a, b }) => {
    const same = JSON.stringify([text, unit, a, b]);
    return !seen.has(same) && seen.add(same);
  });
}

/** Sorts figures in the order in which users notice them. */
export function byNotice(figure: FigureSides, other: FigureSides): number {
  const rank = (figure: FigureSides): number => {
    const at = NOTICED.findIndex((pattern) => pattern.test(figure.id));
    return (at < 0 ? NOTICED.length : at) + (isNoticeable(figure) ? 0 : NOTICED.length + 1);
  };
  return rank(figure) - rank(other);
}

/** Figures of a kind of requests that follow from its answers: the network cost and median latency of those that are answered, and how the other requests ended. */
const BY_ANSWERS = /^(.+?)\.(?:(trips|hops|bytes|client\.p50|service\.p\d+)|failed|refused)$/;

const isOfMessages = (figure: MovedFigure): boolean =>
  figure.id.startsWith("queues.") || figureHas(figure, "about", "messages");

/** Whether a figure moved only because more or fewer requests are answered, or because refusals and failures replaced each other. */
export function isForAnswers(figure: MovedFigure, all: readonly MovedFigure[]): boolean {
  // Requests that fail publish no messages.
  if (isOfMessages(figure) && directionOf(figure) === "better")
    return all.some((other) => other.move === "worse" && movesManyAnswers(other));
  const [, step, cost] = BY_ANSWERS.exec(figure.id) ?? [];
  const answered = all.find(({ id }) => id === `${step}.answered`);
  if (answered === undefined) return false;
  const isAlike = directionOf(answered) === directionOf(figure);
  if (cost === undefined) return !(isAlike && answered.move === figure.move);
  const [own, ofAnswers] = [figure, answered].map(({ a, b }) => Math.abs(Math.log(b / a))) as [
    number,
    number,
  ];
  // Retries of the requests without an answer change the cost a little more.
  return !isAlike && own <= 2 * ofAnswers;
}

/** Whether the scenario has a budget for a figure. Only standard figures have ids with dots. */
export const isAskedFor = (figure: FigureSides): boolean => !figure.id.includes(".") && isNoticeable(figure);

export const isSeenByUsers = (figure: FigureSides): boolean =>
  isAskedFor(figure) || NOTICED.some((pattern) => pattern.test(figure.id));

export const directionOf = ({ a, b, better }: MovedFigure): "better" | "worse" =>
  b > a === (better === "more") ? "better" : "worse";

/** Other figures move far if they change by this share. */
const LARGE_CHANGE_MIN = 0.1;

export const movesFar = ({ unit, a, b }: FigureSides): boolean =>
  Math.abs(b - a) >= (unit === "share" ? MANY : LARGE_CHANGE_MIN * Math.max(Math.abs(a), Math.abs(b)));

/** A part that is less busy on both sides is idle. */
const IDLE = 0.001;

/** Whether a figure tells a reader nothing new: it hardly moved, repeats another figure, or only follows from the number of answers. */
export function isRedundant(figure: MovedFigure, all: readonly MovedFigure[]): boolean {
  const { id, a, b, move } = figure;
  const [group = "", name] = id.split(".");
  // With many losses, a budget on latency only shows the timeout.
  if (name === undefined) return countsUnanswered(figure) && !isNoticeable(figure);
  if (name === "load" && Math.max(a, b) < IDLE) return true;
  if (!isNoticeable(figure) && (move === "no change seen" || !isSeenByUsers(figure))) return true;
  if (["trips", "hops", "bytes"].includes(name) && isForAnswers(figure, all)) return true;
  const equals = all
    .filter((other) => other.id !== id && other.a === a && other.b === b)
    .map((one) => one.id);
  if (name === "full") return equals.includes(`${group}.answered`);
  return (
    ["core", "whole"].includes(group) &&
    equals.some(
      (other) => !other.includes(".") || (other.endsWith(`.${name}`) && !other.startsWith("whole.")),
    )
  );
}

/** Whether a figure is the latency of answers, while over 1 in 100 of these requests have none. A budget counts them as slow. */
export function omitsLosses({ id }: FigureSides, all: readonly FigureSides[]): boolean {
  const [, step] = /^(.+)\.(?:client|service)\.p\d+$/.exec(id) ?? [];
  return all.some((other) => other.id === `${step}.answered` && Math.min(other.a, other.b) < 1 - PART_MIN);
}
