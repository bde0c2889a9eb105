import type { MapLink, MapPart } from "../../../report/map/parts.ts";
import { isJsonRecord, type JsonRecord } from "../../../result/resolved.ts";
import type { Path } from "../../../scenario/edit/edited-text.ts";
import { BLUEPRINTS, DATABASE_CALL, NEW_CACHE, NEW_RATE } from "../changes/blueprints.ts";
import { partPath } from "../changes/calls.ts";
import type { FieldType } from "./typed-values.ts";

/** A field of the panel: a value of the file. */
export interface Field {
  readonly path: Path;
  readonly label: string;
  readonly type: FieldType;
  readonly value: unknown;
  /** What holds without a value. */
  readonly otherwise: string;
  /** Whether the value is still the one that a new part gets. */
  readonly isGuess: boolean;
}

type Row = readonly [key: string, label: string, type: FieldType, otherwise?: string];

const SERVICE: readonly Row[] = [
  ["servers", "Servers", "count", "1"],
  ["cores", "Cores of each", "cores"],
  ["threads", "Requests at once, in each", "count"],
  ["queue", "Requests that wait, in each", "count", "100"],
];
const DATABASE: readonly Row[] = [
  ["cores", "Cores", "cores"],
  ["maxConnections", "Connections at most", "count"],
];
const NAMED_DATABASE: readonly Row[] = [
  ["cores", "Cores of each instance", "cores"],
  ["maxConnections", "Connections at most", "count", "97"],
];

const REPLICATION: readonly Row[] = [
  ["failover", "A replica takes over after", "length", "never"],
  ["ackTimeout", "Commits wait for a replica", "length", "forever"],
];

const QUEUE: readonly Row[] = [
  ["consumers", "Consumers", "count", "64"],
  ["serviceTime", "Time for one message", "time"],
];
const PARTNER: readonly Row[] = [
  ["serviceTime", "Answers in", "time"],
  ["limit", "Accepts at most", "rate"],
];
const CALL: readonly Row[] = [
  ["timeout", "The caller gives up after", "time", "never"],
  ["retries", "Retries", "count", "0"],
  ["pool", "Calls at once, from each server", "count"],
];
const CACHE: readonly Row[] = [
  ["hit", "Answered by the cache", "share"],
  ["entries", "Entries of the cache", "count"],
];

/** The sizes and moments of faults, and of bursts of requests. */
const FAULT: readonly Row[] = [
  ["at", "Begins", "clock"],
  ["from", "Begins", "clock"],
  ["for", "Lasts", "length", "to the end"],
  ["to", "Ends", "clock"],
  ["rate", "More requests", "rate"],
  ["servers", "Servers that fail", "count", "all"],
  ["slower", "Times as slow", "cores"],
  ["factor", "Times as slow", "cores"],
  ["delay", "Slower by", "time"],
  ["failures", "Errors", "share"],
  ["silent", "Without an answer", "share"],
  ["loss", "Lost", "share"],
  ["share", "Messages", "share"],
  ["capacity", "Bandwidth left", "share"],
];

function fieldsOf(path: Path, rows: readonly Row[], values: JsonRecord, guesses: JsonRecord = {}): Field[] {
  return rows.map(([key, label, type, otherwise = "no limit"]) => {
    const value = values[key];
    return {
      path: [...path, key],
      label,
      type,
      value,
      otherwise,
      isGuess: value !== undefined && value === guesses[key],
    };
  });
}

/** The values of a part that people change most. */
export function partFields({ id, kind, name, settings = {} }: MapPart, rate: unknown): Field[] {
  const path = partPath(id);
  switch (kind) {
    case "users": {
      const label = "Requests";
      const own = {
        path: ["traffic", name, "background", 0, "rate"],
        label,
        type: "rate",
        value: rate,
      } as const;
      return rate === undefined ? [] : [{ ...own, otherwise: "", isGuess: rate === NEW_RATE }];
    }
    case "service":
      return [
        ...workFields(path, settings, "Work"),
        ...fieldsOf(path, SERVICE, settings, BLUEPRINTS.service),
      ];
    case "database":
      if (path[0] === "databases")
        return [
          ...["reads", "writes"].flatMap((key) => workFields(path, settings, "A query", key)),
          ...fieldsOf(
            path,
            Array.isArray(settings.replicas) ? [...NAMED_DATABASE, ...REPLICATION] : NAMED_DATABASE,
            settings,
          ),
        ];
      return path[0] === "services"
        ? [
            ...workFields(path, settings, "A query"),
            ...fieldsOf(path, DATABASE, settings, BLUEPRINTS.database),
          ]
        : [];
    case "queue":
      return fieldsOf(path, QUEUE, settings, BLUEPRINTS.queue);
    case "partner":
      return fieldsOf(path, PARTNER, settings, BLUEPRINTS.partner);
    default:
      return [];
  }
}

/** The caller's settings for a call. */
export function linkFields({ from, to, settings = {} }: MapLink): Field[] {
  const path = [...partPath(from), "calls", partPath(to)[1]];
  const { cache } = settings;
  const ofCache = isJsonRecord(cache) ? fieldsOf([...path, "cache"], CACHE, cache, NEW_CACHE) : [];
  return [...ofCache, ...fieldsOf(path, CALL, settings, DATABASE_CALL)];
}

/** The time that a service works on a request, for each kind of request if they differ. */
function workFields(path: Path, settings: JsonRecord, label: string, key = "does"): Field[] {
  const does = settings[key];
  const works = Array.isArray(does) ? [["", does] as const] : isJsonRecord(does) ? Object.entries(does) : [];
  return works.flatMap(([kind, steps]): Field[] => {
    const place = Array.isArray(steps)
      ? steps.findIndex((step) => isJsonRecord(step) && step.logic !== undefined)
      : -1;
    if (!Array.isArray(steps) || place < 0) return [];
    const { logic } = steps[place] as JsonRecord;
    const hasMean = isJsonRecord(logic) && typeof logic.exponential === "string";
    const own = [...path, key, ...(kind === "" ? [] : [kind]), place, "logic"];
    const value = hasMean ? logic.exponential : logic;
    const isGuess = value === "10ms" || value === "5ms";
    const of = `${label} on ${kind === "" ? "a request" : kind}`;
    const text = label === "Work" ? of : `${label}${kind === "" ? "" : `, ${kind}`} takes`;
    return [
      {
        path: hasMean ? [...own, "exponential"] : own,
        label: text,
        type: "time",
        value,
        otherwise: "",
        isGuess,
      },
    ];
  });
}

/** The moment, length and size of a fault or a burst. */
export function faultFields(path: Path, values: JsonRecord): Field[] {
  const isBurst = path[0] === "traffic";
  // "from" and "to" of a cut connection are parts, not moments.
  const rows = FAULT.filter(
    ([key]) => values[key] !== undefined && (isBurst || (key !== "from" && key !== "to")),
  );
  return fieldsOf(path, rows, values);
}
