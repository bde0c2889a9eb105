/** The services of a random system, with times that give each its load. */
import { type Dice, diceOf } from "./dice.ts";
import type { Outline, Section, ServiceName } from "./outline.ts";
import { randomTime } from "./values.ts";

/** Share of the work of `web` that its degradation rule can turn off. */
const OPTIONAL_SHARE = 0.4;

export const servicesOf = (outline: Outline): Section =>
  Object.fromEntries(outline.services.map((name) => [name, serviceOf(outline, name)]));

function serviceOf(outline: Outline, name: ServiceName): Section {
  const { has, loads, servers, protection } = outline;
  const dice = diceOf(outline.number, name);
  const cores = name === "side" ? dice.pick(2, 4, 8) : dice.pick(1, 2, 4, 4);
  const workMs = (1000 * loads[name] * servers[name] * cores) / callsRps(outline, name);
  const service: Section = {
    // All servers of `api` are in one region, so the other region calls it over a line.
    servers: name === "api" && has.regions ? { east: servers.api } : servers[name],
    cores,
    threads: dice.pick(50, 100, 200, 200),
  };
  if (dice.chance(0.25)) service.choose = dice.pick("leastBusy", "twoChoices", "random");
  if (dice.chance(0.5)) service.health = { every: "2s", failures: 2 };
  const isInSets = name === "web" && has.sets;
  if (name === outline.protectedService && protection === "overload") service.overload = overloadOf(dice);
  if (name === outline.protectedService && protection === "scaling" && !isInSets) {
    const most = name === "api" && has.regions ? { east: 2 * servers.api } : 2 * servers[name];
    service.start = { takes: "5s" };
    service.scaling = { target: "70%", every: "5s", min: service.servers, max: most };
  }
  if (name !== "web") return { ...service, does: [{ logic: randomTime(dice, workMs) }] };
  if (isInSets) service.shards = "sets";
  return { ...service, does: workOfWeb(outline, dice, workMs), calls: callsOfWeb(outline) };
}

function callsRps({ has, looksRps, buysRps, eastShare }: Outline, name: ServiceName): number {
  if (name === "index") return looksRps;
  if (name === "side") return buysRps;
  // Sets are equally large, so those of the larger region are busier.
  const skew = name === "web" && has.sets && has.regions ? 2 * eastShare : 1;
  return skew * (looksRps + buysRps);
}

const overloadOf = ({ pick }: Dice): Section =>
  pick({ kind: "queueWait" }, { kind: "codel" }, { kind: "dagor" }, { kind: "concurrencyLimit", limit: 30 });

function workOfWeb({ has, looksRps, buysRps }: Outline, dice: Dice, workMs: number): Section {
  const optionalMs = has.rule ? OPTIONAL_SHARE * workMs : 0;
  const look: Section[] = [{ logic: randomTime(dice, workMs - optionalMs) }];
  const buy: Section[] = [{ logic: randomTime(dice, workMs - optionalMs) }];
  if (has.rule) {
    const ofLookMs = (optionalMs * (looksRps + buysRps)) / looksRps;
    look.push({ part: "extra", does: [{ logic: randomTime(dice, ofLookMs) }] });
  }
  if (has.api) {
    look.push({ call: "api" });
    buy.push({ call: "api" });
  }
  if (has.index) look.push({ call: "index" });
  if (has.side) buy.push({ call: "side" });
  if (has.sets) {
    look.push({ read: 1 });
    buy.push(has.item ? { take: "seat" } : { write: 1 });
  }
  if (has.db) {
    look.push({ call: "db/get", from: dice.pick("primary", "replica") });
    buy.push({ call: "db/put" });
  }
  if (has.partner) buy.push({ call: "partner" });
  if (has.queue) buy.push({ publish: "jobs" });
  return { look, buy };
}

function callsOfWeb({ number, callees, protection }: Outline): Section {
  const { chance, pick } = diceOf(number, "calls");
  const protectedCallee = pick(...callees);
  const termsOf = (callee: string): Section => {
    const terms: Section = { timeout: callee === "partner" ? pick("2s", "3s") : pick("1s", "1s", "2s") };
    if (callee !== "partner" && chance(0.35)) terms.retries = pick(1, 2);
    if (callee === "index" && chance(0.5)) terms.whenFailed = "goOn";
    if (callee !== protectedCallee) return terms;
    if (protection === "pool") return { ...terms, pool: pick(8, 16), whenFull: pick("wait", "wait", "fail") };
    if (protection === "breaker")
      terms.breaker = { location: pick("server", "shared"), window: "5s", open: "3s" };
    return terms;
  };
  return Object.fromEntries(callees.map((callee) => [callee, termsOf(callee)]));
}
