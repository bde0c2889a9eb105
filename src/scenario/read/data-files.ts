import { dirname, isAbsolute, join, resolve } from "node:path";
import type { z } from "zod";
import { nearest } from "../../result/text/nearest.ts";
import { regionIds } from "../defaults/defaults.ts";
import {
  type ReadDistribution,
  readDistribution,
  sampleEvenly,
  VALUES_MAX,
} from "../measurements/measured-distribution.ts";
import type { DataText } from "../measurements/read-requests.ts";
import type { TableError } from "../measurements/table.ts";
import { measuredMembers } from "../parts/traffic.ts";
import { ALIKE_MAX, type Problem } from "../problem.ts";
import { customNamesOf } from "../schema/custom-names.ts";
import { schemaAt } from "../schema/issues.ts";
import { leafOf, membersOf } from "../schema/schema-walk.ts";
import { ENCODING_EXPECTED, isEncoding } from "../text/decode-text.ts";
import { withDoubts } from "../text/doubts.ts";
import {
  childOf,
  foundText,
  keysOf,
  type LocatedMap,
  locatedAt,
  type Place,
  plainValue,
  quoted,
  type SourceNode,
  withValue,
} from "../text/located.ts";
import type { Clock } from "../units/clock.ts";
import { isQuantity, type Unit, unitOfDistribution } from "../units/unit.ts";
import { derivedIn } from "./derived-file.ts";
import { nearestFile } from "./extend.ts";
import type { FilesRead } from "./files-read.ts";
import { openData } from "./read-source.ts";
import type { FileUse, ReadingFacts } from "./reading.ts";
import { TRAFFIC_EXPECTED, type TrafficContext, withMeasured, withTraffic } from "./traffic-file.ts";

/** Maximum size of a table, except for logs and load tests [characters]. */
const TABLE_SIZE_MAX = 20_000_000;

type Path = (string | number)[];

/** The values that a measured file gave to one path of a scenario. */
export interface DerivedValues {
  readonly path: Path;
  /** The key that has the list. */
  readonly key: string;
  readonly list: SourceNode;
  readonly doubts: readonly string[];
  /** Absent for a derived file. */
  readonly reading?: ReadingFacts;
}

/** A tree in which measured values replace their files. */
interface TreeWithData {
  node: SourceNode;
  problems: Problem[];
  /** All files that were read. */
  files: string[];
  /** Paths of files that gave no values. Their names are still in the tree. */
  unread: PropertyKey[][];
  /** Notes on skipped and changed parts of files. */
  notes: string[];
  uses: FileUse[];
  derived: DerivedValues[];
  /** Whether the zone of measured traffic is known, for each file with times of a clock. */
  zones: Map<string, "known" | "unknown">;
}

/**
 * Replaces `{file: latencies.csv, column: elapsed}` by the measured values wherever a distribution may stand. A path
 * is relative to the file that contains it. Each value keeps its line, so that errors can be reported there.
 */
export function withDataFiles(
  tree: SourceNode,
  schema: z.core.$ZodType,
  clock: Clock,
  filesRead: FilesRead,
): TreeWithData {
  const reader = new DataReader(tree, schema, clock, filesRead);
  const node = reader.replaced(tree, []);
  const { zones, notes, derived } = reader.found;
  const [withZone, withoutZone] = (["known", "unknown"] as const).map(
    (kind) => [...zones].find(([, zone]) => zone === kind)?.[0],
  );
  if (clock.aheadMs === undefined && withZone !== undefined && withoutZone !== undefined)
    notes.push(
      `${withZone} has times in UTC, but ${withoutZone} names no time zone: if its times are not in UTC, set "run.zone"`,
    );
  const doubts = derived.flatMap(({ path, doubts }) => doubts.map((doubt) => `${path.join(".")}: ${doubt}`));
  return { node: withDoubts(node, doubts), ...reader.found };
}

/** Keys for the file of a distribution. */
const DISTRIBUTION_KEYS = ["file", "column", "rows", "encoding"];

const textOf = (node: SourceNode | undefined) => (node?.kind === "scalar" ? node.text : undefined);

/** A problem with a whole file. */
type WholeFile = { why: string; suggestion?: string | undefined };

class DataReader {
  readonly found: Omit<TreeWithData, "node"> = {
    problems: [],
    files: [],
    unread: [],
    notes: [],
    uses: [],
    derived: [],
    zones: new Map(),
  };
  /** The request that uses each total. */
  private readonly totals = new Map<string, string>();
  private readonly tree: SourceNode;
  private readonly schema: z.core.$ZodType;
  private readonly clock: Clock;
  private readonly filesRead: FilesRead;

