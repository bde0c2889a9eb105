import { greatest, group, least, max, min } from "d3-array";
import { test } from "vitest";
import { csvRows, publish, simulate } from "./public/accuracy.ts";

/** The method was developed on the measurements of these two students, and tested on those of the other seven. */
const DEVELOPED_ON = new Set(["gokul-uf", "cribin"]);
/** Largest distance from Little's law of a measurement that counts; beyond it, a load generator had failed. */
const LITTLE_MAX = 0.15;
const REQUESTS_MIN = 4000;
const REQUESTS_PER_CLIENT = 30;
/** Mean time of the slowest of three equal exponential times, as a multiple of their mean. */
const SLOWEST_OF_THREE = 11 / 6;

interface SetUp {
  clients: number;
  /** Threads of each middleware. */
  workers: number;
  perSecond: number;
  latencyMs: number;
  /** What hongbao 0.11 predicted; NaN for the measurements that were given. */
  predicted: number;
}

const NO_NETWORK = { rtt: "0ms", loss: "0%" };

/** One experiment, and the three measurements from which its others are predicted. */
interface Experiment {
  middlewares: number;
  isTripled: boolean;
  light: SetUp;
  full: SetUp;
  largest: SetUp;
  maxPerSecond: number;
}

test("1,112 set-ups of a middleware: throughput, from three measurements of each experiment", async () => {
  const rows = csvRows("middleware.csv").filter(({ project = "" }) => !DEVELOPED_ON.has(project));
  const methods = ["hongbao, predicted", "hongbao, simulated", "formula: contention", "formula: bounds"];
  const pairs = methods.map((): [number, number][] => []);
  for (const members of group(rows, (row) =>
    [row.project, row.experiment, row.operation, row.bytes].join(),
  ).values()) {
    const setUps = members.map(setUpOf).filter(obeysLittle);
    const experiment = experimentOf(members[0]?.experiment ?? "", setUps);
    const workMs = await fittedWork(experiment);
    for (const setUp of setUps.filter(({ predicted }) => !Number.isNaN(predicted))) {
      const forecasts = [
        setUp.predicted,
        await throughput(experiment, setUp.clients, setUp.workers, workMs),
        withContention(experiment, setUp),
        withBounds(experiment, setUp),
      ];
      for (const [i, forecast] of forecasts.entries()) pairs[i]?.push([forecast, setUp.perSecond]);
    }
  }
  publish(
    "Middlewares of seven students",
    methods.map((name, i) => ({ name, pairs: pairs[i] ?? [] })),
  );
});

function setUpOf(row: Record<string, string>): SetUp {
  const [clients, workers, perSecond, latencyMs] = ["clients", "workers", "per_s", "ms"].map((key) =>
    Number(row[key]),
  );
  return {
    clients: clients ?? 0,
    workers: workers ?? 0,
    perSecond: perSecond ?? 0,
    latencyMs: latencyMs ?? 0,
    predicted: row.hongbao === "" ? Number.NaN : Number(row.hongbao),
  };
}

function obeysLittle({ clients, perSecond, latencyMs }: SetUp): boolean {
  return perSecond > 0 && Math.abs((perSecond * latencyMs) / 1000 / clients - 1) <= LITTLE_MAX;
}

function experimentOf(name: string, setUps: readonly SetUp[]): Experiment {
  const fewest = min(setUps, ({ workers }) => workers);
  const most = max(setUps, ({ workers }) => workers);
  const few = setUps.filter(({ workers }) => workers === fewest);
  const light = least(few, ({ clients }) => clients);
  const full = greatest(few, ({ clients }) => clients);
  const largest = greatest(
    setUps.filter(({ workers }) => workers === most),
    ({ clients }) => clients,
  );
  if (light === undefined || full === undefined || largest === undefined) throw new Error(`${name} is empty`);
  const maxPerSecond = Math.max(full.perSecond, largest.perSecond);
  const middlewares = name === "one" ? 1 : 2;
  return { middlewares, isTripled: name === "three", light, full, largest, maxPerSecond };
}

