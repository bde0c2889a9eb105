import type { FaultWords } from "./result.ts";

/** For faults that can slow a part down, make it fail, or both. */
export const GRAY = "* is slow, or fails";

export const kind = (one: string, many: string, happens: string): FaultWords => ({ one, many, happens });

/** Words for kinds of faults in results that lack them. New kinds bring their own. */
export const OLDER = {
  cutLine: kind("cut line", "cut lines", "the line * is cut"),
  flapLine: kind("flapping line", "flapping lines", "the line * fails again and again"),
  degradeLine: kind("bad line", "bad lines", "the line * is bad"),
  partitionRegions: kind("split between regions", "splits between regions", "* cannot reach each other"),
  cutOffCampus: kind("cut-off campus", "cut-off campuses", "the campus * is cut off"),
  cutCampuses: kind("split between campuses", "splits between campuses", "* cannot reach each other"),
  crashReplica: kind("crashed replica", "crashed replicas", "the replica * crashes"),
  setDatabaseDown: kind("failed database", "failed databases", "the database of * fails"),
  slowDatabase: kind("slow database", "slow databases", "the database of * is slow"),
  graySet: kind("failing set", "failing sets", GRAY),
  grayPartner: kind("failing partner", "failing partners", GRAY),
  loseServers: kind("loss of servers", "losses of servers", "servers of * are lost"),
  restartServers: kind("deployment", "deployments", "the servers of * are restarted"),
  grayService: kind("failing service", "failing services", GRAY),
  degradeCalls: kind("bad network", "bad networks", "calls from * get lost or come late"),
  loseCallCache: kind("lost cache", "lost caches", "the cache of * is lost"),
  slowReplicas: kind("lag of replicas", "lags of replicas", "replicas in * lag behind"),
  partitionReplicas: kind(
    "split between replicas",
    "splits between replicas",
    "replicas in * cannot reach each other",
  ),
  loseCache: kind("lost cache", "lost caches", "the caches of * are lost"),
  congestCarrier: kind("congested network", "congested networks", "the network of * is congested"),
  loseEntry: kind("lost network", "lost networks", "the network of * is cut off"),
  stopConsumers: kind("stopped queue", "stopped queues", "the consumers of * are stopped"),
  loseMessages: kind("loss of messages", "losses of messages", "messages of * get lost"),
  duplicateMessages: kind("duplication of messages", "duplications of messages", "messages of * come twice"),
  loseBroker: kind("lost broker", "lost brokers", "a broker of * is lost"),
  loseIdc: kind("lost data centre", "lost data centres", "the data centre * is lost"),
};
