import { describe, expect, test } from "vitest";
import { Decision } from "../../../src/analysis/check/decide.ts";
import { alphaAt, alphaOf, LOOKS, looksFor } from "../../../src/analysis/check/limit.ts";
import { openText } from "../../../src/analysis/check/settle.ts";
import { openStream } from "../../../src/kernel/random.ts";
import type { Figure, Observation, Replication } from "../../../src/result/figures/figure.ts";
import { seedsOf } from "../../../src/result/seeds.ts";
import type { Budget } from "../../../src/scenario/scenario.ts";
import { figureOf, ratio } from "./figure-of.ts";

type MeanLatency = Extract<Budget, { figure: "meanLatency" }>;
type Limits = Partial<Pick<MeanLatency, "max" | "min" | "severity" | "confidence">>;

function budget(id: string, limits: Limits): Budget {
  return {
    id,
    figure: "meanLatency",
    step: "shake",
    clock: "client",
    judge: "together",
    severity: "error",
    confidence: 0.99,
    ...limits,
  };
}

function figure(id: string, observation: Observation, changes: Partial<Figure> = {}): Figure {
  return figureOf(observation, { id, text: `figure ${id}`, ...changes });
}

/** Checks by which a rate of wrong verdicts is measured. */
const CHECKS = 1000;

const level = (value: number): Observation => ({ kind: "level", value, samples: 1 });
const noLevel: Observation = { kind: "level", value: null, samples: 0 };
/** Replications whose level is mean +- spread, in turn. */
function runs(mean: number, spread: number, id = "a"): (n: number) => Replication[] {
  return (n) =>
    seedsOf("s", n).map((seed, i) => ({
      seed,
      events: 1,
      complete: true,
      incompleteBecause: [],
      budgets: [figure(id, level(mean + (i % 2 === 0 ? spread : -spread)))],
      figures: [],
    }));
}

/** Replications with this number of requests, of which the first run loses `errors`. */
const answered =
  (requests: number, errors = 0) =>
  (n: number) =>
    runs(
      0,
      0,
    )(n).map((run, i) => ({
      ...run,
      budgets: [
        figure("a", ratio(requests - (i === 0 ? errors : 0), requests), { unit: "share", better: "more" }),
      ],
    }));

function decide(budgets: readonly Budget[], make: (n: number) => Replication[], looks = [5, 10, 20]) {
  const decision = new Decision(budgets, looks);
  const seen: number[] = [];
  for (let wanted = decision.wanted; wanted !== undefined; wanted = decision.wanted) {
    seen.push(wanted);
    decision.see(make(wanted));
  }
  return { seen, verdicts: decision.all };
}

