import { sum } from "d3-array";
import { isScalingMinimum, type OrderItem } from "../../../result/capacity/order.ts";
import { mergeOverrides, type Overrides, pathOf } from "../../../result/override-path.ts";
import { roundFigure } from "../../../result/text/round-figure.ts";
import { estimateLoad } from "../../../scenario/flow/flow.ts";
import { setCount } from "../../../scenario/names.ts";
import { billOf } from "../../../scenario/parameters/bill.ts";
import { distributeByShares } from "../../../scenario/places/distribute.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { connectionDemands, exceedsLimit, fittingPools } from "../../../scenario/services/connections.ts";
import { serverCount } from "../../../scenario/services/work.ts";
import { resizeOverrides } from "../../ask/fixes/lacking.ts";
import { type ItemRow, rowsAt, serversRow } from "./item-rows.ts";
import type { Place, Size } from "./sizes.ts";

/** The sizes of a system. A size that is left out stays as it is today. */
export type Layout = ReadonlyMap<Size, number>;

export const TODAY: Layout = new Map();

export const countIn = (layout: Layout, size: Size): number => layout.get(size) ?? size.today;

export const withCounts = (layout: Layout, sizes: readonly Size[], countOf: (size: Size) => number): Layout =>
  new Map([...layout, ...sizes.map((size) => [size, countOf(size)] as const)]);

export const areEqual = (a: Layout, b: Layout): boolean =>
  [...a.keys(), ...b.keys()].every((size) => countIn(a, size) === countIn(b, size));

/** Whether a layout has at least each size of another. */
export const covers = (large: Layout, small: Layout): boolean =>
  [...large.keys(), ...small.keys()].every((size) => countIn(large, size) >= countIn(small, size));

/** Turns layouts into overrides of a scenario, and into the lines of an order. */
export class Layouts {
  readonly sizes: readonly Size[];
  private readonly today: Scenario;
  private readonly read: (overrides: Overrides) => Scenario;

  constructor(sizes: readonly Size[], read: (overrides: Overrides) => Scenario) {
    this.sizes = sizes;
    this.read = read;
    this.today = read([]);
  }

  /** @throws InputError if the scenario does not accept the sizes */
  overridesOf(layout: Layout): Overrides {
    return this.written(this.completed(layout));
  }

  itemsOf(wanted: Layout): OrderItem[] {
    const layout = this.completed(wanted);
    const changed = this.changedIn(layout);
    // The price of a size may depend on an earlier one: logic servers are bought for each set.
    const billUpTo = (end: number) => {
      const paid = changed.slice(0, end).filter((size) => !isScalingMinimum(size));
      const some = withCounts(TODAY, paid, (size) => countIn(layout, size));
      return billOf(this.read(this.written(some)))?.total ?? 0;
    };
    const bought = this.read(this.written(layout));
    const hasPrices = billOf(this.today) !== undefined;
    return changed.flatMap((size, i) => {
      const rows = this.rowsOf(size, layout, bought).filter(({ from, to }) => from !== to);
      const each = (billUpTo(i + 1) - billUpTo(i)) / sum(rows, ({ from, to }) => to - from);
      const isPriced = each !== 0 || (isScalingMinimum(size) && hasPrices);
      return rows.map((row) => ({
        ...row,
        total: this.totalToday(size, row),
        cost: isPriced ? roundFigure(each * (row.to - row.from), "cost") : null,
      }));
    });
  }

  /** A row for each value that the overrides of a size write, so that no purchase is left out. */
  private rowsOf(size: Size, layout: Layout, bought: Scenario): ItemRow[] {
    const { key, what, one, places } = size;
    if (places === undefined)
      return this.overridesOfSize(size, layout)
        .flatMap((set) => rowsAt(pathOf(set), size, this.today, bought))
        .sort((a, b) => Number(b.key === key) - Number(a.key === key));
    return placed(size, countIn(layout, size)).map(({ id, today, servers }) =>
      serversRow(this.today, id, { key, what, one, from: today, to: servers }),
    );
  }

  private totalToday({ key, lever }: Size, { from }: ItemRow): number {
    if (key === "sets.count") return setCount(this.today);
    return lever ? from : sum(this.sizes, (size) => (size.key === key ? size.today : 0));
  }

  private changedIn(layout: Layout): Size[] {
    return this.sizes.filter((size) => countIn(layout, size) !== size.today);
  }

  /** Adds the sizes that follow from others. More servers need smaller pools, if they would open more connections than a database takes. */
  private completed(wanted: Layout): Layout {
    if (areEqual(wanted, TODAY)) return TODAY;
    const layout = this.withScalingRoom(wanted);
    const scenario = this.read(this.written(layout));
    const pools = new Map(
      connectionDemands(scenario, estimateLoad(scenario))
        .filter(exceedsLimit)
        .flatMap((demand) => fittingPools(demand, scenario))
        .map((set) => set.split("=") as [string, string]),
    );
    return withCounts(
      layout,
      this.sizes.filter(({ key }) => pools.has(key)),
      ({ key }) => Number(pools.get(key)),
    );
  }

  /** Raises the maximum of each scaling rule to its minimum. */
  private withScalingRoom(layout: Layout): Layout {
    const maxima = this.sizes.filter(({ key }) => key.endsWith(".scaling.max"));
    return withCounts(layout, maxima, (maximum) => {
      const isPeer = ({ scales, places }: Size) =>
        scales === maximum.scales && places?.[0]?.region === maximum.places?.[0]?.region;
      return Math.max(...this.sizes.filter(isPeer).map((size) => countIn(layout, size)));
    });
  }

  private written(layout: Layout): Overrides {
    return this.changedIn(layout)
      .map((size) => this.overridesOfSize(size, layout))
      .reduce(mergeOverrides, []);
  }

  private overridesOfSize(size: Size, layout: Layout): Overrides {
    const { key, lever, places } = size;
    const count = countIn(layout, size);
    if (lever) return resizeOverrides(this.today, lever, count);
    if (places === undefined) return [`${key}=${count}`, ...this.firstServers(size, count)];
    const all = this.sizes
      .filter((one) => one.key === key)
      .flatMap((one) => placed(one, countIn(layout, one)));
    const isOnePlace = this.today.regions.length === 1 && all.every(({ id, region }) => id === region);
    return [`${key}=${isOnePlace ? count : placesText(all.map(({ id, servers }) => [id, servers]))}`];
  }

  /** A service begins with at least the minimum of its scaling rule. */
  private firstServers({ key, scales = "" }: Size, count: number): Overrides {
    const service = this.today.services?.[scales];
    if (!isScalingMinimum({ key }) || service?.servers === undefined) return [];
    const today = serverCount(service, this.today);
    if (today >= count) return [];
    const places = Object.entries(service.servers);
    const counts = distributeByShares(
      count,
      places.map(([, servers]) => servers / today),
    );
    return [
      `services.${scales}.servers=${places.length === 0 ? count : placesText(places.map(([id], i) => [id, counts[i] ?? 0]))}`,
    ];
  }
}

const placesText = (places: readonly (readonly [id: string, servers: number])[]): string =>
  `{${places.map(([id, servers]) => `${id}: ${servers}`).join(", ")}}`;

/** Divides the new servers of a size among its places, in proportion to today's. */
function placed({ places = [], today }: Size, count: number): (Place & { servers: number })[] {
  const added = distributeByShares(
    count - today,
    places.map((place) => place.today / today),
    0,
  );
  return places.map((place, i) => ({ ...place, servers: place.today + (added[i] ?? 0) }));
}
