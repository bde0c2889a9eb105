import { bisectRight, cumsum, mean, median } from "d3-array";
import seedrandom from "seedrandom";
import { test } from "vitest";
import { csvRows, publish, simulate } from "./public/accuracy.ts";

/** A visit takes this share of the visits' 95th percentile, and checkouts vary by `SPREAD`: guesses, made on 24 other runs. */
const VISIT_SHARE = 0.75;
const SPREAD = 0.3;
const CHECKOUT_CLIENTS = 10;
const DRAWS = 4000;

interface Setting {
  users: number;
  /** Share of payment calls that fail. */
  failures: number;
  tries: number;
  firstPauseMs: number;
  growth: number;
}

interface Unretried {
  checkoutMs: number;
  visitMs: number;
}

test("Online Boutique: checkout times with retries, from the runs without them", async () => {
  const rows = csvRows("online-boutique.csv");
  const tested = rows.filter(({ set }) => set === "tested");
  const simulated: number[] = [];
  for (const row of tested) {
    const setting = settingOf(row);
    const { latencyMs } = await simulate(boutique(setting, unretried(rows, setting.users)));
    simulated.push(latencyMs["checkout" as "shake"].service.p50 ?? Number.NaN);
  }
  const besideMeasured = (forecast: (row: Record<string, string>, i: number) => number) =>
    tested.map((row, i) => [forecast(row, i), Number(row.checkout_ms)] as const);
  const formula = (figureOf: (setting: Setting, base: Unretried) => number) =>
    besideMeasured((row) => figureOf(settingOf(row), unretried(rows, Number(row.users))));
  publish("Online Boutique with retries", [
    { name: "hongbao, predicted", pairs: besideMeasured(({ hongbao }) => Number(hongbao)) },
    { name: "hongbao, simulated", pairs: besideMeasured((_, i) => simulated[i] ?? Number.NaN) },
    { name: "formula: checkout time + mean pause", pairs: formula(withMeanPause) },
    { name: "Monte Carlo script of 15 lines", pairs: formula(withDice) },
    { name: "no change", pairs: formula((_, { checkoutMs }) => checkoutMs) },
  ]);
});

function settingOf(row: Record<string, string>): Setting {
  return {
    users: Number(row.users),
    failures: Number.parseFloat(row.faults ?? "") / 100,
    tries: Number(row.tries),
    firstPauseMs: 1000 * Number(row.first_pause_s),
    growth: Number(row.growth),
  };
}

/** Mean times of the three runs without retries that had as many users. */
function unretried(rows: readonly Record<string, string>[], users: number): Unretried {
  const given = rows.filter((row) => row.set === "given" && Number(row.users) === users);
  return {
    checkoutMs: mean(given, (row) => Number(row.checkout_ms)) ?? 0,
    visitMs: VISIT_SHARE * (mean(given, (row) => Number(row.session_p95_ms)) ?? 0),
  };
}

function boutique({ users, failures, tries, firstPauseMs, growth }: Setting, base: Unretried): object {
  const { checkoutMs, visitMs } = base;
  const ms = (time: number) => `${time.toFixed(4)}ms`;
  return {
    version: 1,
    name: "Online Boutique",
    defaults: "neutral",
    run: { from: "2026-01-01 10:00", to: `${Math.round(7 * visitMs)}ms` },
    traffic: {
      visit: { closed: { clients: users - CHECKOUT_CLIENTS } },
      checkout: { closed: { clients: CHECKOUT_CLIENTS } },
    },
    access: { serviceTime: "0ms" },
    requests: { visit: { does: [{ call: "user/visit" }] }, checkout: { does: [{ call: "user/checkout" }] } },
    services: {
      user: {
        threads: 5000,
        does: {
          visit: [{ call: "cluster/pages" }, { call: "cluster/checkout" }, { call: "payment" }],
          checkout: [{ call: "cluster/checkout" }, { call: "payment" }],
        },
        calls: { payment: { retries: tries - 1, retryPause: ms(firstPauseMs), backOff: growth } },
      },
      payment: { threads: 5000, does: [{ wait: "1ms" }] },
      // All machines of the cluster together. They are saturated, so each of the users gets an equal part of a visit's time.
      cluster: {
        threads: 5000,
        cores: 1,
        does: {
          pages: [{ logic: { exponential: ms((visitMs - checkoutMs) / users) } }],
          checkout: [{ logic: { lognormal: { median: ms(checkoutMs / users), sigma: SPREAD } } }],
        },
      },
    },
    faults: [{ kind: "grayService", service: "payment", failures: `${100 * failures}%`, at: "0s" }],
  };
}

/** Shares of successful payments by number of retries, and the sum of their pauses. */
function pauses({ failures, tries, firstPauseMs, growth }: Setting): { share: number; ms: number }[] {
  const succeeded = 1 - failures ** tries;
  const sums = cumsum(
    Array.from({ length: tries }, (_, i) => (i === 0 ? 0 : firstPauseMs * growth ** (i - 1))),
  );
  return [...sums].map((ms, i) => ({ share: ((1 - failures) * failures ** i) / succeeded, ms }));
}

function withMeanPause(setting: Setting, { checkoutMs }: Unretried): number {
  return checkoutMs + pauses(setting).reduce((sum, { share, ms }) => sum + share * ms, 0);
}

function withDice(setting: Setting, { checkoutMs }: Unretried): number {
  const random = seedrandom("1");
  const cases = pauses(setting);
  const upTo = cumsum(cases, ({ share }) => share);
  const drawn = Array.from({ length: DRAWS }, () => {
    const normal = Math.sqrt(-2 * Math.log(1 - random())) * Math.cos(2 * Math.PI * random());
    const { ms = 0 } = cases[bisectRight(upTo, random())] ?? {};
    return checkoutMs * Math.exp(SPREAD * normal) + ms;
  });
  return median(drawn) ?? Number.NaN;
}
