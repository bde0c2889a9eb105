import { readFileSync } from "node:fs";
import { range, sum } from "d3-array";
import { test } from "vitest";
import { parse } from "yaml";
import { PAGE, simulate } from "./public/accuracy.ts";
import { stabilitySim } from "./public/stability-sim.ts";
import { putTable } from "./put-table.ts";

/** A checkout of github.com/marcbrooker/stability-sim. */
const FOLDER = process.env.STABILITY_SIM;
const SEEDS = range(1, 61).map(String);
const PART_MS = 10_000;
const PARTS = range(6);

/** Stability Sim's name of each failure, and the file of the gallery. */
const CLASSICS: readonly (readonly [id: string, file: string])[] = [
  ["metastable-retry", "retry-storm"],
  ["timeout-cascade", "full-server"],
  ["goodput-collapse", "stale-queue"],
  ["cache-stampede", "slow-database-behind-cache"],
  ["connection-pool-exhaustion", "pool-exhaustion"],
  ["cache-flush", "cache-loss"],
  ["lb-sinkholing", "sinkhole"],
  ["gc-death-spiral", "crowded-server"],
];

/** Requests that ended in a period: the answered ones, and all. */
type Ended = readonly [answered: number, all: number];

test.skipIf(FOLDER === undefined)("The classic failures, beside Stability Sim", async () => {
  const theirs = await stabilitySim(FOLDER ?? "");
  const rows: string[] = [];
  for (const [id, file] of CLASSICS) {
    const text = readFileSync(new URL(`../../scenarios/classics/${file}.yaml`, import.meta.url), "utf8");
    const scenario = parse(text) as Classic;
    const own: Ended[][] = [];
    for (const seed of SEEDS) own.push(await endedIn(scenario, seed));
    const others = SEEDS.map((seed) => theirs.endedIn(id, Number(seed), PARTS.length, PART_MS / 1000));
    rows.push(`| \`${file}\` | ${sharesOf(others)} | ${sharesOf(own)} | ${percent(couldAnswer(scenario))} |`);
  }
  const head = ["| file | Stability Sim | hongbao | formula: capacity / load |", "| --- | --- | --- | --- |"];
  const table = [...head, ...rows].join("\n");
  console.log(table);
  putTable(PAGE, "Classic failures", table);
});

async function endedIn(scenario: Classic, seed: string): Promise<Ended[]> {
  const { series } = await simulate(scenario, seed);
  const { full, refused, failed } = series.steps.ask as Record<"full" | "refused" | "failed", number[]>;
  const size = PART_MS / series.stepWindowMs;
  return PARTS.map((i) => {
    const [answered, ...lost] = [full, refused, failed].map((counts) =>
      sum(counts.slice(i * size, (i + 1) * size)),
    );
    return [answered ?? 0, (answered ?? 0) + sum(lost)];
  });
}

const percent = (share: number): string => (100 * share).toFixed(0);

/** The share of answered requests in each period, over all seeds [%]. */
const sharesOf = (runs: readonly (readonly Ended[])[]): string =>
  PARTS.map((i) =>
    percent(sum(runs, (run) => run[i]?.[0] ?? 0) / (sum(runs, (run) => run[i]?.[1] ?? 0) || 1)),
  ).join(", ");

interface Service {
  servers?: number;
  threads: number;
  cores?: number;
  calls?: Record<string, { cache?: { hit: string } }>;
  does: [{ logic: { exponential: string } }];
}

interface Classic {
  traffic: { ask: { background: [{ rate: string }] } };
  services: Record<string, Service>;
}

/** The share of requests that the last part can answer without the fault. */
function couldAnswer({ traffic, services }: Classic): number {
  const [name = "", last] = Object.entries(services).at(-1) ?? [];
  const hit = Number.parseFloat(services.caller?.calls?.[name]?.cache?.hit ?? "0") / 100;
  const load = Number.parseFloat(traffic.ask.background[0].rate) * (1 - hit);
  if (last === undefined || load === 0) return 1;
  const text = last.does[0].logic.exponential;
  const seconds = Number.parseFloat(text) / (text.endsWith("ms") ? 1000 : 1);
  return Math.min(1, ((last.servers ?? 1) * (last.cores ?? last.threads)) / seconds / load);
}
