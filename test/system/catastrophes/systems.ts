/** One tiny system, written in many ways. Every request, or every message, needs the part `x`. */

/** A part of a scenario file. */
export type Keys = { readonly [key: string]: unknown };

const isMap = (value: unknown): value is Keys => value?.constructor === Object;

/** Maps merge, null removes a key, and all other values replace. */
export function merged(...all: readonly Keys[]): Keys {
  const into: Record<string, unknown> = {};
  for (const [key, value] of all.flatMap((keys) => Object.entries(keys))) {
    const before = into[key];
    if (value === null) delete into[key];
    else into[key] = isMap(value) ? merged(isMap(before) ? before : {}, value) : value;
  }
  return into;
}

const steady = (rate: number) => ({ background: [{ from: "0s", to: "1h", rate: `${rate}/s` }] });
const US = { id: "us", users: "100%", campuses: ["a", "b", "c"] };
const COMMON = { version: 1, name: "case", client: { retries: 0 }, regions: [US] };

export const BASE = { ...COMMON, defaults: "neutral", traffic: { get: steady(5) } };

export const PACKETS = {
  ...COMMON,
  run: { scale: "1/1" },
  population: { users: "2k" },
  sets: { count: 1 },
  access: { servers: 9 },
  traffic: { shake: { ...steady(1), rounds: [] }, send: { ...steady(1), rounds: [] } },
  packets: { reaction: "1s" },
};

export const TWO_REGIONS = {
  regions: [US, { id: "eu", users: "0%", campuses: ["e", "f"] }],
  lines: [{ id: "sea", between: ["us", "eu"], bandwidth: "1Gbps", delay: "40ms" }],
};

export interface Part {
  readonly file: Keys;
  readonly step: { readonly call: string; readonly from?: string };
  /** The only campus of the part. That of the other region is "e". */
  readonly campus?: string;
}

const WORK = [{ logic: "20ms" }];

const service = (keys: Keys, more: Keys = {}): Part => ({
  step: { call: "x" },
  file: { services: { x: { servers: 2, threads: 20, cores: 1, does: WORK, ...keys } }, ...more },
});

const database = (primary: string, keys: Keys = {}, more: Keys = {}): Part => ({
  step: { call: "x/w" },
  campus: primary,
  file: {
    databases: { x: { primary, cores: 1, reads: { r: WORK }, writes: { w: WORK }, ...keys } },
    ...more,
  },
});

export const PARTS = {
  plain: service({}),
  zone: { ...service({ servers: { b: 2 } }), campus: "b" },
  sameZone: { ...service({ servers: { b: 2 }, routing: "sameZone" }), campus: "b" },
  shards: service({ shards: 2 }),
  cells: service({ shards: "sets" }, { sets: { count: 2 } }),
  scaling: service({ scaling: { min: 2, max: 2 } }),
  eventLoop: service({ threads: "none" }),
  remote: { ...service({ servers: { e: 2 } }, TWO_REGIONS), campus: "e" },
  database: database("b"),
  replica: { ...database("b", { replicas: [{ in: "b" }] }), step: { call: "x/r", from: "replica" } },
  remoteDatabase: database("e", {}, TWO_REGIONS),
  partner: { step: { call: "x" }, file: { partners: { x: { serviceTime: "20ms" } } } },
} satisfies Record<string, Part>;

export const does = (...steps: Keys[]): Keys => ({ requests: { get: { does: steps } } });

/** No catastrophe hits the campus of this service alone. */
export const viaWeb = (...steps: Keys[]): Keys => ({
  ...does({ call: "web" }),
  services: { web: { servers: { c: 1 }, threads: 500, does: steps } },
});

const consuming = (calls: string): Keys => ({
  ...does({ publish: "q" }),
  queues: { q: { consumers: 20, calls } },
});

export const CALLERS = {
  web: ({ step }) => viaWeb(step),
  direct: ({ step }) => does(step),
  parallel: ({ step }) => ({
    ...viaWeb({ all: [step, { call: "ok" }] }),
    partners: { ok: { serviceTime: "1ms" } },
  }),
  fallback: ({ step }) =>
    merged(viaWeb({ call: "no" }), {
      partners: { no: { serviceTime: "1ms", made: "0%" } },
      services: { web: { calls: { no: { whenFailed: step } } } },
    }),
  consumer: ({ step }) => consuming(step.call),
  consumerViaWeb: ({ step }) => merged(viaWeb(step), consuming("web")),
} satisfies Record<string, (part: Part) => Keys>;

const CLOSED = { traffic: { get: { background: null, closed: { clients: 5, think: "1s" } } } };

export const WORLDS = {
  open: {},
  closed: CLOSED,
  patient: { ...CLOSED, requests: { get: { timeout: "2min" } } },
  batch: { traffic: { get: { batch: 3 } } },
  bothRegions: {
    ...TWO_REGIONS,
    regions: TWO_REGIONS.regions.map((region) => ({ ...region, users: "50%" })),
  },
  gala: { defaults: "gala", run: { scale: "1/1" }, sets: { count: 2 }, access: { servers: 18 } },
  coarse: { run: { scale: "1/2" } },
} satisfies Record<string, Keys>;

export type Spelling = readonly [
  part: keyof typeof PARTS,
  caller?: keyof typeof CALLERS,
  world?: keyof typeof WORLDS,
];

export const system = (...[part, caller = "web", world = "open"]: Spelling): Keys =>
  merged(BASE, PARTS[part].file, CALLERS[caller](PARTS[part]), WORLDS[world]);

export const namesOf = <Name extends string>(table: Record<Name, unknown>) => Object.keys(table) as Name[];

/** Each part with one caller; each caller and each world with three parts. */
export const SPELLINGS: readonly Spelling[] = [
  ...namesOf(PARTS).map((part): Spelling => [part]),
  ...(["plain", "remoteDatabase", "partner"] as const).flatMap((part) => [
    ...namesOf(CALLERS)
      .slice(1)
      .map((caller): Spelling => [part, caller]),
    ...namesOf(WORLDS)
      .slice(1)
      // Users beside the remote database would not feel a cut line.
      .filter((world) => world !== "bothRegions" || part !== "remoteDatabase")
      .map((world): Spelling => [part, "web", world]),
  ]),
];
