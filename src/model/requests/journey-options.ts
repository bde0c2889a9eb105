import type { Distribution } from "../../kernel/distribution.ts";
import type { RandomStream } from "../../kernel/random.ts";
import type { Simulation } from "../../kernel/simulation.ts";
import type { AccessLayer } from "../access/access-layer.ts";
import type { RequestSlot } from "../base/numbers.ts";
import type { RequestTable } from "../base/request-table.ts";
import type { CarrierEntry } from "../carriers/carrier.ts";
import type { ChainCounts } from "../measure/chain-counts.ts";
import type { Tallies } from "../measure/tallies.ts";
import type { Client } from "../traffic/client.ts";

/** Parts and settings of a region's journeys. */
export interface JourneyOptions {
  sim: Simulation;
  requests: RequestTable;
  entries: readonly CarrierEntry[];
  /** Only if clients in the data centre send requests: their way to the access servers. */
  direct: CarrierEntry | undefined;
  access: AccessLayer;
  /** By step. */
  clients: readonly Client[];
  /** How long a client waits for the response to one attempt, by step and access type [ms]. */
  timeoutsMs: readonly (readonly number[])[];
  chain: ChainCounts;
  tallies: Tallies;
  /** Whether access servers forward shakes to sets like other requests, instead of answering them. */
  readonly shakesGoOn: boolean;
  /** Time that an access server takes to answer a shake, and to forward another request [ms]. */
  shakeService: Distribution;
  relayService: Distribution;
  /** Bytes of a request and of its response, by step. */
  upBytes: readonly number[];
  downBytes: readonly number[];
  /** Requests that began before this belong to the warm-up and are not counted [ms]. */
  countFromMs: number;
  stream: RandomStream;
}

/** Users who may be served by another region than their own. */
export interface Travellers {
  /** The additional one-way delay between a request's user and this region [ms]. */
  delayMs(slot: RequestSlot): number;
  /** Passes an attempt that reaches the carrier to the region to which its user has moved; false if it stays here. */
  takesAway(slot: RequestSlot): boolean;
}