  constructor(tree: SourceNode, schema: z.core.$ZodType, clock: Clock, filesRead: FilesRead) {
    this.tree = tree;
    this.schema = schema;
    this.clock = clock;
    this.filesRead = filesRead;
  }

  replaced(node: SourceNode, path: Path): SourceNode {
    if (node.kind === "scalar") return node;
    if (node.kind === "list")
      return { ...node, items: node.items.map((item, i) => this.replaced(item, [...path, i])) };
    if (node.members.has("file")) {
      const unit = this.unitAt(path);
      if (unit !== undefined) return this.derived(node, path) ?? this.measured(node, path, unit);
      if (this.membersAt(path)?.measured !== undefined)
        return this.derived(node, path) ?? this.traffic(node, path);
    }
    const members = [...node.members].map(
      ([key, { keyAt, value }]) => [key, { keyAt, value: this.replaced(value, [...path, key]) }] as const,
    );
    return { ...node, members: new Map(members) };
  }

  /** The unit of the distribution at or around a path; undefined if there is none. */
  private unitAt(path: readonly PropertyKey[]): Unit<number> | undefined {
    for (let length = 1; length <= path.length; length++) {
      const leaf = leafOf(schemaAt(this.schema, this.tree, path.slice(0, length)));
      if (leaf !== undefined) return unitOfDistribution(leaf.unit);
    }
    return undefined;
  }

  private membersAt(path: readonly PropertyKey[]) {
    const schema = schemaAt(this.schema, this.tree, path);
    return schema === undefined ? undefined : membersOf(schema, () => undefined);
  }

  /** Replaces a file of traffic by its rates. */
  private traffic(node: LocatedMap, path: Path): SourceNode {
    const name = node.members.get("file")?.value;
    if (name?.kind !== "scalar" || typeof name.value !== "string") return node;
    const step = String(path.at(-1));
    const file = pathOf(name.value, name.at);
    const dependsOn = trafficInputs(node, step, this.contextOf(step, node, file));
    const kept = this.kept(node, path, file, dependsOn);
    if (kept !== undefined) return withMeasured(node, kept.list);
    const source = this.textAt(name.value, name.at, childOf(node, "encoding"));
    const read = "first" in source ? this.trafficIn(source, node, step) : source;
    if (read === undefined) return node;
    if ("node" in read) {
      const { doubts, use, zone } = read;
      const notes = [...read.notes, ...this.notesOnSharedTotal(source, read, step)];
      const list = childOf(read.node, "measured") as SourceNode;
      this.add(node, { path, key: "measured", list, doubts, reading: { file, dependsOn, notes, use, zone } });
      return read.node;
    }
    if ("problems" in read) this.found.problems.push(...read.problems);
    else if ("why" in read)
      this.found.problems.push(...badValue(name, { expected: TRAFFIC_EXPECTED, ...read }).problems);
    else
      this.found.problems.push(
        ...badValue(node.members.get(read.member)?.value ?? name, read.problem).problems,
      );
    return node;
  }

  /** The values of an earlier reading of a file that is no longer there. */
  private kept(node: LocatedMap, path: Path, file: string, dependsOn: string): DerivedValues | undefined {
    const kept = this.filesRead.disk.keptReading?.(resolve(file), dependsOn);
    if (kept === undefined) return undefined;
    const { key, values, doubts, ...reading } = kept;
    this.found.files.push(file);
    return this.add(node, { path, key, list: locatedAt(values, node.at), doubts, reading });
  }

  private add(node: LocatedMap, derived: Required<DerivedValues>): DerivedValues {
    const { notes, use, zone = "none" } = derived.reading;
    this.found.derived.push(derived);
    this.found.notes.push(...notes);
    if (use !== undefined) this.found.uses.push(use);
    if (zone !== "none") this.found.zones.set(textOf(childOf(node, "file")) ?? "", zone);
    return derived;
  }

  /** Replaces a derived file by its values; undefined for any other file. */
  private derived(node: LocatedMap, path: Path): SourceNode | undefined {
    const name = childOf(node, "file");
    if (name?.kind !== "scalar" || !name.text.endsWith(".json")) return undefined;
    const file = pathOf(name.text, name.at);
    const source = openData(file, TABLE_SIZE_MAX, this.filesRead);
    const derived = "first" in source ? derivedIn(source) : undefined;
    if (derived === undefined) return undefined;
    const option = keysOf(node).find((key) => key !== "file" && key in measuredMembers());
    if ("why" in derived || option !== undefined) {
      const why = "why" in derived ? derived.why : `its values are final, so it takes no "${option}"`;
      this.found.problems.push(...badValue(name, { expected: "a file of derived values", why }).problems);
      this.found.unread.push(path);
      return node;
    }
    const list = locatedAt(derived.values, node.at);
    this.found.files.push(file);
    this.found.derived.push({ path, key: derived.key, list, doubts: derived.doubts });
    return withValue(withValue(node, ["file"], undefined), [derived.key], list);
  }

