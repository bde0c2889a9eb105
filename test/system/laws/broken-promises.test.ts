import seedrandom from "seedrandom";
import { afterEach, describe, expect, test, vi } from "vitest";
import { Simulation } from "../../../src/kernel/simulation.ts";
import { encodeResult } from "../../../src/result/encode.ts";
import { runWorld, smallNight } from "./small-night.ts";

/** From now on a stream gets another seed than the one that the model asks for: the run's seed and the stream's name. */
function seedStreams(seedFor: (asked: string) => string): void {
  const { tychei } = seedrandom;
  vi.spyOn(seedrandom, "tychei").mockImplementation((asked = "", options) => tychei(seedFor(asked), options));
}

afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

const night = (...set: string[]) => runWorld(smallNight("run.to=20:00:20", "run.drain=20s", ...set)).result;
const bytes = () => encodeResult(night());
const offered = (...set: string[]) => night(...set).series.steps.shake.offered.slice(0, 20);

describe("the same scenario, seed and version: the same bytes", () => {
  test("require that every random number comes from the seed: a stream seeded by the platform is found", () => {
    const once = bytes();
    expect(bytes()).toBe(once);
    seedStreams((asked) => (asked.includes("/journey/") ? `${asked} ${Math.random()}` : asked));
    expect(bytes()).not.toBe(once);
  });
});

describe("One random stream for each named cause", () => {
  test("no two parts of a run open the same stream, and two that do are found", () => {
    const opened: string[] = [];
    seedStreams((asked) => {
      opened.push(asked);
      return asked;
    });
    night();
    expect(opened.length).toBeGreaterThan(100);
    expect(new Set(opened).size).toBe(opened.length);
    night();
    expect(new Set(opened).size).toBe(opened.length / 2);
  });

  test("An additional part does not change the arrivals, as it would if streams were numbered as they are opened.", () => {
    const more = "sets.count=13";
    expect(offered(more)).toEqual(offered());
    let number = 0;
    seedStreams(() => `${number++}`);
    const before = offered();
    number = 0;
    expect(offered()).toEqual(before);
    number = 0;
    expect(offered(more)).not.toEqual(before);
  });
});

describe("simulated time only", () => {
  /** From now on, reading the platform's time or random numbers throws an error. */
  function takePlatformAway(): void {
    const refuse = (): never => {
      throw new Error("asked the platform");
    };
    // A date of a time that is given, as the scenario's clock needs, is arithmetic.
    class NoDate extends Date {
      static override now = refuse;
      constructor(...given: [number] | []) {
        super(given[0] ?? refuse());
      }
    }
    vi.stubGlobal("Date", NoDate);
    vi.stubGlobal("performance", { now: refuse });
    vi.stubGlobal("Math", Object.create(Math, { random: { value: refuse } }));
  }

  test("a run has the same bytes on a platform without a clock and random numbers", () => {
    const once = bytes();
    const scenario = smallNight("run.to=20:00:20", "run.drain=20s");
    takePlatformAway();
    expect(encodeResult(runWorld(scenario).result)).toBe(once);
  });

  test.each([
    ["Date.now", () => Date.now()],
    ["new Date", () => new Date()],
    ["performance.now", () => performance.now()],
    ["Math.random", () => Math.random()],
  ])("a part that reads %s is found on such a platform", (_, asks) => {
    const sim = new Simulation();
    sim.callAt(5, () => void asks());
    takePlatformAway();
    expect(() => sim.runUntil(10)).toThrow("asked the platform");
  });
});
