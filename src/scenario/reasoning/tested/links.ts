import { cross, max } from "d3-array";
import { memberId } from "../../../result/component-id.ts";
import { hasTrait } from "../../../result/fault-traits.ts";
import type { Span } from "../../../result/span.ts";
import { instancesOf } from "../../databases/instances.ts";
import { activeFaults, periodOfFault } from "../../names.ts";
import { queuesByName } from "../../parts/queues.ts";
import { usesCarriers } from "../../parts/traffic.ts";
import { regionOfCampus } from "../../places/locations.ts";
import { isCalledFromAfar } from "../../places/service-places.ts";
import { roundBytes } from "../../places/tcp.ts";
import type { Scenario } from "../../scenario.ts";
import { callsOf, type WorkStep } from "../../services/operations.ts";
import { serviceOf } from "../../services/work.ts";
import { allCrossings, joins, type PartsInUse, partsInUse } from "./parts-in-use.ts";

/** A link of a line or a carrier that traffic may use, at its worst time. */
export interface LinkInUse {
  /** The line or carrier. */
  readonly name: string;
  /** Its lowest bandwidth [bit/s], its buffer [ms], and its highest share of lost packets, without those of radios. */
  readonly bandwidth: number;
  readonly buffer: number;
  readonly loss: number;
  /** The largest request, call or answer, the largest write of a log, and the largest message for a queue; 0 if there is none [bytes]. */
  readonly bytes: number;
  readonly logBytes: number;
  readonly messageBytes: number;
}

/** Minimum number of simulated messages in a link's buffer. With fewer, an overload of many buffers looks like chance. */
export const BUFFERED_MIN = 5;
/** Messages that take longer to transmit wait noticeably below saturation, and a coarse link shortens these waits [ms]. */
const TRANSMISSION_MAX_MS = 0.25;

/** The coarsest scale at which every link queues and drops like the real one. */
export function coarsestScaleOfLinks(scenario: Scenario, links = linksInUse(scenario)): number {
  return links.reduce((coarsest, link) => {
    const { bandwidth, buffer, loss, bytes, logBytes, messageBytes } = link;
    const takesMs = (8000 * Math.max(1, bytes, logBytes, messageBytes)) / bandwidth;
    const buffered = takesMs > TRANSMISSION_MAX_MS ? 0 : buffer / takesMs;
    const inRound = slowsLog(scenario, link) ? roundBytes(loss) / logBytes : Number.POSITIVE_INFINITY;
    return Math.min(coarsest, Math.max(1, Math.min(buffered, inRound) / BUFFERED_MIN));
  }, Number.POSITIVE_INFINITY);
}

/** Whether the loss of a link limits the rate of a database's log. */
export const slowsLog = ({ network }: Scenario, { loss, logBytes }: LinkInUse): boolean =>
  network.resend === "tcp" && logBytes > 0 && loss > 0 && loss < 1;

export function linksInUse(scenario: Scenario): LinkInUse[] {
  const use = partsInUse(scenario);
  return [...linksOfLines(use), ...(usesCarriers(scenario) ? linksOfCarriers(use) : [])];
}

/** A fault that leaves a share of a link's bandwidth, and loses a share of its packets. */
interface Degradation extends Span {
  readonly share: number;
  readonly loss: number;
}

/** The lowest share of the bandwidth and the highest loss, under faults that may overlap. */
function worstOf(all: readonly Degradation[], usualLoss = 0): { share: number; loss: number } {
  const worst = { share: 1, loss: usualLoss };
  for (const { fromMs: atMs } of all) {
    const active = all.filter(({ fromMs, toMs }) => fromMs <= atMs && atMs < toMs);
    const share = active.reduce((product, fault) => product * fault.share, 1);
    const survival = active.reduce((product, fault) => product * (1 - fault.loss), 1 - usualLoss);
    worst.share = Math.min(worst.share, share);
    worst.loss = Math.max(worst.loss, 1 - survival);
  }
  return worst;
}

function linksOfLines(use: PartsInUse): LinkInUse[] {
  const { scenario } = use;
  const crossings = scenario.regions.length > 1 ? allCrossings(use) : [];
  if (crossings.length === 0) return [];
  const sizes = { bytes: largestCall(use), logBytes: largestWrite(use), messageBytes: largestMessage(use) };
  const faults = activeFaults(scenario).flatMap((fault) => (fault.kind === "degradeLine" ? fault : []));
  return scenario.lines.flatMap(({ id, between, bandwidth, buffer, loss: usualLoss }) => {
    if (!joins(crossings, between, use)) return [];
    const { share, loss } = worstOf(
      faults
        .filter(({ line }) => line === id)
        .map((fault) => ({ ...periodOfFault(fault), share: fault.bandwidth ?? 1, loss: fault.loss ?? 0 })),
      usualLoss,
    );
    return { name: id, bandwidth: share * bandwidth, buffer, loss, ...sizes };
  });
}

