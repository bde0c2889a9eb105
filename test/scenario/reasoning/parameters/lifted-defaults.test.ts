import { expect, test } from "vitest";
import { loadScenario } from "../../../../src/scenario/load.ts";
import { parametersOf } from "../../../../src/scenario/reasoning/parameters/assumptions.ts";
import { liftedDefaultsOf } from "../../../../src/scenario/reasoning/parameters/lifted-defaults.ts";
import { keyName } from "../../../../src/scenario/reference/key-defaults.ts";
import { allKeys, isKindKey } from "../../../../src/scenario/reference/key-list.ts";
import { load, SMALL } from "../../small.ts";

/**
 * The defaults that have no lifted value, by reason. `*` stands for one key, and `**` for several. A new default that limits or delays something
 * does not belong here: declare `lifted(VALUE, ...)` in its schema.
 */
const NOT_LIFTED = {
  "describes the file, the experiment or the load, not the system": `
    kind description defaults run.** lab.** faults[].** actions[].** switches[].** budgets[].** failures.** costs.** services.*.price plan.** reserve.** words.**
    metrics.** published.** traffic.** population.** packets.** regions carriers.mix.* carriers.entries client.again.* client.later.*
    bytes.shake.* bytes.prepush bytes.static requests.*.core requests.*.then[].* queues.allowedLag queues.*.allowedLag`,
  "limits and delays nothing": `
    requests.*.admit requests.*.unrecognised partners.*.made services.*.made services.*.start.* services.*.calls.*.made
    services.*.calls.*.network services.*.calls.*.retryPause services.*.calls.*.cache.lostByErrors databases.*.threads databases.*.start.*
    databases.*.replicas[].lag databases.*.promotion.lagMax databases.*.primaryStartTimeout
    bank.unrecognised lines[].loss access.admit sets.storage.work sets.storage.commits
    sets.logic.servers queues.NAME.consumers queues.NAME.partitions queues.*.fetch queues.*.loss queues.*.poison queues.*.ackLoss
    queues.*.unrecognised queues.*.start.takes`,
  "is a timeout or a retry: other values move errors elsewhere, and without a timeout any overload is answered in the end": `
    client.timeout.* client.retries client.retryPause client.busyPause client.jitter client.retryWhenBusy requests.*.retries
    requests.*.retryPause requests.*.backOff partners.*.timeout services.*.calls.*.retries services.*.calls.*.cancel bank.timeout bank.retries
    network.callRetries network.showRetries network.resend sets.createTries sets.grab.retries sets.storage.lockWait
    queues.*.retries queues.*.retryPause queues.*.retryPauseMax queues.*.backOff queues.*.brokers.publishTimeout`,
  "tunes a protection, which has no value that is harmless for every system": `
    **.overload.** priorities.* ladder.** client.retryBudget.* client.deadlines.* network.breakers.* services.*.calls.*.breaker.*
    services.*.health.timeout services.*.health.successes services.*.health.restart services.*.health.passive.* services.*.health.answeredBy
    services.*.health.outMax services.*.health.whenMore services.*.scaling.by services.*.scaling.target services.*.scaling.request
    services.*.scaling.calm queues.*.scaling.* routes[].quality.* routes[].holdDown routes[].holdDownMax sets.health.**`,
  "chooses a design, or is part of one that the file chooses": `
    requests.*.home items.*.count partners.*.whenFull services.*.servers services.*.shards services.*.whenFull services.*.choose
    services.*.does**.from services.*.does**.shards services.*.calls.*.poolTo services.*.calls.*.whenFailed services.*.calls.*.cache.location
    databases.*.replicas[].sync databases.*.replicas[].reads databases.*.promotion.candidates carriers.access.*.bursts.*
    carriers.access.*.radio.after routes[].via
    access.balancing access.elsewhere chain.** sets.ring.* sets.joins[].count sets.elsewhere sets.cache.hit sets.cache.backup.hit
    sets.cache.singleFlight sets.grab.losers sets.storage.replicas sets.storage.write sets.storage.read sets.storage.mode
    sets.storage.readFallback sets.storage.failover.decidedBy queues.reconciliation.enabled queues.*.partitions queues.*.batch.size
    queues.*.order queues.*.whenFull queues.*.readBy queues.*.brokers.count queues.*.brokers.acknowledge`,
  "takes the value of another key, or changes other defaults if it is written": `
    services.*.calls.*.bytes.* services.*.calls.*.whenFull services.*.calls.*.connectTimeout services.*.pod.request queues.*.bytes
    access.servers access.workers`,
  "is the step by which data centres are simulated in parallel": "network.campusDelay",
};

