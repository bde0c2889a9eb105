import { greatest, min, sum } from "d3-array";
import { sizesText } from "../../findings/sizes-text.ts";
import { durationText } from "../../result/number-text.ts";
import { mergeOverrides, type Overrides } from "../../result/override-path.ts";
import type { Cure } from "../../result/schema/fixes.ts";
import { listText } from "../../result/text/listed.ts";
import { plainText } from "../../result/text/message.ts";
import { haveSameKeys, shareKey } from "../search/overrides.ts";
import { allOf, type Condition, clauseText, conditionText } from "./condition.ts";

/** New timeouts of some calls. A search may lengthen them, so their words take the time. */
export interface TimeoutEdit {
  readonly kind: "timeout";
  readonly timesMs: readonly number[];
  readonly words: (time: string) => string;
}

/** More servers, threads, connections or bandwidth. */
export interface SizeEdit {
  readonly kind: "size";
  readonly key: string;
  readonly size: Cure["more"][number];
  /** Whether the size is the minimum of an autoscaler. */
  readonly isMinimum: boolean;
  /** What follows from the size for the pools of its service: they shrink, or they exceed the connection limits of these parts. */
  readonly pools?: "smaller" | { readonly exceeded: readonly string[] };
}

/** One thing that a person would change. A setting that no search alters has only a label: "no retries of calls to db". */
export type Edit = TimeoutEdit | SizeEdit | string;

/** What a change is, whatever its runs show. */
export interface Description {
  readonly what: Edit | readonly Edit[];
  readonly condition?: Condition | undefined;
  /** Additional cost by the scenario's prices. */
  readonly cost?: number | undefined;
  /** Requests that it refuses on purpose. Their losses do not count against it. */
  readonly refuses?: readonly string[] | undefined;
  /** Whether a smaller change of its number was not tried. */
  readonly isUntuned?: boolean;
}

/** A change of the scenario. Searches tell changes apart by their overrides, never by their words. */
export interface Change extends Description {
  readonly overrides: Overrides;
}

export const timeoutEdit = (ms: number | readonly number[], words: TimeoutEdit["words"]): TimeoutEdit => ({
  kind: "timeout",
  timesMs: [ms].flat(),
  words,
});

export const editsOf = ({ what }: Description): Edit[] => [what].flat();

export const isTimeout = (edit: Edit): edit is TimeoutEdit =>
  typeof edit !== "string" && edit.kind === "timeout";

const isSizeEdit = (edit: Edit): edit is SizeEdit => typeof edit !== "string" && edit.kind === "size";

export const sizesOf = (change: Description): SizeEdit[] => editsOf(change).filter(isSizeEdit);

/** Whether a change does more than enlarge sizes. Such work has no price, which is not a price of 0: `cost` covers only the purchases. */
export const changesDesign = (change: Description): boolean =>
  sizesOf(change).length < editsOf(change).length;

export const isUnconditional = ({ condition }: Pick<Description, "condition">): boolean =>
  condition === undefined;

/** Several changes as one. */
export const combined = (changes: readonly Change[]): Change => ({
  what: changes.flatMap(editsOf),
  overrides: changes.map(({ overrides }) => overrides).reduce(mergeOverrides, []),
  condition: allOf(...changes.map(({ condition }) => condition)),
  cost: sum(changes, ({ cost }) => cost) || undefined,
  isUntuned: changes.some(({ isUntuned }) => isUntuned),
});

/** Changes that may set a key twice, as one. The later setting and the larger size count. It has no price, because their prices overlap. */
export function stacked(all: readonly Change[]): Change {
  const isReplacedBy = (change: Change, later: Change) =>
    [change, later].flatMap(sizesOf).length === 0 && haveSameKeys(change.overrides, later.overrides);
  const changes = all.filter((change, i) => !all.slice(i + 1).some((later) => isReplacedBy(change, later)));
  const sizes = Map.groupBy(changes.flatMap(sizesOf), ({ key }) => key);
  const largest = (edit: SizeEdit) => greatest(sizes.get(edit.key) ?? [], ({ size }) => size.to) ?? edit;
  const withoutSmaller = (change: Change): Change => {
    const owners = changes.filter(
      (other) => other !== change && sizesOf(change).some((edit) => sizesOf(other).includes(largest(edit))),
    );
    const taken = owners.flatMap(({ overrides }) => overrides);
    return { ...change, overrides: change.overrides.filter((override) => !shareKey([override], taken)) };
  };
  const edits = changes.flatMap(editsOf).map((edit) => {
    if (!isSizeEdit(edit)) return edit;
    const from = min(sizes.get(edit.key) ?? [], ({ size }) => size.from) ?? 0;
    return { ...largest(edit), size: { ...largest(edit).size, from } };
  });
  const { overrides, condition } = combined(changes.map(withoutSmaller));
  return { what: [...new Map(edits.map((edit) => [editText(edit), edit])).values()], overrides, condition };
}

function editText(edit: Edit): string {
  if (typeof edit === "string") return edit;
  if (edit.kind === "timeout")
    return edit.words(listText([...new Set(edit.timesMs)].map((ms) => durationText(ms))));
  const { size, isMinimum, pools } = edit;
  const text = `${isMinimum ? "a minimum of " : ""}${plainText(sizesText([size]))}`;
  if (pools === undefined) return text;
  return pools === "smaller"
    ? `${text}, with smaller pools`
    : `${text}, which would exceed the connection limit of ${listText(pools.exceeded)}`;
}

/** A change in words: "A, and B", or "A; B; and C". */
export function changeText(change: Description): string {
  const each = editsOf(change).map(editText);
  return each.length < 3 ? each.join(", and ") : `${each.slice(0, -1).join("; ")}; and ${each.at(-1)}`;
}

/** The members of a cure's record that describe its change. */
export function changeRecord(change: Description) {
  const { condition, cost, refuses, isUntuned } = change;
  const edits = editsOf(change);
  const sizes = sizesOf(change);
  const isOnlySizes = !changesDesign(change) && !sizes.some(({ isMinimum }) => isMinimum);
  return {
    ...(!isOnlySizes && { what: changeText(change) }),
    changes: edits.map(editText),
    more: sizes.map(({ size }) => size),
    ...(condition && {
      condition: conditionText(condition),
      conditions: condition.map((clause) => ({ kind: clause.kind, text: clauseText(clause) })),
    }),
    ...(cost !== undefined && { cost }),
    ...(refuses && { refuses: [...refuses] }),
    ...(isUntuned && { isUntuned }),
  } satisfies Partial<Cure>;
}
