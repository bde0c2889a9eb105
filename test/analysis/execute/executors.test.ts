import { existsSync } from "node:fs";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import type { Executor, ListProgress } from "../../../src/analysis/execute/executor.ts";
import { inProcess } from "../../../src/analysis/execute/in-process.ts";
import type { Task, TaskOutcome } from "../../../src/analysis/execute/task.ts";
import { warmFirst } from "../../../src/analysis/execute/warm-first.ts";
import { workerPool } from "../../../src/analysis/execute/worker-pool.ts";
import { encodeResult } from "../../../src/result/encode.ts";
import { documentText } from "../../../src/result/json/canonical-json.ts";
import { runLab } from "../../../src/run/lab/lab-run.ts";
import { run } from "../../../src/run/run.ts";
import { lab } from "../../run/lab/lab-text.ts";
import { smallNight } from "../../system/laws/small-night.ts";

const WORKER = new URL("../../../dist/analysis/execute/worker.js", import.meta.url);
const night = smallNight("run.to=20:00:30", "run.drain=20s", "run.scale=1/1000");
const task = (seed: string, more: Partial<Task> = {}): Task => ({ scenario: night, seed, ...more });
/** A scenario that no file can hold: the model throws. */
const poisoned = (seed: string): Task => ({ scenario: { ...night, regions: [] }, seed });

const desk = lab(`
run: {requests: 1k, warmup: 100, replications: 2}
sources: [{id: users, arrivals: {poisson: 8/s}, path: [desk]}]
stations: [{id: desk, servers: 10, service: {exponential: 1s}}]
budgets:
  - {id: slow, of: users, figure: response.p99, max: 5s}
  - {id: lost, of: users, figure: refused, max: 0.01}
  - {id: full, of: desk, figure: utilisation, max: 0.9}
  - {id: idle, of: desk, figure: utilisation, min: 0.1, severity: off}
`);

const executors: [name: string, make: () => Executor][] = [
  ["in process", inProcess],
  ["a pool", () => workerPool({ workers: 2, worker: WORKER })],
  [
    "first here, then a pool",
    () =>
      warmFirst(inProcess(), {
        count: 1,
        open: async () => workerPool({ workers: 1, worker: WORKER }),
        afterEvents: 1,
      }),
  ],
];

/** The long one first: it ends last where there are several workers. */
const whole = [
  task("a", { withResult: true, toMs: 30_000 }),
  task("b", { withResult: true, toMs: 20_000 }),
  task("a", { withResult: true, fromMs: 10_000, toMs: 20_000, k: 400 }),
  task("c"),
];
const short = [task("x", { toMs: 20_000 }), task("y", { toMs: 20_000 })];
let expected: { whole: (string | undefined)[]; short: TaskOutcome[] };

beforeAll(async () => {
  if (!existsSync(WORKER)) throw new Error("dist is missing: run `npm run build`");
  expected = {
    whole: await Promise.all(
      whole.map(async ({ scenario: _, withResult, ...options }) =>
        withResult ? encodeResult(await run(night, options)) : undefined,
      ),
    ),
    short: await inProcess().execute(short),
  };
});

test("With one worker, a task that yields begins only after the other work.", async () => {
  const executor = inProcess();
  const ended: string[] = [];
  const execute = (seed: string, options = {}) =>
    executor.execute([{ scenario: desk, seed }], options).then(() => ended.push(seed));
  await execute("later", { yieldsTo: execute("first").then(() => execute("second")) });
  expect(ended).toEqual(["first", "second", "later"]);
});

test("With two workers, tasks that yield use only the second, and wait for other tasks.", async () => {
  const begun: string[] = [];
  const named = (name: string): Executor => ({
    execute: async (tasks) => {
      begun.push(`${tasks[0]?.seed} ${name}`);
      return [{ kind: "skipped" }];
    },
    close: async () => {},
  });
  const executor = warmFirst(named("here"), { count: 1, open: async () => named("there"), afterEvents: 0 });
  const never = new Promise(() => {});
  await Promise.all([
    executor.execute([task("a"), task("b")]),
    executor.execute([task("x"), task("y")], { yieldsTo: never }),
  ]);
  expect(begun).toEqual(["a here", "b there", "x there", "y there"]);
});

