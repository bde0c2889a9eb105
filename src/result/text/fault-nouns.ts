import type { FaultKind } from "../fault-traits.ts";
import type { FaultWords } from "../result.ts";

/** For faults that can slow a part down, make it fail, or both. */
const GRAY = "* is slow, or fails";

export const kind = (one: string, many: string, happens: string): FaultWords => ({ one, many, happens });

export const FAULT_NOUNS: Readonly<Record<FaultKind, FaultWords>> = {
  cutLine: kind("cut line", "cut lines", "the line * is cut"),
  flapLine: kind("flapping line", "flapping lines", "the line * fails again and again"),
  degradeLine: kind("degraded line", "degraded lines", "the line * is degraded"),
  partitionRegions: kind(
    "partition between regions",
    "partitions between regions",
    "* cannot reach each other",
  ),
  cutOffCampus: kind("unreachable data centre", "unreachable data centres", "data centre * is cut off"),
  cutCampuses: kind(
    "partition between data centres",
    "partitions between data centres",
    "* cannot reach each other",
  ),
  crashReplica: kind("crashed replica", "crashed replicas", "the replica * crashes"),
  setDatabaseDown: kind("failed database", "failed databases", "the database of * fails"),
  slowDatabase: kind("slow database", "slow databases", "the database of * is slow"),
  graySet: kind("failing set", "failing sets", GRAY),
  grayPartner: kind("failing external service", "failing external services", GRAY),
  loseServers: kind("server outage", "server outages", "servers of * are down"),
  restartServers: kind("deployment", "deployments", "the servers of * are restarted"),
  grayService: kind("failing service", "failing services", GRAY),
  degradeCalls: kind("degraded network", "degraded networks", "calls from * are dropped or delayed"),
  loseCallCache: kind("cache outage", "cache outages", "the cache of * is down"),
  slowReplicas: kind("replication lag", "replication lags", "replicas in * lag"),
  partitionReplicas: kind(
    "partition between replicas",
    "partitions between replicas",
    "replicas in * cannot reach each other",
  ),
  loseCache: kind("cache outage", "cache outages", "the caches of * are down"),
  congestCarrier: kind("congested network", "congested networks", "the network of * is congested"),
  loseEntry: kind("carrier outage", "carrier outages", "the network of * is cut off"),
  stopConsumers: kind("stopped queue", "stopped queues", "the consumers of * are stopped"),
  loseMessages: kind("loss of messages", "losses of messages", "messages of * are lost"),
  duplicateMessages: kind(
    "duplication of messages",
    "duplications of messages",
    "messages of * are delivered twice",
  ),
  loseBroker: kind("broker outage", "broker outages", "a broker of * is down"),
  loseIdc: kind("data centre outage", "data centre outages", "data centre * is down"),
  isolateCampus: kind("isolated data centre", "isolated data centres", "data centre * is isolated"),
  loseRegion: kind("region outage", "region outages", "region * is down"),
  lockTable: kind("locked table", "locked tables", "a table of * is locked"),
};
