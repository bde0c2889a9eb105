import type { MissRow } from "../schema/miss.ts";

/** The rows of a missed budget that an output has already shown. */
export interface ShownRows {
  readonly id: string;
  readonly rows: readonly MissRow[];
}

/** Rows on a period and on its users are a budget's own. All others name a component or a fault. */
const isOwn = ({ kind }: MissRow): boolean => kind === "when" || kind === "who";

/** Equal for rows on the same components and faults. The numbers of a component differ with the budget's period, so they do not count. */
const subjectsKey = (rows: readonly MissRow[]): string =>
  rows
    .filter((row) => !isOwn(row))
    .map(({ kind, what, detail }) => JSON.stringify([kind, what, kind === "broken" ? detail : ""]))
    .sort()
    .join();

function nounFor(count: number, noun: string): string[] {
  return count === 0 ? [] : [count === 1 ? noun : `${noun}s`];
}

/** A budget's rows, with one row in place of those on components and faults if an earlier budget names the same ones. */
export function withoutRepeatedRows(
  rows: readonly MissRow[],
  earlier: readonly ShownRows[],
): readonly MissRow[] {
  const repeated = rows.filter((row) => !isOwn(row));
  const [first, second] = repeated;
  const same = earlier.find((other) => subjectsKey(other.rows) === subjectsKey(rows));
  // With two periods, a single row could not say which period a component belongs to.
  const hasOnePeriod = [rows, same?.rows ?? []].every(
    (all) => all.filter(({ kind }) => kind === "when").length <= 1,
  );
  if (first === undefined || second === undefined || same === undefined || !hasOnePeriod) return rows;
  const faults = repeated.filter(({ kind }) => kind === "broken").length;
  const nouns = [...nounFor(repeated.length - faults, "component"), ...nounFor(faults, "fault")];
  const what = `same ${nouns.join(" and ")} as for “${same.id}”`;
  return [...rows.filter(isOwn), { kind: first.kind, what, detail: "" }];
}
