import { mean } from "d3-array";
import type { OrderItem } from "../../../result/capacity/order.ts";
import { timeOfDay } from "../../../result/text/clock-text.ts";
import { setCount } from "../../../scenario/names.ts";
import { eachValue } from "../../../scenario/parameters/assumptions.ts";
import { type ServerCounts, totalOf } from "../../../scenario/parts/access.ts";
import { queuesByName } from "../../../scenario/parts/queues.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { mostServers } from "../../../scenario/services/work.ts";
import { unitNamed } from "../../../scenario/units/unit.ts";
import type { Size } from "./sizes.ts";

/** A changed value of a scenario, without its price. */
export type ItemRow = Omit<OrderItem, "total" | "cost">;

/** Significant digits of an amount that follows from another. */
const DIGITS = 4;

/** The row of the servers in one place. The place is left out if the system has no other. */
export function serversRow(
  { regions }: Scenario,
  place: string | undefined,
  row: Omit<ItemRow, "region" | "campus">,
): ItemRow {
  const region = regions.find(({ id, campuses }) => id === place || campuses.includes(place ?? ""));
  return {
    ...row,
    ...(region && regions.length > 1 && { region: region.name }),
    ...(region && place !== undefined && place !== region.id && { campus: place }),
  };
}

/** The rows of a key that the purchase of a size changes: the size's own key, or a key that grows with it. */
export function rowsAt(key: string, size: Size, today: Scenario, bought: Scenario): ItemRow[] {
  const before = valueAt(today, key);
  const after = valueAt(bought, key);
  const words = size.wordsAtStart;
  if (words !== undefined && key !== size.key) {
    const counts =
      typeof after.value === "number" ? [[undefined, after.value] as const] : Object.entries(after.value);
    return counts.map(([place, to]) => {
      const from = typeof before.value === "number" ? before.value : (before.value[place ?? ""] ?? 0);
      return serversRow(today, place, { key, ...words, from, to, isImplied: true });
    });
  }
  const from = totalOf(before.value);
  const to = totalOf(after.value);
  const { copies, label } = scopeOf(key, size, bought);
  if (copies === 0) return [];
  const print = (amount: number) => after.unit?.print(amount) ?? String(amount);
  const factors = key.startsWith("carriers.") ? bought.regions.map(({ capacity = 1 }) => capacity) : [1];
  const added = Number((copies * (mean(factors) ?? 1) * (to - from)).toPrecision(DIGITS));
  const scaled = factors.some((factor) => factor !== 1) ? ", times its capacity factor" : "";
  return [
    {
      key,
      what: size.what,
      one: size.one,
      from,
      to,
      ...(label !== undefined && { label: label + scaled }),
      ...(copies !== 1 && { copies }),
      ...(size.unit === 0 && { texts: [print(from), print(to)], addedText: print(added) }),
    },
  ];
}

function valueAt(scenario: Scenario, key: string) {
  const found: { value: ServerCounts; unit?: ReturnType<typeof unitNamed> } = { value: 0 };
  eachValue(scenario, (path, value, { unit }) => {
    if (path === key) Object.assign(found, { value, unit: unitNamed(unit) });
  });
  return found;
}

/** The number of components that each get the value of a key, and the row's words if those of the size leave a doubt. */
function scopeOf(key: string, size: Size, scenario: Scenario): { copies: number; label?: string } {
  const [section, name = "", member = "", direction = ""] = key.split(".");
  switch (section) {
    case "carriers": {
      if (name === "entries")
        return { copies: scenario.regions.length, label: `${direction} of carrier ${member} per region` };
      const { entries } = scenario.carriers;
      const sharing = entries.filter((entry) => entry[name as "uplink" | "downlink"] === undefined);
      const which = sharing.length < entries.length ? " without its own" : "";
      return {
        copies: scenario.regions.length * sharing.length,
        label: `${name} of each carrier${which} per region`,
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
    case "queues":
      return { copies: queuesByName(scenario.queues).get(name)?.isShared ? 1 : setCount(scenario) };
    case "databases":
      return { copies: 1 + (scenario.databases?.[name]?.replicas.length ?? 0) };
    default: {
      const service = scenario.services?.[name];
      return { copies: service && size.lever ? mostServers(service, scenario) : 1 };
    }
  }
}
