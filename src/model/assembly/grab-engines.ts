import { compileDistribution } from "../../kernel/compile-distribution.ts";
import type { RandomStream } from "../../kernel/random.ts";
import type { Simulation } from "../../kernel/simulation.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { CasEngine } from "../red-packets/storage/cas-engine.ts";
import { DbEngine } from "../red-packets/storage/db-engine.ts";
import { FifoEngine } from "../red-packets/storage/fifo-engine.ts";
import type { Ledger } from "../red-packets/storage/ledger.ts";
import type { PacketEngine } from "../red-packets/storage/packet-engine.ts";
import type { PacketStore } from "../red-packets/storage/packet-store.ts";
import type { Cache } from "../sets/cache.ts";
import type { Database } from "../sets/database.ts";

interface GrabEngineOptions {
  sim: Simulation;
  name: string;
  k: number;
  grab: Scenario["sets"]["grab"];
  storage: Pick<Scenario["sets"]["storage"], "connections" | "work" | "deadlockCheck" | "lockWait">;
  store: PacketStore;
  ledger: Ledger;
  database: Database;
  /** The cache with the counters of `cas`; default: a cache that is never lost. */
  cache?: Cache;
  /** The random stream of a cause, for this set alone. */
  stream: (cause: string) => RandomStream;
}

/** The grab engine that a scenario names, with a set's packets and its database. */
export function makeGrabEngine(options: GrabEngineOptions): PacketEngine {
  const { sim, name, k, grab, storage, store, ledger, database, stream } = options;
  const common = {
    store,
    ledger,
    database,
    transactions: {
      sim,
      name,
      k,
      connections: storage.connections ?? Number.POSITIVE_INFINITY,
      workMs: compileDistribution(storage.work),
      deadlockCheckMs: storage.deadlockCheck,
      lockWaitMaxMs: storage.lockWait,
      stream: stream("transactions"),
    },
    stream: stream("amounts"),
  };
  switch (grab.engine) {
    case "fifo":
      return new FifoEngine({
        ...common,
        serialMs: grab.serialTime,
        transactionsMax: grab.transactionsMax,
      });
    case "db":
      return new DbEngine(common);
    case "cas":
      return new CasEngine({
        ...common,
        operationMs: compileDistribution(grab.operation),
        retries: grab.retries,
        losers: grab.losers,
        operations: stream("counters"),
        cache: options.cache,
      });
  }
}
