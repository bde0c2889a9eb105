import { describe, expect, test } from "vitest";
import type { Figure, Observation } from "../../../src/result/figures/figure.ts";
import type { Result } from "../../../src/result/result.ts";
import { runObserved } from "../../../src/run/run.ts";
import { LogBinSum } from "../../../src/stats/log-bins.ts";
import { smallNight } from "../../system/laws/small-night.ts";

const FAULTS = `[
  {kind: setDatabaseDown, set: set-03, at: "20:00:20", for: 20s, name: down},
  {kind: stopConsumers, queue: wallet, at: "20:00:30", for: 15s}]`;

/** Runs a small night with two faults, and returns the figures of these budgets. */
function observe(...budgets: string[]) {
  return observeUnder([`faults=${FAULTS.replaceAll("\n", " ")}`, "sets.createTries=1"], ...budgets);
}

async function observeUnder(
  set: readonly string[],
  ...budgets: string[]
): Promise<{ figures: Figure[]; result: Result }> {
  const list = `budgets=[${budgets.map((budget) => `{${budget}}`).join(", ")}]`;
  const overrides = ["run.to=20:01", "run.drain=30s", "run.seed=seven", "run.scale=1/100", ...set];
  const { result, budgets: figures } = await runObserved(smallNight(...overrides, list));
  return { figures, result };
}

const only = (figure: Figure | undefined): Observation => {
  const [slice] = figure?.parts[0]?.slices ?? [];
  if (figure?.parts.length !== 1 || slice === undefined) throw new Error(`not one slice: ${figure?.id}`);
  return slice;
};

function ratioOf(observation: Observation): number {
  if (observation.kind !== "ratio") throw new Error("no ratio");
  return observation.part / observation.whole;
}

describe("budgets on requests", async () => {
  const { figures, result } = await observe(
    "id: core, figure: availability, min: 99%",
    "id: full, figure: availability, steps: [open], answers: full, min: 99%",
    "id: halves, figure: availability, steps: whole, min: 99%, slices: {each: 45s}",
    "id: overlap, figure: availability, steps: whole, min: 99%, when: {from: 15s, to: 45s}",
    "id: whole, figure: availability, steps: whole, min: 99%",
    "id: by-region, figure: failed, steps: whole, judge: each, max: 1%",
    "id: failed, figure: failed, steps: whole, max: 1%",
    "id: goodput, figure: goodput, steps: [shake], min: 1/s",
    "id: tries, figure: amplification, steps: [shake], max: 2",
    'id: "off", figure: refused, max: 1%, severity: "off"',
  );
  const byId = new Map(figures.map((figure) => [figure.id, figure]));
  const { simulated } = result;

  test("availability covers shakes, openings and shares unless the budget names other steps", () => {
    const steps = [simulated.shake, simulated.open, simulated.share];
    const answered = steps.reduce((sum, { answered: { full, degraded } }) => sum + full + degraded, 0);
    const ended = steps.reduce((sum, { offered, inFlight }) => sum + offered - inFlight, 0);
    expect(only(byId.get("core"))).toEqual({ kind: "ratio", part: answered, whole: ended, samples: ended });
  });

  test("`answers: full` leaves out degraded answers", () => {
    expect(only(byId.get("full"))).toMatchObject({ part: simulated.open.answered.full });
  });

  test("the requests of all slices add up to those of the whole run and of the overlap", () => {
    const slices = byId.get("halves")?.parts[0]?.slices ?? [];
    const whole = only(byId.get("whole"));
    expect(slices).toHaveLength(2);
    expect(slices.reduce((sum, slice) => sum + slice.samples, 0)).toBe(
      whole.samples + only(byId.get("overlap")).samples,
    );
  });

  test("`judge: each` gives a figure for each region, and their requests add up to all", () => {
    const each = ["sz", "sh"].map((region) => only(byId.get(`by-region[${region}]`)));
    const together = only(byId.get("failed"));
    expect(each.reduce((sum, { samples }) => sum + samples, 0)).toBe(together.samples);
    expect(ratioOf(together)).toBeGreaterThan(0);
  });

  test("goodput is the number of real answers, not of simulated ones, per second with arrivals", () => {
    const { full, degraded } = result.series.steps.shake;
    const answered = [...full.slice(0, 60), ...degraded.slice(0, 60)].reduce((sum, count) => sum + count, 0);
    expect(ratioOf(only(byId.get("goodput")))).toBeCloseTo(answered / 60, 6);
  });

  test("amplification is the number of attempts per request", () => {
    expect(ratioOf(only(byId.get("tries")))).toBe(simulated.shake.attempts / simulated.shake.offered);
  });

  test("a budget with severity `off` is not measured", () => {
    expect(byId.has("off")).toBe(false);
  });
});

