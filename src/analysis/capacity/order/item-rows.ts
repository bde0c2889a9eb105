import { mean } from "d3-array";
import type { OrderItem } from "../../../result/capacity/order.ts";
import type { SizeWords } from "../../../result/parts/kinds.ts";
import { timeOfDay } from "../../../result/text/clock-text.ts";
import { withoutUndefined } from "../../../result/without-undefined.ts";
import { setCount } from "../../../scenario/names.ts";
import { type ServerCounts, totalOf } from "../../../scenario/parts/access.ts";
import { queuesByName } from "../../../scenario/parts/queues.ts";
import { eachValue } from "../../../scenario/reasoning/parameters/assumptions.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { mostServers } from "../../../scenario/services/work.ts";
import { unitNamed } from "../../../scenario/units/unit.ts";
import type { Size } from "./size.ts";

/** A changed value of a scenario, without its price. */
export type ItemRow = Omit<OrderItem, "total" | "cost">;

/** Significant digits of an amount that follows from another. */
const DIGITS = 4;

/**
 * The row of the servers in one place. The place is left out if the system has no other.
 *
 * @param place the id of a region or a data centre
 */
export function serversRow(
  { regions }: Scenario,
  place: string | undefined,
  row: Omit<ItemRow, "region" | "campus">,
): ItemRow {
  if (place === undefined) return row;
  const region = regions.find(({ id, campuses }) => id === place || campuses.includes(place));
  const placedRow: ItemRow = { ...row };
  if (region && regions.length > 1) placedRow.region = region.name;
  if (region && place !== region.id) placedRow.campus = place;
  return placedRow;
}

/** The rows of a key that the purchase of a size changes: the size's own key, or a key that grows with it. */
export function rowsAt(key: string, size: Size, today: Scenario, bought: Scenario): ItemRow[] {
  if (size.wordsAtStart !== undefined && key !== size.key)
    return startServerRows(key, size.wordsAtStart, today, bought);
  const { copies, label } = scopeOf(key, size, bought);
  if (copies === 0) return [];

  const { value, unit } = valueAt(bought, key);
  const from = totalOf(valueAt(today, key).value);
  const to = totalOf(value);
  // A region may scale the links of its carriers by a factor.
  const regionFactors = key.startsWith("carriers.")
    ? bought.regions.map(({ capacity = 1 }) => capacity)
    : [1];
  const isScaled = regionFactors.some((factor) => factor !== 1);
  const row = withoutUndefined<ItemRow>({
    key,
    what: size.what,
    one: size.one,
    from,
    to,
    label: label !== undefined && isScaled ? `${label}, times its capacity factor` : label,
    copies: copies === 1 ? undefined : copies,
  });
  const isCount = size.unit !== 0;
  if (isCount) return [row];

  const withUnit = (amount: number) => unit?.print(amount) ?? String(amount);
  const addedInAll = Number((copies * (mean(regionFactors) ?? 1) * (to - from)).toPrecision(DIGITS));
  return [{ ...row, texts: [withUnit(from), withUnit(to)], addedText: withUnit(addedInAll) }];
}

/** The servers with which a service starts. They rise with the minimum of its scaling rule, and are no purchase of their own. */
function startServerRows(
  key: string,
  words: Required<SizeWords>,
  today: Scenario,
  bought: Scenario,
): ItemRow[] {
  const before = valueAt(today, key).value;
  const after = valueAt(bought, key).value;
  const rowIn = (place: string | undefined, to: number) => {
    const from = typeof before === "number" ? before : (before[place ?? ""] ?? 0);
    return serversRow(today, place, { key, ...words, from, to, isImplied: true });
  };
  if (typeof after === "number") return [rowIn(undefined, after)];
  return Object.entries(after).map(([place, servers]) => rowIn(place, servers));
}

/** The value of a key, with its unit; 0 if the scenario lacks the key. */
function valueAt(scenario: Scenario, key: string) {
  const setting: { value: ServerCounts; unit?: ReturnType<typeof unitNamed> } = { value: 0 };
  eachValue(scenario, (path, value, { unit }) => {
    if (path === key) Object.assign(setting, { value, unit: unitNamed(unit) });
  });
  return setting;
}

/** The keys that count the consumers of a queue with an autoscaler. */
const SCALED_CONSUMERS: Readonly<Record<string, string>> = {
  consumers: "at the start",
  min: "scaling minimum",
  max: "scaling maximum",
};

/** The number of components that each get the value of a key, and the row's words if those of the size leave a doubt. */
function scopeOf(key: string, size: Size, scenario: Scenario): { copies: number; label?: string } {
  const [section, name = "", member = "", direction = ""] = key.split(".");
  switch (section) {
    case "carriers": {
      // The key is "carriers.entries.NAME.uplink" for a carrier's own link, and "carriers.uplink" for that of all other carriers.
      if (name === "entries")
        return { copies: scenario.regions.length, label: `${direction} of carrier ${member} per region` };
      const { entries } = scenario.carriers;
      const sharingCarriers = entries.filter((entry) => entry[name as "uplink" | "downlink"] === undefined);
      const qualifier = sharingCarriers.length < entries.length ? " without its own" : "";
      return {
        copies: scenario.regions.length * sharingCarriers.length,
        label: `${name} of each carrier${qualifier} per region`,
      };
    }
    case "lines":
      return { copies: 1, label: `${size.what} in each direction` };
    case "sets": {
      const joins = name === "joins" ? scenario.sets.joins[Number(member)] : undefined;
      if (joins)
        return { copies: 1, label: `${size.what} that join at ${timeOfDay(scenario.run.from, joins.at)}` };
      return { copies: name === "count" ? 1 : setCount(scenario) };
    }
    case "queues": {
      const { isShared, scaling } = queuesByName(scenario.queues).get(name) ?? {};
      const which = scaling && SCALED_CONSUMERS[direction || member];
      return {
        copies: isShared ? 1 : setCount(scenario),
        ...(which && { label: `consumers of ${name} (${which})` }),
      };
    }
    case "databases":
      return { copies: 1 + (scenario.databases?.[name]?.replicas.length ?? 0) };
    default: {
      const service = scenario.services?.[name];
      return { copies: service && size.lever ? mostServers(service, scenario) : 1 };
    }
  }
}
