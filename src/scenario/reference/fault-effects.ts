import type { Fault } from "../scenario.ts";

/** What each kind of fault does, and which parts it reaches, for `hongbao keys` and the manual. */
export const FAULT_EFFECTS: Readonly<Record<Fault["kind"], string>> = {
  cutLine:
    "Cuts a line between two regions. Calls on it are lost until the route switches to a backup; with `network.resend: tcp` they are sent again, at first each second. Replication and published messages wait. Requests that need only their own region are not affected",
  flapLine:
    "Cuts and restores a line between two regions, again and again. It affects the same calls and messages as `cutLine`",
  degradeLine:
    "Adds packet loss or delay to a line between two regions, or reduces its bandwidth. All three affect calls, the replication of databases and sets, and published messages. A route only detects this fault if it has `quality`",
  partitionRegions:
    "Cuts all lines between two regions, as `cutLine` does. A detour through a third region still carries calls, replication and messages",
  cutOffCampus:
    "Cuts a data centre off from the access servers and load balancers of some regions. Their calls to sets and services in that data centre time out, and health checks fail. Its replicas, consumers and own access servers keep working: to cut these off, too, use `isolateCampus`",
  cutCampuses:
    "Cuts two data centres of a region off from each other. Calls between the two are dropped, sets lose contact with their replicas on the other side, and published messages wait. Health checks still pass",
  crashReplica:
    "Stops one replica of a set's database. If it is the primary, writes need a failover. After the fault, the replica has to catch up, unless no write could be committed meanwhile",
  setDatabaseDown:
    "Takes the whole database of one set down. Requests that need this database fail at once, or hang. For a database in `databases` or `services`, use `loseServers` or `grayService`",
  slowDatabase:
    "Slows the commits, reads and replication of one set's database. For a database in `databases` or `services`, use `grayService`",
  graySet:
    "Makes some calls to one set fail, or delays its responses, while the set stays up (a gray failure). It affects the requests that this set serves",
  grayPartner:
    "Makes an external service slow, or makes its calls fail or get no response. It affects all callers in all regions: access servers, services and the consumers of queues",
  loseServers:
    "Kills servers of a service. Their running requests fail at once, and so do new calls, until health checks remove the servers from the load balancer. The servers start again after the fault",
  restartServers:
    "Restarts the servers of a service, in a rolling update or in batches. Each server gets 30 s to finish its requests, and its replacement runs in the same data centre and needs the service's `start` time",
  grayService:
    "Slows or freezes servers of a service, or makes their calls fail or get no response, while the servers stay up (a gray failure). It affects every call to these servers",
  degradeCalls:
    "Drops or delays the calls from one caller to one service or external service. Other callers are not affected. Without a `timeout`, a caller waits forever for a dropped call",
  lockTable:
    "Locks a table of a database in `databases` or `services`. Work that needs the table keeps its thread or connection, and waits until the fault ends",
  loseCallCache:
    "Takes down the caches that a service uses for its calls, so that these calls reach the services behind the caches. The caches come back empty",
  slowReplicas:
    "Slows replication in the databases of sets, by a factor or by a lag. More reads are stale, and writes that wait for a slow replica take longer. A factor also slows the reads that the replica serves. After the fault the replica applies its backlog",
  partitionReplicas:
    "Splits the replicas of a set's database into two sides. The majority continues. Callers on the other side cannot write, and may read stale data",
  loseCache:
    "Takes down the caches of sets, so that their reads reach the databases. The caches come back empty. For the caches of a service, use `loseCallCache`",
  congestCarrier:
    "Reduces the bandwidth of one carrier's connection to a region (its entry), and can add delay and packet loss. With `network.resend: tcp`, the loss slows down large requests and responses. It affects only this carrier's users in this region",
  loseEntry:
    "Cuts one carrier's connection to a region (its entry). The carrier's users there get no responses until `access.failover` has passed, and then share the entry of the next carrier, with its congestion. If that entry is down, too, they try no third",
  stopConsumers:
    "Stops the consumers of a message queue, or kills, freezes or slows some of them. Messages pile up and are processed late. Requests are only affected if the queue becomes full",
  loseMessages:
    "Silently loses a share of a queue's messages, in all sets. Only reconciliation brings them back",
  duplicateMessages:
    "Delivers a share of a queue's messages again, in all sets. Consumers recognise the duplicates, except for the share given in the queue's `unrecognised`",
  loseBroker:
    "Stops one broker of a message queue. Its partitions are unavailable until another broker takes over, after `brokers.failover`. Messages that were not on its disk are lost or published again. With `confirms`, requests wait meanwhile",
  loseIdc:
    "Takes down a whole data centre (availability zone), with its access servers, sets, replicas, servers of services, brokers and consumers. If no other data centre of the region is up, the lines that end in the region are down, too",
  isolateCampus:
    "Cuts every network path into and out of a data centre. It affects the same components as `loseIdc`, but these keep running, so callers wait for their timeouts",
  loseRegion:
    "Takes down all data centres of a region and the lines that end there, so that no detour leads through it. Its users move to other regions after `access.elsewhere`, and its sets after `sets.elsewhere`",
};
