import { range } from "d3-array";
import { mapId } from "../../../result/component-id.ts";
import { instancesOf } from "../../databases/instances.ts";
import { brokerKeys, DESCRIBED_BY, isImplied } from "../../implied-components.ts";
import { isBuiltIn, queuesByName } from "../../parts/queues.ts";
import { allSets, lossOfSet } from "../../places/sets.ts";
import type { Scenario } from "../../scenario.ts";
import type { PartsInUse } from "../tested/parts-in-use.ts";
import { MODES } from "./modes.ts";
import type { Part } from "./part.ts";
import { electionMs, failoverMs, likenessOfRegion, promotionMs } from "./place-parts.ts";
import { queueCopies } from "./queue-copies.ts";
import { brokersName, queueName, SETS } from "./reach.ts";

/** Named databases, the databases of sets with their replicas and caches, and queues. */
export const dataParts = (use: PartsInUse): Part[] => [
  ...databaseParts(use.scenario),
  ...(use.reads || use.writes ? setParts(use) : []),
  ...queueParts(use),
];

function databaseParts(scenario: Scenario): Part[] {
  return Object.entries(scenario.databases ?? {}).flatMap(([service, database]): Part[] => {
    const { replicas, failover, primaryStartTimeout = 0, ackTimeout, health } = database;
    const instances = instancesOf(scenario, database);
    const takeoverMs = Math.max(health.every * health.failures, failoverMs(ackTimeout));
    const whole = {
      group: "database",
      part: service,
      title: `Database ${service}`,
      owner: mapId("databases", service),
      reachedAs: [service],
      share: 1,
      targets: [{ service }],
    } as const;
    if (replicas.length === 0) return [{ ...whole, modes: MODES.service }];
    const { down, slow, silent } = MODES.service;
    return [
      {
        ...whole,
        title: `Primary of ${service}`,
        share: failover === undefined ? 1 : 0,
        takeoverMs: Math.max(takeoverMs, primaryStartTimeout + promotionMs(database)),
        modes: MODES.servers,
        targets: [{ service, servers: 1 }],
      },
      {
        ...whole,
        title: `All instances of ${service}`,
        subject: `Every instance of ${service}`,
        modes: { "all-down": down, "all-slow": slow, silent },
      },
      ...instances.slice(1).map(({ name, campus }, i): Part => {
        const isAlone = instances.filter((other) => other.campus === campus).length === 1;
        return {
          group: "replica",
          part: `${service}.${name}`,
          title: `Replica of ${service} in ${name}`,
          owner: mapId("databases", service, "replicas", i),
          reachedAs: [service],
          share: 0,
          takeoverMs,
          modes: MODES.servers,
          targets: [{ service, in: campus, ...(!isAlone && { replica: i + 1 }) }],
          likeness: JSON.stringify([service, replicas[i]]),
        };
      }),
    ];
  });
}

function setParts({ scenario, reads }: PartsInUse): Part[] {
  const { storage, cache } = scenario.sets;
  const sets = allSets(scenario);
  const count = sets.length;
  const isAssumed = isImplied(scenario, DESCRIBED_BY.setReplicas);
  const likenesses = scenario.regions.map((_, region) => likenessOfRegion(scenario, region));
  const last = storage.replicas - 1;
  // Replicas differ only if the file places them.
  const first =
    (storage.placement ?? storage.regions) === undefined ? last : Number(storage.mode === "leader");
  const followers = last === 0 ? [] : range(last, first - 1, -1);
  return sets.flatMap(({ set, region }) => {
    const name = count === 1 ? "the built-in database" : set;
    const ofSet = {
      part: set,
      set,
      owner: mapId("sets", set),
      reachedAs: [SETS],
      share: 0,
      region: scenario.regions[region]?.id,
      likeness: likenesses[region],
    };
    const title = count === 1 ? "The built-in database" : `Database of ${set}`;
    const parts: Part[] = [
      { ...ofSet, group: "set", title, ...lossOfSet(scenario), modes: MODES.set, targets: [{ set }] },
    ];
    if (last > 0 && storage.mode === "leader")
      parts.push({
        ...ofSet,
        group: "leader",
        title: `Primary of ${name}`,
        isAssumed,
        takeoverMs: electionMs(scenario.sets),
        modes: MODES.leader,
        targets: [{ set }],
      });
    for (const replica of followers) {
      // The last replica keeps the plain name.
      const names =
        replica === last
          ? { title: `A replica of ${name}` }
          : { title: `Replica ${replica} of ${name}`, part: `${set}.${replica}` };
      const likeness = `${replica} ${ofSet.likeness}`;
      const ofReplica = { ...ofSet, ...names, group: "replica", isAssumed, likeness } as const;
      parts.push(
        { ...ofReplica, modes: MODES.lostReplica, targets: [{ set, replica }] },
        { ...ofReplica, modes: MODES.laggingReplica, targets: [{ sets: [set], replica }] },
      );
    }
    // The fault would give a cache to a neutral scenario that has none.
    if (reads && cache.hit > 0)
      parts.push({
        ...ofSet,
        group: "cache",
        title: `Cache of ${name}`,
        modes: MODES.setCache,
        targets: [{ sets: [set] }],
      });
    return parts;
  });
}

function queueParts({ scenario, queues }: PartsInUse): Part[] {
  return [...queuesByName(scenario.queues)].flatMap(([queue, spec]): Part[] => {
    if (isBuiltIn(queue, spec) && !queues.has(queue)) return [];
    const owner = mapId("queues", queue);
    return [
      {
        group: "queue",
        part: queue,
        title: `Queue ${queue}`,
        owner,
        reachedAs: [queueName(queue)],
        share: 1,
        modes: MODES.queue,
        targets: [{ queue }],
      },
      ...queueCopies(scenario, queue, spec).map(
        ({ name, target, ...copy }): Part => ({
          ...copy,
          group: "broker",
          title: `A broker of ${name}`,
          owner,
          reachedAs: [queueName(queue), brokersName(queue)],
          ...(spec.brokers.count === 1 && !isBuiltIn(queue, spec)
            ? { share: 1, isOfSets: copy.set !== undefined }
            : { share: 0 }),
          takeoverMs: failoverMs(spec.brokers.failover),
          isAssumed: isImplied(scenario, brokerKeys(queue)),
          modes: MODES.broker,
          targets: [target],
        }),
      ),
    ];
  });
}
