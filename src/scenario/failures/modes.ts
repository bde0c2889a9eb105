/** A fault as a file states it, or some of its keys. */
export type WrittenFault = Readonly<Record<string, string | number | boolean | readonly string[]>>;

/** A way in which a part can fail. */
export interface Mode {
  readonly label: string;
  /** The fault, without its time and without the keys that name the part. */
  readonly fault: WrittenFault;
}

const mode = (label: string, kind: string, keys: WrittenFault = {}): Mode => ({
  label,
  fault: { kind, ...keys },
});

const SLOWER = 10;
const SLOW = `${SLOWER} × slower`;
const ERRORS = "half the answers are errors";

const OF_SERVERS = {
  down: mode("down", "loseServers"),
  hangs: mode("hangs", "grayService", { frozen: true }),
  slow: mode(SLOW, "grayService", { slower: SLOWER }),
};

/** The modes of each kind of part. The first mode is the plain loss. */
export const MODES = {
  servers: OF_SERVERS,
  service: {
    ...OF_SERVERS,
    errors: mode(ERRORS, "grayService", { failures: "50%" }),
    silent: mode("never answers", "grayService", { silent: "100%" }),
  },
  partner: {
    down: mode("down", "grayPartner", { failures: "100%" }),
    hangs: mode("hangs", "grayPartner", { silent: "100%" }),
    slow: mode(SLOW, "grayPartner", { slower: SLOWER }),
    delayed: mode("20 s slower", "grayPartner", { delay: "20s" }),
    errors: mode(ERRORS, "grayPartner", { failures: "50%" }),
  },
  call: {
    cut: mode("cut off", "degradeCalls", { loss: "100%" }),
    drops: mode("10 % get lost", "degradeCalls", { loss: "10%" }),
    delayed: mode("200 ms slower", "degradeCalls", { delay: "200ms" }),
  },
  callCache: { down: mode("down", "loseCallCache") },
  set: {
    down: mode("down", "setDatabaseDown"),
    hangs: mode("hangs", "setDatabaseDown", { hangs: true }),
    slow: mode(SLOW, "slowDatabase", { factor: SLOWER }),
  },
  leader: { down: mode("down", "crashReplica", { replica: 0, disk: "lost" }) },
  lostReplica: { down: mode("down", "crashReplica") },
  laggingReplica: { slow: mode("lags", "slowReplicas", { factor: 1000 }) },
  setCache: { down: mode("down", "loseCache") },
  queue: {
    down: mode("consumers stop", "stopConsumers"),
    drops: mode("loses 5 % of its messages", "loseMessages", { share: "5%" }),
    duplicates: mode("delivers 5 % twice", "duplicateMessages", { share: "5%" }),
  },
  consumer: {
    down: mode("down", "stopConsumers"),
    hangs: mode("hangs", "stopConsumers", { frozen: true }),
    slow: mode(SLOW, "stopConsumers", { slower: SLOWER }),
  },
  broker: { down: mode("down", "loseBroker", { broker: 0 }) },
  campus: { down: mode("lost", "loseIdc"), isolated: mode("isolated", "isolateCampus") },
  region: { down: mode("lost", "loseRegion") },
  line: { down: mode("cut", "cutLine"), lossy: mode("loses 5 %", "degradeLine", { loss: "5%" }) },
  carrier: {
    down: mode("down", "loseEntry"),
    slow: mode("half bandwidth", "congestCarrier", { capacity: "50%" }),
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
