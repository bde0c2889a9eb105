/** The settings of Kafka, SQS and RabbitMQ, consumers that call other components, and faults of single consumers. */
import type { Dice } from "../dice.ts";
import type { Fault } from "../faults.ts";
import type { Outline, Section } from "../outline.ts";
import { milliseconds, percent, perSecond, randomTime, whole } from "../values.ts";
import type { Draft, Settings } from "./settings.ts";

/** The most that a scenario may have. */
const PARTITIONS_MAX = 1000;

/** What a consumer does with a message. */
interface Work {
  readonly keys: Section;
  readonly meanMs: number;
  /** The faults of the component that it calls. */
  readonly faults: readonly Fault[];
}

export const BROKERS: Settings = {
  name: "brokers",
  share: 0.6,
  wishes: () => ({ queue: true }),
  add(draft, dice) {
    const { outline, sections, faults } = draft;
    const share = dice.pick(1, 1, 1, 0.3, 0.05);
    if (share < 1) publishByChance(sections, share);
    const work = dice.pick(ownWork, ownWork, partnerWork, serviceWork, databaseWork)(draft, dice, share);
    const consumers = Math.ceil((share * outline.buysOfSetRps * work.meanMs) / 1000 / outline.loads.queue);
    const broker = dice.pick(kafka, kafka, sqs, rabbit)(dice, Math.max(2, consumers), work);
    const retries = dice.chance(0.4) && {
      failure: dice.pick("0.1%", "1%"),
      retries: dice.pick(2, 3, 5),
      retryPause: dice.pick("200ms", "1s"),
    };
    const confirms = dice.chance(0.35) || undefined;
    sections.queues = { jobs: { ...work.keys, ...broker, ...retries, confirms, allowedLag: "10s" } };
    if (dice.chance(0.3)) return;
    const fault = dice.pick(...faultsOfQueue(dice, consumers), ...work.faults, ...work.faults);
    const at = `${whole(dice.between(14, 32))}s`;
    faults.push({ ...fault, name: "fault of jobs", at, for: dice.pick("5s", "10s", "15s") });
  },
};

function publishByChance(sections: Section, share: number): void {
  const { does } = (sections.services as { web: { does: { buy: Section[] } } }).web;
  does.buy = does.buy.map((step) =>
    "publish" in step ? { part: "notify", share: percent(share), does: [step] } : step,
  );
}

function ownWork(_: Draft, dice: Dice): Work {
  const meanMs = dice.pick(10, 30, 100);
  return { keys: { serviceTime: randomTime(dice, meanMs) }, meanMs, faults: [] };
}

/** The capacity that gives a callee of consumers a load of 30 to 80 % [1/s]. */
const capacityOf = ({ buysRps }: Outline, { between }: Dice, share: number): number =>
  (share * buysRps) / between(0.3, 0.8);

function partnerWork({ outline, sections }: Draft, dice: Dice, share: number): Work {
  const meanMs = dice.pick(50, 200);
  const limit = perSecond(capacityOf(outline, dice, share));
  const mailer = { serviceTime: randomTime(dice, meanMs), limit, timeout: "3s" };
  sections.partners = { ...(sections.partners as Section), mailer };
  const effect = dice.pick({ slower: 3 }, { failures: "20%" }, { silent: "10%" });
  return {
    keys: { calls: "mailer" },
    meanMs,
    faults: [{ kind: "grayPartner", partner: "mailer", ...effect }],
  };
}

function serviceWork({ outline, sections }: Draft, dice: Dice, share: number): Work {
  const logicMs = dice.pick(10, 30);
  const waitMs = dice.pick(20, 60);
  const cores = dice.pick(2, 4);
  const regions = outline.has.regions ? 2 : 1;
  const servers = regions * Math.max(3, whole((capacityOf(outline, dice, share) * logicMs) / 1000 / cores));
  const does = [{ logic: randomTime(dice, logicMs) }, { wait: randomTime(dice, waitMs) }];
  sections.services = { ...(sections.services as Section), worker: { servers, cores, threads: 100, does } };
  const gray = dice.pick({ slower: 3 }, { failures: "10%" }, { frozen: true }, { frozen: true, servers: 1 });
  const faults = [
    { kind: "grayService", service: "worker", ...gray },
    { kind: "loseServers", service: "worker", servers: whole(servers / 3) },
  ];
  return { keys: { calls: "worker" }, meanMs: logicMs + waitMs, faults };
}

function databaseWork({ outline, sections }: Draft, dice: Dice, share: number): Work {
  const cores = dice.pick(8, 16, 32);
  const logicMs = Math.min(20, (1000 * cores) / capacityOf(outline, dice, share));
  const put = [{ logic: randomTime(dice, logicMs) }, { wait: "5ms" }];
  const archive = { primary: "e1", replicas: [{ in: "e2" }], failover: "5s", cores, maxConnections: 100_000 };
  sections.databases = { ...(sections.databases as Section), archive: { ...archive, writes: { put } } };
  const faults = [
    { kind: "grayService", service: "archive", slower: dice.pick(1.5, 3) },
    { kind: "loseServers", service: "archive", servers: 1 },
  ];
  // Consumers wait for the way to the database, too.
  return { keys: { calls: "archive/put" }, meanMs: logicMs + 10, faults };
}

/** Kafka's consumers usually have more room, because none can help another. */
function kafka({ chance, pick }: Dice, needed: number, { keys, meanMs }: Work): Section {
  const consumers = Math.ceil(needed / 0.7);
  const size = pick(10, 100, 500);
  const isBulk = keys.calls === undefined && size <= 100 && chance(0.4);
  const serviceTime = isBulk ? milliseconds(Math.min(500, size * meanMs)) : undefined;
  return {
    consumers,
    partitions: Math.min(PARTITIONS_MAX, pick(1, 2) * consumers),
    readBy: "owner",
    batch: chance(0.8) ? { size, wait: pick("20ms", "100ms", "500ms"), serviceTime } : undefined,
    order: chance(0.3) ? "user" : undefined,
    sessionTimeout: pick("10s", "45s"),
    brokers: { count: 3, failover: pick("5s", "9s"), minInsyncReplicas: pick(undefined, 2) },
  };
}

const sqs = ({ chance, pick }: Dice, consumers: number): Section => ({
  consumers,
  batch: chance(0.6) ? { size: 10 } : undefined,
  order: chance(0.3) ? "user" : undefined,
  visibilityTimeout: pick("5s", "30s"),
});

const rabbit = ({ chance, pick }: Dice, consumers: number): Section => ({
  consumers,
  prefetch: pick(1, 10, 50),
  sessionTimeout: pick("10s", "60s"),
  brokers: { count: 3, failover: "5s" },
  ...(chance(0.3) && { depthMax: pick(2000, 10_000), whenFull: "refuse" }),
  ttl: chance(0.2) ? "8s" : undefined,
});

function faultsOfQueue({ pick }: Dice, consumers: number): Fault[] {
  const stop = { kind: "stopConsumers", queue: "jobs" };
  return [
    { ...stop, consumers: whole(consumers / pick(3, 8)) },
    { ...stop, consumers: 1, ...pick({ frozen: true }, { slower: 10 }) },
    { ...stop, ...pick({}, { slower: 2 }) },
    { kind: "loseBroker", queue: "jobs", broker: 0 },
  ];
}
