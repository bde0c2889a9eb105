import { segmentsOf } from "../../result/component-id.ts";
import type { JsonRecord } from "../../result/resolved.ts";
import { withoutUndefined } from "../../result/without-undefined.ts";
import type { Fault } from "../scenario.ts";
import { servicesInCells, setOfNumber } from "./cells.ts";
import { add, remove, set } from "./edit.ts";
import {
  calleeOf,
  type Hint,
  listOf,
  moved,
  namesAt,
  onlyOf,
  recordOf,
  stepsOf,
  type Translate,
  valueAt,
  type Written,
  withNames,
  wordOf,
} from "./written.ts";

const GRAY_NAMES = { errorRate: "failures", rate: "failures", latency: "delay" };

/** The kinds that have a key with another usual name. */
type Renamed<F = Fault> = F extends Fault
  ? keyof F & ("idc" | "failures" | "delay" | "extraDelay") extends never
    ? never
    : F["kind"]
  : never;

/** Other names of the keys of faults, by kind. */
const NAMES: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  loseIdc: { zone: "idc" },
  isolateCampus: { zone: "idc" },
  cutOffCampus: { zone: "idc" },
  grayPartner: GRAY_NAMES,
  grayService: GRAY_NAMES,
  graySet: GRAY_NAMES,
  degradeCalls: { latency: "delay" },
  degradeLine: { latency: "extraDelay" },
} satisfies Record<Renamed, unknown>;

/** A fault with another kind and target. Its times, its strength and all other keys stay. */
function rewritten({ beside }: Written, start: JsonRecord, ...replaced: string[]): JsonRecord {
  const kept = Object.entries(beside).filter(([key]) => key !== "kind" && !replaced.includes(key));
  return { ...start, ...withNames(Object.fromEntries(kept), NAMES[wordOf(start.kind)] ?? {}) };
}

const asEntry = (written: Written, fault: JsonRecord, note?: string): Hint => ({
  edits: [set(written.here, fault)],
  note,
});

/** For a kind that only has another name. */
export const ofKind =
  (kind: string): Translate =>
  (written) =>
    asEntry(written, rewritten(written, { kind }));

export const renamedKey: Translate = (written) => {
  const key = valueAt(NAMES, wordOf(written.beside.kind), String(written.path.at(-1)));
  return typeof key === "string" ? moved(written, key, written.value) : undefined;
};

/** `errors` or `badDeploy`, if it says what goes wrong with a partner or a service. */
export const errorsOfPart: Translate = (written) => {
  const { beside } = written;
  const kind = "partner" in beside ? "grayPartner" : "grayService";
  const fault = withNames(rewritten(written, { kind }), { rollbackAfter: "for" });
  if (!("partner" in fault || "service" in fault) || !("failures" in fault || "delay" in fault))
    return undefined;
  if (!("cell" in fault)) return asEntry(written, fault);
  const { set: cell, note } = cellOf(written);
  return cell === undefined ? { edits: [], note } : asEntry(written, { ...fault, cell }, note);
};

/** The services that cache the answers to their calls, in hongbao's words or in a section `caches`. */
function cachingServices(file: JsonRecord, cache: unknown): string[] {
  const isNamed = (name: string) => name === cache && namesAt(file, "caches").includes(name);
  const users = stepsOf(file).filter(({ step }) => isNamed(calleeOf(step.cache ?? step.call)));
  return namesAt(file, "services").filter(
    (name) =>
      users.some(({ service }) => service === name) ||
      Object.values(recordOf(valueAt(file, "services", name, "calls"))).some(
        (terms) => "cache" in recordOf(terms),
      ),
  );
}

/** `flushCache`, or `loseCache` with the name of a cache, where one service has a cache. */
export const cacheOfCalls: Translate = (written) => {
  const { kind, cache, for: lasts = kind === "flushCache" ? "1s" : undefined } = written.beside;
  const service = onlyOf(cachingServices(written.file, cache));
  if (service === undefined || !["flushCache", "loseCache", "loseCallCache"].includes(wordOf(kind)))
    return undefined;
  const fault = rewritten(written, { kind: "loseCallCache", service }, "cache");
  return asEntry(
    written,
    withoutUndefined({ ...fault, for: lasts }),
    "the fault names the service that has the cache, which comes back empty",
  );
};

export const slowConsumers: Translate = (written) =>
  asEntry(
    written,
    withNames(rewritten(written, { kind: "stopConsumers" }), { factor: "slower" }),
    "with `slower`, such as `slower: 10`, the consumers slow down; without it, they stop",
  );

