import { attemptSeries } from "../derived/attempt-series.ts";
import { countsOf } from "../derived/counts.ts";
import type { Quantiles, Result, Step, StepCounts } from "../result.ts";
import { hasPackets, stepsOf } from "../steps.ts";
import { clockText } from "../text/clock-text.ts";
import { header, unitOf } from "./header.ts";
import { partTotalsTables } from "./part-totals.ts";
import { stepsTable } from "./steps.ts";
import { type Cell, type Table, tableOf } from "./table.ts";

/** All tables of a result in a fixed order: steps first, then families of parts by name. */
export function tables(result: Result): Table[] {
  const since = sinceWriteTable(result);
  const chain = chainTable(result);
  const families = Object.keys(result.series.parts).sort();
  const attempts = attemptSeries(result);
  return [
    totalsTable(result),
    stepsTable(result),
    latencyTable(result),
    timelineTable(result),
    incidentsTable(result),
    ...(hasPackets(result) ? [moneyTable(result)] : []),
    ...(since === undefined ? [] : [since]),
    ...(chain === undefined ? [] : [chain]),
    ...wholeRunTables(result),
    ...partTotalsTables(result),
    ...families.map((family) => partTable(result, family, result.series.parts[family] ?? {})),
    ...(attempts === undefined ? [] : [partTable(result, "attempts", attempts)]),
  ];
}

const QUANTILES = ["mean", "p50", "p90", "p99", "p999", "max"] as const satisfies (keyof Quantiles)[];

/**
 * The figures of each step for the whole run, with a row for each figure: counts in real-world units, simulated counts, and
 * latencies.
 */
function totalsTable(result: Result): Table {
  const columns = ["step", "figure", "unit", "value", "simulated"];
  return { file: "totals.csv", columns, rows: rows(result) };
}

function* rows(result: Result): Generator<Cell[]> {
  for (const step of stepsOf(result)) {
    const simulated = new Map(counts(result.simulated[step]));
    for (const [figure, value] of counts(result.totals[step])) {
      const unit = figure === "attempts" ? "attempts" : "requests";
      yield [step, figure, unit, value, simulated.get(figure) ?? null];
    }
    yield* latencies(result, step);
  }
}

function* counts(step: StepCounts): Generator<[string, number]> {
  yield ["offered", step.offered];
  yield ["attempts", step.attempts];
  yield ["answered full", step.answered.full];
  yield ["answered degraded", step.answered.degraded];
  for (const [reason, value] of sorted(step.refused)) yield [`refused ${reason}`, value];
  for (const [reason, value] of sorted(step.failed)) yield [`failed ${reason}`, value];
  yield ["in flight", step.inFlight];
  if (step.waited !== undefined) yield ["answered after more than 10 s", step.waited];
  if (step.unseen !== undefined) yield ["never shown the packet", step.unseen];
  for (const [outcome, value] of sorted(step.outcomes)) yield [`outcome ${outcome}`, value];
}

function* latencies(result: Result, step: Step): Generator<Cell[]> {
  for (const side of ["client", "service"] as const) {
    const latency = result.latencyMs[step][side];
    // Latencies are sampled, so their number is in the column of simulated counts.
    yield [step, `${side} latency samples`, "samples", null, latency.count];
    for (const quantile of QUANTILES)
      yield [step, `${side} latency ${quantile}`, "ms", latency[quantile], null];
  }
}

function sorted(by: Readonly<Record<string, number>>): [string, number][] {
  return Object.entries(by).sort(([a], [b]) => (a < b ? -1 : 1));
}

/** The latency of each step, with a row for each window of parts and step. Windows without a sample have empty cells. */
function latencyTable(result: Result): Table {
  const { columns, rows } = windowRows(result, result.series.latency, stepsOf(result), "step");
  return { file: "latency.csv", columns, rows };
}

/** The work behind the access servers, with a row for each step: totals, and means per request. */
function chainTable(result: Result): Table | undefined {
  const chain = result.network?.chain;
  if (chain === undefined) return undefined;
  const mean = (step: Step, figure: "roundTrips" | "hops" | "lineMessages" | "lineBytes") =>
    chain[step].requests > 0 ? chain[step][figure] / chain[step].requests : null;
  return tableOf("chain.csv", stepsOf(result), {
    step: (step) => step,
    "requests [count]": (step) => chain[step].requests,
    "roundTripsMean [count]": (step) => mean(step, "roundTrips"),
    "hopsMean [count]": (step) => mean(step, "hops"),
    "lineMessagesMean [count]": (step) => mean(step, "lineMessages"),
    "lineBytesMean [B]": (step) => mean(step, "lineBytes"),
  });
}