describe("a budget", () => {
  test("of a system that retries passes only after all seeds, because one of them may collapse", () => {
    const collapsing = (isRetrying: boolean) => (n: number) =>
      [...runs(5, 0.1)(7), ...runs(500, 0.1)(n).slice(7)]
        .slice(0, n)
        .map((run): Replication => ({ ...run, ...(isRetrying && { isRetrying }) }));
    const verdictOf = (isRetrying: boolean) =>
      decide([budget("a", { max: 10 })], collapsing(isRetrying)).verdicts[0]?.verdict;
    expect([verdictOf(false), verdictOf(true)]).toEqual(["pass", "fail"]);
  });

  test("with a limit of 0 passes only after all seeds, because a single event misses it", () => {
    const rare = (n: number) => [...runs(0, 0)(7), ...runs(1, 0)(n).slice(7)].slice(0, n);
    expect(decide([budget("a", { max: 0 })], rare).verdicts[0]?.verdict).toBe("fail");
  });

  test("under a permanent overload never passes, and fails if its figure grows without end", () => {
    const overloaded = (changes: Partial<Figure>) => (n: number) =>
      runs(
        5,
        0.1,
      )(n).map((run) => ({ ...run, budgets: run.budgets.map((budget) => ({ ...budget, ...changes })) }));
    const why = "desk is overloaded";
    const verdictOf = (limits: Limits, endless: boolean, more: Partial<Figure> = {}) => {
      const { seen, verdicts } = decide(
        [budget("a", limits)],
        overloaded({ unsettled: { why, endless }, ...more }),
      );
      return [seen.length, verdicts[0]?.verdict, verdicts[0]?.why];
    };
    expect(verdictOf({ max: 10 }, true)).toEqual([1, "fail", why]);
    expect(verdictOf({ max: 10 }, false)).toEqual([1, "undecided", why]);
    expect(verdictOf({ min: 1 }, true)).toEqual([1, "undecided", why]);
    expect(verdictOf({ max: 1 }, false)).toEqual([1, "fail", why]);
    expect(verdictOf({ max: 10 }, false, { samplesMin: 1000 })).toEqual([
      1,
      "no data",
      `the metric needs at least 1,000 samples; ${why}`,
    ]);
  });

  test("under a permanent overload is judged again while its figure misses the limit, because more runs may prove it", () => {
    const growing = (n: number) =>
      runs(
        5,
        1,
      )(n).map((run) => ({
        ...run,
        budgets: run.budgets.map((own) => ({
          ...own,
          unsettled: { why: "desk is overloaded", endless: false },
        })),
      }));
    const { seen, verdicts } = decide([budget("a", { max: 4.2 })], growing);
    expect([seen, verdicts[0]?.verdict]).toEqual([[5, 10, 20], "fail"]);
    expect(decide([budget("a", { max: 5.5 })], growing).seen).toEqual([5]);
    // Half of the runs meet this limit, but longer ones would not.
    const late = (looks: readonly number[]) =>
      decide([budget("a", { max: 4.9 })], growing, [...looks]).verdicts[0]?.verdict;
    expect([late([5, 10, 20]), late([5, 10])]).toEqual(["fail", "undecided"]);
    expect(decide([budget("a", { max: 4.9 })], runs(5, 1)).verdicts[0]?.verdict).toBe("undecided");
  });

  test("passes at the first look when all of its interval is within the limit", () => {
    const { seen, verdicts } = decide([budget("a", { max: 10 })], runs(5, 0.1));
    expect(seen).toEqual([5]);
    expect(verdicts).toMatchObject([{ verdict: "pass", why: null, replications: 5, max: 10, min: null }]);
  });

  test("fails when all of its interval is beyond the limit, and says how far", () => {
    const { verdicts } = decide([budget("a", { max: 4 })], runs(5, 0.1));
    expect(verdicts[0]).toMatchObject({ verdict: "fail" });
    expect(verdicts[0]?.margin).toBeCloseTo(-0.255, 9);
  });

  test("is judged again while the limit is inside the confidence interval, and undecided after the last look", () => {
    const { seen, verdicts } = decide([budget("a", { max: 5.001 })], runs(5, 1));
    expect(seen).toEqual([5, 10, 20]);
    expect(verdicts).toMatchObject([
      {
        verdict: "undecided",
        why: "the limit is inside the confidence interval, and more seeds would hardly help",
        replications: 20,
      },
    ]);
  });

  test("names the seeds that would show whether that is chance, and is decided by them", () => {
    const limits = [budget("a", { min: 0.999 })];
    const [open] = decide(limits, answered(3600)).verdicts;
    const enough = Number(/; --seeds (\d+) would probably give a verdict$/.exec(open?.why ?? "")?.[1]);
    expect(enough).toBeGreaterThan(20);
    expect(decide(limits, answered(3600), [enough]).verdicts[0]?.verdict).toBe("pass");
    expect(decide(limits, answered(3600), [Math.round(enough / 2)]).verdicts[0]?.verdict).toBe("undecided");
  });

  test("keeps a pass or fail when more replications come", () => {
    const both = (n: number) =>
      runs(
        5,
        0.1,
      )(n).map((run, i) => ({
        ...run,
        budgets: [...run.budgets, figure("b", level(i % 2 === 0 ? 1 : 9))],
      }));
    const { seen, verdicts } = decide([budget("a", { max: 10 }), budget("b", { max: 5.001 })], both);
    expect(seen).toEqual([5, 10, 20]);
    expect(verdicts.map(({ id, verdict, replications }) => [id, verdict, replications])).toEqual([
      ["a", "pass", 5],
      ["b", "undecided", 20],
    ]);
  });

  test("is within a limit that it meets exactly, from either side", () => {
    expect(decide([budget("a", { max: 5 })], runs(5, 0)).verdicts[0]?.verdict).toBe("pass");
    expect(decide([budget("a", { min: 5 })], runs(5, 0)).verdicts[0]?.verdict).toBe("pass");
    expect(decide([budget("a", { min: 5, max: 5 })], runs(5, 0)).verdicts[0]?.verdict).toBe("pass");
  });

  test("with several slices is within a limit only if all slices are", () => {
    const slices = [level(5), level(20), level(15)];
    const many = (n: number) =>
      runs(
        5,
        0,
      )(n).map((run) => ({
        ...run,
        budgets: [figure("a", level(5), { better: "more", parts: [{ part: "", slices }], sliceMs: 1000 })],
      }));
    const verdictsOf = (limits: Limits) => decide([budget("a", limits)], many).verdicts;
    expect(verdictsOf({ max: 10 })).toMatchObject([{ verdict: "fail", estimate: 20, slices: { bad: 2 } }]);
    expect(verdictsOf({ min: 10 })).toMatchObject([{ verdict: "fail", estimate: 5 }]);
    expect(verdictsOf({ max: 10, min: 1 })).toMatchObject([
      { verdict: "fail", estimate: 20, max: 10, min: 1 },
    ]);
    expect(verdictsOf({ max: 20, min: 5 })).toMatchObject([{ verdict: "pass" }]);
  });

  test("with two limits fails at either", () => {
    expect(decide([budget("a", { min: 6, max: 9 })], runs(5, 0.1)).verdicts[0]?.verdict).toBe("fail");
    expect(decide([budget("a", { min: 1, max: 4 })], runs(5, 0.1)).verdicts[0]?.verdict).toBe("fail");
    expect(decide([budget("a", { min: 1, max: 9 })], runs(5, 0.1)).verdicts[0]?.verdict).toBe("pass");
  });

  test("of 100 % passes at the last look if no run has an error and 99.9 % would pass, and says that this is no proof", () => {
    const verdictOf = (requests: number, errors = 0) =>
      decide([budget("a", { min: 1 })], answered(requests, errors)).verdicts[0];
    expect(verdictOf(100_000)).toMatchObject({ verdict: "pass", replications: 20, why: expect.any(String) });
    expect(verdictOf(5000)?.verdict).toBe("undecided");
    expect(verdictOf(100_000, 1)?.verdict).not.toBe("pass");
  });

  test("is never easier to pass with a stricter limit", () => {
    const limits = [0.9, 0.99, 0.998, 0.999, 0.9995, 0.9999, 0.999999, 1];
    const passCounts = new Set<number>();
    for (const looks of [[5], undefined])
      for (const requests of [100, 1000, 50_000])
        for (const errors of [0, 1, 50]) {
          const passes = limits.map((min) => {
            const decision = new Decision([budget("a", { min })], looks);
            while (decision.wanted !== undefined) decision.see(answered(requests, errors)(decision.wanted));
            return Number(decision.all[0]?.verdict === "pass");
          });
          expect(passes).toEqual(passes.toSorted((a, b) => b - a));
          passCounts.add(passes.filter(Boolean).length);
        }
    expect([...passCounts]).toEqual(expect.arrayContaining([0, 2, limits.length]));
  });

  test("that is off is not judged, and without any nothing is run", () => {
    expect(decide([budget("a", { max: 1, severity: "off" })], runs(5, 1))).toEqual({
      seen: [],
      verdicts: [],
    });
  });

  test("that judges each part has a verdict for each, and all share the risk of a false fail, but not of a false pass", () => {
    const parts = (n: number) =>
      runs(
        5,
        1,
      )(n).map((run) => ({
        ...run,
        budgets: ["x", "y", "z"].map((part) =>
          figure(`a[${part}]`, run.budgets[0]?.parts[0]?.slices[0] as Observation),
        ),
      }));
    const each = decide([budget("a", { max: 10 })], parts, [5]).verdicts;
    const alone = decide([budget("a", { max: 10 })], runs(5, 1), [5]).verdicts;
    expect(each.map(({ id }) => id)).toEqual(["a[x]", "a[y]", "a[z]"]);
    expect(each[0]?.low).toBeLessThan(alone[0]?.low ?? 0);
    expect(each[0]?.high).toBe(alone[0]?.high);
  });
});

