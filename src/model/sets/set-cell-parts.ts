import type { Distribution } from "../../kernel/distribution.ts";
import type { RandomStream } from "../../kernel/random.ts";
import type { Pool } from "../base/pool.ts";
import type { RateLimit } from "../base/rate-limit.ts";
import type { Ladder } from "../degradation/ladder.ts";
import type { OverloadControl } from "../overload/overload-control.ts";
import type { Priorities } from "../overload/priorities.ts";
import type { BackOffice } from "../queues/back-office.ts";
import type { GrabEngine } from "../red-packets/storage/grab-engine.ts";
import type { Ledger } from "../red-packets/storage/ledger.ts";
import type { PacketStore } from "../red-packets/storage/packet-store.ts";
import type { ReplicaGroup } from "../replicas/replica-group.ts";
import type { OwnData } from "../requests/custom/own-data.ts";
import type { Cache } from "./cache.ts";
import type { LogFlush, Workers } from "./database.ts";
import type { GrayFailures } from "./gray-failures.ts";
import type { ReadPath } from "./read-path.ts";

/** Features that a set's degradation rules can turn off. */
export type SetFeature = "avatars" | "details" | "lists" | "credit" | "share" | "open" | "grab";

/** The components of a set, which assembly/set-cells.ts builds from the scenario. */
export interface SetCellParts {
  /** Number of the set, over all data centres. */
  index: number;
  name: string;
  /** Logic servers, and the service time of a request [ms]. */
  logic: Pool;
  logicService: Distribution;
  /** Overload control of the logic servers. */
  overload: OverloadControl;
  /** Overload control of the database. */
  writes: OverloadControl;
  priorities: Priorities;
  packets: PacketStore;
  engine: GrabEngine;
  commits: RateLimit;
  /** Undefined if reads and commits do not share workers. */
  workers: Workers | undefined;
  /** Undefined if the replica group's delays include the flush. */
  flush: LogFlush | undefined;
  replicas: ReplicaGroup;
  /** The cache, and the backup cache if there is one. */
  caches: readonly Cache[];
  reads: ReadPath;
  ledger: Ledger;
  /** Sends the messages that fill the books. */
  office: BackOffice;
  /** Data of the requests that the scenario defines, if any. */
  own: OwnData | undefined;
  /** The degradation rules; each is a *rung* of the ladder. */
  ladder: Ladder;
  /** By rung: the feature that it turns off, and its share of the logic servers' work. */
  gives: readonly SetFeature[];
  saves: readonly number[];
  stream: RandomStream;
  grays: GrayFailures;
  /** Resources that can be saturated, by their name in results: `logic` is recorded as `logicUtilisation`. */
  canBeFull: Readonly<Record<string, Pool | RateLimit | undefined>>;
}
