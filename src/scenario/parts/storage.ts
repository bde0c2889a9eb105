import { z } from "zod";
import { distribution } from "../schema/distribution.ts";
import { assumed, enumLeaf, type LeafMeta, lifted, positive, quantity, role } from "../schema/leaf.ts";
import { count, duration, durationOrNone, factor, rate, rateOrNone } from "../units/unit.ts";

/** Transactions of a set's database: their limits, times and locks. */
export const databaseMembers = {
  commits: positive(
    rateOrNone,
    assumed(
      "Maximum rate of commits of a set's database",
      "four times what the rounds need: 150 k/s on 48 sets",
    ),
  ).prefault("12k/s"),
  connections: positive(
    count,
    role("room", {
      description: "Maximum number of concurrent transactions of a set's database; [[no limit]] by default",
      assumed: "a what-if",
    }),
  ).optional(),
  flush: positive(duration, {
    description:
      "Time to flush the database's log to disk, for all waiting commits together (group commit); [[none]] by default",
    assumed: "included in `legs`; 0.1 ms on flash, 5 to 10 ms on a hard disk",
  }).optional(),
  work: distribution(duration, {
    description: "Time of a transaction's statements, between locking its row and the commit",
    assumed: "included in `legs`; a short transaction took 0.9 ms of CPU time in MySQL",
  }).prefault("0ms"),
  deadlockCheck: quantity(
    duration,
    lifted("0ms", {
      description:
        "Time for which deadlock detection blocks the lock manager when a transaction starts to wait for a row. It applies once for each transaction ahead of it, including the one that holds the lock",
      mark: "measured",
      source:
        "MySQL 5.7.20: 4us to 8us with 450 waiting transactions; write 2us for current MySQL and MariaDB",
    }),
  ).prefault("8us"),
  lockWait: positive(
    duration,
    role("wait", {
      description: "How long a transaction waits for a row's lock before it fails",
      mark: "published",
      source: "MySQL manual, innodb_lock_wait_timeout: 50 s",
    }),
  ).prefault("50s"),
};

const LEGS = "one write within a city takes 3 to 5 ms in the sources on WeChat's semi-synchronous MySQL";

const WORKERS = "a what-if; no limit by default";

const FAILOVER =
  "1 s in all, as in more than 90 % of the failures in the PaxosStore paper (2017; 5 s at worst); no source splits it";

function article(description: string): LeafMeta {
  return {
    description,
    mark: "published",
    source: "the article on WeChat's architecture: N=3, W=2, R=1",
  };
}

