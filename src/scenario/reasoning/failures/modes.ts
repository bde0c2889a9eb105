/** A fault as a file states it, or some of its keys. */
export type WrittenFault = Readonly<Record<string, string | number | boolean | readonly string[]>>;

/** A way in which a part can fail. */
export interface Mode {
  /** For a button: "10 × slower". */
  readonly label: string;
  /** Follows the name of the component in a sentence: "is 10 times slower". */
  readonly predicate: string;
  /** The fault, without its time and without the keys that name the part. */
  readonly fault: WrittenFault;
}

const mode = (label: string, predicate: string, kind: string, keys: WrittenFault = {}): Mode => ({
  label,
  predicate,
  fault: { kind, ...keys },
});

const SLOWER = 10;
const down = (kind: string, keys?: WrittenFault): Mode => mode("down", "is down", kind, keys);
const hangs = (kind: string, keys: WrittenFault): Mode => mode("hangs", "hangs", kind, keys);
const slow = (kind: string, keys: WrittenFault): Mode =>
  mode(`${SLOWER} × slower`, `is ${SLOWER} times slower`, kind, keys);
const errors = (kind: string): Mode => mode("50 % errors", "fails 50 % of calls", kind, { failures: "50%" });

const OF_SERVERS = {
  down: down("loseServers"),
  hangs: hangs("grayService", { frozen: true }),
  slow: slow("grayService", { slower: SLOWER }),
};

/** The modes of each kind of part. The first mode is the plain loss. */
export const MODES = {
  servers: OF_SERVERS,
  service: {
    ...OF_SERVERS,
    errors: errors("grayService"),
    silent: mode("never responds", "never responds", "grayService", { silent: "100%" }),
  },
  partner: {
    down: down("grayPartner", { failures: "100%" }),
    hangs: hangs("grayPartner", { silent: "100%" }),
    slow: slow("grayPartner", { slower: SLOWER }),
    delayed: mode("20 s slower", "responds 20 s later", "grayPartner", { delay: "20s" }),
    errors: errors("grayPartner"),
  },
  call: {
    cut: mode("cut off", "are cut off", "degradeCalls", { loss: "100%" }),
    drops: mode("10 % are dropped", "are dropped 10 % of the time", "degradeCalls", { loss: "10%" }),
    delayed: mode("200 ms slower", "take 200 ms longer", "degradeCalls", { delay: "200ms" }),
  },
  callCache: { down: down("loseCallCache") },
  set: {
    down: down("setDatabaseDown"),
    hangs: hangs("setDatabaseDown", { hangs: true }),
    slow: slow("slowDatabase", { factor: SLOWER }),
  },
  leader: { down: down("crashReplica", { replica: 0, disk: "lost" }) },
  lostReplica: { down: down("crashReplica") },
  laggingReplica: { slow: mode("lags", "lags 10 s behind", "slowReplicas", { lag: "10s" }) },
  setCache: { down: down("loseCache") },
  queue: {
    down: mode("consumers stop", "has no working consumer", "stopConsumers"),
    drops: mode("loses 5 % of its messages", "loses 5 % of its messages", "loseMessages", { share: "5%" }),
    duplicates: mode("delivers 5 % twice", "delivers 5 % of its messages twice", "duplicateMessages", {
      share: "5%",
    }),
  },
  consumer: {
    down: down("stopConsumers"),
    hangs: hangs("stopConsumers", { frozen: true }),
    slow: slow("stopConsumers", { slower: SLOWER }),
  },
  broker: { down: down("loseBroker", { broker: 0 }) },
  campus: { down: down("loseIdc"), isolated: mode("isolated", "is isolated", "isolateCampus") },
  region: { down: down("loseRegion") },
  line: {
    down: mode("cut", "is cut", "cutLine"),
    lossy: mode("loses 5 %", "has 5 % packet loss", "degradeLine", { loss: "5%" }),
  },
  carrier: {
    down: down("loseEntry"),
    slow: mode("half bandwidth", "has half its bandwidth", "congestCarrier", { capacity: "50%" }),
  },
} as const satisfies Readonly<Record<string, Readonly<Record<string, Mode>>>>;

/** The first segment of a failure's identifier. */
export const FAILURE_GROUPS = [
  "server",
  "shard",
  "service",
  "partner",
  "call",
  "cache",
  "database",
  "replica",
  "set",
  "leader",
  "cell",
  "queue",
  "consumer",
  "broker",
  "campus",
  "region",
  "line",
  "carrier",
] as const;

export type FailureGroup = (typeof FAILURE_GROUPS)[number];

/** Modes in which a part does no work at all, so that no chosen factor decides the outcome. */
export const TOTAL_MODES: readonly string[] = ["down", "hangs"];

/** The modes that a survey tries. Other modes have to be named. */
export const SURVEYED_MODES: readonly string[] = [...TOTAL_MODES, "slow", "lossy"];