  /** A note if several kinds of requests each use the same total. */
  private notesOnSharedTotal(
    source: object,
    { allOf }: { allOf?: string | undefined },
    step: string,
  ): string[] {
    if (allOf === undefined || !("file" in source)) return [];
    const key = `${source.file} ${allOf}`;
    const earlierStep = this.totals.get(key);
    this.totals.set(key, step);
    if (earlierStep === undefined) return [];
    return [
      `${source.file}: ${earlierStep} and ${step} each get all of ${allOf}: to split it, set "times" next to "file"`,
    ];
  }

  private trafficIn(source: DataText, node: LocatedMap, step: string) {
    const context = this.contextOf(step, node, source.file);
    const dependsOn = JSON.stringify([source.file, step, node.at, plainValue(node), context]);
    return this.filesRead.traffic(dependsOn, () => withTraffic(node, source, step, context));
  }

  private contextOf(step: string, node: LocatedMap, file: string): TrafficContext {
    const traffic = childOf(this.tree, "traffic");
    const curves = traffic?.kind === "map" ? [...traffic.members] : [];
    const others = curves.filter(([name]) => name !== step);
    const selectionOf = (curve: SourceNode) => {
      const [column, rows, times] = ["column", "rows", "times"].map((key) => childOf(curve, key));
      return { column, rows, times };
    };
    const own = selectionOf(node);
    const sharing = others.flatMap(([, { value }]) => {
      const name = childOf(value, "file");
      return name?.kind === "scalar" && resolve(pathOf(name.text, name.at)) === resolve(file)
        ? selectionOf(value)
        : [];
    });
    const { requests } = customNamesOf(this.tree);
    // The defaults add the gala's `shake` and `send`, which must not take "/mail/send" from another system's `mail`.
    const rivals = others.filter(([, { value }]) => !requests.includes(step) || childOf(value, "file"));
    // Without duplicates, all requests have the same names, so that a log is read once for all of them.
    const names = new Set([...rivals.map(([name]) => name), ...requests]);
    return {
      clock: this.clock,
      regions: regionIds(this.tree),
      others: [...names].filter((name) => name !== step && name !== "load"),
      isShared: sharing.some(({ column, rows }) => column === undefined && rows === undefined),
      takenRows: sharing.flatMap(({ column, rows }) =>
        column && own.column && textOf(column) !== textOf(own.column) ? [] : (textOf(rows) ?? []),
      ),
      // With `rows` or `times`, a request type takes only a part of its column.
      takenColumns: sharing.flatMap(({ column, rows, times }) =>
        rows || times || own.times ? [] : (textOf(column) ?? []),
      ),
    };
  }

  private measured(node: LocatedMap, path: Path, unit: Unit<number>): SourceNode {
    const { at } = node;
    const name = childOf(node, "file");
    const file = pathOf(textOf(name) ?? "", name?.at ?? at);
    const dependsOn = JSON.stringify([unit.name, valuesOf(node, keysOf(node))]);
    const withList = ({ key, list }: DerivedValues): SourceNode => ({
      kind: "map",
      members: new Map([[key, { keyAt: at, value: list }]]),
      at,
    });
    const kept = this.kept(node, path, file, dependsOn);
    if (kept !== undefined) return withList(kept);
    const read = this.read(node, unit);
    if ("problems" in read) {
      this.found.problems.push(...read.problems);
      this.found.unread.push(path);
      return node;
    }
    const list: SourceNode = { kind: "list", items: read.items, at };
    const reading = { file, dependsOn, notes: read.notes };
    return withList(this.add(node, { path, key: read.name, list, doubts: read.doubts ?? [], reading }));
  }