/** A set's database: one replica group. */
export const storageSchema = z
  .strictObject({
    replicas: positive(
      count,
      article(
        "Number of replicas of a set's data (N), including the primary. For a primary with one standby, set 2 and see `failover.decidedBy`",
      ),
      { max: 15 },
    ).prefault(3),
    write: positive(
      count,
      article("Replicas that must confirm a write before it is acknowledged (W)"),
    ).prefault(2),
    read: positive(count, article("Replicas that a read queries (R)")).prefault(1),
    ...databaseMembers,
    reads: positive(
      rate,
      assumed(
        "Maximum rate of reads of a set's database, for all replicas together: 100/s for two replicas that serve 50/s each; [[no limit]] by default",
        "a what-if",
      ),
    ).optional(),
    workers: z
      .strictObject({
        count: positive(
          count,
          lifted(
            "10k",
            role("size", {
              description: "Workers (cores or threads) of a set's database, which reads and commits share",
              assumed: WORKERS,
            }),
          ),
          { max: 10_000 },
        ).prefault(32),
        read: distribution(
          duration,
          lifted("1us", assumed("Time that a read occupies a worker", WORKERS)),
        ).prefault({
          exponential: "0.2ms",
        }),
        commit: distribution(
          duration,
          lifted("1us", assumed("Time that a commit occupies a worker", WORKERS)),
        ).prefault({
          exponential: "1ms",
        }),
      })
      .optional(),
    placement: z
      .array(
        quantity(count, {
          description:
            "Data centre of each replica, as an offset within the region: 0 is the set's own data centre, 1 the next. The network delay is added to `legs`. By default [[replicas 0, 1, 2, ... are in successive data centres, and `legs` includes the delay]]",
          assumed: "a data centre outage should not take down two replicas",
        }),
      )
      .min(1)
      .optional(),
    regions: z
      .array(
        quantity(count, {
          description:
            "Region of each replica, as an offset among the regions with sets: 0 is the set's own region, 1 the next; by default [[all replicas are in the set's region]]. Needs `placement`",
          assumed: "the replicas of a set are in one city",
        }),
      )
      .min(1)
      .optional(),
    mode: enumLeaf(["leader", "leaderless"], {
      description:
        "leader: a primary orders the writes, and the other replicas follow. leaderless: writes and reads go to all replicas at once, so there is no primary, no failover, and no asynchronous lag",
      mark: "published",
      source: "ArchSummit deck 2014: a primary and its replicas",
    }).prefault("leader"),
    readFallback: enumLeaf(["primary", "none"], {
      description:
        "Where a read goes when fewer than `read` replicas respond: to the primary, or nowhere. A stale response does not count as a failure, so this only matters with `read` above 1",
      mark: "published",
      source: "ArchSummit deck 2014: caches, then a replica, then the primary",
    }).prefault("primary"),
    hedge: quantity(duration, {
      description:
        "Time without a response after which a read also queries another replica (a hedged read, with R = 1); [[never]] by default",
      assumed: "a what-if: 95 % of reads take at most 1.5 ms",
    }).optional(),
    legs: z
      .strictObject({
        write: distribution(
          duration,
          lifted("0ms", assumed("Time for a write to reach a replica", LEGS)),
        ).prefault(lognormalOf("1.5ms", "6ms")),
        ack: distribution(
          duration,
          lifted("0ms", assumed("Time for a replica's acknowledgement to return", LEGS)),
        ).prefault(lognormalOf("0.5ms", "2ms")),
        read: distribution(
          duration,
          lifted("0ms", assumed("Time for a read to reach a replica", LEGS)),
        ).prefault(lognormalOf("0.3ms", "1.5ms")),
        reply: distribution(
          duration,
          lifted("0ms", assumed("Time for a replica's reply to a read to return", LEGS)),
        ).prefault(lognormalOf("0.3ms", "1.5ms")),
      })
      .prefault({}),
    asyncLag: distribution(
      duration,
      lifted("0ms", {
        description: "Additional time until a write reaches the replicas that it did not wait for",
        assumed: "mean 5 ms, a heavy tail at write peaks",
      }),
    ).prefault({
      mixture: [
        { weight: "99%", of: { exponential: "5ms" } },
        { weight: "1%", of: { exponential: "200ms" } },
      ],
    }),
    applyRate: positive(
      rate,
      assumed(
        "Rate at which each replica can apply writes. A replica acknowledges writes on receipt, so a higher write rate makes reads stale and a failover longer, but delays no commit; [[no limit]] by default",
        "a what-if; MySQL's semi-synchronous replicas acknowledge a write before they apply it",
      ),
    ).optional(),
    ackTimeout: positive(
      durationOrNone,
      role("wait", {
        description:
          "How long a primary waits for the replicas that must confirm a write before it acknowledges the write alone. With none, it never does; [[without a limit]] by default",
        assumed: "a what-if; MySQL's semi-synchronous replication waits for 10 s by default",
      }),
    ).optional(),
    failover: z
      .strictObject({
        detection: distribution(
          duration,
          lifted(
            "0ms",
            assumed(
              "Time until the other replicas detect that the primary is down. A primary that is back by then continues",
              FAILOVER,
            ),
          ),
        ).prefault("700ms"),
        election: distribution(
          duration,
          lifted("0ms", {
            description:
              "Time until another replica takes writes, after the detection and once enough replicas are reachable (`decidedBy`)",
            assumed: FAILOVER,
          }),
        ).prefault("300ms"),
        decidedBy: enumLeaf(["copies", "outside"], {
          description:
            "What decides that another replica takes over. copies: a majority of the replicas, so there is no failover with only two; outside: a separate system, as with managed databases, Patroni or Sentinel, so that a single standby is enough",
          assumed: "PaxosStore's replicas elect their leader",
        }).prefault("copies"),
      })
      .prefault({}),
    recovery: quantity(
      duration,
      lifted("0s", {
        description:
          "Time until a replica that returns has caught up. It is up to date at once if no write could be committed while it was away",
        mark: "published",
        source: "PaxosStore paper (2017): 95 % of the throughput within 3 min",
      }),
    ).prefault("180s"),
    catchUp: quantity(
      factor,
      {
        description:
          "Speed at which a returning replica applies the writes that it missed, as a multiple of their original rate, within `recovery`; by default [[it takes the whole recovery time]]",
        assumed: "no source",
      },
      { min: 1.1 },
    ).optional(),
  })
  .prefault({});

function lognormalOf(median: string, p99: string) {
  return { lognormal: { median, p99 } };
}