describe("budgets on carriers", async () => {
  const CARRIERS = ["telecom", "mobile", "unicom"];
  const each = `carriers: [${CARRIERS.join(", ")}], judge: each`;
  const congested = [
    'faults=[{kind: congestCarrier, region: sz, carrier: mobile, capacity: 0.01%, at: "20:00:10", for: 40s}]',
  ];
  const { figures, result } = await observeUnder(
    congested,
    `id: by-carrier, figure: failed, steps: whole, ${each}, max: 1%`,
    "id: failed, figure: failed, steps: whole, max: 1%",
    `id: slow, figure: latency, step: shake, ${each}, max: 1s`,
    "id: all-slow, figure: latency, step: shake, max: 1s",
    "id: neighbours, figure: failed, steps: whole, regions: [sz], carriers: [telecom, unicom], max: 1%",
    "id: at-users, figure: latency, step: shake, regions: [sz], carriers: [mobile], max: 1s",
    "id: in-service, figure: latency, step: shake, clock: service, regions: [sz], carriers: [mobile], max: 1s",
  );
  const sliceOf = (id: string) => only(figures.find((figure) => figure.id === id));
  const entries = ["sz", "sh"].flatMap((region) => CARRIERS.map((id) => `${region}/${id}`));

  test("have a figure for each carrier in each region, and their requests add up to all", () => {
    for (const [one, all] of [
      ["by-carrier", "failed"],
      ["slow", "all-slow"],
    ]) {
      const samples = entries.map((entry) => sliceOf(`${one}[${entry}]`).samples);
      expect(samples.reduce((sum, count) => sum + count, 0)).toBe(sliceOf(`${all}`).samples);
    }
  });

  test("show that a congested carrier makes requests of its own users fail, and hardly any others", () => {
    const failed = entries.filter((entry) => ratioOf(sliceOf(`by-carrier[${entry}]`)) > 0.05);
    expect(failed).toEqual(["sz/mobile"]);
    expect(ratioOf(sliceOf("neighbours"))).toBeLessThan(0.01);
  });

  test("count requests that the carrier lost as too late at the user's clock, but not at the service's clock", () => {
    const unansweredOf = (id: string) => (sliceOf(id) as { unanswered?: number }).unanswered ?? 0;
    expect(unansweredOf("at-users")).toBeGreaterThan(100);
    expect(unansweredOf("in-service")).toBe(0);
  });

  test("do not change the totals, latencies and series of the run", async () => {
    const without = await observeUnder(congested, "id: failed, figure: failed, steps: whole, max: 1%");
    expect(without.result.totals).toEqual(result.totals);
    expect(without.result.latencyMs).toEqual(result.latencyMs);
    expect(without.result.series.steps).toEqual(result.series.steps);
  });
});

