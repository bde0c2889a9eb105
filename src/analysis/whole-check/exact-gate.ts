/** Confirms the rows of a gate that are near their limits with one seed at 1/1. If that disagrees, the row takes all its seeds at 1/1. */

import { sum } from "d3-array";
import type { GateVerdict } from "../../result/schema/gate-verdict.ts";
import { listText } from "../../result/text/listed.ts";
import { durationOf, type PlannedRuns } from "../../scenario/reasoning/scale/run-cost.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { CUT_SHORT, contradictedText, tooLargeText } from "../check/exact-verdict.ts";
import { SHIFTS_MS } from "../experiment/timing.ts";
import type { Gate } from "../failures/gate.ts";
import type { GateRow } from "../failures/gate-row.ts";
import type { Store } from "../search/trials.ts";
import { type ExactAllowance, exactRequests } from "./exact-allowance.ts";
import { costText } from "./exact-texts.ts";

export interface ExactGateTerms {
  /** The chosen scale of the file. A user who states it gets no exact runs. */
  readonly k: number;
  readonly allowance: ExactAllowance;
  readonly store: Store;
  announce(text: string): Promise<void>;
  /** Whether an interruption or an error has ended the check. */
  isCutShort(): boolean;
  /** The runs that a row will roughly make with one seed at 1/1. */
  runsOf(row: GateRow): PlannedRuns[];
  /** Adds seeds at 1/1 to a gate until it has this number, or until the signal is aborted. */
  addSeeds(gate: Gate, seeds: number, store: Store, signal: AbortSignal): Promise<void>;
}

/** The change to a row's verdict. `why` withholds it. */
export type RowStanding = Pick<GateVerdict, "isConfirmed"> & { readonly why?: string };

/** Gives a row that 1/1 contradicts the runs at 1/1. Rows take their turns, so that the allowance always goes to the same ones. */
export async function confirmRows(
  gate: Gate,
  rows: readonly GateRow[],
  terms: ExactGateTerms,
): Promise<Map<GateRow, RowStanding>> {
  const { k, allowance, announce, isCutShort, runsOf } = terms;
  const planned = new Map(rows.map((row) => [row, runsOf(row)]));
  const isAffordable = (row: GateRow) =>
    allowance.runsOf(sum(planned.get(row) ?? [], (runs) => runs.runs * exactRequests(runs.scenario, runs))) >
    0;
  const affordable = rows.filter(isAffordable);
  if (affordable.length > 0 && !isCutShort()) {
    const names = affordable.map(
      (row) => `${row.entry.failure.id} (provisional: ${gate.verdictOf(row).verdict})`,
    );
    const cost = costText(durationOf(affordable.flatMap((row) => planned.get(row) ?? [])), k);
    await announce(`the gate confirms the failures near their limits at 1/1: ${listText(names)}${cost}`);
  }
  const limited = withinAllowance(terms.store, allowance);
  const standings = new Map<GateRow, RowStanding>();
  for (const row of rows) {
    const standing = isAffordable(row)
      ? await confirmRow(gate, row, terms, limited)
      : { why: tooLargeText(k) };
    standings.set(row, standing);
  }
  return standings;
}

async function confirmRow(
  gate: Gate,
  row: GateRow,
  { k, addSeeds, isCutShort }: ExactGateTerms,
  { store, signal }: LimitedStore,
): Promise<RowStanding> {
  const exact = gate.only(row);
  const [exactRow] = exact.rows as [GateRow];
  await addSeeds(exact, 1, store, signal);
  if (isCutShort()) return { why: CUT_SHORT };
  if (signal.aborted) return { why: tooLargeText(k) };
  const { verdict } = exact.verdictOf(exactRow);
  const agrees = verdict === gate.verdictOf(row).verdict && unmetIn(exactRow) === unmetIn(row);
  if (agrees) return { isConfirmed: true };

  await addSeeds(exact, SHIFTS_MS.length, store, signal);
  if (isCutShort()) return { why: CUT_SHORT };
  if (signal.aborted) return { why: contradictedText(verdict === "pass" ? "passes" : "does not pass") };
  gate.replaceRuns(row, exactRow);
  return { isConfirmed: true };
}

/** The budgets that a failure provokes, and that some run does not meet. */
function unmetIn({ seen }: GateRow): string {
  const unmet = seen.flatMap(({ provoked = [] }) => provoked).filter(({ isKept }) => !isKept);
  return [...new Set(unmet.map(({ id }) => id))].toSorted().join();
}

interface LimitedStore {
  readonly store: Store;
  /** Aborted before the first run that exceeds the allowance. */
  readonly signal: AbortSignal;
}

/** A failure's runs depend on what the first ones show. The store is asked for each before it begins, so it can count them. */
function withinAllowance(store: Store, allowance: ExactAllowance): LimitedStore {
  const exceeded = new AbortController();
  const counted = new Set<string>();
  const has: Store["has"] = (job) => {
    if (!counted.has(job.key)) allowance.spend(exactRequests(job.task.scenario as Scenario, job.task));
    counted.add(job.key);
    if (allowance.isExceeded) exceeded.abort();
    return store.has(job);
  };
  return {
    signal: exceeded.signal,
    store: {
      has,
      keep: (key, outcome) => store.keep(key, outcome),
      read: (key) => store.read(key),
      result: (key) => store.result(key),
    },
  };
}

/** The verdict on a row at a chosen scale, or on a budget that rows provoke. A row that is not near its limit has no standing. */
export function withRowStandings<Of extends Pick<GateVerdict, "verdict" | "why">>(
  judged: Of,
  standings: readonly (RowStanding | undefined)[],
): Of {
  const why = standings.find((standing) => standing?.why !== undefined)?.why;
  const isWithheld = why !== undefined && (judged.verdict === "pass" || judged.verdict === "fail");
  const isConfirmed = judged.verdict !== "no data" && standings.every((standing) => standing?.isConfirmed);
  return { ...judged, isConfirmed, ...(isWithheld && { verdict: "undecided", why }) };
}
