/** Faults that take a part away completely, and are never repaired. */
import { type Keys, PARTS, type Part, type Spelling } from "./systems.ts";

export type Faults = Readonly<Record<string, Keys>>;

export const gray = (keys: Keys): Keys => ({ kind: "grayService", service: "x", ...keys });
export const grayPartner = (keys: Keys): Keys => ({ kind: "grayPartner", partner: "x", ...keys });
export const ofSet = (kind: string, keys: Keys = {}): Keys => ({ kind, set: "set-00", ...keys });

export const ofServers = (which: Keys = {}) => ({
  dead: { kind: "loseServers", service: "x", ...which },
  frozen: gray({ ...which, frozen: true }),
  silent: gray({ ...which, silent: "100%" }),
});

export const ofCampus = (idc: string) => ({
  campusLost: { kind: "loseIdc", idc },
  isolated: { kind: "isolateCampus", idc },
});

export const HOME_LOST = { regionLost: { kind: "loseRegion", region: "us" } };
export const APART = { apart: { kind: "cutCampuses", between: ["a", "b"] } };

export const OF_FAR_REGION = {
  cut: { kind: "cutLine", line: "sea" },
  oneWay: { kind: "cutLine", line: "sea", direction: "forward" },
  lossy: { kind: "degradeLine", line: "sea", loss: "100%" },
  regionLost: { kind: "loseRegion", region: "eu" },
};

export const OF_SET = {
  dead: ofSet("setDatabaseDown"),
  hangs: ofSet("setDatabaseDown", { hangs: true }),
  errors: ofSet("graySet", { failures: "100%" }),
  delayed: ofSet("graySet", { delay: "1h" }),
  slow: ofSet("slowDatabase", { factor: 100_000 }),
  cutOff: { kind: "cutOffCampus", idc: "a" },
  ...ofCampus("a"),
};

export const OF_SET_REPLICA = {
  dead: ofSet("crashReplica", { replica: 1 }),
  split: { kind: "partitionReplicas", sets: "all", replicas: [1], callers: "0%" },
  stuck: { kind: "slowReplicas", sets: "all", replica: 1, lag: "10h" },
};

export const ofQueue = (queue: string) => ({
  stopped: { kind: "stopConsumers", queue },
  lost: { kind: "loseMessages", queue, share: "100%" },
});

/** @param consumers all that the queue has, counted */
export const ofConsumers = (queue: string, consumers: number) => ({
  killed: { kind: "stopConsumers", queue, consumers },
  frozen: { kind: "stopConsumers", queue, frozen: true },
  slow: { kind: "stopConsumers", queue, slower: 1_000_000 },
});

export const ofBroker = (queue: string, broker = 0) => ({
  broker: { kind: "loseBroker", queue, broker },
  brokerHangs: { kind: "loseBroker", queue, broker, hangs: true },
});

const ENTRY = { region: "us", carrier: "mobile" };

export const OF_CARRIER = {
  lost: { kind: "loseEntry", ...ENTRY },
  lossy: { kind: "congestCarrier", ...ENTRY, capacity: "100%", loss: "100%" },
  narrow: { kind: "congestCarrier", ...ENTRY, capacity: "0.0000001%" },
};

export function ofPart(...[name, caller]: Spelling): Faults {
  const { campus }: Part = PARTS[name];
  const from = caller === "direct" ? "access" : "web";
  return {
    ...(name === "partner"
      ? { dead: grayPartner({ failures: "100%" }), silent: grayPartner({ silent: "100%" }) }
      : { ...ofServers(), locked: { kind: "lockTable", service: "x" } }),
    ...(caller !== "consumer" && { callsLost: { kind: "degradeCalls", from, to: "x", loss: "100%" } }),
    ...(campus !== undefined && ofCampus(campus)),
    ...(campus === "e" && OF_FAR_REGION),
  };
}