describe("no data", () => {
  const counted = (samples: number) => (n: number) =>
    runs(
      5,
      0,
    )(n).map((run) => ({
      ...run,
      budgets: [
        figure("a", { kind: "ratio", part: 0, whole: samples, samples }, { unit: "share", samplesMin: 1000 }),
      ],
    }));

  test("never passes", () => {
    const { seen, verdicts } = decide([budget("a", { max: 0.5 })], counted(40));
    expect(seen).toEqual([5, 10, 20]);
    const nothing = {
      verdict: "no data",
      why: "the metric needs at least 1,000 samples",
      estimate: null,
      samples: 800,
    };
    expect(verdicts).toMatchObject([nothing]);
  });

  test("asks for no more replications if even the largest number would be far too few", () => {
    const { seen, verdicts } = decide([budget("a", { max: 0.5 })], counted(10));
    expect(seen).toEqual([5]);
    expect(verdicts).toMatchObject([{ verdict: "no data", samples: 50 }]);
  });

  test("is the verdict on a level that one run lacks, and names that run's seed", () => {
    const without = (n: number) =>
      runs(5, 0)(n).map((run, i) => (i === 2 ? { ...run, budgets: [figure("a", noLevel)] } : run));
    const { seen, verdicts } = decide([budget("a", { max: 10 })], without);
    expect(seen).toEqual([5]);
    expect(verdicts).toMatchObject([
      {
        verdict: "no data",
        why: "the metric has no value in run 3 of seed s, so there is no mean of all runs",
      },
    ]);
  });

  test("may become enough with more replications", () => {
    const { seen, verdicts } = decide([budget("a", { max: 0.5 })], counted(100));
    expect(seen).toEqual([5, 10]);
    expect(verdicts).toMatchObject([{ verdict: "pass", samples: 1000 }]);
  });

  test("is the verdict if nothing was ever counted", () => {
    expect(decide([budget("a", { max: 0.5 })], counted(0)).verdicts[0]?.verdict).toBe("no data");
  });
});

