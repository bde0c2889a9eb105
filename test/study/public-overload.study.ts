import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "csv-parse/sync";
import { greatest, group, max, median, sort, sum } from "d3-array";
import { test } from "vitest";
import { publish, simulate } from "./public/accuracy.ts";

/** A checkout of github.com/Stvdputten/Orchestration. It names no licence, so this project holds none of its data. */
const FOLDER = process.env.ORCHESTRATION;
const CONNECTIONS = 512;
const SECONDS = 10;
/** Usual value of other systems, in per cent. */
const CROWDING = 2;

/** A system keeps up with a load if it answers this share of the requests. */
const KEEPS_UP = 0.95;

interface Load {
  /** Requests a second that were sent, and answered. */
  readonly sent: number;
  readonly answered: number;
}

test.skipIf(FOLDER === undefined)("DeathStarBench beyond its best throughput", async () => {
  const found = new Map<string, [forecast: number, measured: number][]>();
  const add = (name: string, forecast: number, measured: number) =>
    found.set(name, [...(found.get(name) ?? []), [forecast, measured]]);
  for (const { cores, loads } of experiments()) {
    const best = greatest(loads, ({ answered }) => answered) as Load;
    const slower = (1 + CROWDING / 100) ** Math.log2(CONNECTIONS / cores);
    const even = await throughput(best.answered, cores, 0);
    const crowded = await throughput(best.answered, cores, CROWDING);
    for (const { answered } of loads.filter(({ sent }) => sent > best.sent)) {
      add("hongbao, simulated", even, answered);
      add(`hongbao with \`crowding: ${CROWDING}%\`, simulated`, crowded, answered);
      add("formula: best throughput", best.answered, answered);
      add(`formula: ${CROWDING} % less for each doubling`, best.answered / slower, answered);
    }
  }
  publish(
    "DeathStarBench in overload",
    [...found].map(([name, pairs]) => ({ name, pairs })),
  );
  console.log(whereToMeasure());
});

/** How far the capacity is off that is measured at the heaviest load, and the verdicts on twice the CPU that follow from it. */
function whereToMeasure(): string {
  const all = experiments();
  const ends = all.map(({ loads }) => ({
    best: max(loads, ({ answered }) => answered) ?? 0,
    heaviest: loads.at(-1)?.answered ?? 0,
  }));
  const lost = ends.map(({ best, heaviest }) => 1 - heaviest / best);
  const right = (["best", "heaviest"] as const).map((end) => {
    const verdicts = all.flatMap(({ name, cores, loads }) => {
      const single = all.findIndex((other) => other.name === name && other.cores === 1);
      const capacity = 2 * (ends[single]?.[end] ?? 0);
      return cores === 1
        ? []
        : loads.map(({ sent, answered }) => sent <= capacity === answered >= KEEPS_UP * sent);
    });
    return `from ${end} ${verdicts.filter(Boolean).length} of ${verdicts.length} right`;
  });
  const percent = (share = 0) => `${(100 * share).toFixed(0)} %`;
  return `Heaviest load: median ${percent(median(lost))} below the best, at most ${percent(max(lost))}. Twice the CPU: ${right.join(", ")}.`;
}

/** The medians of each load of each experiment, the lightest load first. */
function experiments(): { name: string; cores: number; loads: Load[] }[] {
  const tables = ["k8s", "nomad", "swarm"].flatMap((orchestrator) =>
    [1, 2].map((cores) => ({ orchestrator, cores, exp: `exp${11 + cores}` })),
  );
  return tables.flatMap(({ orchestrator, cores, exp }) => {
    const text = readFileSync(join(FOLDER ?? "", "Dataset/All", `df-${exp}-${orchestrator}.csv`));
    const rows = (parse(text, { columns: true }) as Record<string, string>[]).filter(
      ({ Exp }) => Exp === exp,
    );
    // Many requests to the third application, the media service, fail.
    return ["hr", "sn"].flatMap((application) => {
      const own = rows.filter(({ Benchmark }) => Benchmark === application);
      const loads = [...group(own, ({ Requests }) => Number(Requests))].map(([sent, runs]) => ({
        sent,
        answered: median(runs, ({ ReqSec }) => Number(ReqSec)) ?? 0,
      }));
      const name = `${orchestrator} ${application}`;
      return loads.length === 0 ? [] : [{ name, cores, loads: sort(loads, ({ sent }) => sent) }];
    });
  });
}

/** Requests a second that all connections get from a server whose best throughput is known. */
async function throughput(best: number, cores: number, crowding: number): Promise<number> {
  const { series } = await simulate({
    version: 1,
    name: "Load test",
    defaults: "neutral",
    run: { from: "2026-01-01 10:00", to: `${SECONDS}s` },
    access: { serviceTime: "0ms" },
    traffic: { ask: { closed: { clients: CONNECTIONS } } },
    requests: { ask: { does: [{ call: "app" }] } },
    services: {
      app: {
        threads: CONNECTIONS,
        cores,
        crowding: `${crowding}%`,
        does: [{ logic: { exponential: `${((1000 * cores) / best).toFixed(4)}ms` } }],
      },
    },
  });
  const { full = [] } = series.steps.ask ?? {};
  return sum(full.slice(0, (1000 * SECONDS) / series.stepWindowMs)) / SECONDS;
}
