import type { Federation } from "../../kernel/federation.ts";
import { queuesByName } from "../../scenario/parts/queues.ts";
import { NOTICED, shortestGoalMs } from "../../scenario/reasoning/scale/pools.ts";
import { MessageWriter } from "../base/message-writer.ts";
import type { RegionIndex } from "../base/numbers.ts";
import { NO_REGION, Stream, type StreamLines } from "../lines/stream.ts";
import { NOWHERE, type Path } from "../network/paths.ts";
import type { WorldParams } from "../parameters/world-params.ts";
import type { QueuePlaces } from "../places/queue-places.ts";

/** Fields of the mail from a publisher to the edge of its region, and of the mail about an arrival, whose int32 is the queue. */
const TO_EDGE = { queue: 0, publisher: 1, atMs: 2, user: 3, about: 4 } as const;
const ARRIVAL = { publisher: 0, wasHeldUp: 1 } as const;

/** The messages of a publisher for a queue. */
interface Connection {
  readonly stream: Stream;
  readonly path: Path;
  /** Only with `confirms`: when the messages in the stream would arrive on idle lines, as their requests assume [ms]. */
  readonly expectedMs: number[] | undefined;
  /** When the book hears of the newest message [ms]. No arrival may come before. */
  owedMs: number;
}

interface MessageStreamsOptions {
  params: WorldParams;
  federation: Federation;
  /** The district that simulates the shared queues, and the least time of mail from a region's edge to it [ms]. */
  home: number;
  soonestMs: (region: RegionIndex) => number;
  /** By queue; undefined if each set has its own. */
  places: readonly (QueuePlaces | undefined)[];
  /** The lines of a region, which is built later. */
  linesOf: (region: RegionIndex) => StreamLines;
  /** Tells the book of a message that waits at its publisher, in mail from a region's edge. Returns when the book hears of it [ms]. */
  owe: (
    region: RegionIndex,
    what: number,
    queue: number,
    publisher: number,
    atMs: number,
    user: number,
    about: number,
  ) => number;
  /** Called at `home` when the oldest message that waits at a publisher arrives. With `confirms`, a busy line may have held it up. */
  arrive: (queue: number, publisher: number, wasHeldUp: boolean) => void;
}

/** Takes the messages for a shared queue in another region over the lines, where they share the bandwidth with all other traffic. */
export class MessageStreams {
  private readonly options: MessageStreamsOptions;
  private readonly writer: MessageWriter;
  private readonly arrivalHandler: number;
  /** By region: the mail handler of its edge, and the handler that adds a message to a connection. */
  private readonly edgeHandler: number[] = [];
  private readonly addHandler: number[] = [];
  /** By region: its connections, and their numbers by queue and publisher. */
  private readonly connections: Connection[][] = [];
  private readonly numbers: Map<number, number>[] = [];

  constructor(options: MessageStreamsOptions) {
    const { params, federation, home, places, arrive } = options;
    this.options = options;
    this.writer = new MessageWriter(federation);
    const inbox = federation.inbox(home);
    this.arrivalHandler = federation.onMessage(
      home,
      (slot) =>
        arrive(inbox.arg[slot], inbox.get(slot, ARRIVAL.publisher), inbox.get(slot, ARRIVAL.wasHeldUp) === 1),
      "message from another region",
    );
    for (const region of params.scenario.regions.keys())
      if (places.some((_, queue) => this.crosses(region, queue))) this.openEdge(region);
  }

  /** Whether the publishers in a district usually reach a queue over a line. */
  crosses(district: number, queue: number): boolean {
    const { regionOf } = this.options.params.paths;
    const site = this.options.places[queue]?.sites[0].values[0];
    return site !== undefined && regionOf[site] !== regionOf[district];
  }

