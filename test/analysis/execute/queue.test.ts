import { existsSync, readFileSync } from "node:fs";
import type { Redis } from "ioredis";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import type { Executor } from "../../../src/analysis/execute/executor.ts";
import { inProcess } from "../../../src/analysis/execute/in-process.ts";
import { jobKey } from "../../../src/analysis/execute/job-key.ts";
import { queueAddress } from "../../../src/analysis/execute/queue/address.ts";
import { connect } from "../../../src/analysis/execute/queue/connect.ts";
import {
  type QueueExecutorOptions,
  queueExecutor,
} from "../../../src/analysis/execute/queue/queue-executor.ts";
import { type QueueWorkerOptions, queueWorker } from "../../../src/analysis/execute/queue/queue-worker.ts";
import type { Task } from "../../../src/analysis/execute/task.ts";
import { HANG_MS } from "../../platform.ts";
import { lab } from "../../run/lab/lab-text.ts";
import { smallNight } from "../../system/laws/small-night.ts";
import { RedisServer } from "./redis-server.ts";

const WORKER = new URL("../../../dist/analysis/execute/worker.js", import.meta.url);
const AT_ONCE = new URL("at-once.js", import.meta.url);
const VERSION = "1.2.3";

const desk = lab(`
run: {requests: 2k, warmup: 100, replications: 2}
sources: [{id: users, arrivals: {poisson: 8/s}, path: [desk]}]
stations: [{id: desk, servers: 10, service: {exponential: 1s}}]
budgets: [{id: slow, of: users, figure: response.p99, max: 5s}]
`);
const night = smallNight("run.to=20:01", "run.drain=20s", "run.scale=1/200");

function desks(count: number, name: string): Task[] {
  return Array.from({ length: count }, (_, i) => ({ scenario: desk, seed: `${name} ${i}` }));
}

