import { parse, stringify } from "yaml";
import { openStream } from "../../../src/kernel/random.ts";
import { randomSystem } from "../../analysis/ask/contradictions/random-system.ts";

/**
 * A random system, often with more that sentences have to tell apart: a third and a fourth fault, a queue that may lose messages, clients that wait
 * for their answers, prices, an item, a step in the traffic, and a run long enough for a second outage, or for one that outlasts its cause.
 */
export function variedSystem(seed: string): string {
  const draws = openStream(seed, "variation");
  const pick = <Of>(items: readonly Of[]): Of => items[draws.integer(items.length)] as Of;
  const isLong = draws.chance(0.25);
  const text = randomSystem(seed);
  const system = parse(isLong ? text.replaceAll("to: 15s", "to: 50s") : text);
  const when = () => ({ at: `${pick(isLong ? [4, 30, 40] : [4, 4, 6, 11])}s`, for: `${pick([2, 4, 8])}s` });
  const faults: object[] = system.faults ?? [];
  if (draws.chance(0.35)) faults.push({ kind: "loseServers", service: "stock", ...when() });
  if (draws.chance(0.25))
    faults.push({
      kind: "grayService",
      service: "web",
      ...pick([{ failures: "100%" }, { failures: "5%" }, { delay: "5ms" }]),
      ...when(),
    });
  if (draws.chance(0.2)) {
    system.queues = { mails: { consumers: { all: pick([1, 4]) }, serviceTime: "100ms" } };
    system.services.web.does.order.push({ publish: "mails" });
    if (draws.chance(0.5)) faults.push({ kind: "stopConsumers", queue: "mails", at: "2s", for: "9s" });
  }
  if (draws.chance(0.15)) system.traffic.buy = { closed: { clients: pick([5, 40]), think: "1s" } };
  if (draws.chance(0.5)) system.costs = { serviceServer: "100 EUR/month" };
  if (system.queues !== undefined && draws.chance(0.7)) {
    system.partners.post = { serviceTime: "100ms", limit: pick(["10/s", "30/s"]), whenFull: "refuse" };
    system.queues.mails = {
      consumers: system.queues.mails.consumers,
      calls: "post",
      retries: pick([0, 2]),
      ...pick([{}, { depthMax: 40, whenFull: "dropOldest" }, { visibilityTimeout: "80ms" }]),
    };
    system.budgets.push({ id: "fresh", figure: "queueAge", queue: "mails", max: "3s" });
  }
  if (draws.chance(0.15)) {
    system.items = { seats: { count: 1, stock: pick([100, 1000]), turn: pick(["20ms", "100ms"]) } };
    system.requests.buy.does.unshift({ take: "seats" });
  }
  if (draws.chance(0.15)) {
    const [usual] = system.traffic.browse.background;
    system.traffic.browse.background = [
      { ...usual, to: "7s" },
      { ...usual, from: "7s", rate: `${pick([150, 300])}/s` },
    ];
  }
  const whole = { ...system, faults };
  // Streams of their own leave the systems without these parts as they are.
  for (const [name, add] of Object.entries(RARER)) {
    const own = openStream(seed, name);
    if (own.chance(0.12)) add(whole, (items) => items[own.integer(items.length)] as never, when());
  }
  return stringify(whole);
}

type Addition = (
  system: ReturnType<typeof parse>,
  pick: <Of>(items: readonly Of[]) => Of,
  when: { readonly at: string; readonly for: string },
) => void;

/** Parts that few systems have, each with its typical trouble. */
const RARER: Readonly<Record<string, Addition>> = {
  partitions(system, pick) {
    const reading = { partitions: pick([2, 8]), consumers: { all: pick([2, 8]) }, readBy: "owner" };
    const events = { ...reading, serviceTime: pick(["10ms", "40ms"]), ...pick([{}, { largest: "40%" }]) };
    system.queues = { ...system.queues, events };
    system.services.web.does.show.push({ publish: "events" });
    system.budgets.push({ id: "lag", figure: "queueAge", queue: "events", max: pick(["2s", "1min"]) });
  },
  boundedQueue(system, pick, when) {
    const bound = { depthMax: pick([20, 200]), whenFull: "refuse" };
    const bills = { consumers: { all: pick([1, 2]) }, serviceTime: pick(["40ms", "100ms"]), ...bound };
    system.queues = { ...system.queues, bills };
    system.requests.buy.does.push({ publish: "bills" });
    system.faults.push(...pick([[], [{ kind: "stopConsumers", queue: "bills", ...when }]]));
  },
  regions(system, pick, { at, ...lasting }) {
    const small = pick([3, 40]);
    system.regions = [
      { id: "west", users: `${100 - small}%`, campuses: ["w1", "w2"] },
      { id: "east", users: `${small}%`, campuses: ["e1"] },
    ];
    for (const service of [system.services.web, system.services.stock])
      service.servers = { west: service.servers, east: 1 };
    delete system.services.web.scaling;
    delete system.actions;
    system.requests.buy.does.push({ write: 1 });
    const lost = pick([
      { kind: "loseServers", service: "web", region: "east" },
      { kind: "loseIdc", idc: pick(["w1", "w2"]) },
    ]);
    system.faults.push({ ...lost, at, ...pick([{}, lasting]) });
  },
  breaker(system, pick) {
    const breaker = { failures: pick(["10%", "50%"]), minCalls: 5, open: pick(["2s", "20s"]) };
    system.services.web.calls[pick(["stock", "bank"])].breaker = breaker;
  },
  healthChecks(system, pick) {
    const checks = { every: "1s", failures: 2, whenMore: pick(["askAll", "askNone"]) };
    system.services.web.health = { ...checks, needs: pick(["stock", "bank"]) };
  },
  connections(system, pick) {
    system.services.stock.maxConnections = pick([6, 20]);
    const { calls } = system.services.web;
    calls.stock = { pool: 5, whenFull: "wait", ...calls.stock };
  },
  thrownSwitch(system, pick) {
    const change = pick([
      { set: "requests.buy.admit", to: "20%" },
      { set: "services.web.calls.bank.timeout", to: "300ms" },
    ]);
    system.switches = [{ name: "emergency", ...change, at: "8s" }];
  },
  endlessFault(system, pick) {
    system.faults.push({ kind: "grayPartner", partner: "bank", failures: pick(["10%", "60%"]), at: "11s" });
  },
};
