import { meanOf, times, totalOf } from "../../model/measure/totals.ts";
import type { RowsSnapshot, WorldSnapshot } from "../../model/world-snapshot.ts";
import type { Result } from "../../result/result.ts";
import { queuesByName } from "../../scenario/parts/queues.ts";

type Items = NonNullable<Result["items"]>;
type Partners = NonNullable<Result["partners"]>;
type Services = NonNullable<Result["services"]>;

/** Counts of items, partners and services over all sets and regions, multiplied by k; empty if there are none. */
export function collectOwn(world: WorldSnapshot): Pick<Result, "items" | "partners" | "services"> {
  const { items = {}, partners = {}, services = {} } = world.params.scenario;
  const sets = rowsOf(world);
  const itemEntries = Object.keys(items).map((name, item) => {
    const rows = sets.flatMap((ofSet) => ofSet[item] ?? []);
    return [name, itemOf(rows, world.params.k)] as const;
  });
  const partnerEntries = Object.keys(partners).map((name) => [name, partnerOf(world, name)] as const);
  const serviceEntries = Object.keys(services).map((name, i) => [name, serviceOf(world, i)] as const);
  return {
    ...(itemEntries.length > 0 ? { items: Object.fromEntries(itemEntries) } : {}),
    ...(partnerEntries.length > 0 ? { partners: Object.fromEntries(partnerEntries) } : {}),
    ...(serviceEntries.length > 0 ? { services: Object.fromEntries(serviceEntries) } : {}),
  };
}

/** The rows of each item, by set. */
export function rowsOf({ idcs }: WorldSnapshot): (readonly RowsSnapshot[])[] {
  return idcs.flatMap(({ cells }) => cells.map(({ parts }) => parts.own?.rows ?? []));
}

function itemOf(rows: readonly RowsSnapshot[], k: number): Items[string] {
  const sum = (countOf: (row: RowsSnapshot) => number) =>
    rows.reduce((total, row) => total + countOf(row), 0);
  const turns = sum((row) => row.turns);
  const lost = k * sum((row) => row.lost);
  // A set without rows of the item cannot sell out.
  const soldOutAtMs = Math.max(...rows.filter(({ count }) => count > 0).map((row) => row.soldOutAtMs));
  return {
    taken: k * sum((row) => row.taken),
    kept: k * sum((row) => row.kept),
    held: k * sum((row) => row.held),
    lapsed: k * sum((row) => row.lapsed),
    noneLeft: k * sum((row) => row.noneLeft),
    tooLate: k * sum((row) => row.tooLate),
    twice: k * sum((row) => row.twice),
    ...(lost > 0 ? { lost } : {}),
    soldOutAtMs: Number.isFinite(soldOutAtMs) ? soldOutAtMs : null,
    turnWaitMeanMs: turns === 0 ? null : sum((row) => row.waitedMs) / turns,
  };
}

/** Calls of a partner by access servers, services and consumers of queues. */
function partnerOf({ counts, params }: WorldSnapshot, partner: string): Partners[string] {
  const queues = [...queuesByName(params.scenario.queues)].filter(([, { calls }]) => calls === partner);
  const { refused, waitedMs, ...calls } = totalOf([
    ...counts.flatMap(({ edge }) => edge?.partners[partner] ?? []),
    ...counts.flatMap(({ sets }) =>
      sets.flatMap((set) => queues.flatMap(([name]) => set.partners[name] ?? [])),
    ),
  ]);
  return {
    ...times(params.k, calls),
    ...(params.scenario.partners?.[partner]?.whenFull === "refuse" ? times(params.k, { refused }) : {}),
    waitMeanMs: meanOf(waitedMs, calls.calls),
  };
}

function serviceOf({ counts, params }: WorldSnapshot, service: number): Services[string] {
  const { came, waitedMs, ...calls } = totalOf(counts.flatMap(({ edge }) => edge?.services[service] ?? []));
  return { ...times(params.k, calls), waitMeanMs: meanOf(waitedMs, came) };
}