test("if one replication was cut short, every budget is undecided and no more replications are run", () => {
  const cut = (n: number) =>
    runs(
      5,
      0.1,
    )(n).map((run, i) =>
      i === 2 ? { ...run, complete: false, incompleteBecause: ["the cap on events was hit"] } : run,
    );
  const { seen, verdicts } = decide([budget("a", { max: 10 })], cut);
  expect(seen).toEqual([5]);
  expect(verdicts).toMatchObject([
    { verdict: "undecided", why: "run 3 of seed s ended early: the cap on events was hit" },
  ]);
});

test("the worst seed is that of the worst single replication", () => {
  const { verdicts } = decide([budget("a", { max: 10 })], (n) =>
    runs(
      5,
      0,
    )(n).map((run, i) => ({
      ...run,
      budgets: [
        figure("a", { kind: "level", value: i === 3 ? 5.5 : 5, atMs: 700, part: "set-01", samples: 1 }),
      ],
    })),
  );
  expect(verdicts[0]?.worst).toEqual({ seed: "s/4", value: 5.5, fromMs: 700, toMs: 700, part: "set-01" });
});

test("seeds are a fixed list that begins with the scenario's own", () => {
  expect(seedsOf("gala", 3)).toEqual(["gala", "gala/2", "gala/3"]);
  expect(seedsOf("gala", 5).slice(0, 3)).toEqual(seedsOf("gala", 3));
});

describe("each further look costs certainty", () => {
  test("the interval is wider if more interim evaluations may follow", () => {
    const highWith = (looks: number[]) =>
      decide([budget("a", { max: 100 })], runs(5, 1), looks).verdicts[0]?.high ?? Number.NaN;
    const [one, three, ten] = [[5], [5, 10, 20], [5, 6, 7, 8, 9, 10, 11, 12, 13, 14]].map(highWith);
    expect(three).toBeGreaterThan(1.05 * (one as number));
    expect(ten).toBeGreaterThan(1.05 * (three as number));
  });

  test("under 1 in 100 checks that look 16 times pass a figure just beyond its limit", () => {
    const looks = Array.from({ length: 16 }, (_, i) => 5 + i);
    let passed = 0;
    for (let check = 0; check < CHECKS; check++) {
      const stream = openStream(`check ${check}`, "levels");
      const all = runs(
        0,
        0,
      )(20).map((run) => ({
        ...run,
        // The seeds that would settle a share follow from a formula, those of a time from a search at each look.
        budgets: [figure("a", level(0.5 + 0.005 * stream.normal()), { unit: "share" })],
      }));
      const [verdict] = decide([budget("a", { max: 0.499995 })], (n) => all.slice(0, n), looks).verdicts;
      if (verdict?.verdict === "pass") passed++;
    }
    expect(passed / CHECKS).toBeLessThan(0.01);
  });
});

