import { greatest } from "d3-array";
import type { Demand } from "../../result/capacity/demand.ts";
import type { Choice, Purpose } from "../../result/capacity/order.ts";
import { type Headroom, hasNoHeadroom, headroomByPart } from "../../result/parts/headroom.ts";
import { conditionsOf } from "../../result/parts/needs.ts";
import { wholeIn } from "../../result/parts/whole.ts";
import { roundFigure } from "../../result/round-figure.ts";
import { connectionsAssumed } from "../connections-assumed.ts";
import { caveatAt } from "../findings.ts";
import type { Case, Outcome } from "./cells.ts";
import { areEqual, type Layout, TODAY } from "./layout.ts";
import type { Purchase, Purchases } from "./purchases.ts";
import type { Size } from "./sizes.ts";

/** A row of the table. Its first outcome is that of the plan. */
export interface Row {
  readonly layout: Layout;
  readonly purposes: Purpose[];
  readonly outcomes: Outcome[];
}

/** Today's system and each purchase that differs from the one before it, in every case. */
export async function rowsOf(
  purchases: Purchases,
  found: readonly Purchase[],
  columns: readonly Case[],
): Promise<Row[]> {
  const rows: Row[] = [{ layout: TODAY, purposes: ["nothing"], outcomes: [] }];
  for (const { purpose, layout } of found) {
    const same = rows.find((row) => areEqual(row.layout, layout));
    if (same) same.purposes.push(purpose);
    else rows.push({ layout, purposes: [purpose], outcomes: [] });
  }
  for (const column of columns) {
    const own = found.find((purchase) => purchase.column === column);
    // Once smaller sizes have passed a check, larger ones need one only if their run leaves a doubt.
    let hasPassed = false;
    for (const { layout, purposes, outcomes } of rows) {
      const outcome: Outcome =
        own && purposes.includes(own.purpose)
          ? own.outcome
          : await purchases.outcome(layout, column, hasPassed ? "clear" : "check");
      hasPassed = outcome.cell.verdict === "met";
      outcomes.push(outcome);
    }
  }
  return rows;
}

/** Adds the case with less work, from the first row to the first that is enough for it. */
export async function addLessWork(purchases: Purchases, rows: readonly Row[], less: Case): Promise<void> {
  for (const { layout, outcomes } of rows) {
    const outcome = await purchases.outcome(layout, less, "clear");
    outcomes.push(outcome);
    if (outcome.isEnough) return;
  }
}

/** The parts of a run apart from its faults, the busiest first. */
export const calmParts = ({ result }: Outcome): Headroom[] => headroomByPart(result, wholeIn(result));

/** @param bought the sizes that the order is about */
export function choiceOf(
  { cells, layouts }: Purchases,
  { layout, purposes, outcomes }: Row,
  bought: readonly Size[],
  demand: Demand | null,
): Choice {
  const [planned] = outcomes as [Outcome];
  const sets = layouts.overridesOf(layout);
  const scenario = cells.read(sets);
  const busyOf = (room: Headroom) =>
    Math.min(1, hasNoHeadroom(room) && !planned.isEnough ? 1 : room.full.value);
  const parts = calmParts(planned).filter(
    ({ load }) => bought.length === 0 || bought.some((size) => size.relieves(load)),
  );
  const busiest = greatest(parts, busyOf);
  const busy = busiest ? busyOf(busiest) : 0;
  // Scaling rules and ladders keep a part less busy than its traffic would make it.
  const isRegulated =
    bought.some(({ scales }) => scales !== undefined) || (planned.cell.degraded ?? 0) > DEGRADED_MIN;
  const [assumes, caveat] = [
    connectionsAssumed(scenario),
    planned.isEnough ? caveatAt(scenario, planned.result, planned.runs) : undefined,
  ];
  return {
    purposes,
    items: layouts.itemsOf(layout),
    sets: [...sets],
    busy: roundFigure(busy, "share"),
    fullAtPerSecond:
      demand && busy > 0 && busy < 1 && !isRegulated
        ? roundFigure(demand.simulated.peakPerSecond / busy, "rate")
        : null,
    cells: outcomes.map(({ cell }) => cell),
    needs: conditionsOf(planned.result.needs ?? []),
    ...(assumes !== undefined && { assumes }),
    ...(caveat !== undefined && { caveat }),
  };
}

/** Fewer degraded answers save no work worth mentioning. */
const DEGRADED_MIN = 0.05;
