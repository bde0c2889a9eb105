/** Sets and consumers that scale by themselves, and a spike that makes them do so. */
import type { Budget } from "./budgets.ts";
import { type Dice, diceOf } from "./dice.ts";
import type { Fault } from "./faults.ts";
import type { Section } from "./outline.ts";
import { perSecond, randomTime, whole } from "./values.ts";

const PEAK_RPS = 5000;

export function autoscaledSystemOf(number: number): {
  sections: Section;
  faults: Fault[];
  budgets: Budget[];
} {
  const dice = diceOf(number, "autoscalers");
  const { chance, pick } = dice;
  const sets = pick(2, 4, 6);
  const steadyShare = pick(0.3, 0.5, 0.7);
  const top = perSecond((1 - steadyShare) * PEAK_RPS);
  const frames = [
    { after: "0s", rate: "0/s" },
    { after: pick("2s", "20s", "45s"), rate: top },
    { after: "80s", rate: top },
  ];
  const isShared = chance(0.4);
  const sections = {
    run: { to: "100s" },
    client: { retries: 0 },
    traffic: {
      buy: {
        background: [{ rate: perSecond(steadyShare * PEAK_RPS) }],
        rounds: [{ name: "spike", at: "20s", frames }],
      },
    },
    requests: { buy: { home: "new", does: [{ call: "web" }] } },
    sets: { count: sets },
    services: { web: serviceOf(dice, sets, steadyShare) },
    queues: { jobs: queueOf(dice, isShared ? 1 : sets, steadyShare, isShared) },
  };
  const fault = pick(
    { kind: "loseServers", service: "web", cell: "set-00", servers: 1 },
    { kind: "grayService", service: "web", cell: "set-01", slower: 2 },
    { kind: "stopConsumers", queue: "jobs", consumers: 1 },
  );
  const faults = chance(0.5) ? [{ ...fault, name: "fault", at: pick("25s", "50s"), for: "20s" }] : [];
  return { sections, faults, budgets: BUDGETS };
}

/** It begins with the servers for its steady load. */
function serviceOf(dice: Dice, sets: number, steadyShare: number): Section {
  const { pick } = dice;
  const [cores, workMs, target] = [pick(2, 4), pick(8, 16), pick(0.5, 0.7)];
  const atPeak = (PEAK_RPS * workMs) / 1000 / cores / target / sets;
  const min = sets * Math.ceil(steadyShare * atPeak);
  return {
    shards: "sets",
    cores,
    threads: 50,
    start: { takes: pick("0s", "10s") },
    scaling: {
      min,
      max: Math.max(min, sets * whole(pick(0.9, 2) * atPeak)),
      request: cores,
      target: `${100 * target}%`,
    },
    does: [{ logic: randomTime(dice, workMs) }, { publish: "jobs" }],
  };
}

function queueOf(dice: Dice, copies: number, steadyShare: number, isShared: boolean): Section {
  const { chance, pick } = dice;
  const workMs = pick(5, 20);
  const atPeak = (PEAK_RPS * workMs) / 1000 / copies;
  const min = Math.ceil(pick(1.2, 1.6) * steadyShare * atPeak);
  const max = whole(pick(2, 4) * atPeak);
  return {
    consumers: isShared ? { all: min } : min,
    scaling: { min, max, backlog: pick(10, 100, 1000) },
    start: { takes: pick("0s", "10s") },
    serviceTime: randomTime(dice, workMs),
    ...(chance(0.5) && { partitions: max, readBy: "owner", rebalance: pick("0s", "3s") }),
    ...(chance(0.4) && { batch: { size: pick(16, 500), wait: "20ms" } }),
  };
}

const BUDGETS: Budget[] = [
  { id: "buys", figure: "availability", steps: ["buy"], min: "99%" },
  {
    id: "buy-p99",
    figure: "latency",
    errors: "ignore",
    clock: "service",
    step: "buy",
    quantile: "99%",
    max: "1s",
  },
  { id: "age", figure: "queueAge", queue: "jobs", max: "20s" },
];