/** `brokerDown`, or `loseBroker` without a number. */
export const brokerDown: Translate = (written) =>
  asEntry(
    written,
    rewritten(written, withoutUndefined({ kind: "loseBroker", queue: written.beside.queue, broker: 0 })),
    "brokers count from 0, and another takes over unless the queue has `brokers: {count: 1}`. Requests wait for a broker only with `confirms: true`",
  );

/** `serviceDown`. The consumers of a queue would go on calling a lost worker, so they are what stops. */
export const serviceDown: Translate = (written) => {
  const { beside, file } = written;
  const service = wordOf(beside.service ?? beside.target);
  const consumed = namesAt(file, "queues").filter(
    (queue) =>
      calleeOf(valueAt(file, "queues", queue, "calls")) === service ||
      valueAt(file, "services", service, "consumes") === queue,
  );
  const requests = Object.values(recordOf(file.requests)).flatMap((request) =>
    listOf(valueAt(request, "does")),
  );
  const steps = [...stepsOf(file).map(({ step }) => step), ...requests];
  const isCalled = steps.some((step) => calleeOf(valueAt(step, "call")) === service);
  const queue = isCalled || "servers" in beside ? undefined : onlyOf(consumed);
  if (!namesAt(file, "services").includes(service)) return undefined;
  if (queue === undefined)
    return asEntry(written, rewritten(written, { kind: "loseServers", service }, "service", "target"));
  const fault = rewritten(written, { kind: "stopConsumers", queue }, "service", "target");
  return asEntry(
    written,
    fault,
    `the consumers of ${queue} would keep calling ${service} while it is down, so stop the consumers instead`,
  );
};

/** `crash` with `target: db/primary`, or with a service as its target. */
export const crashOfTarget: Translate = (written) => {
  const [name = "", ...instance] = segmentsOf(wordOf(written.beside.target));
  if (!["crash", "crashReplica", "loseServers"].includes(wordOf(written.beside.kind))) return undefined;
  if (!namesAt(written.file, "databases").includes(name)) return serviceDown(written);
  if (instance.join() !== "primary") return undefined;
  const fault = rewritten(written, { kind: "loseServers", service: name, servers: 1 }, "target");
  return asEntry(written, fault, "the first server of a database is its primary");
};

/** The name of the cell that a fault has by its number or its name. */
function cellOf({ beside, file }: Written): { set: string | undefined; note?: string } {
  const cell = beside.cell ?? beside.set;
  return /^set-\d+$/.test(wordOf(cell)) ? { set: wordOf(cell) } : setOfNumber(cell, file);
}

/** `loseCell`: a fault for each service of the cell. */
export const cellDown: Translate = (written) => {
  const { set: cell, note } = cellOf(written);
  const [first, ...others] = servicesInCells(written.file).map((service) =>
    rewritten(written, { kind: "loseServers", service, cell }, "cell", "set"),
  );
  if (first === undefined) return undefined;
  if (cell === undefined)
    return {
      edits: [],
      note: `${note}. To take a service down in one set, use the fault \`loseServers\` with \`service\` and \`cell\``,
    };
  return { edits: [set(written.here, first), ...others.map((fault) => add(["faults"], fault))], note };
};

/** `set: 2` or `cell: 2`, where the key is right. */
export const numberAsSet: Translate = ({ path, value, file }) => {
  const { set: name, note } = setOfNumber(value, file);
  return { edits: name === undefined ? [] : [set(path, name)], note };
};

/** `set: 2` in a fault of a service. */
export const setAsCell: Translate = (written) => {
  if (!servicesInCells(written.file).includes(wordOf(written.beside.service))) return undefined;
  const { set: cell, note } = cellOf(written);
  return cell === undefined ? { edits: [], note } : moved(written, "cell", cell, note);
};

/** `shards: [2]` */
export const listedShard: Translate = ({ path, here, value, beside, file }) => {
  const number = Array.isArray(value) ? onlyOf<unknown>(value) : undefined;
  if (typeof number !== "number") return undefined;
  const note = "`shards` is a number of shards, starting with the first";
  if (!servicesInCells(file).includes(wordOf(beside.service)))
    return { edits: [set([...here, "shard"], number), remove(path)], note };
  const { set: cell, note: names } = setOfNumber(number, file);
  const edits = cell === undefined ? [] : [set([...here, "cell"], cell), remove(path)];
  return { edits, note: `${note}; ${names}` };
};
