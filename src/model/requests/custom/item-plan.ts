import { compileDistribution } from "../../../kernel/compile-distribution.ts";
import type { Distribution } from "../../../kernel/distribution.ts";
import { feedOfItem } from "../../../scenario/reasoning/scale/hot-rows.ts";
import { simulatedRows } from "../../../scenario/reasoning/scale/item-rows.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import type { SetIndex } from "../../base/numbers.ts";
import type { SitePlan } from "../../parameters/plan.ts";
import type { FeedTerms } from "../../services/sample/feed.ts";

/** Up to this grain, a row keeps its own lock, which is then that much longer. */
const OWN_GRAIN_MAX = 1.1;

/** The rows of an item at scale 1/k. All districts use the same plan. */
export interface ItemPlan {
  readonly name: string;
  /** Simulated rows in all sets. */
  readonly rows: number;
  /** How many real requests one simulated request represents at its row: 1 if whole rows are left out instead. */
  readonly grain: number;
  /** Whether sample rows supply the waits for its locks, and what these know of the simulated requests in all sets. */
  readonly isSampled: boolean;
  readonly feed: FeedTerms;
  /** Units in each simulated row; Infinity: no limit. */
  readonly stock: number;
  /** How long a unit is held; Infinity: forever [ms]. */
  readonly holdMs: number;
  /** How long a request locks its row; undefined: until its commit is acknowledged. */
  readonly turnMs: Distribution | undefined;
  /** The first `rows` rows get this share of the requests. */
  readonly hot: { readonly rows: number; readonly share: number } | undefined;
  /** By set: its index in `sets`, or -1. `sets` lists the sets that have rows. */
  readonly placeOf: Int32Array;
  readonly sets: readonly number[];
}

/**
 * Rows are distributed over the sets that exist at the start, and stay there. If each set has many rows, every k-th is
 * simulated with all its requests. Otherwise more rows are kept, each with a part of its requests.
 */
export function planItems(scenario: Scenario, plan: SitePlan, k: number): ItemPlan[] {
  const present = plan.sets.filter(({ joinsAtMs }) => joinsAtMs === 0).map(({ index }) => index);
  return Object.entries(scenario.items ?? {}).map(([name, item], number): ItemPlan => {
    const { all: rows, hot: hotRows } = simulatedRows(item, present.length, k);
    const grain = (k * rows) / item.count;
    const { peakRps, together } = feedOfItem(scenario, name, item);
    // Each item starts at another set, so that two items with a single row do not share a set.
    const sets = present.map((_, i) => present[(i + number) % present.length]).slice(0, rows);
    const placeOf = new Int32Array(plan.sets.length).fill(-1);
    sets.forEach((set, place) => {
      placeOf[set] = place;
    });
    return {
      name,
      rows,
      grain,
      isSampled: grain > OWN_GRAIN_MAX,
      feed: { peakRps: peakRps / k, together },
      stock:
        item.stock === undefined ? Number.POSITIVE_INFINITY : Math.max(1, Math.round(item.stock / grain)),
      holdMs: item.hold ?? Number.POSITIVE_INFINITY,
      turnMs: item.turn === undefined ? undefined : compileDistribution(item.turn),
      hot: item.hot === undefined ? undefined : { rows: hotRows, share: item.hot.share },
      placeOf,
      sets,
    };
  });
}

/** The row for a draw from [0, 1). The rows of each set lie together, so even draws reach each set evenly. */
export function rowAt({ rows, hot, sets }: ItemPlan, draw: number): number {
  const share = hot?.share ?? 0;
  const isHot = hot !== undefined && draw < share;
  const count = isHot ? hot.rows : rows;
  const index = Math.min(
    count - 1,
    Math.floor(count * (isHot ? draw / share : (draw - share) / (1 - share))),
  );
  // The first sets have one row more than the others.
  const fewest = Math.floor(count / sets.length);
  const inLarger = (count % sets.length) * (fewest + 1);
  const place =
    index < inLarger
      ? Math.floor(index / (fewest + 1))
      : (count % sets.length) + Math.floor((index - inLarger) / fewest);
  return (index < inLarger ? index % (fewest + 1) : (index - inLarger) % fewest) * sets.length + place;
}

/** Number of an item's rows in a set. */
export function rowsIn(item: ItemPlan, set: SetIndex): number {
  return countIn(item, set, item.rows);
}

/** Number of an item's hot rows in a set, or of all rows if none is hot. Hot rows come first. */
export function hotIn(item: ItemPlan, set: SetIndex): number {
  return countIn(item, set, item.hot?.rows ?? item.rows);
}

/** Number of an item's first rows that are in a set. */
function countIn({ sets, placeOf }: ItemPlan, set: SetIndex, first: number): number {
  const place = placeOf[set];
  return place < 0 ? 0 : Math.max(0, Math.ceil((first - place) / sets.length));
}
