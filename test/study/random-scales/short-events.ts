/** Events that are too short or too rare for a k-th of the requests to show them. About half of the systems have at least one. */
import { range } from "d3-array";
import { type Dice, diceOf } from "./dice.ts";
import type { Fault } from "./faults.ts";
import type { Section } from "./outline.ts";
import { milliseconds, perSecond, whole } from "./values.ts";

/** The sections that short events change. The first request type of a system is its main one. */
interface Sections {
  traffic: Record<string, { background: Section[] }>;
  requests: Record<string, { does: Section[] }>;
  services: Record<string, Section>;
  partners?: Section;
}

/** About the peak rate of a system's main request type [1/s]. */
const MAIN_RPS = 2000;

/** Adds spikes and rare long work to the sections, and returns the short stalls. */
export function addShortEvents(number: number, all: Section): Fault[] {
  const sections = all as unknown as Sections;
  const { chance } = diceOf(number, "short events");
  const [hasSpikes, hasRareWork, hasStall] = [chance(0.25), chance(0.15), chance(0.25)];
  const stalls = hasStall ? [stallOf(sections, diceOf(number, "short stall"))] : [];
  if (hasSpikes) addSpikes(sections, diceOf(number, "short spikes"));
  if (hasRareWork) addRareWork(sections, diceOf(number, "rare work"));
  return stalls;
}

/** Clients poll together for up to half a second. */
function addSpikes({ traffic }: Sections, { pick, between }: Dice): void {
  const lengthMs = pick(100, 200, 500);
  const rate = perSecond(MAIN_RPS * between(1, 5));
  const firstMs = 1000 * whole(between(5, 20));
  const spikes = range(pick(1, 3, 5)).map((i) => firstMs + 7000 * i);
  Object.values(traffic)[0]?.background.push(
    ...spikes.map((atMs) => ({ from: `${atMs}ms`, to: `${atMs + lengthMs}ms`, rate })),
  );
}

function stallOf({ services, partners }: Sections, { pick, between }: Dice): Fault {
  const service = { kind: "grayService", service: pick(...Object.keys(services)) };
  const stalls = [
    { ...service, frozen: true },
    { ...service, delay: "1s" },
    ...(partners?.partner ? [{ kind: "grayPartner", partner: "partner", delay: "1s" }] : []),
  ];
  const period = { at: `${whole(between(14, 40))}s`, for: pick("200ms", "500ms", "800ms") };
  return { ...(pick(...stalls) as Fault), name: "stall", ...period };
}

/** The main request type reads a store with single threads, which an export holds a few times in a run. */
function addRareWork({ traffic, requests, services }: Sections, { pick, between }: Dice): void {
  const dumpMs = pick(300, 1000, 3000);
  Object.values(requests)[0]?.does.push({ call: "ledger/get" });
  traffic.export = { background: [{ rate: `${between(0.03, 0.1).toFixed(3)}/s` }] };
  requests.export = { does: [{ call: "ledger/dump" }] };
  services.ledger = {
    servers: pick(3, 6),
    threads: 1,
    queue: pick(100, 1000),
    does: { get: [{ logic: "0.1ms" }], dump: [{ logic: milliseconds(dumpMs) }] },
  };
}