  private read(node: LocatedMap, unit: Unit<number>) {
    const unknown = [...node.members].filter(([key]) => !DISTRIBUTION_KEYS.includes(key));
    if (unknown.length > 0) return { problems: unknown.map(([key, { keyAt }]) => unknownKey(key, keyAt)) };
    const [name, column, rows, encoding] = DISTRIBUTION_KEYS.map((key) => node.members.get(key)?.value);
    const expected = "a file with a measured value on each line";
    if (name?.kind !== "scalar" || typeof name.value !== "string")
      return badValue(name ?? node, { expected });
    for (const [key, what] of [
      [column, "the name of a column"],
      [rows, "a text that selects rows"],
    ] as const)
      if (key !== undefined && (key.kind !== "scalar" || key.value === null))
        return badValue(key, { expected: what });
    const source = this.textAt(name.value, name.at, encoding);
    if ("why" in source) return badValue(name, { expected, ...source });
    if ("problems" in source) return source;
    const selection = { column: textOf(column), rows: textOf(rows) };
    const dependsOn = JSON.stringify([source.file, unit.name, selection, textOf(encoding)]);
    const distribution = this.filesRead.distributions(dependsOn, () =>
      limitValues(readDistribution(source, unit, selection), unit),
    );
    if ("member" in distribution)
      return badValue(node.members.get(distribution.member)?.value ?? node, distribution.problem);
    if ("problems" in distribution) return distribution;
    if (distribution.items.length === 0) return badValue(name, { expected, why: "there is no value in it" });
    return distribution;
  }

  private textAt(
    name: string,
    at: Place,
    encoding: SourceNode | undefined,
  ): DataText | TableError | WholeFile {
    const page = textOf(encoding);
    if (encoding !== undefined && (page === undefined || !isEncoding(page)))
      return badValue(encoding, { expected: ENCODING_EXPECTED });
    const file = pathOf(name, at);
    const source = openData(file, TABLE_SIZE_MAX, this.filesRead, page);
    if ("problem" in source) {
      const { problem } = source;
      if (problem.line !== undefined) return { problems: [problem] };
      const suggestion = nearestFile(file, name, this.filesRead);
      return { why: `it ${problem.why}`, suggestion };
    }
    this.found.files.push(file);
    return source;
  }
}

/** The values of those keys that a map has, in the order of the alphabet. */
const valuesOf = (node: LocatedMap, keys: readonly string[]): unknown[] =>
  keys.toSorted().flatMap((key) => {
    const value = childOf(node, key);
    return value === undefined ? [] : [[key, plainValue(value)]];
  });

/** All that decides the rates from a file of traffic. Browsers keep readings under this text, so it must not change between releases. */
function trafficInputs(node: LocatedMap, step: string, context: TrafficContext): string {
  const { clock, regions, others, isShared, takenRows, takenColumns } = context;
  return JSON.stringify([
    step,
    valuesOf(node, Object.keys(measuredMembers())),
    [clock.originMs, clock.lengthMs, clock.aheadMs],
    childOf(node, "column")?.kind === "map" ? regions : [],
    [others.toSorted(), isShared, takenRows, takenColumns],
  ]);
}

/** The path of a file that a scenario names. A flag has no line, and is in no folder. */
const pathOf = (name: string, at: Place): string =>
  isAbsolute(name) || at.line === undefined ? name : join(dirname(at.file), name);

type Mistake = Pick<Problem, "expected" | "why" | "suggestion">;

function badValue(node: SourceNode, { expected, ...more }: Mistake): { problems: Problem[] } {
  return {
    problems: [{ kind: "bad-value", ...node.at, path: "", found: foundText(node), expected, ...more }],
  };
}

function unknownKey(key: string, at: Place): Problem {
  const suggestion = nearest(key, DISTRIBUTION_KEYS);
  return {
    kind: "unknown-key",
    ...at,
    path: "",
    found: quoted(key),
    expected: "file, column, rows and encoding",
    suggestion,
  };
}

/**
 * At most 10,000 values that represent all, at even ranks of the sorted list. If some are no quantities, the first few are returned, so that
 * the schema reports them.
 */
function limitValues(distribution: ReadDistribution, unit: Unit<number>): ReadDistribution {
  if (
    !("items" in distribution) ||
    distribution.name === "histogram" ||
    distribution.items.length <= VALUES_MAX
  )
    return distribution;
  const read = distribution.items.map((item) => ({
    item,
    value: item.kind === "scalar" ? unit.parse(String(item.value)) : { why: "" },
  }));
  const wrong = read.filter(({ value }) => !isQuantity(value));
  if (wrong.length > 0) return { ...distribution, items: wrong.slice(0, ALIKE_MAX).map(({ item }) => item) };
  const sorted = read.sort((a, b) => Number(a.value) - Number(b.value));
  return { ...distribution, items: sampleEvenly(sorted).map(({ item }) => item) };
}
