import { describe, expect, test } from "vitest";
import { compileDistribution } from "../../../src/kernel/compile-distribution.ts";
import { openStream } from "../../../src/kernel/random.ts";
import { AccessType } from "../../../src/model/carriers/access-type.ts";
import { accessOf, halfMsOf } from "../../../src/model/carriers/air-path.ts";
import { CarrierEntry } from "../../../src/model/carriers/carrier.ts";
import {
  ANSWER_RETRANSMITTED,
  BACK_MS,
  CHOICE,
  ComingShakes,
  DEADLINE_MS,
  RETRANSMITTED,
  SHAKE_RETRANSMITTED,
  type Shakers,
  USER,
  WORK_MS,
} from "../../../src/model/red-packets/coming-shakes.ts";
import { Client } from "../../../src/model/traffic/client.ts";
import { Curve } from "../../../src/model/traffic/curve.ts";
import { Population } from "../../../src/model/traffic/population.ts";
import { TransitArrivals } from "../../../src/model/traffic/transit-arrivals.ts";

const CURVE = new Curve({
  backgrounds: [{ fromMs: 0, toMs: 30_000, rateRps: 300 }],
  rounds: [10_000, 20_000].map((atMs) => ({
    name: `round at ${atMs}`,
    atMs,
    frames: [
      { afterMs: 0, rateRps: 500 },
      { afterMs: 5000, rateRps: 100 },
    ],
  })),
});
const FACTORS = [0.5, 0.3, 0.2];
const TIMEOUTS_MS = [5000, 15_000, 15_000, 15_000];
const LINK = { bandwidth: 1e12, buffer: 200 };

const entries = FACTORS.map((_, i) => {
  const type = (loss: number, mean: number) =>
    new AccessType({ rtt: compileDistribution({ kind: "exponential", mean }), loss, retransmit: 300 });
  return new CarrierEntry({
    name: `carrier ${i}`,
    weights: [0.4, 0.3, 0.2, 0.1],
    access: [type(0.01, 20), type(0.05, 80), type(0.05, 200), type(0.1, 600)],
    cityRtt: 8,
    uplink: LINK,
    downlink: LINK,
    scaleK: 1,
  });
});

/** The parts of each carrier's traffic. Each call of this function returns equal ones. */
function makeShakers(): Shakers[] {
  return entries.map((transit, i) => ({
    arrivals: new TransitArrivals({
      curve: CURVE,
      factor: FACTORS[i] as number,
      fromMs: 0,
      untilMs: 30_000,
      transit,
      stream: openStream("coming", `arrivals ${i}`),
    }),
    population: new Population({ users: 20_000, shakeGap: 900, winsPerUser: 3 }),
    stream: openStream("coming", `players ${i}`),
  }));
}

interface Shake {
  /** Number of shakes before this one. */
  passed: number;
  atMs: number;
  entry: number;
  sentMs: number;
  airPath: number;
  fields: Float64Array;
}

/** All shakes of the curve in order. `meanwhile` runs between them, and must not change them. */
function all(meanwhile: (coming: ComingShakes) => void = () => {}): Shake[] {
  const coming = new ComingShakes({
    shakers: makeShakers(),
    entries,
    phases: CURVE.phases,
    client: new Client({
      timeoutMs: TIMEOUTS_MS,
      retries: 0,
      retryPause: 0,
      jitter: 0,
      retryWhenBusy: false,
    }),
    service: compileDistribution({ kind: "exponential", mean: 2 }),
    stream: openStream("coming", "shakes"),
  });
  const shakes: Shake[] = [];
  coming.start(0);
  for (; coming.atMs < Infinity; coming.advance()) {
    const { passed, atMs, entry, sentMs, airPath, fields, row } = coming;
    shakes.push({ passed, atMs, entry, sentMs, airPath, fields: fields.slice(row, row + 12) });
    meanwhile(coming);
  }
  expect(coming.passed).toBe(shakes.length);
  return shakes;
}

