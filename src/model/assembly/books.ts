/** Builds the queues of a set, with their records and reconciliation. */

import { compileDistribution } from "../../kernel/compile-distribution.ts";
import { openStream } from "../../kernel/random.ts";
import type { Simulation } from "../../kernel/simulation.ts";
import { memberId } from "../../result/component-id.ts";
import { activeFaults, periodOfFault } from "../../scenario/names.ts";
import { impairsConsumers } from "../../scenario/parts/faults.ts";
import {
  firstConsumers,
  hasPartitions,
  isBuiltIn,
  type QueueSpec,
  queuesByName,
} from "../../scenario/parts/queues.ts";
import { timeoutOf } from "../../scenario/patience.ts";
import { type Bundle, bundleTime, inBundles } from "../../scenario/reasoning/scale/bundles.ts";
import { isRealSize, realSizePlan } from "../../scenario/reasoning/scale/queue-scale.ts";
import { kindsCalled, kindsOfWork } from "../../scenario/services/work.ts";
import { PART_WINDOW_MS } from "../../scenario/windows.ts";
import type { KnownKeys } from "../base/known-keys.ts";
import type { DeliveryId } from "../base/numbers.ts";
import { FIRST_OWN } from "../base/step.ts";
import { turnsOfFaults } from "../overload/unseen-calls.ts";
import type { PlannedSet } from "../parameters/plan.ts";
import type { WorldParams } from "../parameters/world-params.ts";
import { setsAsPublisher } from "../places/queue-places.ts";
import { BackOffice } from "../queues/back-office.ts";
import { Book, NOT_SIMULATED } from "../queues/book.ts";
import type { BrokerOptions } from "../queues/brokers.ts";
import { ConsumerFleet } from "../queues/consumer-fleet.ts";
import { CopiedCalls } from "../queues/copied-calls.ts";
import { MessageCentre } from "../queues/message-centre.ts";
import { MessageQueue } from "../queues/queue.ts";
import type { MessageQueueOptions } from "../queues/queue-options.ts";
import { Reconciliation, type ReconciliationOptions } from "../queues/reconciliation.ts";
import { aboutMessage } from "../requests/custom/about.ts";
import { NONE, REQUEST_VERB_PUBLISH } from "../requests/custom/program.ts";
import { probeOf } from "../requests/service-mail.ts";
import type { PartnerLimits } from "../services/partner-limits.ts";
import type { CallForConsumer } from "./consumer-calls.ts";
import { partnerOfQueue, sharesLimitsInCampus } from "./partners.ts";
import { type QueueBrokers, queueBrokers } from "./queue-brokers.ts";
import { FIRST_SET } from "./shared-queues.ts";

export interface OfficeOptions {
  params: WorldParams;
  set: PlannedSet;
  sim: Simulation;
  /** Makes consumers' calls to services. */
  callForConsumer: CallForConsumer;
  /** See `partnerOfQueue`. */
  campusLimits: Map<string, PartnerLimits>;
}

/** The location of a set's campus. */
export const homeOf = ({ scenario }: WorldParams, { idc }: PlannedSet): number =>
  scenario.regions.length + idc;

/** The books of one set: one for each queue in the scenario. */
export function makeBackOffice(options: OfficeOptions): BackOffice {
  const { params, set, sim } = options;
  return new BackOffice(`${set.name} back office`, sim, (simulation) =>
    [...queuesByName(params.scenario.queues)].flatMap(([name, spec], queue) => {
      if (spec.isShared && set.index !== FIRST_SET) return [];
      const call = serviceCall(options, name, queue, spec);
      // A queue whose calls affect others cannot wait until its state is needed.
      const tellsPublishers =
        isRealSize(name, spec, params.k) && spec.isShared === true && spec.depthMax !== undefined;
      const affectsOthers = call !== undefined || tellsPublishers || sharesLimitsInCampus(params, name, spec);
      return [makeBook(options, affectsOthers ? sim : simulation, name, spec, call)];
    }),
  );
}

type ServiceCall = (deliveryId: DeliveryId, user: number, message: number, about: number) => void;

