/**
 * A queue has *stopped* if it holds messages when the run ends, has no working broker or consumer, and no repair is to come. Its messages
 * will never be delivered, so they must miss a budget on their age, however young they are at the end of the run.
 *
 * A *book* is the record of one queue's messages in one set.
 */

import { greatest, sum } from "d3-array";
import { queueBrokers } from "../../model/assembly/queue-brokers.ts";
import { NEVER } from "../../model/base/never.ts";
import { NOWHERE } from "../../model/network/paths.ts";
import type { Steps } from "../../model/network/step-function.ts";
import { UP } from "../../model/queues/broker-cluster.ts";
import type { WorldSnapshot } from "../../model/world-snapshot.ts";
import { hasTrait } from "../../result/fault-traits.ts";
import type { Span } from "../../result/span.ts";
import type { BudgetOn } from "../../scenario/budgets/budget-on.ts";
import { measuresOf } from "../../scenario/budgets/measures-of.ts";
import { activeActions, activeFaults } from "../../scenario/names.ts";
import { settingOfQueue } from "../../scenario/parts/actions.ts";
import { mostConsumers, type QueueSpec, queuesByName } from "../../scenario/parts/queues.ts";
import { withLossAge } from "./lost-messages.ts";
import { type BudgetMeasurements, slicesOf } from "./observed.ts";

type AgeBudget = BudgetOn<"message age", "peak">;
/** The ages in one set, or in all sets together if `part` is "". */
type Ages = BudgetMeasurements["parts"][number];
type StoppedBook = ReturnType<typeof stoppedBooks>[number];

/** The measured ages of a queue, in which the messages of a stopped queue count as too old. */
export function withStoppedAge(
  measured: BudgetMeasurements,
  budget: AgeBudget,
  world: WorldSnapshot,
): BudgetMeasurements {
  const ageMs = ageOfUndelivered(budget, measured.span, world);
  if (ageMs === undefined) return measured;
  const books = stoppedBooks(budget.queue, world).filter(({ set }) => budget.sets?.includes(set) ?? true);

  const parts: Ages[] = [];
  const stoppedParts: string[] = [];
  for (const ages of measured.parts) {
    const booksOfPart = books.filter(({ set }) => ages.part === "" || ages.part === set);
    const oldestBook = greatest(booksOfPart, (book) => book.queue.oldestAgeMs);
    // If the measured ages already miss the budget, they stay as they are.
    if (oldestBook === undefined || missesBudget(ages, budget)) {
      parts.push(ages);
      continue;
    }
    parts.push(withAgeSincePublication(ages, oldestBook, { ageMs, span: measured.span, budget }, world));
    stoppedParts.push(ages.part);
  }
  if (stoppedParts.length === 0) return measured;
  return { ...measured, parts, stoppedParts, notes: { ...measured.notes, stoppedCountAsMs: ageMs } };
}

/** The age that a message counts as if it is never delivered [ms]; undefined if such messages do not count against the budget. */
function ageOfUndelivered(budget: AgeBudget, span: Span, { params }: WorldSnapshot): number | undefined {
  const { losses } = measuresOf(budget, params.scenario);
  if (losses === undefined) return undefined;

  const endsBeforeTraffic = budget.when !== undefined && span.toMs < params.toMs;
  if (endsBeforeTraffic) return undefined;

  const { ttl = NEVER } = queuesByName(params.scenario.queues).get(budget.queue) ?? {};
  const expiresInTime = ttl < NEVER && ttl <= (budget.max ?? NEVER);
  const hasOtherBudgetOnLoss = !losses.kinds.includes("lost");
  if (expiresInTime && hasOtherBudgetOnLoss) return undefined;

  const runMs = params.endMs - params.fromMs;
  return Math.max(losses.asMs, runMs);
}

/** A budget may divide its period into time slices, and allow a number of them (`bad`) to exceed its limit. */
function missesBudget(ages: Ages, { max = NEVER, slices }: AgeBudget): boolean {
  const badSlices = ages.slices.filter((slice) => slice.kind === "level" && (slice.value ?? 0) > max);
  return badSlices.length > (slices?.bad ?? 0);
}

