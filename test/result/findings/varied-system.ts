import { parse, stringify } from "yaml";
import { openStream } from "../../../src/kernel/random.ts";
import { randomSystem } from "../../ask/contradictions/random-system.ts";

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
      ...{ consumers: system.queues.mails.consumers, calls: "post", retries: pick([0, 2]) },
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
  return stringify({ ...system, faults });
}
