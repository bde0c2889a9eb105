import { compileDistribution } from "../../kernel/compile-distribution.ts";
import { openStream, type RandomStream } from "../../kernel/random.ts";
import { activeFaults } from "../../scenario/names.ts";
import type { QueueSpec } from "../../scenario/parts/queues.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { isBuiltInBank } from "../../scenario/steps.ts";
import type { RegionIndex, SetIndex } from "../base/numbers.ts";
import type { WorldParams } from "../parameters/world-params.ts";
import { Partner } from "../services/partner.ts";

type PartnerSpec = NonNullable<Scenario["partners"]>[string];

/** The partners of a region's access servers and services, by name. */
export function makePartners(params: WorldParams, region: RegionIndex): Map<string, Partner> {
  const { partners = {}, regions } = params.scenario;
  const { id } = regions[region];
  const made = Object.entries(partners).map(([name, spec]) => {
    const stream = openStream(params.seed, `partner/${name}/${id}`);
    return [name, partnerOfRegion(params, spec, stream)] as const;
  });
  return new Map(made);
}

/** The bank, for a region's senders. */
export function makeBank(params: WorldParams, region: RegionIndex): Partner {
  const { bank, packets, regions } = params.scenario;
  const spec = {
    serviceTime: packets.payment,
    limit: bank.payments,
    timeout: bank.timeout,
    whenFull: "wait",
  } as const;
  return partnerOfRegion(params, spec, openStream(params.seed, `payment/${regions[region].id}`));
}

function partnerOfRegion(
  { k }: WorldParams,
  { serviceTime, connections, limit, timeout, whenFull, burst }: Omit<PartnerSpec, "made">,
  stream: RandomStream,
): Partner {
  return new Partner({
    serviceMs: compileDistribution(serviceTime),
    connections: connections ?? UNLIMITED,
    ratePerS: limit ?? UNLIMITED,
    burst: whenFull === "refuse" ? (burst ?? limit ?? 1) : burst,
    refuses: whenFull === "refuse",
    timeoutMs: timeout,
    k,
    stream,
  });
}

/** The partner that the consumers of a set's queue call; undefined if they call none. All sets get an equal share of its limits. */
export function partnerOfQueue(
  { scenario, plan, k }: WorldParams,
  set: SetIndex,
  queue: string,
  queueSpec: QueueSpec,
  stream: RandomStream,
): Partner | undefined {
  const { calls = "", serviceTime } = queueSpec;
  const isWallet = queue === "wallet";
  const queues = queueSpec.isShared ? 1 : plan.sets.length;
  const spec = isWallet ? creditor(scenario, serviceTime) : scenario.partners?.[calls];
  if (spec === undefined) return undefined;
  const { limit, connections } = spec;
  const burst = spec.whenFull === "refuse" ? (spec.burst ?? limit ?? 1) : spec.burst;
  return new Partner({
    serviceMs: compileDistribution(spec.serviceTime),
    connections: connections === undefined ? UNLIMITED : connectionsOfSet(connections, set, queues),
    ratePerS: (limit ?? UNLIMITED) / queues,
    burst: burst === undefined ? undefined : burst / queues,
    refuses: spec.whenFull === "refuse",
    timeoutMs: spec.timeout,
    madeShare: spec.made,
    k,
    stream,
  });
}

/** A set's part of a partner's connections: whole ones, and at least one. */
function connectionsOfSet(connections: number, set: SetIndex, sets: number): number {
  // Rounded sums, so that the parts of all sets add up to the whole.
  const until = (end: number) => Math.round((connections * end) / sets);
  return Math.max(1, until(set + 1) - until(set));
}

/** The bank that credits wallets; undefined if only its response time is modelled. */
function creditor(scenario: Scenario, serviceTime: PartnerSpec["serviceTime"]): PartnerSpec | undefined {
  const { credits, timeout } = scenario.bank;
  const isTroubled = activeFaults(scenario).some(
    (fault) => fault.kind === "grayPartner" && isBuiltInBank(fault.partner, scenario),
  );
  return credits === undefined && !isTroubled
    ? undefined
    : { serviceTime, limit: credits, timeout, whenFull: "wait", made: 1 };
}

const UNLIMITED = Number.POSITIVE_INFINITY;