test("Looks and limits share half of the allowed risk.", () => {
  expect(alphaOf(0.99, 1, 1)).toBeCloseTo(0.005, 12);
  expect(alphaOf(0.95, 3, 8)).toBeCloseTo(0.025 / 24, 12);
});

test.each([0, 2e5, 5e5, 1e6, 1e7])(
  "All looks together use exactly that half, for runs of %d events.",
  (events) => {
    const looks = looksFor(events);
    const alphas = looks.map((seeds) => alphaAt(0.99, seeds, LOOKS, looks.slice(LOOKS.length)));
    expect(alphas.reduce((sum, alpha) => sum + alpha)).toBeCloseTo(0.005, 12);
  },
);

describe("the default schedule", () => {
  function byDefault(make: (n: number) => Replication[], changes: Partial<Replication> = {}) {
    const decision = new Decision([budget("a", { max: 10 })]);
    for (let wanted = decision.wanted; wanted !== undefined; wanted = decision.wanted)
      decision.see(make(wanted).map((run) => ({ ...run, ...changes })));
    return decision.all[0];
  }
  const close = runs(9.35, 1);

  test("looks once more at an undecided budget, unless runs are long or the user has chosen the seeds", () => {
    expect(byDefault(close)).toMatchObject({ verdict: "pass", replications: 40 });
    expect(byDefault(close, { events: 1e7 })).toMatchObject({ verdict: "undecided", replications: 20 });
    expect(decide([budget("a", { max: 10 })], close).verdicts).toMatchObject([
      { verdict: "undecided", replications: 20 },
    ]);
  });

  test("doubles the seeds while all runs together stay cheap", () => {
    expect(byDefault(runs(9.7, 1))).toMatchObject({ verdict: "pass", replications: 320 });
    expect(byDefault(runs(9.7, 1), { events: 5e5 })?.verdict).toBe("undecided");
    expect(byDefault(runs(10.5, 1))).toMatchObject({ verdict: "fail", replications: 80 });
  });

  test("stops after 40 seeds if more of them would not decide the budget", () => {
    for (const mean of [9.95, 10, 10.05])
      expect(byDefault(runs(mean, 1))).toMatchObject({ verdict: "undecided", replications: 40 });
    const untested = (n: number) =>
      runs(
        9.7,
        1,
      )(n).map((run) => ({ ...run, budgets: run.budgets.map((own) => ({ ...own, untested: "idle" })) }));
    expect(byDefault(untested)).toMatchObject({ verdict: "undecided", replications: 40 });
  });

  test("pays for all further looks as for a single one, even if they are not needed", () => {
    const highAfter = (looks: number[]) =>
      decide([budget("a", { max: 10 })], runs(5, 1), looks).verdicts[0]?.high;
    expect(byDefault(runs(5, 1))?.high).toBe(highAfter([5, 10, 20, 40]));
    expect(byDefault(runs(5, 1), { events: 1e7 })?.high).toBe(highAfter([5, 10, 20]));
  });

  test("passes a system that may retry after 20 seeds", () => {
    expect(byDefault(runs(5, 0.1), { mayRetry: true })).toMatchObject({ verdict: "pass", replications: 20 });
  });
});

test("An interval without an end asks for more seeds.", () => {
  const open = { value: 539, low: 413, high: Number.POSITIVE_INFINITY, limit: 800, seeds: 5, alpha: 0.001 };
  expect(openText(open, (seeds) => `--seeds ${seeds}`)).toContain("--seeds 30");
});

test("One exception in one run misses a limit of 0 or 100 %, but no looser limit.", () => {
  const oneLoss = (n: number) =>
    runs(0, 0)(n).map((run, i) => ({ ...run, budgets: [figure("a", level(i === 0 ? 13 : 0))] }));
  const verdictOn = (limits: Limits, make: (n: number) => Replication[]) =>
    decide([budget("a", limits)], make, [5]).verdicts[0]?.verdict;
  expect(verdictOn({ max: 0 }, oneLoss)).toBe("fail");
  expect(verdictOn({ max: 1 }, oneLoss)).toBe("undecided");
  expect(verdictOn({ max: 0 }, runs(0, 0))).toBe("pass");
  expect(verdictOn({ min: 1 }, answered(1e5, 1))).toBe("fail");
});
