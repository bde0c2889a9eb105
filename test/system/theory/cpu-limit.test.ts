import { expect, test } from "vitest";
import { openStream } from "../../../src/kernel/random.ts";
import { served } from "../../model/services/served.ts";

interface Request {
  atMs: number;
  needMs: number;
}

/** When requests end if they take turns on cores with a limit for each 100 ms, calculated step by step [ms]. */
function endsWithLimit(requests: readonly Request[], limit: number): number[] {
  const ends: number[] = [];
  const left = new Map<number, number>();
  let nowMs = 0;
  let next = 0;
  let usedMs = 0;
  let periodEndMs = 100;
  while (ends.filter(Number.isFinite).length < requests.length) {
    const busy = usedMs > 100 * limit - 1e-9 ? 0 : Math.min(left.size, Math.ceil(limit));
    const speed = busy / Math.max(1, left.size);
    const toMs = Math.min(
      periodEndMs,
      requests[next]?.atMs ?? Number.POSITIVE_INFINITY,
      ...(busy === 0
        ? []
        : [nowMs + (100 * limit - usedMs) / busy, nowMs + Math.min(...left.values()) / speed]),
    );
    usedMs += busy * (toMs - nowMs);
    for (const [request, ms] of left) {
      const restMs = ms - speed * (toMs - nowMs);
      if (restMs > 1e-9) left.set(request, restMs);
      else {
        left.delete(request);
        ends[request] = toMs;
      }
    }
    nowMs = toMs;
    if (nowMs === periodEndMs) [usedMs, periodEndMs] = [0, periodEndMs + 100];
    if (nowMs === requests[next]?.atMs) left.set(next, requests[next++]?.needMs ?? 0);
  }
  return ends;
}

test.each([
  [0.6, 20],
  [1.2, 10],
  [2.5, 4.5],
])("With a CPU limit of %d, each request ends when a calculation step by step says so.", (limit, everyMs) => {
  const { sim, services, endedMs, call } = served(
    `a: {threads: 100k, cores: ${limit}, does: [logic: {exponential: 10ms}]}`,
  );
  const { cores, tasks } = services;
  const requests: Request[] = [];
  const use = cores.use.bind(cores);
  cores.use = (task, server) => {
    requests.push({ atMs: sim.now, needMs: tasks.needMs[task] as number });
    use(task, server);
  };
  const gaps = openStream("1", "gaps");
  for (let user = 0, atMs = 0; user < 1000; user++) {
    atMs += gaps.exponential(everyMs);
    sim.callAt(atMs, () => call("a", user));
  }
  sim.runIdle();
  const ends = endsWithLimit(requests, limit);
  const errors = ends.map((ms, user) => Math.abs(ms - (endedMs.get(user) ?? 0)));
  expect(Math.max(...errors)).toBeLessThan(1e-3);
  // The limit matters: servers used it up in many periods.
  expect(services.servers.throttled[0]).toBeGreaterThan(9);
});