/** How long a thread works for a request [ms], so that the simulated throughput at full load is the measured one. */
async function fittedWork(experiment: Experiment): Promise<number> {
  const { middlewares, full, maxPerSecond } = experiment;
  const longest = Math.max(0, timeOutsideThreads(experiment, 0));
  const limited = (workMs: number) => Math.min(longest, Math.max(0, workMs));
  const threadMs = full.workers * middlewares * 1000;
  let workMs = limited(threadMs / full.perSecond - 1300 / maxPerSecond);
  for (let i = 0; i < 3; i++) {
    const simulated = await throughput(experiment, full.clients, full.workers, workMs);
    workMs = limited(workMs + threadMs * (1 / full.perSecond - 1 / simulated));
  }
  return workMs;
}

/** What is left of the latency at a light load [ms] for the network between clients and middleware. */
function timeOutsideThreads({ light, isTripled, maxPerSecond }: Experiment, workMs: number): number {
  const stationMs = 1000 / maxPerSecond;
  return light.latencyMs - stationMs * (2 + (isTripled ? SLOWEST_OF_THREE : 1)) - workMs;
}

/** Simulated requests a second. */
async function throughput(
  experiment: Experiment,
  clients: number,
  workers: number,
  workMs: number,
): Promise<number> {
  const { middlewares, isTripled, maxPerSecond } = experiment;
  const ms = (time: number) => `${Math.max(0, time).toFixed(5)}ms`;
  const thinkMs = Math.max(0, timeOutsideThreads(experiment, workMs));
  const logic = { logic: { exponential: ms(1000 / maxPerSecond) } };
  const station = { threads: 5000, cores: 1, does: [logic] };
  const seconds = Math.max(REQUESTS_MIN, REQUESTS_PER_CLIENT * clients) / maxPerSecond;
  const { latencyMs } = await simulate({
    version: 1,
    name: "Key-value middleware",
    defaults: "neutral",
    run: { from: "2026-01-01 10:00", to: ms(1000 * seconds) },
    traffic: { ask: { closed: { clients, think: ms(thinkMs) } } },
    requests: { ask: { does: [{ call: "load" }] } },
    access: { serviceTime: "0ms" },
    // The way between clients and middleware is part of `think`.
    carriers: { cityRtt: "0ms", access: { wifi: NO_NETWORK, "4g": NO_NETWORK } },
    services: {
      // The load generator's machine, and the thread of the middleware that reads all requests.
      load: { threads: "none", cores: 1, does: [logic, { call: "net" }] },
      net: { threads: "none", cores: 1, does: [logic, { call: "workers" }] },
      workers: {
        servers: middlewares,
        threads: workers,
        queue: 5000,
        does: [
          { wait: ms(workMs) },
          isTripled
            ? { all: [{ call: "memcached" }, { call: "second" }, { call: "third" }] }
            : { call: "memcached" },
        ],
      },
      memcached: station,
      ...(isTripled && { second: station, third: station }),
    },
  });
  return (1000 * clients) / ((latencyMs["ask" as "shake"].client.mean ?? Number.NaN) + thinkMs);
}

/** Amdahl's law, once along the clients and once along the threads: the Universal Scalability Law without its second term. */
function withContention({ light, full, largest }: Experiment, { clients, workers }: SetUp): number {
  const slope = (high: SetUp, low: SetUp, key: "clients" | "workers", perSecond: number) =>
    Math.max(0, (high[key] / perSecond - low[key] / low.perSecond) / (high[key] - low[key]));
  const byClient = slope(largest, light, "clients", largest.perSecond);
  const byWorker = slope(largest, full, "workers", Math.max(largest.perSecond, full.perSecond));
  return Math.min(
    clients / (light.clients / light.perSecond + byClient * (clients - light.clients)),
    workers / (full.workers / full.perSecond + byWorker * (workers - full.workers)),
  );
}

/** Asymptotic bounds: of the clients, of the threads, and of the slowest station. */
function withBounds({ light, full, maxPerSecond }: Experiment, { clients, workers }: SetUp): number {
  return Math.min(
    (1000 * clients) / light.latencyMs,
    (full.perSecond * workers) / full.workers,
    maxPerSecond,
  );
}
