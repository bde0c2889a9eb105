/**
 * What each kind of fault does. Other code asks for that, so kinds with the same trait get the same verdicts, advice and charts. Only code that
 * reads a kind's own keys tests for its name. The table is in this layer because readers of stored results need it, too.
 */

type Effect =
  /** The component does no work. The fault's keys may weaken this, such as `slower` for consumers. */
  | "stops"
  /** A planned replacement, as in a deployment. */
  | "restarts"
  /** All work succeeds, but takes longer. */
  | "slows"
  /** Work may be late, fail or be repeated: a gray failure. */
  | "degrades"
  /** No traffic gets through, although everything keeps running. */
  | "cuts"
  /** Components of one sort cannot reach each other. */
  | "partitions"
  /** Data disappears without an error. */
  | "loses";

/** `access` is the path from the access servers to a data centre, and `calls` that from a caller to its callee. */
type Network = "line" | "carrier" | "access" | "calls";
type Place = "region" | "dataCentre";
type OfSet = "setDatabase" | "replica" | "setCache";
/** The instances of a named database are `servers`, too. */
type OfService = "servers" | "table" | "callCache" | "partner";
type OfQueue = "consumers" | "broker" | "messages";
type Component = Network | Place | OfSet | OfService | OfQueue;

const TRAITS = {
  cutLine: "cuts line",
  flapLine: "degrades line",
  degradeLine: "degrades line",
  congestCarrier: "degrades carrier",
  loseEntry: "cuts carrier",
  cutOffCampus: "cuts access",
  degradeCalls: "degrades calls",
  loseRegion: "stops region",
  partitionRegions: "partitions region",
  loseIdc: "stops dataCentre",
  isolateCampus: "cuts dataCentre",
  cutCampuses: "partitions dataCentre",
  setDatabaseDown: "stops setDatabase",
  slowDatabase: "slows setDatabase",
  graySet: "degrades setDatabase",
  crashReplica: "stops replica",
  slowReplicas: "slows replica",
  partitionReplicas: "partitions replica",
  loseCache: "stops setCache",
  loseServers: "stops servers",
  restartServers: "restarts servers",
  grayService: "degrades servers",
  lockTable: "stops table",
  loseCallCache: "stops callCache",
  grayPartner: "degrades partner",
  stopConsumers: "stops consumers",
  loseBroker: "stops broker",
  loseMessages: "loses messages",
  duplicateMessages: "degrades messages",
} as const satisfies Record<string, `${Effect} ${Component}`>;

export type FaultKind = keyof typeof TRAITS;
export type Trait = (typeof TRAITS)[FaultKind];

/** Any fault with one of these traits. */
export type WithTrait<T> = {
  kind: { [Kind in FaultKind]: (typeof TRAITS)[Kind] extends T ? Kind : never }[FaultKind];
};

/** A fault of a scenario, typed or stored, or an incident. A kind from a later version has no trait. */
type AnyFault = { readonly kind?: unknown };

export const isFaultKind = (kind: unknown): kind is FaultKind =>
  typeof kind === "string" && Object.hasOwn(TRAITS, kind);

/** Whether a fault does one of these things. */
export const hasTrait = <F extends AnyFault, T extends Trait>(
  fault: F,
  ...traits: T[]
): fault is F & WithTrait<T> => isFaultKind(fault.kind) && (traits as Trait[]).includes(TRAITS[fault.kind]);

/** Whether a fault does anything to one of these components. */
export const actsOn = ({ kind }: AnyFault, ...components: Component[]): boolean =>
  isFaultKind(kind) && components.some((component) => TRAITS[kind].endsWith(` ${component}`));

/** Values that only some traits have. */
export type ByTrait<Value> = Readonly<Partial<Record<Trait, Value>>>;

export const byTrait = <Value>(values: ByTrait<Value>, kind: string): Value | undefined =>
  isFaultKind(kind) ? values[TRAITS[kind]] : undefined;

/** Whether a kind of fault takes whole campuses away, with all that stands in them. */
export const takesCampuses = (kind: string): boolean =>
  hasTrait({ kind }, "stops dataCentre", "cuts dataCentre", "stops region");

/** Whether calls to the affected sets fail, all of them or each with the same probability. */
export const failsSetCalls = (kind: string): boolean =>
  takesCampuses(kind) || actsOn({ kind }, "setDatabase", "access");