/** The largest call or answer that may cross any line [bytes]. */
function largestCall({ scenario, called }: PartsInUse): number {
  const { services = {}, requests = {}, databases = {}, bytes } = scenario;
  const isAfar = (name: string) => {
    const service = services[name];
    return Object.hasOwn(databases, name) || (service !== undefined && isCalledFromAfar(scenario, service));
  };
  const ofServices = Object.entries(services).flatMap(([name, { calls }]) =>
    Object.entries(calls).flatMap(([to, terms]) =>
      called.has(name) && isAfar(to) ? (terms?.bytes ?? []) : [],
    ),
  );
  const ofRequests = Object.values(requests).flatMap(({ bytes, does }) =>
    callsOf(does as readonly WorkStep[]).some(({ to }) => isAfar(serviceOf(to))) ? (bytes ?? []) : [],
  );
  return Math.max(
    bytes.service,
    ...[...ofServices, ...ofRequests].flatMap(({ up = 0, down = 0 }) => [up, down]),
  );
}

/** The largest write of a log that may cross any line [bytes]. */
function largestWrite({ scenario, called }: PartsInUse): number {
  const isSpread = (campuses: readonly string[]) =>
    new Set(campuses.map((campus) => regionOfCampus(scenario, campus))).size > 1;
  return Math.max(
    0,
    ...Object.entries(scenario.databases ?? {}).flatMap(([name, database]) =>
      called.has(name) && isSpread(instancesOf(scenario, database).map(({ campus }) => campus))
        ? database.logBytes
        : [],
    ),
  );
}

/** The largest message for a queue that may cross any line, if it has its own size [bytes]. */
function largestMessage({ scenario, queues }: PartsInUse): number {
  return Math.max(
    0,
    ...[...queuesByName(scenario.queues)].flatMap(([name, { isShared, bytes = 0 }]) =>
      isShared && queues.has(name) ? bytes : [],
    ),
  );
}

/** The sizes of a request type's request and response [bytes]. */
export function bytesOfStep({ requests = {}, bytes }: Scenario, step: string): { up: number; down: number } {
  if (Object.hasOwn(requests, step)) return requests[step]?.bytes ?? bytes.other;
  if (step !== "shake") return bytes.other;
  return { up: bytes.shake.up, down: bytes.shake.down + (bytes.prepush ? 0 : bytes.static) };
}

/** The largest request and the largest answer of users [bytes]. */
function largestOfUsers({ scenario, hasPackets }: PartsInUse) {
  const steps = [...(hasPackets ? ["shake", "open"] : []), ...Object.keys(scenario.requests ?? {})];
  const all = steps.map((step) => bytesOfStep(scenario, step));
  return { up: max(all, ({ up }) => up) ?? 0, down: max(all, ({ down }) => down) ?? 0 };
}

export function linksOfCarriers(use: PartsInUse): LinkInUse[] {
  const { scenario, entered } = use;
  const { carriers } = scenario;
  const largest = largestOfUsers(use);
  const regions = scenario.regions.filter((_, region) => entered.includes(region));
  return cross(regions, carriers.entries).flatMap(([{ id: region, capacity = 1 }, entry]) => {
    const faults = activeFaults(scenario).filter(
      (fault) => "carrier" in fault && fault.region === region && fault.carrier === entry.id,
    );
    const { share, loss } = worstOf(
      faults.flatMap((fault) =>
        hasTrait(fault, "degrades carrier")
          ? { ...periodOfFault(fault), share: fault.capacity, loss: fault.loss ?? 0 }
          : [],
      ),
    );
    const lowest = capacity * share * Math.min(1, ...entry.evening.map((frame) => frame.capacity));
    const hasDetour = carriers.entries.length > 1 && faults.some((fault) => hasTrait(fault, "cuts carrier"));
    const { interconnect } = carriers;
    return (["up", "down"] as const).flatMap((way) => {
      const { bandwidth, buffer } = entry[`${way}link`] ?? carriers[`${way}link`];
      const common = { name: memberId(region, entry.id), bytes: largest[way], logBytes: 0, messageBytes: 0 };
      const detour = {
        bandwidth: capacity * interconnect[way],
        buffer: interconnect.buffer,
        loss: interconnect.loss,
      };
      return [
        { ...common, bandwidth: lowest * bandwidth, buffer, loss },
        ...(hasDetour ? [{ ...common, ...detour }] : []),
      ];
    });
  });
}
