import { test } from "vitest";
import { csvRows, PAGE, simulate } from "./public/accuracy.ts";
import { putTable } from "./put-table.ts";

/** Length of each of the four periods, and the rate of requests. */
const PERIOD_MS = 30_000;
const RATE_RPS = 100;
/** Time of the first attempt of a request in each period [ms]. In the third, it then fails. */
const TOOK_MS = [5, 300, 20, 5];
const SEEDS = ["1", "2", "3", "4", "5"];

interface Composition {
  /** Calls that a client makes at the same time, and as many that wait. */
  readonly places?: number;
  readonly retries?: number;
  /** Time after which a client also calls another server, which answers faster in the second period [ms]. */
  readonly hedgeMs?: number;
  readonly hasBreaker?: boolean;
}

/** What the clients are told, by the name that Kevlar gives it. */
const COMPOSITIONS: Readonly<Record<string, Composition>> = {
  retry: { retries: 2 },
  "retry-breaker": { retries: 2, hasBreaker: true },
  "limit-retry-breaker": { places: 16, retries: 2, hasBreaker: true },
  "limit-hedge-breaker": { places: 16, hedgeMs: 20, hasBreaker: true },
};

/** A scenario in which a server answers, answers slowly, fails, and answers again. */
function scenarioOf({ places, retries = 0, hedgeMs, hasBreaker = false }: Composition): object {
  const breaker = hasBreaker ? { breaker: { per: "service", inARow: 5, open: "500ms" } } : {};
  const faultOf = (partner: string, period: number, more: object) => ({
    kind: "grayPartner",
    partner,
    at: `${period * PERIOD_MS}ms`,
    for: `${PERIOD_MS}ms`,
    ...more,
  });
  // A late first attempt is never faster than the second, so it counts as given up.
  const hedge = hedgeMs === undefined ? {} : { timeout: `${hedgeMs}.5ms`, whenFailed: { call: "other" } };
  return {
    version: 1,
    name: "an outage",
    defaults: "neutral",
    run: { to: `${4 * PERIOD_MS}ms` },
    traffic: { call: { background: [{ from: "0s", to: `${4 * PERIOD_MS}ms`, rate: `${RATE_RPS}/s` }] } },
    requests: { call: { does: [{ call: "client" }], timeout: "10s", retries: 0 } },
    services: {
      client: {
        ...(places === undefined ? { threads: "none" } : { servers: 1, threads: places, queue: places }),
        does: [{ call: "dependency" }],
        calls: {
          dependency: { retries, ...breaker, ...hedge },
          ...(hedgeMs === undefined ? {} : { other: breaker }),
        },
      },
    },
    partners: {
      dependency: { serviceTime: `${TOOK_MS[0]}ms` },
      ...(hedgeMs === undefined ? {} : { other: { serviceTime: "30ms" } }),
    },
    faults: [
      faultOf("dependency", 1, { delay: "295ms" }),
      faultOf("dependency", 2, { delay: "15ms", failures: "100%" }),
      ...(hedgeMs === undefined ? [] : [faultOf("other", 2, { failures: "100%" })]),
    ],
  };
}

/** The percentage of requests answered in each period. */
async function simulated(composition: Composition): Promise<number[]> {
  const good = [0, 0, 0, 0];
  const all = [0, 0, 0, 0];
  for (const seed of SEEDS) {
    const { series } = await simulate(scenarioOf(composition), seed);
    const add = (sums: number[], counts: readonly (number | null)[], windowMs: number) =>
      counts.forEach((count, w) => {
        const period = Math.min(3, Math.floor((w * windowMs) / PERIOD_MS));
        sums[period] = (sums[period] ?? 0) + (count ?? 0);
      });
    add(good, series.latency.call?.answered ?? [], series.partWindowMs);
    add(all, series.steps.call?.offered ?? [], series.stepWindowMs);
  }
  return good.map((count, period) => (100 * count) / (all[period] ?? 1));
}

/** The percentage for which a client has room, while calls do not fail. */
const formula = ({ places = Number.POSITIVE_INFINITY, hedgeMs }: Composition): number[] =>
  TOOK_MS.map((ms, period) => {
    const heldMs = hedgeMs === undefined || ms < hedgeMs ? ms : hedgeMs + 30;
    return period === 2 ? 0 : Math.min(100, (100 * places) / ((RATE_RPS * heldMs) / 1000));
  });

const textOf = (shares: readonly number[]) => shares.map((share) => `${+share.toFixed(1)}`).join(", ");

test("An outage with retries, breakers and limits in Kevlar", async () => {
  const rows = csvRows("kevlar.csv");
  const lines: string[] = [];
  for (const [name, composition] of Object.entries(COMPOSITIONS)) {
    const own = rows.filter((row) => row.composition === name);
    const of = (column: string) =>
      textOf(own.map(({ offered, [column]: count }) => (100 * Number(count)) / Number(offered)));
    const predicted = own.every((row) => row.predicted !== "") ? of("predicted") : "–";
    lines.push(
      `| ${name} | ${of("answered")} | ${predicted} | ${textOf(await simulated(composition))} | ${textOf(formula(composition))} |`,
    );
  }
  const table = [
    "| clients with | measured | hongbao, predicted | hongbao, simulated | formula: room for calls |",
    "| --- | --- | --- | --- | --- |",
    ...lines,
  ].join("\n");
  console.log(table);
  putTable(PAGE, "An outage with retries", table);
});
