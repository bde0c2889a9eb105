import { RedisServer } from "../../analysis/execute/redis-server.ts";
import { type Ended, finished, hongbao, untilFinished } from "./sweep-process.ts";

export interface Survived {
  ended: Ended;
  /** How many runs were finished when a worker was killed, when the sweep was, when Redis was restarted, and at the end. */
  seen: number[];
  /** Runs whose file was written more than once. */
  rewritten: string[];
}

/**
 * Runs a sweep through its own Redis server, with two worker processes. Kills (-9) one worker, then the sweep, and starts
 * the sweep again. At last it restarts Redis, which keeps nothing on disk.
 */
export async function throughRedis(
  words: readonly string[],
  folder: string,
  { killWorkerAt, killSweepAt, restartAt }: { killWorkerAt: number; killSweepAt: number; restartAt: number },
): Promise<Survived> {
  const server = await RedisServer.start();
  const worker = () => hongbao(["worker", "--queue", server.address, "--workers", "1", "--quiet"]);
  const workers = [worker(), worker()];
  try {
    const start = () => hongbao([...words, "--queue", server.address]);
    let sweep = start();
    const seen: number[] = [];
    const rewritten: string[] = [];
    const before = new Map<string, number>();
    const look = () => {
      const now = finished(folder);
      for (const [name, at] of before) if (now.get(name) !== at) rewritten.push(name);
      for (const [name, at] of now) before.set(name, at);
      seen.push(now.size);
    };
    await untilFinished(folder, killWorkerAt, sweep);
    workers[0]?.kill("SIGKILL");
    look();
    await untilFinished(folder, killSweepAt, sweep);
    sweep.kill("SIGKILL");
    await sweep.ended;
    look();
    sweep = start();
    await untilFinished(folder, restartAt, sweep);
    look();
    await server.down();
    await server.up();
    const ended = await sweep.ended;
    look();
    return { ended, seen, rewritten };
  } finally {
    for (const worker of workers) worker.kill("SIGTERM");
    await Promise.all(workers.map(({ ended }) => ended));
    await server.remove();
  }
}