describe("budgets on latencies", async () => {
  const { figures, result } = await observe(
    "id: whole, figure: latency, step: grab, max: 1s",
    "id: seconds, figure: latency, step: grab, max: 1s, slices: {each: 1s, bad: 3}",
    'id: window, figure: latency, step: open, clock: service, quantile: 50%, max: 1s, when: {from: "20:00:10", to: "20:00:20"}',
    "id: mean, figure: meanLatency, step: shake, max: 1s, judge: worst",
  );
  const [whole, seconds, window, mean] = figures;
  const quantile = (observation: Observation, p: number) => {
    if (observation.kind !== "times") throw new Error("no times");
    const sum = new LogBinSum(observation.binsAnOctave);
    sum.add(observation);
    return sum.quantile(p);
  };

  test("have the result's p99 and number of answers if they cover the whole run", () => {
    const slice = only(whole);
    expect(slice.samples).toBe(result.histograms.grab.client.count);
    expect(quantile(slice, 0.99) / (result.latencyMs.grab.client.p99 ?? 0)).toBeCloseTo(1, 2);
  });

  test("count each answer in one slice of a second, except for at most two that are read after the run", () => {
    const slices = seconds?.parts[0]?.slices ?? [];
    expect(slices).toHaveLength(90);
    expect(seconds).toMatchObject({ badSlices: 3, sliceMs: 1000 });
    // Answers that are on the air when the run ends are read after it.
    const late = result.histograms.grab.client.count - slices.reduce((sum, { samples }) => sum + samples, 0);
    expect(late).toBeGreaterThanOrEqual(0);
    expect(late).toBeLessThanOrEqual(2);
  });

  test("have the result's median of the same ten seconds if they cover only these", () => {
    const series = result.series.latency.open.serviceP50Ms ?? [];
    expect(quantile(only(window), 0.5) / (series[1] ?? 0)).toBeCloseTo(1, 1);
  });

  test("have a figure for each region if the budget applies to the worst region", () => {
    expect(mean?.parts.map(({ part }) => part)).toEqual(["sz", "sh"]);
    expect(mean?.take).toBe("mean");
  });

  test("do not change the series, histograms, money and timeline of the run", async () => {
    const { result: unasked } = await observe();
    const { series, histograms, money, timeline } = result;
    expect({ series, histograms, money, timeline }).toEqual({
      series: unasked.series,
      histograms: unasked.histograms,
      money: unasked.money,
      timeline: unasked.timeline,
    });
  });
});