const PATTERNS = Object.values(NOT_LIFTED)
  .flatMap((keys) => keys.trim().split(/\s+/))
  .map((key) => {
    const source = key
      .replace(/[.[\]]/g, "\\$&")
      .replace(/\*+/g, (stars) => (stars === "*" ? "[^.]+" : ".+"));
    return new RegExp(`^${source}$`);
  });

test("every default declares the value at which it limits nothing, or is listed as having none", () => {
  const withDefault = allKeys().filter(
    (key) => !isKindKey(key) && (key.neutral ?? key.gala)?.startsWith("`"),
  );
  const undeclared = withDefault
    .filter(({ leaf }) => leaf.lifted === undefined)
    .map(({ path }) => keyName(path.filter((part) => !part.includes("="))));
  expect(undeclared.filter((key) => !PATTERNS.some((pattern) => pattern.test(key)))).toEqual([]);
});

const SHOP = `version: 1
name: shop
defaults: neutral
traffic: {buy: {background: [{rate: 5/s}]}}
requests: {buy: {does: [call: web]}}
services: {web: {threads: 4, does: [call: db/order]}}
databases: {db: {writes: {order: [wait: 5ms]}}}
`;

/** A system with every kind of component, and packets. */
const ALL = `version: 1
name: all
defaults: neutral
regions: [{id: a, users: 50%, campuses: [a1]}, {id: b, users: 50%, campuses: [b1]}]
carriers: {mix: {wifi: 40%, 3g: 10%, 2g: 10%}, access: {4g: {radio: {kind: sleeps}}}}
access: {servers: 4}
sets: {cache: {backup: {}}, storage: {workers: {}}}
traffic: {buy: {background: [{rate: 5/s}]}, send: {background: [{rate: 5/s}]}}
requests: {buy: {does: [call: web]}}
services: {web: {threads: 4, scaling: {min: 2, max: 4}, does: [read: 1, call: db/order, publish: mails]}}
databases: {db: {threads: 8, replicas: [{in: b1}], writes: {order: [wait: 5ms]}}}
queues: {mails: {batch: {size: 8}}, lists: {}, reconciliation: {}}
faults: [{kind: loseEntry, region: a, carrier: fixed, at: 1s}]
`;

function liftedIn(text: string, set: readonly string[] = []) {
  const loaded = loadScenario({ text, name: "f.yaml" }, { set });
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  return liftedDefaultsOf(loaded.scenario, loaded.source.tree);
}

const keysIn = (text: string, set?: readonly string[]) => liftedIn(text, set).map(({ key }) => key);

test.each([SHOP, ALL])("lifted values are valid together, and change no other value (%#)", (text) => {
  const all = liftedIn(text);
  const before = new Map(parametersOf(load(text)).map(({ path, value }) => [path, value]));
  const overrides = all.map(({ key, lifted }) => `${key}=${lifted}`);
  const changed = parametersOf(load(text, overrides)).filter(({ path, value }) => before.get(path) !== value);
  expect(changed.map(({ path }) => path)).toEqual(all.map(({ key }) => key));
});

test("a value that the file or --set writes is not lifted, even if it equals the default", () => {
  const key = "databases.db.maxConnections";
  expect(liftedIn(SHOP)).toContainEqual({ key, value: "97", lifted: "1M" });
  expect(keysIn(SHOP, [`${key}=97`])).not.toContain(key);
  expect(keysIn(SHOP.replace("{db: {", "{db: {maxConnections: 97, "))).not.toContain(key);
});

test("--set of one value of a default line leaves its other values defaults", () => {
  const ofLine = keysIn(ALL, ["lines.a-b-main.delay=40ms"]).filter((key) => key.startsWith("lines.a-b-main"));
  expect(ofLine).toEqual(["lines.a-b-main.bandwidth", "lines.a-b-main.buffer"]);
});

test("defaults of components that the system lacks are not lifted, nor those of the gala", () => {
  expect(
    keysIn(SHOP).filter((key) => /^(sets|queues|lines|bank)\.|3g|interconnect|health/.test(key)),
  ).toEqual([]);
  expect(keysIn(SMALL)).toEqual([]);
});