/** Families whose file name is already used by their totals. */
const HAVE_TOTALS: readonly string[] = ["money", "bank"];

/** A family of parts ("sets", "lines", ...), with a row for each window and part. */
function partTable(result: Result, family: string, parts: Readonly<Record<string, Metrics>>): Table {
  const { columns, rows } = windowRows(result, parts, Object.keys(parts), "part");
  return { file: HAVE_TOTALS.includes(family) ? `${family}-series.csv` : `${family}.csv`, columns, rows };
}

/** The audit of the ledger, with a row for each figure: amounts in fen, counts, and the time of the last late credit. */
function moneyTable({ clock, money }: Result): Table {
  const rows: Cell[][] = [];
  for (const [name, value] of Object.entries(money)) {
    if (typeof value === "number" || value === null) rows.push([header(name), value]);
  }
  const { rightAgainAtMs, violations } = money;
  const right = rightAgainAtMs === 0 ? "always held" : clockText(clock.start, rightAgainAtMs ?? 0);
  if (rightAgainAtMs !== null) rows.push(["right again at, clock", right]);
  for (const violation of violations) rows.push(["violation", violation]);
  return { file: "money.csv", columns: ["figure", "value"], rows };
}

/** Reads by the time since the newest write of their key was acknowledged; undefined if it was not recorded. */
function sinceWriteTable({ staleness }: Result): Table | undefined {
  const bins = staleness.sinceWrite;
  if (bins === undefined) return undefined;
  return {
    file: "since-write.csv",
    columns: ["from [ms]", "to [ms]", "reads [requests]", "stale reads [requests]"],
    rows: bins.map(({ fromMs, toMs, reads, staleReads }) => [fromMs, toMs, reads, staleReads]),
  };
}

/** Each fault: when it was detected, avoided and over, its effects, and the availability inside and outside its blast radius. */
function incidentsTable({ clock, incidents = [] }: Result): Table {
  return tableOf("incidents.csv", incidents, {
    clock: (incident) => clockText(clock.start, incident.atMs),
    part: (incident) => incident.part,
    text: (incident) => incident.text,
    "found after [ms]": (incident) => incident.foundAfterMs,
    "avoided after [ms]": (incident) => incident.avoidedAfterMs,
    "recovered after [ms]": (incident) => incident.recoveredAfterMs,
    "returned after [ms]": (incident) => incident.returnedAfterMs,
    "touched [requests]": (incident) => incident.touched.requests,
    "not shown [members]": (incident) => incident.touched.membersUnseen,
    "without access [attempts]": (incident) => incident.touched.attemptsWithoutAccess,
    "share inside": (incident) => incident.blast?.share ?? null,
    "share in theory": (incident) => incident.blast?.theory ?? null,
    "availability inside": (incident) => incident.blast?.inside.availability ?? null,
    "availability outside": (incident) => incident.blast?.outside.availability ?? null,
    "survivors' load, sets": (incident) => incident.survivors?.sets?.meanLoad ?? null,
    "survivors' load, access servers": (incident) => incident.survivors?.access?.meanLoad ?? null,
    harm: (incident) => incident.harm?.kind ?? null,
    "hurt [requests or messages]": (incident) => incident.harm?.count ?? null,
    "asked to come back later [requests]": (incident) => incident.blast?.inside.later ?? null,
    "lost on its links [messages]": (incident) => incident.touched.messagesLost ?? null,
    "late in its queue [messages]": (incident) => incident.touched.creditsLate ?? null,
  });
}

/** The timeline: faults, masks, switches, rungs, and late payments. */
function timelineTable({ clock, timeline }: Result): Table {
  return tableOf("timeline.csv", timeline, {
    clock: ({ atMs }) => clockText(clock.start, atMs),
    "atMs [ms]": ({ atMs }) => atMs,
    "until clock": ({ untilMs }) => (untilMs == null ? null : clockText(clock.start, untilMs)),
    "untilMs [ms]": ({ untilMs }) => untilMs ?? null,
    kind: ({ kind }) => kind,
    part: ({ part }) => part,
    text: ({ text }) => text,
  });
}

/** Members of a result with one value per figure for the whole run, and their files. */
const COUNTS = {
  headline: "headline.csv",
  books: "book-totals.csv",
  bank: "bank.csv",
  items: "item-totals.csv",
  partners: "partner-totals.csv",
  services: "service-totals.csv",
  databases: "database-totals.csv",
  grabs: "grabs.csv",
  staleness: "staleness-totals.csv",
  caches: "caches.csv",
  later: "later.csv",
  network: "network.csv",
} as const satisfies Partial<Record<keyof Result, string>>;