describe("runs that go through a queue", () => {
  let server: RedisServer;
  let redis: Redis;
  const stop = new AbortController();
  const workers: Promise<number>[] = [];
  let executor: Executor;

  function startWorker(options: Partial<QueueWorkerOptions> = {}): Promise<number> {
    const address = queueAddress(server.address, server.password);
    const { signal } = stop;
    const worker = queueWorker({
      address,
      version: VERSION,
      workers: 1,
      worker: WORKER,
      signal,
      ...options,
    });
    workers.push(worker.catch(() => 0));
    return worker;
  }

  function open(options: Partial<QueueExecutorOptions> = {}): Promise<Executor> {
    const address = queueAddress(server.address, server.password);
    return queueExecutor({ address, version: VERSION, ...options });
  }

  /** Keys of a version, and how long they will stay [s]; -1 if for ever. */
  async function kept(version: string): Promise<Record<string, number>> {
    const keys = await redis.keys(`hongbao:${version}:*`);
    const ttls = await Promise.all(keys.map((key) => redis.ttl(key)));
    const all = keys.map((key, i) => [key.split(":").slice(2).join(":"), ttls[i] ?? 0] as const);
    // A worker may have deleted one since.
    return Object.fromEntries(all.filter(([, ttl]) => ttl !== -2));
  }

  /** Until workers of a version are welcome: its runs are in the queue then. */
  async function isAsked(version: string): Promise<void> {
    await vi.waitFor(async () => expect(await redis.exists(`hongbao:${version}:asked`)).toBe(1), HANG_MS);
  }

  beforeAll(async () => {
    if (!existsSync(WORKER)) throw new Error("dist is missing: run `npm run build`");
    server = await RedisServer.start("s3cret");
    redis = connect(queueAddress(server.address, server.password));
    executor = await open();
    void startWorker();
    void startWorker();
  });
  afterAll(async () => {
    stop.abort();
    await Promise.all(workers);
    await executor.close();
    redis.disconnect();
    await server.remove();
  });

  test("have the same outcomes as in this process, to the byte", async () => {
    const tasks: Task[] = [
      { scenario: night, seed: "a", toMs: 20_000, withResult: true },
      ...["b", "c", "d", "e"].map((seed) => ({ scenario: desk, seed, withResult: seed < "d" })),
      { scenario: { ...night, regions: [] }, seed: "poisoned" },
      { scenario: desk, seed: "b", withResult: true },
    ];
    const progress: number[] = [];
    const outcomes = await executor.execute(tasks, { onOutcome: (_, i) => void progress.push(i) });
    expect(outcomes).toEqual(JSON.parse(JSON.stringify(await inProcess().execute(tasks))));
    expect(outcomes.map(({ kind }) => kind)).toEqual([
      "done",
      "done",
      "done",
      "done",
      "done",
      "failed",
      "done",
    ]);
    expect(progress.sort()).toEqual([0, 1, 2, 3, 4, 5, 6]);
  });

  test("are deleted once their outcomes are fetched, and the rest of the queue expires", async () => {
    await executor.execute(desks(5, "gone"));
    const left = await kept(VERSION);
    expect(Object.keys(left)).toContain("events");
    expect(Object.keys(left).filter((key) => /[0-9a-f]{64}/.test(key))).toEqual([]);
    // The last run leaves a mark for workers that wait: the first of them deletes it.
    await vi.waitFor(async () => {
      expect(Object.entries(await kept(VERSION)).filter(([, ttl]) => ttl < 0)).toEqual([]);
    }, HANG_MS);
    // Each outcome takes more than 3,000 bytes.
    expect(await redis.memory("USAGE", `hongbao:${VERSION}:events`)).toBeLessThan(20_000);
  });

  test("are queued again if the queue has lost them, and waiting workers execute them", async () => {
    const tasks = desks(30, "lost");
    let restarted = false;
    const outcomes = await executor.execute(tasks, {
      onOutcome: async () => {
        if (restarted) return;
        restarted = true;
        await server.down();
        await server.up();
      },
    });
    expect(outcomes.map(({ kind }) => kind)).toEqual(tasks.map(() => "done"));
  });

  test("are executed once for two sweeps that need them, and kept until both sweeps have the outcomes", async () => {
    const version = "2.2.2";
    const tasks = desks(8, "shared");
    const quick = await open({ version });
    const slow = await open({ version });
    const onOutcome = () => new Promise<void>((resolve) => setTimeout(resolve, 50));
    const both = Promise.all([quick.execute(tasks), slow.execute(tasks, { onOutcome })]);
    await vi.waitFor(async () => {
      const wanted = tasks.map((task) =>
        redis.scard(`hongbao:${version}:${jobKey(task, version)}:wanted-by`),
      );
      expect(await Promise.all(wanted)).toEqual(tasks.map(() => 2));
      expect(await redis.exists(`hongbao:${version}:asked`)).toBe(1);
    }, HANG_MS);
    const end = new AbortController();
    const worker = startWorker({ version, signal: end.signal, worker: AT_ONCE });
    const [first, second] = await both;
    expect(second).toEqual(first);
    end.abort();
    expect(await worker).toBe(tasks.length);
    expect(Object.keys(await kept(version)).filter((key) => /[0-9a-f]{64}/.test(key))).toEqual([]);
    await Promise.all([quick.close(), slow.close()]);
  });

  test("are executed even if they failed earlier, or if the server has deleted their list", async () => {
    const tasks = desks(2, "before");
    const [failed, listless] = tasks.map((task) => `hongbao:${VERSION}:${jobKey(task, VERSION)}`);
    const job = { name: "run", data: "{}", timestamp: 1 };
    await redis.hset(`${failed}`, { ...job, finishedOn: 2, failedReason: "stalled" });
    await redis.hset(`${listless}`, job);
    expect(await executor.execute(tasks)).toMatchObject([{ kind: "done" }, { kind: "done" }]);
  });

  test("are executed only by workers of the sweep's version; other workers are rejected", async () => {
    // Of another version that was asked for a moment ago.
    await redis.del("hongbao:needed-version");
    await executor.execute([{ scenario: desk, seed: "b" }]);
    await expect(startWorker({ version: "9.9.9" })).rejects.toThrow(
      `the runs at ${server.address} need hongbao ${VERSION}, but this worker has 9.9.9`,
    );
    expect(await redis.get("hongbao:needed-version")).toBe(VERSION);
  });

  test("need only the permissions that the README lists", async () => {
    const page = readFileSync(new URL("../../../src/analysis/execute/README.md", import.meta.url), "utf8");
    const [, words = ""] = /^ACL (SETUSER hongbao .*)$/m.exec(page) ?? [];
    await redis.call("ACL", ...words.replace("PASSWORD", "narrow").split(" "));
    await redis.call("ACL", "LOG", "RESET");
    const address = queueAddress(server.address.replace("//", "//hongbao@"), "narrow");
    const version = "3.3.3";
    const limited = await open({ address, version });
    const tasks = desks(3, "limited");
    const outcomes = limited.execute(tasks);
    await isAsked(version);
    const worker = startWorker({ address, version, idleMs: 1, worker: AT_ONCE });
    expect((await outcomes).map(({ kind }) => kind)).toEqual(tasks.map(() => "done"));
    expect(await worker).toBe(3);
    expect(await redis.call("ACL", "LOG")).toEqual([]);
    // A worker without work waits five seconds before it asks for some with that command.
    const end = new AbortController();
    const alone = await open({ version });
    const [refused] = desks(1, "refused") as [Task];
    const left = alone.execute([refused], { signal: end.signal });
    const wanted = `hongbao:${version}:${jobKey(refused, version)}:wanted-by`;
    await vi.waitFor(async () => expect(await redis.scard(wanted)).toBe(1), HANG_MS);
    await redis.call("ACL", "SETUSER", "hongbao", "-evalsha");
    await expect(startWorker({ address, version })).rejects.toThrow(/returned an error: NOPERM .*evalsha/);
    end.abort();
    await left;
    await alone.close();
    await limited.close();
  });

  // These wait for seconds, for a timer or for a server of their own: they do so together.
  test.concurrent("are removed on a stop if no worker has begun them", async () => {
    const version = "7.7.7";
    const alone = await open({ version });
    const ending = new AbortController();
    const outcomes = alone.execute([{ scenario: desk, seed: "z" }], { signal: ending.signal });
    await isAsked(version);
    ending.abort();
    expect(await outcomes).toEqual([{ kind: "skipped" }]);
    // Somebody has asked for 7.7.7, so its worker is welcome, and finds nothing.
    expect(await startWorker({ version, idleMs: 1 })).toBe(0);
    await alone.close();
  });

  test.concurrent("wait while the server is away, which is reported once; a stop ends the wait", async () => {
    const other = await RedisServer.start();
    const away = new AbortController();
    const events = [] as string[];
    const onAway = () => {
      events.push("away");
      // By then it was tried to connect some times more.
      setTimeout(() => away.abort(), 400);
    };
    const alone = await open({ address: queueAddress(other.address, undefined), onAway });
    const outcomes = alone.execute([{ scenario: desk, seed: "a" }], { signal: away.signal });
    await other.down();
    expect(await outcomes).toEqual([{ kind: "skipped" }]);
    expect(events).toEqual(["away"]);
    await alone.close();
    await other.remove();
  });

  test.concurrent("do not keep a worker from ending while the server is away", async () => {
    const other = await RedisServer.start();
    const end = new AbortController();
    const address = queueAddress(other.address, undefined);
    const onAway = vi.fn();
    const worker = startWorker({ address, signal: end.signal, onAway });
    const seen = connect(address);
    while (!`${await seen.client("LIST")}`.includes("cmd=bzpopmin")) await new Promise(setImmediate);
    seen.disconnect();
    await other.remove();
    await vi.waitFor(() => expect(onAway).toHaveBeenCalledOnce(), HANG_MS);
    end.abort();
    expect(await worker).toBe(0);
  });

  test.concurrent("need the right password, which no message shows", async () => {
    const refused = open({ address: queueAddress(server.address, "wrong-secret") });
    await expect(refused).rejects.toThrow(/^cannot reach redis:\/\/127\.0\.0\.1:\d+: WRONGPASS/);
    await expect(refused).rejects.not.toThrow(/wrong-secret/);
  });

  test.concurrent("wait while the server's memory is full; workers report it, and the sweep says what to change", async () => {
    const other = await RedisServer.start();
    const address = queueAddress(other.address, undefined);
    const full = connect(address);
    const onRefusal = vi.fn();
    const onEviction = vi.fn();
    const alone = await open({ address, onEviction });
    const [first, ...others] = desks(4, "full") as [Task, ...Task[]];
    const outcomes = alone.execute([first]);
    await vi.waitFor(async () => expect(await full.exists("hongbao:needed-version")).toBe(1), HANG_MS);
    await full.config("SET", "maxmemory", "1");
    const end = new AbortController();
    const worker = startWorker({ address, signal: end.signal, onRefusal, worker: AT_ONCE });
    await vi.waitFor(() => expect(onRefusal).toHaveBeenCalledOnce(), HANG_MS);
    expect(onRefusal.mock.calls).toEqual([
      [expect.stringMatching(/^OOM .*: free memory on the server, or raise/)],
    ]);
    await expect(alone.execute(others)).rejects.toThrow(/^OOM /);
    await full.config("SET", "maxmemory", "0");
    expect([...(await outcomes), ...(await alone.execute(others))].map(({ kind }) => kind)).toEqual(
      Array(4).fill("done"),
    );
    end.abort();
    expect(await worker).toBe(4);
    expect(onEviction).not.toHaveBeenCalled();
    await full.config("SET", "maxmemory", "1gb", "maxmemory-policy", "allkeys-lru");
    await (await open({ address, onEviction })).close();
    expect(onEviction.mock.calls).toEqual([["allkeys-lru"]]);
    await alone.close();
    full.disconnect();
    await other.remove();
  });
});
