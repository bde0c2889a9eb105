/** The keys of proxies and client libraries that react to single calls or servers, each with a fault that makes it act. */
import type { Dice } from "../dice.ts";
import type { Fault } from "../faults.ts";
import type { Outline, Section, ServiceName } from "../outline.ts";
import { whole } from "../values.ts";
import type { Settings } from "./settings.ts";

/** The service `web`, a service that it calls, and the terms of these calls. */
interface Pair {
  readonly outline: Outline;
  readonly web: Section;
  readonly name: string;
  readonly servers: number;
  readonly callee: Section;
  readonly terms: Section;
}

/** Adds its keys, and returns a fault without a time. */
type Feature = (pair: Pair, dice: Dice) => Fault;

const PROBES = { every: "2s", timeout: "1s", failures: 2 };

const ofDataCentre = ({ pick }: Dice): Fault => ({ kind: pick("loseIdc", "isolateCampus"), idc: "e2" });

const ofAllServers = ({ name }: Pair, { pick }: Dice): Fault => ({
  kind: "grayService",
  service: name,
  ...pick({ failures: pick("30%", "70%", "100%") }, { frozen: true }, { slower: pick(4, 10) }),
});

const ofOneServer = ({ name }: Pair, { pick }: Dice): Fault => ({
  service: name,
  servers: 1,
  ...pick(
    { kind: "loseServers" },
    {
      kind: "grayService",
      ...pick({ failures: "100%" }, { silent: "100%" }, { frozen: true }, { slower: 10 }),
    },
  ),
});

const resilience4j: Feature = (pair, dice) => {
  const { pick } = dice;
  const counted = { window: pick("5s", "10s"), minCalls: pick(20, 100), failures: "50%" };
  pair.terms.breaker = { location: "server", ...counted, open: pick("5s", "10s"), probes: pick(3, 10) };
  return ofAllServers(pair, dice);
};

const gobreaker: Feature = (pair, dice) => {
  pair.terms.breaker = { location: "server", inARow: 5, open: dice.pick("3s", "10s") };
  return dice.pick(ofAllServers, ofAllServers, ofOneServer)(pair, dice);
};

const nginx: Feature = (pair, dice) => {
  const { pick } = dice;
  const { callee, terms } = pair;
  callee.health = { answeredBy: "nobody", passive: { rule: "nginx", failures: pick(1, 3), rest: "10s" } };
  Object.assign(callee, pick({}, { queue: 511, whenFull: "drop" }), pick({}, { choose: "leastBusy" }));
  Object.assign(terms, { retries: 1, connectTimeout: pick("250ms", "2s", "5s") });
  return pick(ofDataCentre(dice), ofOneServer(pair, dice), ofAllServers(pair, dice));
};

const envoy: Feature = (pair, dice) => {
  const { pick } = dice;
  pair.callee.choose = pair.web.choose = "twoChoices";
  pair.callee.health = { ...PROBES, outMax: "50%", passive: { failures: 5, rest: pick("10s", "30s") } };
  pair.terms.connectTimeout = pick("250ms", "1s");
  const partition = { kind: "cutCampuses", between: ["e1", "e2"] };
  return pick(ofDataCentre(dice), partition, ofOneServer(pair, dice), ofAllServers(pair, dice));
};

const haproxy: Feature = (pair, dice) => {
  const { pick } = dice;
  Object.assign(pair.callee, { choose: pick("inTurn", "leastBusy"), health: PROBES });
  Object.assign(pair.terms, { pool: pick(2, 10), poolTo: "server", whenFull: "wait", poolTimeout: "1s" });
  return pick(ofDataCentre(dice), ofOneServer(pair, dice), ofAllServers(pair, dice));
};

const deepCheck: Feature = (pair, dice) => {
  pair.web.health = { ...PROBES, needs: pair.name, whenMore: dice.pick("askAll", "askNone") };
  return ofAllServers(pair, dice);
};

const checkOnThreads: Feature = (pair, dice) => {
  pair.callee.health = { ...PROBES, answeredBy: "threads", whenMore: dice.pick("askAll", "askNone") };
  return dice.pick(ofAllServers, ofOneServer)(pair, dice);
};

const growingPool: Feature = (pair, dice) => {
  const { outline, callee, terms } = pair;
  callee.maxConnections = dice.pick(6, 30) * outline.servers.web;
  Object.assign(terms, { pool: 20, poolMin: 2, whenFull: "wait" });
  return ofAllServers(pair, dice);
};

const localCache: Feature = (pair, { pick }) => {
  pair.terms.cache = { location: "server", hit: pick("50%", "90%"), entries: pick(100, 500) };
  return pick(
    { kind: "loseCallCache", service: "web" },
    { kind: "restartServers", service: "web", batches: 3 },
  );
};

const sameZone: Feature = (pair, dice) => {
  Object.assign(pair.callee, { routing: "sameZone", health: PROBES });
  const quarter = { kind: "loseServers", service: pair.name, servers: whole(pair.servers / 4) };
  return dice.pick(ofDataCentre(dice), quarter);
};

const threadsPerPeer: Feature = (pair, dice) => {
  Object.assign(pair.callee, { threads: pair.servers + dice.pick(30, 100), threadsPerPeer: 1 });
  return ofAllServers(pair, dice);
};

const hedge: Feature = (pair, dice) => {
  const { pick } = dice;
  Object.assign(pair.terms, { hedge: pick("100ms", "300ms") }, pick({}, { pool: 16, whenFull: "wait" }));
  return pick(ofAllServers, ofOneServer)(pair, dice);
};

const FEATURES = [
  ...[resilience4j, resilience4j, gobreaker, nginx, nginx, envoy, envoy, haproxy, haproxy],
  ...[deepCheck, checkOnThreads, growingPool, localCache, sameZone, threadsPerPeer, hedge],
];

const ofPartOfSet = ({ pick }: Dice): Fault =>
  pick(
    { kind: "graySet", set: "set-01", failures: pick("5%", "20%", "70%") },
    { kind: "grayService", service: "web", cell: "set-01", failures: pick("20%", "70%") },
    { kind: "grayService", service: "api", failures: "30%" },
  );

export const DETECTORS: Settings = {
  name: "detectors",
  share: 0.6,
  wishes: ({ chance }) => ({ api: true, ...(chance(0.2) && { sets: true, item: false }) }),
  add({ outline, sections, faults }, dice) {
    const { has, servers } = outline;
    const { pick, chance, between } = dice;
    const period = () => ({ at: `${whole(between(14, 30))}s`, for: pick("5s", "15s", "25s") });
    if (has.sets && has.api && !has.item && chance(0.6))
      faults.push({ ...ofPartOfSet(dice), name: "partial failure", ...period() });
    const services = sections.services as Record<ServiceName, Section>;
    const callees = (["api", "index", "side"] as const).filter((name) => has[name]);
    if (callees.length === 0) return;
    const name = pick(...callees);
    const { web, [name]: callee } = services;
    const terms = (web.calls as Record<ServiceName, Section>)[name];
    const fault = pick(...FEATURES)({ outline, web, name, servers: servers[name], callee, terms }, dice);
    if (chance(0.85)) faults.push({ ...fault, name: "trip", ...period() });
  },
};
