import { sum } from "d3-array";
import type { Result, Step } from "../../../src/result/result.ts";
import type { Cell, Explanation, Row } from "../../../src/result/schema/form.ts";
import { run } from "../../../src/run/run.ts";
import type { Read } from "./ask.ts";

/**
 * Runs the change of each column again, as a user would with `--set`, and returns the cells that this run refutes. It skips the estimates
 * of a coarser scale.
 */
export async function wrongCells(
  { columns, rows }: Explanation,
  read: Read,
  seed: string,
): Promise<string[]> {
  const wrong: string[] = [];
  for (const [i, { set, k, title }] of columns.entries()) {
    if (rows.length === 0 || k !== columns[0]?.k) continue;
    const rerun = await run(read(set), { seed, k });
    for (const { kind, about, cells } of rows) {
      if (kind === "seeds") continue;
      const { text: _, ...cell } = cells[i] as Cell;
      const found = kind === "goal" ? verdictIn(rerun, about) : valueIn(rerun, kind, about);
      if (!fits(cell, found))
        wrong.push(
          `${title} (${set.join(" ")}), ${kind} ${about ?? "in all"}: ${JSON.stringify(cell)}, but the rerun has ${found}`,
        );
    }
  }
  return wrong;
}

type Verdict = keyof NonNullable<Cell["seeds"]>;

function fits({ value, state, seeds }: Omit<Cell, "text">, found: Verdict | number): boolean {
  if (typeof found === "number")
    return value === undefined || Math.abs(value - found) <= 1e-5 * Math.abs(found);
  // Other seeds may decide a goal that one run leaves undecided, but they never turn a doubt into a pass.
  if (found === "undecided") return state !== "met";
  return found === "missed" ? state === "missed" : seeds === undefined ? state !== "missed" : seeds.met > 0;
}

const goalIn = ({ goals }: Result, about?: string) => goals?.find(({ id }) => id === about);

function verdictIn(result: Result, goal?: string): Verdict {
  const isKept = goalIn(result, goal)?.isKept ?? null;
  return isKept === null ? "undecided" : isKept ? "met" : "missed";
}

/** Works a row out from the members of `result.json`, without the code that fills the table. */
function valueIn(result: Result, kind: Exclude<Row["kind"], "goal" | "seeds">, about?: string): number {
  const { totals, books = {}, items = {}, scenario } = result;
  const total = <Item>(all: Readonly<Record<string, Item>>, count: (item: Item, name: string) => number) =>
    sum(Object.entries(all), ([name, item]) => ((about ?? name) === name ? count(item, name) : 0));
  switch (kind) {
    case "figure":
      return goalIn(result, about)?.value ?? Number.NaN;
    case "sent":
      return total(totals, ({ offered }) => offered);
    case "unanswered":
      return total(totals, ({ offered, answered }) => offered - answered.full - answered.degraded);
    case "degraded":
      return total(totals, ({ answered }) => answered.degraded);
    case "waited":
      return total(totals, (_, step) => slowAnswers(result, { step: step as Step, max: 10_000 }));
    case "slow": {
      const { budgets } = scenario.resolved as unknown as { budgets: LatencyBudget[] };
      return sum(budgets, (budget) => (budget.id === about ? slowAnswers(result, budget) : 0));
    }
    case "late":
    case "missing":
      return total(books, (book) => book[kind]);
    case "lateOrMissing":
      return total(books, ({ late, missing }) => late + missing);
    case "twice":
      return total(books, ({ writtenTwice = 0, publishedTwice = 0 }) => writtenTwice + publishedTwice);
    case "lostWrites":
      return result.staleness.lostWrites ?? 0;
    case "kept":
      return total(items, ({ kept }) => kept);
  }
}

interface LatencyBudget {
  readonly id?: string;
  readonly step: Step;
  readonly max: number;
  readonly clock?: "client" | "service";
}

/** A histogram has pairs of a bin and its count, with 128 bins in each octave from 2 to the power of -10 on. */
function slowAnswers({ histograms, scale }: Result, { step, max, clock = "client" }: LatencyBudget): number {
  const { bins, above } = histograms[step][clock];
  const isSlow = (bin: number) => 2 ** (Math.floor(bin / 128) - 10) * (1 + (bin % 128) / 128) >= max;
  return scale.k * (above + sum(bins, (count, i) => (i % 2 === 1 && isSlow(bins[i - 1] ?? 0) ? count : 0)));
}