const shakes = all();
const cell = (which: number) => shakes.map(({ fields }) => fields[which] as number);
const mean = (values: readonly number[]) => values.reduce((sum, x) => sum + x, 0) / values.length;

describe("The next shakes of a region", () => {
  test("come from its carriers, in the order in which they reach the carrier", () => {
    expect(shakes.length).toBeGreaterThan(5000);
    expect(shakes.map(({ passed }) => passed)).toEqual(shakes.map((_, i) => i));
    const times = shakes.map(({ atMs }) => atMs);
    expect(times).toEqual([...times].sort((a, b) => a - b));
    makeShakers().forEach(({ arrivals }, entry) => {
      const shakesOfEntry = shakes.filter((shake) => shake.entry === entry);
      const drawn = shakesOfEntry.map(() => [
        arrivals.next(),
        arrivals.sentMs,
        arrivals.airPath,
        arrivals.isRetransmitted,
      ]);
      const wasRetransmitted = ({ fields }: Shake) =>
        ((fields[RETRANSMITTED] as number) & SHAKE_RETRANSMITTED) > 0;
      expect(
        shakesOfEntry.map((shake) => [shake.atMs, shake.sentMs, shake.airPath, wasRetransmitted(shake)]),
      ).toEqual(drawn);
      expect(arrivals.next()).toBe(Infinity);
    });
  });

  test("belong to the next users in turn, and to new users from the start of each round", () => {
    makeShakers().forEach(({ population, stream }, entry) => {
      population.startPhase(stream);
      let round = 0;
      const shakesOfEntry = shakes.filter((shake) => shake.entry === entry);
      const users = shakesOfEntry.map(({ atMs }) => {
        for (; atMs > (CURVE.phases[round]?.fromMs ?? Infinity); round++) population.startPhase(stream);
        return population.next(atMs);
      });
      expect(shakesOfEntry.map(({ fields }) => fields[USER])).toEqual(users);
      expect(round).toBe(2);
    });
  });

  test("do not depend on when, or how far ahead, they are drawn", () => {
    const chance = openStream("coming", "meanwhile");
    let drawn = 0;
    const others = all((coming) => {
      if (chance.uniform() < 0.1) while (coming.drawAhead() && chance.uniform() < 0.9) drawn++;
    });
    expect(drawn).toBeGreaterThan(20);
    expect(others).toEqual(shakes);
  });

  test("are given up when their handset times out", () => {
    const deadlines = shakes.map(
      ({ sentMs, airPath }) => sentMs + (TIMEOUTS_MS[accessOf(airPath)] as number),
    );
    expect(cell(DEADLINE_MS)).toEqual(deadlines);
  });

  test("choose servers evenly, take service times from their distribution, and are answered over their own path", () => {
    const n = shakes.length;
    expect(Math.abs(mean(cell(CHOICE)) - 0.5)).toBeLessThan(4 / Math.sqrt(12 * n));
    expect(Math.abs(mean(cell(WORK_MS)) - 2)).toBeLessThan((4 * 2) / Math.sqrt(n));
    const isRetransmitted = ({ fields }: Shake) =>
      ((fields[RETRANSMITTED] as number) & ANSWER_RETRANSMITTED) > 0;
    const extraMs = ({ airPath, fields }: Shake) => (fields[BACK_MS] as number) - halfMsOf(airPath);
    const resent = shakes.filter(isRetransmitted);
    // Repeated messages come after 300 ms, 900 ms, ...
    expect(Math.min(...resent.map(extraMs))).toBeGreaterThan(299);
    expect(new Set(shakes.filter((shake) => !isRetransmitted(shake)).map(extraMs))).toEqual(new Set([0]));
    const share = 0.4 * 0.01 + 0.5 * 0.05 + 0.1 * 0.1;
    expect(Math.abs(resent.length / n - share)).toBeLessThan(4 * Math.sqrt(share / n));
  });
});