  /** Sends a message that is published at `atMs` in a district for which `crosses` is true. */
  send(
    district: number,
    what: number,
    queue: number,
    publisher: number,
    atMs: number,
    user: number,
    about: number,
  ): void {
    const { params, federation } = this.options;
    const region = params.paths.regionOf[district];
    if (district === region) {
      this.enter(region, what, queue, publisher, atMs, user, about);
      return;
    }
    const atEdgeMs = Math.max(atMs, federation.district(district).now + params.paths.campusDelayMs);
    this.writer
      .set(TO_EDGE.queue, queue)
      .set(TO_EDGE.publisher, publisher)
      .set(TO_EDGE.atMs, atMs)
      .set(TO_EDGE.user, user)
      .set(TO_EDGE.about, about)
      .send(district, region, atEdgeMs, this.edgeHandler[region], what);
  }

  private openEdge(region: RegionIndex): void {
    const { federation } = this.options;
    const inbox = federation.inbox(region);
    this.connections[region] = [];
    this.numbers[region] = new Map();
    this.edgeHandler[region] = federation.onMessage(
      region,
      (slot) =>
        this.enter(
          region,
          inbox.arg[slot],
          inbox.get(slot, TO_EDGE.queue),
          inbox.get(slot, TO_EDGE.publisher),
          inbox.get(slot, TO_EDGE.atMs),
          inbox.get(slot, TO_EDGE.user),
          inbox.get(slot, TO_EDGE.about),
        ),
      "message for another region",
    );
    this.addHandler[region] = federation
      .district(region)
      .register((number) => this.add(region, number), "message leaves its region");
  }

  private enter(
    region: RegionIndex,
    what: number,
    queue: number,
    publisher: number,
    atMs: number,
    user: number,
    about: number,
  ) {
    const { federation, places, owe } = this.options;
    const sim = federation.district(region);
    const key = publisher * places.length + queue;
    const number = this.numbers[region].get(key) ?? this.connect(region, queue, publisher);
    this.numbers[region].set(key, number);
    const connection = this.connections[region][number];
    connection.owedMs = Math.max(connection.owedMs, owe(region, what, queue, publisher, atMs, user, about));
    if (atMs > sim.now) sim.post(atMs, this.addHandler[region], number);
    else this.add(region, number);
  }

  private add(region: RegionIndex, number: number): void {
    const { stream, path, expectedMs } = this.connections[region][number];
    expectedMs?.push(path.arrivalMs(this.options.federation.district(region).now));
    stream.add();
  }

  private connect(region: RegionIndex, queue: number, publisher: number): number {
    const { params, federation, home, linesOf, soonestMs } = this.options;
    const { scenario, paths } = params;
    const sim = federation.district(region);
    const places = this.options.places[queue] as QueuePlaces;
    const source = places.placeOf(publisher);
    const regionAt = (location: number) => (location === NOWHERE ? NO_REGION : paths.regionOf[location]);
    const { bytes = scenario.bytes.service, confirms } = [...queuesByName(scenario.queues).values()][queue];
    const path = places.pathFrom(publisher);
    const expectedMs: number[] | undefined = confirms === true ? [] : undefined;
    const noticedMs = NOTICED * shortestGoalMs(scenario.budgets);
    const stream = new Stream({
      sim,
      path,
      bytes,
      lines: linesOf(region),
      connections: scenario.network.resend === "tcp" ? "many" : undefined,
      // Sets that have moved to another region no longer use the lines of this one.
      destination: () => {
        const to = regionAt(places.consumerAt(0, sim.now));
        return to === region || regionAt(source.at(sim.now)) !== region ? NO_REGION : to;
      },
      arrives: (arrivalMs) => {
        const atMs = Math.max(arrivalMs, connection.owedMs, sim.now + soonestMs(region));
        const wasHeldUp = arrivalMs > (expectedMs?.shift() ?? arrivalMs) + noticedMs;
        if (atMs < Number.POSITIVE_INFINITY)
          this.writer
            .set(ARRIVAL.publisher, publisher)
            .set(ARRIVAL.wasHeldUp, Number(wasHeldUp))
            .send(region, home, atMs, this.arrivalHandler, queue);
      },
    });
    const connection = { stream, path, expectedMs, owedMs: -0 };
    return this.connections[region].push(connection) - 1;
  }
}