describe.each(executors)("%s", (_, make) => {
  const executor = make();
  afterAll(() => executor.close());

  test("gives the same bytes as a single run, in the order of the tasks", async () => {
    const outcomes = await executor.execute(whole);
    const results = outcomes.map((outcome) => (outcome.kind === "done" ? outcome.result : outcome));
    expect(results).toEqual(expected.whole);
    const seeds = outcomes.map((outcome) => outcome.kind === "done" && outcome.replication.seed);
    expect(seeds).toEqual(["a", "b", "a", "c"]);
  });

  test("gives the same figures as any other executor", async () => {
    expect(await executor.execute(short)).toEqual(expected.short);
  });

  test("executes labs, too", async () => {
    const [outcome] = await executor.execute([{ scenario: desk, seed: "a", withResult: true }]);
    if (outcome?.kind !== "done") throw new Error(outcome?.kind);
    expect(outcome.result).toBe(documentText(await runLab(desk, { seed: "a" })));
    const kinds = outcome.replication.budgets.map(({ id, parts }) => [id, parts[0]?.slices[0]?.kind]);
    expect(kinds).toEqual([
      ["slow", "times"],
      ["lost", "ratio"],
      ["full", "level"],
    ]);
  });

  test("passes on each outcome once, as soon as its task is done", async () => {
    const progress: number[] = [];
    const tasks = ["a", "b", "c"].map((seed) => ({ scenario: desk, seed }));
    const outcomes = await executor.execute(tasks, {
      onOutcome: (outcome, i) => {
        expect(outcome.kind).toBe("done");
        progress.push(i);
      },
    });
    expect(progress.sort()).toEqual([0, 1, 2]);
    expect(outcomes).toHaveLength(3);
  });

  test("returns no outcomes with `forget`, because its listener has them", async () => {
    const onOutcome = vi.fn();
    const tasks = ["a", "b"].map((seed) => ({ scenario: desk, seed }));
    expect(await executor.execute(tasks, { onOutcome, forget: true })).toEqual([]);
    expect(onOutcome).toHaveBeenCalledTimes(2);
  });

  test("ends with the error that its listener throws, and starts no other task", async () => {
    let calls = 0;
    const tasks = Array.from({ length: 20 }, (_, i) => ({ scenario: desk, seed: `${i}` }));
    const onOutcome = async () => {
      calls++;
      throw new Error("no place for it");
    };
    await expect(executor.execute(tasks, { onOutcome })).rejects.toThrow("no place for it");
    expect(calls).toBeLessThan(15);
  });

  test("reports a task that threw, and executes the other tasks", async () => {
    const outcomes = await executor.execute([poisoned("p"), task("q", { toMs: 10_000 })]);
    expect(outcomes.map(({ kind }) => kind)).toEqual(["failed", "done"]);
    expect(outcomes[0]).toMatchObject({ message: expect.stringMatching(/\S/) });
  });

  test("reports progress until all tasks are done", async () => {
    const seen: ListProgress[] = [];
    await executor.execute([task("a"), task("b", { toMs: 20_000 })], {
      onProgress: (progress) => seen.push(progress),
    });
    expect(seen.at(-1)).toMatchObject({ done: 2, tasks: 2, share: 1 });
    expect(seen.some(({ share }) => share > 0 && share < 1)).toBe(true);
    expect(seen.at(-1)?.events).toBeGreaterThan(2000);
  });

  test("ends the running tasks and starts no other task when it is stopped", async () => {
    const stop = new AbortController();
    // Whole they would take seconds: none has ended when the stop arrives.
    const outcomes = await executor.execute(
      Array.from({ length: 8 }, (_, i) => task(`seed ${i}`, { k: 20 })),
      {
        signal: stop.signal,
        onProgress: ({ events }) => {
          if (events > 0) stop.abort();
        },
      },
    );
    expect(outcomes).toEqual(Array.from({ length: 8 }, () => ({ kind: "skipped" })));
  });

  test("executes several lists of tasks concurrently", async () => {
    const [one, two] = await Promise.all([
      executor.execute([task("a", { toMs: 10_000 }), task("b", { toMs: 10_000 })]),
      executor.execute([task("b", { toMs: 10_000 }), task("a", { toMs: 10_000 })]),
    ]);
    expect([...two].reverse()).toEqual(one);
  });
});

test("an empty list of tasks ends at once", async () => {
  expect(await inProcess().execute([])).toEqual([]);
});

test("a worker pool that is stopped does not wait for a simulation that is still being set up", async () => {
  const large = smallNight("access.servers=100k", "sets.count=1k", "run.to=20:00:30", "run.scale=1/1");
  const pool = workerPool({ workers: 1, worker: WORKER });
  const outcomes = await pool.execute([{ scenario: large, seed: "1" }], { signal: AbortSignal.timeout(800) });
  expect(outcomes).toEqual([{ kind: "skipped" }]);
  await pool.close();
});

test("A stopped task is skipped, even if its thread has already sent the outcome.", async () => {
  const pool = workerPool({ workers: 1, worker: WORKER });
  const stop = new AbortController();
  const outcomes = await pool.execute(
    ["a", "b"].map((seed) => ({ scenario: desk, seed })),
    {
      signal: stop.signal,
      onOutcome: () => {
        // While this thread is blocked, the other one completes the second task.
        Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 500);
        stop.abort();
      },
    },
  );
  expect(outcomes.map(({ kind }) => kind)).toEqual(["done", "skipped"]);
  expect(await pool.execute([{ scenario: desk, seed: "a" }])).toEqual([outcomes[0]]);
  await pool.close();
});
