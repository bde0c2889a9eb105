import type { MapPartKind } from "../../../../report/map/parts.ts";
import type { JsonRecord } from "../../../../result/resolved.ts";

/** The parts that people add, each with its first settings. */
export type NewPart = "users" | "service" | "database" | "queue" | "partner";

/** Where the file describes parts of a kind. */
export const SECTION_OF = {
  users: "requests",
  service: "services",
  database: "databases",
  queue: "queues",
  partner: "partners",
} as const satisfies Partial<Record<MapPartKind, string>>;

/** A new queue has fewer consumers if all queues of the file have fewer. */
export const NEW_CONSUMERS = 16;

/** A part before anybody has changed it. Its numbers are guesses, and the panel says so. */
export const BLUEPRINTS: Readonly<Record<Exclude<NewPart, "users">, JsonRecord>> = {
  service: { servers: 2, cores: 2, threads: 100, does: [{ logic: "10ms" }] },
  database: { cores: 8, reads: { read: [{ logic: "5ms" }] }, writes: { write: [{ logic: "5ms" }] } },
  queue: { consumers: NEW_CONSUMERS, serviceTime: "20ms" },
  partner: { serviceTime: "300ms" },
};

/** How servers call a database: with a pool of connections, for which requests wait. */
export const DATABASE_CALL = { pool: 10, whenFull: "wait", timeout: "5s" };

export const NEW_CACHE = { hit: "90%", entries: "10k" };

export const NEW_LINE = { bandwidth: "10Gbps", delay: "30ms" };

/** Time until a replica is promoted, and until the users of a lost region enter another region. */
export const NEW_FAILOVER = { database: "30s", users: "10s" };

export const NEW_RATE = "100/s";

/** The name that a new part has until people type another one. */
export const NEW_NAMES: Readonly<Record<NewPart, string>> = {
  users: "visit",
  service: "service",
  database: "database",
  queue: "queue",
  partner: "partner",
};