describe("budgets on parts, money and recovery", async () => {
  const { figures, result } = await observe(
    "id: sets, figure: utilisation, of: sets, max: 90%",
    "id: one, figure: utilisation, of: sets, parts: [set-01, set-02], judge: each, max: 90%",
    "id: age, figure: queueAge, max: 1s, when: {during: stopConsumers, margin: 10s}",
    "id: lag, figure: lag, sets: [set-04], max: 1s",
    "id: radius, figure: blastRadius, max: 50%",
    "id: ledger, figure: ledgerError, max: 0 fen",
    "id: late, figure: lateCredits, max: 1%",
    "id: right, figure: moneyRight, fault: stopConsumers, max: 30s",
    "id: back, figure: recovery, steps: [open], fault: down, max: 30s",
    "id: written, figure: count, of: books.wallet.written, min: 1",
    "id: lists, figure: count, of: books.lists.late, max: 0",
    "id: stale, figure: staleReads, max: 50%",
    "id: stale-by-window, figure: staleReads, max: 50%, slices: {each: 10s}",
    "id: stale-age, figure: staleAge, max: 10s",
  );
  const byId = new Map(figures.map((figure) => [figure.id, figure]));
  const level = (id: string) => {
    const slice = only(byId.get(id));
    if (slice.kind !== "level") throw new Error("no level");
    return slice;
  };

  test("utilisation is the highest of any part in any window, or with `judge: each` the highest of each part", () => {
    const series = result.series.parts.sets ?? {};
    const highest = (name: string) =>
      Math.max(...(series[name]?.utilisation ?? []).map((value) => value ?? 0));
    expect(level("sets").value).toBe(Math.max(...Object.keys(series).map(highest)));
    expect(level("one[set-02]").value).toBe(highest("set-02"));
  });

  test("the age of a queue grows while its consumers are stopped", () => {
    expect(level("age").value).toBeGreaterThan(9000);
    expect(level("age").part).toMatch(/^set-/);
  });

  test("the lag of a set is the longest of any of its copies, and has the name of the set", () => {
    const copies = Object.entries(result.series.parts.replicas ?? {}).filter(([name]) =>
      /^set-04\//.test(name),
    );
    const value = Math.max(...copies.flatMap(([, { lagMaxMs = [] }]) => lagMaxMs.map((lag) => lag ?? 0)));
    expect(value).toBeGreaterThan(0);
    expect(level("lag")).toMatchObject({ part: "set-04", value });
  });

  test("the blast radius of a fault in one of twelve sets is 1/12", () => {
    expect(level("radius").value).toBe(1 / 12);
  });

  test("the ledger has no error, and credits that waited for stopped consumers are late", () => {
    expect(level("ledger").value).toBe(0);
    expect(ratioOf(only(byId.get("late")))).toBeGreaterThan(0.01);
  });

  test("`figure: count` reads a number from the result, and is null if the scenario does not record it", () => {
    expect(level("written").value).toBe(result.books?.wallet?.written);
    expect(level("written").value).toBeGreaterThan(0);
    expect(level("lists").value).toBeNull();
  });

  test("`moneyRight` lasts from the fault's start until the last late credit has arrived", () => {
    const { value } = level("right");
    expect(value).toBe((result.money.rightAgainAtMs ?? 0) - 30_000);
    expect(value).toBeGreaterThan(15_000 - 5000);
  });

  test("recovery takes whole seconds, and ends at most 2 s after the failed database is back", () => {
    const { value } = level("back");
    expect(value).toBeGreaterThan(5000);
    expect(value).toBeLessThanOrEqual(22_000);
    expect((value ?? 0) % 1000).toBe(0);
  });

  test("stale reads cover the same reads as the result, in each window and in the whole run", () => {
    const slices = byId.get("stale-by-window")?.parts[0]?.slices ?? [];
    const reads = (result.series.parts.staleness?.all?.reads ?? []).map(
      (count) => (count ?? 0) / result.scale.k,
    );
    expect(slices.map(({ samples }) => samples).slice(0, reads.length)).toEqual(reads);
    expect(only(byId.get("stale")).samples).toBe(result.staleness.reads / result.scale.k);
    expect(only(byId.get("stale-age")).samples).toBeGreaterThan(0);
  });
});

test("if late credits never arrive, `moneyRight` lasts until the end of the run", async () => {
  const night = smallNight(
    "run.to=20:01",
    "run.drain=30s",
    "run.scale=1/200",
    "faults=[{kind: stopConsumers, queue: wallet, at: '20:00:30'}]",
    "budgets=[{id: right, figure: moneyRight, fault: stopConsumers, max: 50s}]",
  );
  const { budgets } = await runObserved(night);
  expect(only(budgets[0])).toMatchObject({ value: 60_000 });
});

test("in a run of a part of the night, budgets are judged on that part only", async () => {
  const night = smallNight(
    "run.to=20:01",
    "run.drain=10s",
    "run.scale=1/200",
    "faults=[{kind: stopConsumers, queue: wallet, at: '20:00:20'}]",
    "budgets=[{id: whole, figure: goodput, steps: [shake], min: 1/s}, {id: part, figure: goodput, steps: [shake], min: 1/s, when: {from: '20:00:10', to: '20:00:30'}}, {id: right, figure: moneyRight, max: 50s}]",
  );
  const { budgets, result } = await runObserved(night, { fromMs: 25_000, toMs: 45_000 });
  const [whole, part, right] = budgets.map(only);
  const { full, degraded } = result.series.steps.shake;
  const answered = (seconds: number) =>
    [...full.slice(0, seconds), ...degraded.slice(0, seconds)].reduce((sum, count) => sum + count, 0);
  expect(whole).toMatchObject({ part: answered(20), whole: 20 });
  expect(part).toMatchObject({ part: answered(5), whole: 5 });
  expect(right).toMatchObject({ value: 30_000 });
});
