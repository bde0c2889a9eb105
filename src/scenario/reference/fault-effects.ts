import type { Fault } from "../scenario.ts";

/** What each kind of fault does, and which parts it reaches, for `hongbao keys` and the manual. */
export const FAULT_EFFECTS: Readonly<Record<Fault["kind"], string>> = {
  cutLine:
    "Cuts a line between two regions. Calls on it are lost until the route switches to a backup; with `network.resend: tcp` they are sent again, at first each second. Replication and published messages wait. Requests that need only their own region are not affected",
  flapLine:
    "Cuts and restores a line between two regions, again and again. It reaches the same calls and messages as `cutLine`",
  degradeLine:
    "Makes a line between two regions lossy, slow or narrow. Calls, the logs of databases and published messages feel all three; the replicas of sets feel loss and delay. A route only measures this with `quality`",
  partitionRegions:
    "Cuts all lines between two regions, as `cutLine` does. A detour through a third region still carries calls, replication and messages",
  cutOffCampus:
    "Cuts a campus off from the access servers and balancers of some regions. Their calls to its sets and to its servers of services time out, and health checks fail. Its replicas, consumers and own access servers keep working: to cut these off, too, use `isolateCampus`",
  cutCampuses:
    "Cuts two campuses of a region off from each other. Calls from one to the other are lost, sets lose contact with their replicas there, and published messages wait. Health checks still pass",
  crashReplica:
    "Stops one replica of a set's database. If it is the primary, writes need a failover. After the fault, the replica has to catch up",
  setDatabaseDown:
    "Takes the whole database of one set down. Requests that need this database fail at once, or hang. For a database in `databases` or `services`, use `loseServers` or `grayService`",
  slowDatabase:
    "Slows the commits, reads and replication of one set's database. For a database in `databases` or `services`, use `grayService`",
  graySet:
    "Makes some calls to one set fail, or delays its answers, while the set stays up. It reaches the requests that this set serves",
  grayPartner:
    "Makes an external partner slow, failing or silent. It reaches all of the partner's callers in all regions: access servers, services and the consumers of queues",
  loseServers:
    "Kills servers of a service. Their running requests fail at once, and so do new calls, until health checks take the servers out. They start again after the fault",
  restartServers:
    "Restarts the servers of a service, in a rolling update or in batches. Each server finishes its requests first, and its replacement needs the service's `start` time",
  grayService:
    "Makes servers of a service slow, failing, silent or frozen, without stopping them. It reaches every call to these servers",
  degradeCalls:
    "Loses or delays the calls from one caller to one service or partner. Other callers are not affected. Without a `timeout`, a caller waits forever for a lost call",
  lockTable:
    "Locks a table of a database in `databases` or `services`. Work that needs the table keeps its thread or connection, and waits until the fault ends",
  loseCallCache:
    "Takes down the caches in which a service keeps the answers to its calls. The calls then reach the services behind the caches, which come back empty",
  slowReplicas:
    "Slows replication in the databases of sets, by a factor or by a lag. More reads are stale, and writes that wait for a slow replica take longer. After the fault the replica applies its backlog",
  partitionReplicas:
    "Splits the replicas of a set's database into two sides. The majority continues. Callers on the other side cannot write, and may read stale data",
  loseCache:
    "Takes down the caches of sets, so that their reads reach the databases. The caches come back empty. For the caches of a service, use `loseCallCache`",
  congestCarrier:
    "Reduces the bandwidth of one carrier's entry into a region, and can add delay and loss. With `network.resend: tcp`, large requests and answers slow down under that loss. It reaches only this carrier's users in this region",
  loseEntry:
    "Cuts one carrier's entry into a region. Its users there get no answers until `access.failover` has passed, and then share the entry of the next carrier",
  stopConsumers:
    "Stops the consumers of a message queue, or kills, freezes or slows some of them. Messages pile up and are processed late. Requests are only affected if the queue becomes full",
  loseMessages:
    "Silently loses a share of a queue's messages, in all sets. Only reconciliation brings them back",
  duplicateMessages:
    "Delivers a share of a queue's messages again, in all sets. Consumers recognise the duplicates, except for the queue's share `unrecognised`",
  loseBroker:
    "Stops one broker of a message queue. Its partitions stand still until a living broker takes over, after `brokers.failover`. Messages that were not on its disk are lost or published again. With `confirms`, requests wait meanwhile",
  loseIdc:
    "Takes down a whole campus (a data centre, or zone), with its access servers, sets, replicas, servers of services, brokers and consumers. With its last campus, a region also loses its ends of lines",
  isolateCampus:
    "Cuts every path into and out of a campus. It reaches the same parts as `loseIdc`, but these keep running, so callers wait for their timeouts",
  loseRegion:
    "Takes down all campuses of a region, and its ends of lines, so that no detour leads through it. Its users move after `access.elsewhere`, its sets after `sets.elsewhere`",
};
