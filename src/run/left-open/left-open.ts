import type { Figure } from "../../result/figures/figure.ts";
import type { Budget } from "../../scenario/scenario.ts";
import { isKeptWell } from "../budgets.ts";
import type { ObservedRun } from "../observe/observed.ts";
import { blockedClients, unsentRequests } from "./blocked-clients.ts";
import { exceededCluster } from "./cluster.ts";
import type { Doubt, Source } from "./doubt.ts";
import { lastingLosses } from "./lasting-losses.ts";
import { lostMajority } from "./lost-brokers.ts";
import {
  blockedQueue,
  caughtUpWithoutTraffic,
  goneMessages,
  laterScaleDown,
  neverRight,
  prefetchedAge,
  stoppedQueue,
  stuckAge,
  uncreditedMoney,
  unwrittenRecords,
  waitingAge,
  waitingMessages,
} from "./messages.ts";
import { overdueBatches } from "./overdue-batches.ts";
import { errorsOnLines, waitsOnLines } from "./overloaded-lines.ts";
import { postponedBatches } from "./postponed-batches.ts";
import { unfeltLosses, unfeltWaits } from "./unfelt-waits.ts";
import { overdueCommits, slowerCommits } from "./waiting-commits.ts";
import {
  exposedWrites,
  forbiddenPromotion,
  lostDatabase,
  lostReplica,
  pendingWrites,
  stalledSetReplica,
  unendedOutage,
} from "./writes.ts";

/** The sources of doubt about a figure, or the reason why it has none. */
type Row<Of extends Budget> = readonly [Source<Of>, ...Source<Of>[]] | string;

/** Drops a doubt about the last outage of a run if that outage belongs to a later fault than the budget's. */
const ofOwnFault =
  (source: Source): Source =>
  (budget, figure, run) =>
    figure.ignoresLaterFault ? undefined : source(budget, figure, run);

const OF_CATCHING_UP: Row<Budget> = [
  ofOwnFault(neverRight),
  ofOwnFault(blockedQueue),
  goneMessages,
  ofOwnFault(caughtUpWithoutTraffic),
];

/** What can keep each figure from passing, although its value is within the limit. Work that is known to be lost belongs in the value. */
const DOUBTS: { readonly [Name in Budget["figure"]]: Row<Extract<Budget, { figure: Name }>> } = {
  latency: [
    unsentRequests,
    lastingLosses,
    unfeltWaits,
    unfeltLosses,
    slowerCommits,
    errorsOnLines,
    waitsOnLines,
  ],
  meanLatency: [unsentRequests, lastingLosses, unfeltWaits, slowerCommits, waitsOnLines],
  availability: [unsentRequests, lastingLosses, unfeltWaits, errorsOnLines],
  failed: [unsentRequests, lastingLosses, unfeltWaits, errorsOnLines],
  refused: [lastingLosses, unfeltWaits],
  amplification: [lastingLosses, unfeltWaits],
  goodput: [blockedClients, lastingLosses, unfeltWaits, errorsOnLines],
  recovery: [blockedClients, unfeltWaits],
  queueAge: [blockedQueue, stuckAge, waitingAge, prefetchedAge, laterScaleDown],
  lateCredits: [stoppedQueue, blockedQueue, waitingMessages, laterScaleDown],
  lateRecords: [stoppedQueue, blockedQueue, waitingMessages, laterScaleDown],
  bookLag: [stoppedQueue, blockedQueue, unwrittenRecords, laterScaleDown],
  wrongRecords: [stoppedQueue, blockedQueue, goneMessages, exposedWrites, laterScaleDown],
  moneyRight: OF_CATCHING_UP,
  allRight: OF_CATCHING_UP,
  ledgerError: [stoppedQueue, uncreditedMoney],
  lag: [lostReplica, pendingWrites, stalledSetReplica],
  rto: [lostDatabase, unendedOutage],
  rpo: [lostDatabase, exposedWrites],
  lostWrites: [lostDatabase, exposedWrites],
  blastRadius: [blockedClients, unfeltWaits],
  utilisation: "it describes the work that was done",
  staleReads: "it describes the reads that were answered",
  staleAge: "it describes the reads that were answered",
  lapsed: "it describes the answers",
  count: [stoppedQueue, exposedWrites, laterScaleDown],
  timeToMask: "a mask that never came leaves no value",
  soldOut: "a stock that never sold out leaves no value",
};

/** Why a budget that a run meets cannot pass: it is missed if something that the run has left open ends badly. */
export function leftOpen(budget: Budget, figure: Figure, run: ObservedRun): Doubt | undefined {
  const row = DOUBTS[budget.figure] as Row<Budget>;
  for (const source of [
    ...(typeof row === "string" ? [] : row),
    forbiddenPromotion,
    lostMajority,
    exceededCluster,
    overdueCommits,
    overdueBatches,
    postponedBatches,
  ]) {
    const doubt = source(budget, figure, run);
    if (doubt && (doubt.worst === undefined || !isKeptWell(budget, doubt.worst))) return doubt;
  }
  return undefined;
}