const OF_PACKETS: readonly string[] = ["headline", "grabs"] satisfies (keyof typeof COUNTS)[];

/** Members of a result that are lists, with a row for each item. */
const LISTS = ["ladder", "failovers", "breakers", "joins"] as const satisfies (keyof Result)[];

/** Figures of the whole run except the totals of steps. Parts that the run did not have are left out. */
function wholeRunTables(result: Result): Table[] {
  const counts = Object.entries(COUNTS).flatMap(([member, file]): Table[] => {
    if (OF_PACKETS.includes(member) && !hasPackets(result)) return [];
    const rows = [...countsOf(result, member), ...timesOf(result, member)].flatMap(
      ({ path, value, unit, meaning }) =>
        value === null || (unit === "fen" && !hasPackets(result))
          ? []
          : [[path.slice(member.length + 1), unit, value, meaning]],
    );
    return rows.length === 0 ? [] : [{ file, columns: ["figure", "unit", "value", "meaning"], rows }];
  });
  const lists = LISTS.flatMap((member): Table[] => {
    const all: readonly object[] = result[member] ?? [];
    return all.length === 0 ? [] : [listTable(`${member}.csv`, all, result.clock.start)];
  });
  return [...counts, ...lists];
}

/** Times of a member that are no counts of the schema: quantiles, and moments since the start of the clock. */
function timesOf({ headline, staleness, books = {} }: Result, member: string) {
  const time = (path: string, value: number | null, meaning: string) => ({
    path,
    value,
    meaning,
    unit: "ms",
  });
  const quantiles = (path: string, all: Quantiles, meaning: string) =>
    QUANTILES.map((name) => time(`${path}.${name}`, all[name], `${meaning}, ${name}`));
  const all = [
    time("headline.peakSecondAtMs", headline.peakSecondAtMs, "start of the peak second"),
    ...quantiles("staleness.ageMs", staleness.ageMs, "age of the data of stale reads"),
    ...Object.entries(books).flatMap(([name, { lagMs, rightAgainAtMs }]) => [
      ...quantiles(`books.${name}.lagMs`, lagMs, "time from the commit to the record"),
      time(
        `books.${name}.rightAgainAtMs`,
        rightAgainAtMs,
        "time after which no record is late or missing; 0 if none ever was",
      ),
    ]),
  ];
  return all.filter(({ path }) => path.startsWith(`${member}.`));
}

function listTable(file: string, all: readonly object[], start: string): Table {
  const names = Object.keys(all[0] ?? {}).sort();
  const isDated = names.includes("atMs");
  const cell = (value: unknown): Cell =>
    typeof value === "number" || typeof value === "string"
      ? value
      : Array.isArray(value)
        ? value.join(" ")
        : null;
  return {
    file,
    columns: [
      ...(isDated ? ["clock"] : []),
      ...names.map((name) => (unitOf(name) === "count" ? name : header(name))),
    ],
    rows: all.map((item) => [
      ...(isDated ? [clockText(start, Number(Reflect.get(item, "atMs")))] : []),
      ...names.map((name) => cell(Reflect.get(item, name))),
    ]),
  };
}

type Metrics = Readonly<Record<string, readonly (number | null)[]>>;

/**
 * Rows of metrics for each window of parts: time of day, start of the window, name of the part, and a column for each metric. The cell
 * of a missing metric is empty.
 */
function windowRows(
  { clock, series }: Result,
  partSeries: Readonly<Record<string, Metrics>>,
  members: readonly string[],
  memberHeader: string,
): { columns: string[]; rows: Iterable<Cell[]> } {
  const metrics = [...new Set(members.flatMap((member) => Object.keys(partSeries[member] ?? {})))].sort();
  const columns = members.map((member) => metrics.map((metric) => partSeries[member]?.[metric] ?? []));
  const windows = columns.flat().reduce((most, { length }) => Math.max(most, length), 0);
  function* rows(): Generator<Cell[]> {
    for (let window = 0; window < windows; window++) {
      const fromMs = series.fromMs + window * series.partWindowMs;
      const text = clockText(clock.start, fromMs);
      for (let i = 0; i < members.length; i++) {
        const row: Cell[] = [text, fromMs, members[i] as string];
        for (const values of columns[i] as (typeof columns)[number]) row.push(values[window] ?? null);
        yield row;
      }
    }
  }
  return { columns: ["clock", "fromMs [ms]", memberHeader, ...metrics.map(header)], rows: rows() };
}