/** The call of a service that the consumers of a queue make for each message; undefined if they call none. */
function serviceCall(
  { params, set, callForConsumer }: OfficeOptions,
  name: string,
  queue: number,
  { calls = "" }: QueueSpec,
): ServiceCall | undefined {
  const { scenario, own } = params;
  if (own === undefined || !kindsOfWork(scenario.services ?? {}).has(calls)) return undefined;
  const kind = kindsCalled(scenario).indexOf(calls);
  const { program } = own;
  // Services know calls by the request that causes them.
  const publisher = program.request.find(
    (request, place) =>
      request !== NONE && program.verb[place] === REQUEST_VERB_PUBLISH && program.which[place] === queue,
  );
  const step = FIRST_OWN + (publisher ?? 0);
  const places = params.queuePlaces(name, homeOf(params, set));
  return (deliveryId, user, message, about) =>
    callForConsumer(places, set.index, queue, deliveryId, kind, user, step, message, about);
}

const SINGLE_MESSAGES: Bundle = { size: 1, isEven: false };

function makeBook(
  options: OfficeOptions,
  simulation: Simulation,
  name: string,
  written: QueueSpec,
  call: ServiceCall | undefined,
): Book {
  const { params, set, sim } = options;
  const { scenario, seed, k } = params;
  const plan = isRealSize(name, written, k) ? realSizePlan(scenario, name, written, k) : undefined;
  const bundle = plan?.bundle ?? SINGLE_MESSAGES;
  const weight = plan === undefined ? k : bundle.size;
  const spec = inBundles(written, bundle);
  const centre = makeCentre(options, name, spec, () => queue.watermarkMs(simulation.now));
  const brokers = queueBrokers(params, name, set.index);
  const { begin, calls } =
    call === undefined ? {} : consumerCalls(options, name, call, centre, plan && (() => book));
  const queue: MessageQueue = makeQueue(options, simulation, name, spec, { centre, begin, brokers, bundle });
  const passes = makePasses(options, simulation, name, { centre, queue, weight }, spec);
  const refusesWhenFull = spec.whenFull === "refuse" || spec.whenFull === "stop";
  const book: Book = new Book({
    name,
    centre,
    queue,
    passes,
    refusesWhenFull,
    confirms: spec.confirms,
    cluster: brokers?.cluster,
    consumers: firstConsumers(spec),
    fleet: new ConsumerFleet({
      sim,
      firstSize: firstConsumers(spec),
      startMs: spec.start?.takes ?? 0,
      run(consumers) {
        if (simulation.now < sim.now) simulation.runBefore(sim.now);
        book.setConsumers(consumers, spec.scaling !== undefined);
      },
    }),
    simulation,
    weight,
    realSize: plan && {
      ...plan,
      perSimulated: k / weight,
      toMs: params.toMs,
      stream: openStream(seed, `real messages/${name}/${set.name}`),
      patienceMs: Math.max(
        ...params.steps.slice(FIRST_OWN).flatMap((step) => Object.values(timeoutOf(scenario, step))),
      ),
      calls,
    },
  });
  return book;
}

function makeCentre(
  { params, set }: OfficeOptions,
  name: string,
  spec: QueueSpec,
  finishedBeforeMs: () => number,
): MessageCentre {
  const { scenario, seed } = params;
  const { further, enabled, ...first } = scenario.queues.reconciliation;
  // The time of a scan depends on the correct records, too. So does the amount of a duplicate in the gala's wallets.
  const needsAllRecords =
    (enabled && [first, ...further].some(({ scan }) => scan !== undefined)) || isBuiltIn(name, spec);
  return new MessageCentre({
    finishedBeforeMs: needsAllRecords ? undefined : finishedBeforeMs,
    name: `${set.name} ${name}`,
    allowedLag: spec.allowedLag ?? scenario.queues.allowedLag,
    windowMs: PART_WINDOW_MS,
    fromMs: params.fromMs,
    ...(spec.unrecognised > 0
      ? { unrecognised: { share: spec.unrecognised, stream: openStream(seed, `${name} again/${set.name}`) } }
      : {}),
  });
}

function makePasses(
  { params, set }: OfficeOptions,
  simulation: Simulation,
  name: string,
  { centre, queue, weight: k }: Pick<Book, "centre" | "queue" | "weight">,
  spec: QueueSpec,
): Reconciliation[] {
  const { further, enabled, ...first } = params.scenario.queues.reconciliation;
  const home = homeOf(params, set);
  const places = params.queuePlaces(name, home);
  return (enabled ? [first, ...further] : []).map(
    (pass, i) =>
      new Reconciliation({
        ...(pass satisfies KnownKeys<typeof pass, ReconciliationOptions>),
        simulation,
        centre,
        queue,
        k,
        reaches: (publisher, atMs) =>
          places.pathFrom(spec.isShared ? publisher : setsAsPublisher(home)).works(atMs),
        republishes: spec.calls !== undefined,
        name: `${set.name} ${name} reconciliation ${i}`,
      }),
  );
}

