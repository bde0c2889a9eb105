/** Random systems of two or three tiers of small services, whose work varies widely. One limit of one tier has a load of 40 to 120 %. */
import { range } from "d3-array";
import type { Budget } from "./budgets.ts";
import { type Dice, diceOf } from "./dice.ts";
import type { Fault } from "./faults.ts";
import type { Section } from "./outline.ts";
import { milliseconds, percent, whole } from "./values.ts";

type Limit = "cores" | "threads" | "pool";

interface Tiers {
  readonly number: number;
  /** Each tier calls the next. */
  readonly names: readonly string[];
  readonly servers: readonly number[];
  readonly peakRps: number;
  /** The busiest tier, its busiest limit, and the load of that limit at the peak. */
  readonly busy: number;
  readonly limit: Limit;
  readonly load: number;
  /** Where the long work is: nowhere, in a request type of its own, or in a feature of the usual requests. */
  readonly mix: "none" | "request" | "part";
  readonly longShare: number;
  readonly retries: number;
  readonly hasAutoscaler: boolean;
  readonly isSteady: boolean;
  /** The share of the users in a second region; 0 without one. */
  readonly smallShare: number;
}

/** The long work takes at most this time [ms]. */
const LONG_MAX_MS = 300;

export function tieredSystemOf(number: number): { sections: Section; faults: Fault[]; budgets: Budget[] } {
  const tiers = tiersOf(number);
  const sections = { ...regionsOf(tiers), ...usersOf(tiers), services: servicesOf(tiers) };
  return { sections, faults: faultsOf(tiers), budgets: budgetsOf(tiers) };
}

function tiersOf(number: number): Tiers {
  const { between, pick, chance } = diceOf(number, "tiers");
  const names = pick(["web", "api"], ["web", "api", "store"]);
  const busy = pick(...range(names.length));
  const limit =
    busy < names.length - 1 ? pick("cores", "threads", "pool") : pick("cores", "cores", "threads");
  const load = between(0.4, 1.2);
  const mix = pick("none", "request", "request", "part");
  return {
    number,
    names,
    servers: names.map(() => Math.round(4 * 10 ** between(0, 1))),
    peakRps: Math.round(between(1500, 2300)),
    busy,
    limit,
    load,
    mix,
    longShare: mix === "none" ? 0 : pick(0.004, 0.01, 0.03, 0.1),
    retries: pick(0, 0, 1),
    hasAutoscaler: limit === "cores" && chance(0.25),
    isSteady: load < 0.95 && chance(0.4),
    smallShare: pick(0, 0, 0, pick(0.02, 0.05, 0.15)),
  };
}

function regionsOf({ smallShare }: Tiers): Section {
  const main = { id: "main", users: percent(1 - smallShare), campuses: ["m1", "m2", "m3"] };
  if (smallShare === 0) return { regions: [main] };
  const between = ["main", "small"];
  return {
    regions: [main, { id: "small", users: percent(smallShare), campuses: ["s1"] }],
    lines: [{ id: "line", between, bandwidth: "10Gbps", delay: "20ms" }],
    routes: [{ id: "route", between, lines: ["line"] }],
  };
}

function usersOf({ peakRps, load, mix, longShare, isSteady }: Tiers): Section {
  const curveOf = (name: string, topRps: number): Section => {
    const steadyRps = isSteady ? topRps : (topRps * Math.min(0.6, 0.7 * load)) / load;
    const rate = (rateRps: number) => `${rateRps.toFixed(2)}/s`;
    const frames = [0, 3, 25, 28].map((afterS, i) => ({
      after: `${afterS}s`,
      rate: rate(i === 0 || i === 3 ? 0 : topRps - steadyRps),
    }));
    return { background: [{ rate: rate(steadyRps) }], rounds: isSteady ? [] : [{ name, at: "15s", frames }] };
  };
  const reportShare = mix === "request" ? longShare : 0;
  const traffic: Section = { page: curveOf("page", peakRps * (1 - reportShare)) };
  const requests: Section = { page: { does: [{ call: "web/short" }] } };
  if (reportShare > 0) {
    traffic.report = curveOf("report", peakRps * reportShare);
    requests.report = { does: [{ call: "web/long" }] };
  }
  return { client: { retries: 0 }, traffic, requests };
}

/** The last tier comes first, because threads and connections are held for the time of all tiers behind them. */
function servicesOf(tiers: Tiers): Section {
  const services: [string, Section][] = [];
  let behindMs = 0;
  for (const tier of range(tiers.names.length).reverse()) {
    const { service, ownMs } = serviceOf(tiers, tier, behindMs);
    services.unshift([tiers.names[tier] ?? "", service]);
    behindMs += ownMs;
  }
  return Object.fromEntries(services);
}