/** Enters `ageMs` in each time slice that ends after the book's oldest message was published. */
function withAgeSincePublication(
  ages: Ages,
  book: StoppedBook,
  { ageMs, span, budget }: { ageMs: number; span: Span; budget: AgeBudget },
  { params, nowMs }: WorldSnapshot,
): Ages {
  const publishedMs = nowMs - book.queue.oldestAgeMs;
  const setName = params.scenario.sets.count === 1 ? "" : book.set;
  const sliceSpans = slicesOf(span, budget.slices?.each);
  const slices = ages.slices.map((slice, i) => {
    const { fromMs, toMs } = sliceSpans[i] ?? span;
    if (toMs <= publishedMs) return slice;
    const atMs = Math.max(fromMs, publishedMs);
    return withLossAge(slice, { kind: "level", value: ageMs, samples: 1, part: setName, atMs });
  });
  return { part: ages.part, slices };
}

/** The books of the sets in which a queue has stopped. Messages that a working consumer has taken may still be finished. */
export function stoppedBooks(queue: string, world: WorldSnapshot) {
  const sets = world.idcs.flatMap(({ cells }) => cells);
  const allBooks = sets.flatMap(({ parts, books }) => books.map((book) => ({ ...book, set: parts.name })));
  return allBooks.filter((book) => {
    const { untaken, stuckForMs } = book.queue;
    const holdsMessages = untaken > 0 || stuckForMs === NEVER;
    if (book.name !== queue || !holdsMessages) return false;
    return hasLostBrokersOrSites(queue, book.set, world) || hasLostConsumers(queue, book.set, world);
  });
}

/** Simulated messages of a book whose records are not written, overdue or not. */
export const unwrittenIn = ({ claims, credits }: { claims: number; credits: number }): number =>
  claims - credits;

/** Whether no broker serves the queue ever again, or none of the data centres of its consumers returns. */
function hasLostBrokersOrSites(queue: string, set: string, { params, nowMs }: WorldSnapshot): boolean {
  const setIndex = params.plan.sets.findIndex(({ name }) => name === set);
  const brokerStates = queueBrokers(params, queue, setIndex)?.outages;
  const isUp = (state: number) => state === UP;
  if (brokerStates?.every((states) => neverWorksAfter(nowMs, states, isUp))) return true;

  // Places are numbered with the regions first, and then the data centres.
  const placeOfSet = params.scenario.regions.length + (params.plan.sets[setIndex]?.idc ?? 0);
  const consumerPlaces = params.queuePlaces(queue, placeOfSet).sites;
  const isSomewhere = (place: number) => place !== NOWHERE;
  return consumerPlaces.every((places) => neverWorksAfter(nowMs, places, isSomewhere));
}

/** @param timeline a value that changes at given times */
function neverWorksAfter(nowMs: number, timeline: Steps, isWorking: (value: number) => boolean): boolean {
  return timeline.values.every((value, i) => {
    const untilMs = timeline.fromMs[i + 1] ?? NEVER;
    return !isWorking(value) || untilMs <= nowMs;
  });
}

/** Whether permanent faults have stopped as many consumers as the queue ever has. */
function hasLostConsumers(queue: string, set: string, { params, nowMs }: WorldSnapshot): boolean {
  const { scenario } = params;
  const spec = queuesByName(scenario.queues).get(queue) as QueueSpec;
  const resizes = activeActions(scenario).filter((action) => action.set === settingOfQueue(queue));
  const consumersMax = Math.max(mostConsumers(spec), ...resizes.map(({ to }) => Number(to)));

  const stoppedConsumers = sum(activeFaults(scenario), (fault) => {
    if (!hasTrait(fault, "stops consumers") || fault.queue !== queue || fault.slower !== undefined) return 0;
    const isPermanent = fault.at <= nowMs && fault.for === undefined;
    const hitsSet = fault.sets === "all" || fault.sets.includes(set);
    if (!isPermanent || !hitsSet) return 0;
    // Without a number, the fault stops all consumers.
    return fault.consumers ?? Number.POSITIVE_INFINITY;
  });
  return stoppedConsumers >= consumersMax;
}
