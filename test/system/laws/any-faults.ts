import * as fc from "fast-check";
import type { Fault } from "../../../src/scenario/scenario.ts";
import { at, maybe, millis, percent, seconds } from "./any-quantity.ts";

/** Up to three things that an operator does, one of each kind at most. */
export function actions() {
  const action = (set: string, to: fc.Arbitrary<unknown>) =>
    fc.record({ set: fc.constant(set), to, at: at(), for: maybe(seconds(1, 15)) });
  const any = fc.oneof(
    action(
      "packets.release.rate",
      fc.nat(2000).map((rate) => `${rate}/s`),
    ),
    action("access.admit", percent(0, 100)),
    action("population.shakeGap", millis(500, 20_000)),
    action("ladder.byHand", fc.constantFrom("avatars", "lists", "credit", "grab")),
    action("routes.lines", fc.constant("line-0")),
    action("sets.masked", fc.constantFrom("set-00", "set-01")),
    action("queues.wallet.consumers", fc.integer({ min: 1, max: 200 })),
  );
  return fc.array(any, { maxLength: 3 });
}

/** What there is to break in a world. */
export interface Breakable {
  campuses: string[];
  lines: string[];
  regions: string[];
  sets: number;
  replicas: number;
  /** Whether copies of a set stand in several regions, so that regions apart part them, too. */
  areAbroad: boolean;
  services: string[];
}

/** Up to six faults of any kind, of anything that there is, sets that have not joined yet among it. */
export function faultsOf({ campuses, lines, regions, sets, replicas, areAbroad, services }: Breakable) {
  const set = fc.nat(sets - 1).map((i) => `set-${String(i).padStart(2, "0")}`);
  const some = fc.oneof(fc.constant("all"), fc.array(set, { minLength: 1, maxLength: 3 }));
  const replica = fc.nat(replicas - 1);
  const line = fc.constantFrom(...lines);
  const idc = fc.constantFrom(...campuses);
  const carrier = fc.constantFrom("telecom", "unicom", "mobile");
  const region = fc.constantFrom(...regions);
  const queue = fc.constantFrom("wallet", "lists", "orders", "avatars");
  const direction = fc.constantFrom("forward", "backward", "both");
  const cities = ["sz", "sh"].map((city) => campuses.filter((id) => id.startsWith(`${city}-`)));
  const twins = cities.filter(({ length }) => length > 1);
  const service = fc.constantFrom("none", ...services).filter((name) => name !== "none");
  const someServers = {
    shards: maybe(fc.integer({ min: 1, max: 3 })),
    servers: maybe(fc.integer({ min: 1, max: 9 })),
  };
  /** The members of each kind; false where there is nothing that it could strike. */
  const kinds: Record<Fault["kind"], Readonly<Record<string, fc.Arbitrary<unknown>>> | false> = {
    cutLine: { line, direction },
    flapLine: { line, direction, down: millis(100, 5000), up: millis(100, 5000) },
    degradeLine: {
      line,
      direction,
      loss: percent(0, 100),
      bandwidth: percent(1, 100),
      extraDelay: millis(0, 200),
    },
    partitionRegions: {
      between: fc.shuffledSubarray(regions, { minLength: 2, maxLength: 2 }),
      direction,
    },
    cutOffCampus: {
      idc,
      regions: fc.oneof(
        fc.constant("all"),
        region.map((id) => [id]),
      ),
      direction: fc.constantFrom("in", "out", "both"),
    },
    cutCampuses: twins.length > 0 && {
      between: fc
        .constantFrom(...twins)
        .chain((city) => fc.shuffledSubarray(city, { minLength: 2, maxLength: 2 })),
    },
    crashReplica: { set, replica, disk: fc.constantFrom("kept", "lost") },
    setDatabaseDown: { set },
    slowDatabase: { set, factor: fc.integer({ min: 1, max: 50 }) },
    graySet: { set, failures: percent(0, 100), delay: millis(0, 1500) },
    grayPartner: {
      partner: fc.constant("bank"),
      failures: percent(0, 100),
      delay: millis(0, 9000),
      slower: maybe(fc.integer({ min: 1, max: 50 })),
      silent: maybe(percent(0, 100)),
    },
    loseServers: services.length > 0 && { service, ...someServers },
    restartServers: services.length > 0 && { service, batches: fc.integer({ min: 1, max: 5 }) },
    degradeCalls: services.length > 0 && {
      from: fc.constantFrom("front", "access"),
      to: fc.constant("store"),
      loss: percent(0, 100),
      delay: maybe(millis(0, 1500)),
    },
    lockTable: services.length > 0 && { service },
    loseCallCache: services.length > 0 && { service: fc.constant("rates"), share: percent(1, 100) },
    grayService: services.length > 0 && {
      service,
      ...someServers,
      slower: fc.integer({ min: 1, max: 50 }),
      delay: maybe(millis(0, 1500)),
      failures: maybe(percent(0, 50)),
      silent: maybe(percent(0, 50)),
      frozen: maybe(fc.boolean()),
    },
    partitionReplicas: {
      sets: some,
      replicas: fc.uniqueArray(replica, { minLength: 1, maxLength: 2 }),
      callers: fc.constantFrom(undefined, "0%", "40%", "100%"),
    },
    loseCache: { sets: some, tier: fc.constantFrom("first", "backup", "both") },
    slowReplicas: {
      sets: some,
      replica: maybe(replica),
      lag: maybe(millis(0, 5000)),
      factor: fc.integer({ min: 1, max: 50 }),
    },
    congestCarrier: {
      region,
      carrier,
      capacity: percent(1, 100),
      extraRtt: millis(0, 3000),
      loss: percent(0, 40),
    },
    loseEntry: { region, carrier },
    stopConsumers: { queue, sets: some },
    loseMessages: { queue, share: percent(1, 60) },
    duplicateMessages: { queue, share: percent(1, 60) },
    loseBroker: { queue, broker: fc.constant(0), sets: some },
    loseIdc: { idc },
    isolateCampus: { idc },
    loseRegion: { region },
  };
  const any = Object.entries(kinds).flatMap(([kind, own]) =>
    own === false ? [] : [fc.record({ kind: fc.constant(kind), at: at(), for: seconds(1, 15), ...own })],
  );
  return fc.array(fc.oneof(...any), { maxLength: 6 }).map((faults) => {
    // A partition of named replicas must not overlap another one: the first stays.
    if (!faults.some(({ kind }) => kind === "partitionReplicas")) return faults;
    const parts = (kind: string) =>
      kind === "partitionReplicas" || kind === "cutCampuses" || (areAbroad && kind === "partitionRegions");
    const first = faults.findIndex(({ kind }) => parts(kind));
    return faults.filter(({ kind }, i) => !parts(kind) || i === first);
  });
}