function serviceOf(tiers: Tiers, tier: number, behindMs: number): { service: Section; ownMs: number } {
  const { peakRps, load, retries } = tiers;
  const dice = diceOf(tiers.number, `tier ${tier}`);
  const { between, pick, chance } = dice;
  const servers = tiers.servers[tier] ?? 1;
  const callee = tiers.names[tier + 1];
  const isBusy = (limit: Limit) => tier === tiers.busy && limit === tiers.limit;
  const loadOf = (limit: Limit) => (isBusy(limit) ? load : between(0.15, Math.min(0.6, load)));
  const placesFor = (heldMs: number, limit: Limit) =>
    whole((peakRps * heldMs) / 1000 / servers / loadOf(limit)) + (isBusy(limit) ? 0 : 2);
  const cores = pick(1, 2, 2, 4);
  const logicMs = (1000 * loadOf("cores") * servers * cores) / peakRps;
  const waitMs = pick(0, 5, 20) + (isBusy("threads") ? 10 : 0);
  const threads = placesFor(behindMs + logicMs + waitMs, "threads");
  const service: Section = {
    servers,
    cores,
    threads: isBusy("threads") ? threads : Math.max(threads, pick(8, 50, 200)),
    queue: pick(20, 100, 1000),
    choose: pick("inTurn", "random"),
    does: workOf(tiers, dice, { logicMs, waitMs }, callee),
  };
  if (chance(0.5)) service.health = { every: "2s", failures: 2 };
  if (tier === tiers.busy && tiers.hasAutoscaler) {
    service.start = { takes: "5s" };
    service.scaling = { min: servers, max: 3 * servers, request: cores, target: "60%" };
  }
  if (callee !== undefined) {
    const whenFull = pick(
      { whenFull: "wait", poolTimeout: "500ms" },
      { whenFull: "wait", poolTimeout: "200ms" },
      { whenFull: "fail" },
    );
    const pool = (isBusy("pool") || chance(0.3)) && { pool: placesFor(behindMs, "pool"), ...whenFull };
    service.calls = { [callee]: { timeout: pick("1s", "2s"), retries, ...pool } };
  }
  return { service, ownMs: logicMs + waitMs };
}

/** The long work is 15 to 50 % of all work. */
function workOf(
  { mix, longShare }: Tiers,
  dice: Dice,
  { logicMs, waitMs }: { logicMs: number; waitMs: number },
  callee: string | undefined,
): Section {
  const longWork = dice.between(0.15, 0.5);
  const longMs = (meanMs: number) =>
    longShare === 0 ? 0 : Math.min(LONG_MAX_MS, (meanMs * longWork) / longShare);
  const shortMs = (meanMs: number) =>
    (meanMs - longShare * longMs(meanMs)) / (mix === "part" ? 1 : 1 - longShare);
  const steps = (msOf: (meanMs: number) => number): Section[] => [
    { logic: widelyVaryingTime(dice, msOf(logicMs)) },
    ...(waitMs > 0 ? [{ wait: widelyVaryingTime(dice, msOf(waitMs)) }] : []),
  ];
  const call = (operation: string) => (callee === undefined ? [] : [{ call: `${callee}/${operation}` }]);
  const slowPart =
    mix === "part" ? [{ part: "slow", share: `${100 * longShare}%`, does: steps(longMs) }] : [];
  const short = [...steps(shortMs), ...slowPart, ...call("short")];
  return mix === "request" ? { short, long: [...steps(longMs), ...call("long")] } : { short };
}

/** The standard normal distribution's 99th percentile. */
const Z_99 = 2.326;

/** A constant, exponential or lognormal time, whose p99 is up to 26 times its median. */
function widelyVaryingTime({ between, pick }: Dice, meanMs: number): string | Section {
  const sigma = between(0.5, 1.4);
  const medianMs = meanMs / Math.exp(sigma ** 2 / 2);
  const lognormal = { median: milliseconds(medianMs), p99: milliseconds(medianMs * Math.exp(Z_99 * sigma)) };
  return pick(milliseconds(meanMs), { exponential: milliseconds(meanMs) }, { lognormal });
}

/** Every other system has a fault. */
function faultsOf({ number, names, servers }: Tiers): Fault[] {
  const { between, pick, chance } = diceOf(number, "faults");
  if (chance(0.5)) return [];
  const tier = pick(...range(names.length));
  const service = names[tier];
  const gray = { kind: "grayService", service, region: "main" };
  const fault = pick(
    { kind: "loseIdc", idc: "m1" },
    { kind: "loseServers", service, region: "main", servers: whole((servers[tier] ?? 1) / pick(4, 8)) },
    { ...gray, ...pick({ slower: pick(1.3, 2, 4) }, { delay: "300ms" }, { frozen: true }) },
    { ...gray, servers: 1, ...pick({ slower: 10 }, { silent: "100%" }, { frozen: true }) },
  );
  return [{ ...fault, name: "fault", at: `${whole(between(14, 32))}s`, for: pick("1s", "5s", "15s") }];
}

function budgetsOf({ mix }: Tiers): Budget[] {
  const latency = { figure: "latency", errors: "ignore", clock: "service", max: "1s" } as const;
  const budgets: Budget[] = [
    { id: "pages", figure: "availability", steps: ["page"], min: "99%" },
    { id: "page-p50", ...latency, step: "page", quantile: "50%" },
    { id: "page-p99", ...latency, step: "page", quantile: "99%" },
    { id: "busy", figure: "utilisation", of: "services", max: "90%" },
  ];
  if (mix === "request")
    budgets.push({ id: "report-p50", ...latency, step: "report", quantile: "50%", max: "5s" });
  return budgets;
}