/**
 * How consumers begin their calls to a service.
 *
 * @param realSizeBook the book, which is built later, if its queue keeps its real size in a scaled run
 */
function consumerCalls(
  { params, set, sim }: OfficeOptions,
  name: string,
  call: ServiceCall,
  centre: MessageCentre,
  realSizeBook: (() => Book) | undefined,
): { begin?: MessageQueueOptions["begin"]; calls?: CopiedCalls } {
  if (realSizeBook === undefined)
    return {
      begin: (deliveryId, claim) => call(deliveryId, centre.userOf(claim), claim, centre.aboutOf(claim)),
    };
  // A probe must not keep the unit of a simulated message again, so it is only about the set of one.
  let aboutProbe = -1;
  const calls = new CopiedCalls({
    name: memberId(set.name, name),
    simulation: sim,
    stream: openStream(params.seed, `copied calls/${name}/${set.name}`),
    turnsMs: turnsOfFaults(activeFaults(params.scenario).map(periodOfFault)),
    gapMs: () => realSizeBook().real?.gapMs ?? 0,
    hasBacklog: () => realSizeBook().queue.depth >= realSizeBook().perSimulated,
    call(deliveryId, claim) {
      const about = centre.aboutOf(claim);
      const user = centre.userOf(claim);
      if (about === NOT_SIMULATED) return call(deliveryId, user, probeOf(claim), aboutProbe);
      aboutProbe = aboutMessage(about, 1);
      call(deliveryId, user, claim, about);
    },
    finish: (deliveryId, hasSucceeded) => realSizeBook().queue.finishDelivery(deliveryId, hasSucceeded),
  });
  return {
    calls,
    begin: (deliveryId, claim) => calls.begin(deliveryId, claim, centre.aboutOf(claim) !== NOT_SIMULATED),
  };
}

interface QueueParts {
  centre: MessageCentre;
  begin: MessageQueueOptions["begin"];
  brokers: QueueBrokers | undefined;
  bundle: Bundle;
}

/** The keys of a queue that are converted for `MessageQueue`, or that other components read. */
type OtherQueueKey =
  | "serviceTime"
  | "batch"
  | "order"
  | "calls"
  | "unrecognised"
  | "allowedLag"
  | "scaling"
  | "start"
  | "in"
  | "isShared"
  | "bytes";

/** The queue of a book. Its consumers record the messages in `centre`. */
function makeQueue(
  { params, set, campusLimits }: OfficeOptions,
  simulation: Simulation,
  name: string,
  spec: QueueSpec,
  { centre, begin, brokers, bundle }: QueueParts,
): MessageQueue {
  const serviceMs = bundleTime(compileDistribution(spec.serviceTime), bundle);
  const batchTime = spec.calls === undefined ? spec.batch.serviceTime : undefined;
  const stream = openStream(params.seed, `${name}/${set.name}`);
  const k = isRealSize(name, spec, params.k) ? 1 : params.k;
  return new MessageQueue({
    ...(spec satisfies KnownKeys<QueueSpec, MessageQueueOptions, OtherQueueKey>),
    name: memberId(set.name, name),
    simulation,
    k,
    serviceMs,
    batchSize: spec.batch.size,
    batchWait: spec.batch.wait,
    batchMs: batchTime === undefined ? undefined : compileDistribution(batchTime),
    // The maximum limits the growth of pauses, not the first one.
    retryPauseMax: Math.max(spec.retryPause, spec.retryPauseMax),
    ordered: spec.order === "user",
    userOf: hasPartitions(name, spec) ? undefined : (claim) => centre.userOf(claim),
    isScenarioDefined: !isBuiltIn(name, spec),
    hasConsumerFaults: activeFaults(params.scenario).some(
      (fault) => fault.kind === "stopConsumers" && fault.queue === name && impairsConsumers(fault),
    ),
    // Tracking the messages that are not flushed costs time.
    brokers: brokers && {
      ...(spec.brokers satisfies KnownKeys<
        QueueSpec["brokers"],
        BrokerOptions,
        "failover" | "minInsyncReplicas"
      >),
      count: brokers.outages.length,
    },
    stream,
    keyedEvery: bundle.isEven ? bundle.size : 1,
    // Each message would keep an event in memory that never happens.
    ttl: (spec.ttl ?? 0) > params.endMs - params.startMs ? undefined : spec.ttl,
    partner: partnerOfQueue({ ...params, k }, name, spec, stream, campusLimits),
    begin,
    consume: (claim, atMs) => centre.credit(claim, atMs),
  });
}
