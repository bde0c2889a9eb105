import { describe, expect, test } from "vitest";
import { STEPS } from "../../../src/result/result.ts";
import { runWorld } from "../laws/small-night.ts";
import { atMs, townOf } from "./town.ts";

function night(file: string, ...set: string[]) {
  const scenario = townOf(file, "", ["run.to=22:33:25", "run.drain=20s", ...set]);
  return runWorld(scenario, { fromMs: atMs("22:33"), warmUpMs: 12_000 }).result;
}
type Night = ReturnType<typeof night>;

const lineOf = (result: Night, id: string) => result.network?.lines.find((line) => line.id === id)?.bytes;
const between = (result: Night, from: string, to: string) => lineOf(result, `sz-sh-main:${from}>${to}`);

const won = ({ totals }: Night) => totals.shake.outcomes.won ?? Number.NaN;
const answeredShare = ({ totals: { shake } }: Night) =>
  (shake.answered.full + shake.answered.degraded) / shake.offered;

const gala = night("spring-festival-2015.yaml");

describe("where logic runs", () => {
  test("decides how often a call crosses the line: once if it runs with the order, else once for each operation", () => {
    const far = night("spring-festival-2015.yaml", "chain.orders={logic: near, operations: 3}");
    const ratio = (between(far, "sh", "sz")?.calls ?? 0) / (between(gala, "sh", "sz")?.calls ?? 1);
    expect(ratio).toBeGreaterThan(2.9);
    expect(ratio).toBeLessThan(3.1);
    // Two more round trips of 15 ms each way and of campus hops, for the third of the grabs that cross. The air's share of the
    // mean is right to some 3 ms.
    const slower = (far.latencyMs.grab?.client?.mean ?? 0) - (gala.latencyMs.grab?.client?.mean ?? 0);
    expect(slower).toBeGreaterThan(5);
    expect(slower).toBeLessThan(40);
    expect(far.latencyMs.grab?.service?.p99 ?? 0).toBeGreaterThan(
      (gala.latencyMs.grab?.service?.p99 ?? 0) + 55,
    );
  });

  test("a new connection for each call costs one more round trip of headers", () => {
    const fresh = night("spring-festival-2015.yaml", "chain.connections=new");
    const ratio = (between(fresh, "sh", "sz")?.calls ?? 0) / (between(gala, "sh", "sz")?.calls ?? 1);
    expect(ratio).toBeGreaterThan(0.98 * (1 + 66 / 500));
    expect(ratio).toBeLessThan(1.02 * (1 + 66 / 500));
  });

  test("batches save headers and cost time", () => {
    const batched = night(
      "spring-festival-2015.yaml",
      "chain.batching={kind: ticks, every: 20ms, headers: 66B}",
    );
    const ratio = (between(batched, "sh", "sz")?.calls ?? 0) / (between(gala, "sh", "sz")?.calls ?? 1);
    expect(ratio).toBeLessThan(1);
    expect(ratio).toBeGreaterThan(0.98 * (434 / 500));
    expect(batched.latencyMs.grab?.service?.p99 ?? 0).toBeGreaterThan(
      (gala.latencyMs.grab?.service?.p99 ?? 0) + 15,
    );
  });
});

describe("the naive chain", () => {
  const naive = night("naive-chain.yaml", "chain.orders={logic: owner}", "chain.connections=kept");

  test("sends every shake of the other city over the line and back", () => {
    // Half of all users are in Shanghai, and none of the sets. The warm-up's requests cross the line, too.
    const calls = STEPS.reduce((sum, step) => sum + (naive.network?.chain?.[step].requests ?? 0), 0) / 2;
    const crossed = (between(naive, "sh", "sz")?.calls ?? 0) / 500;
    expect(crossed / calls).toBeGreaterThan(0.95);
    expect(crossed / calls).toBeLessThan(1.05);
    expect(between(naive, "sz", "sh")?.calls).toBe(0);
    expect(answeredShare(naive)).toBeGreaterThan(0.999);
  });

  test("lets as many users win, and pays them the same", () => {
    const ratio = won(naive) / won(gala);
    expect(ratio).toBeGreaterThan(0.97);
    expect(ratio).toBeLessThan(1.03);
    expect(STEPS.every((step) => naive.totals[step].offered > 0)).toBe(true);
  });

  test("makes sets refuse requests if they have too few servers, because shakes come first", () => {
    const narrow = night("naive-chain.yaml", "sets.logic.servers=1", "sets.logic.serviceTime=20ms");
    expect(answeredShare(narrow)).toBeLessThan(0.8);
  });
});

describe("users overseas", () => {
  const result = night("overseas.yaml");

  test("shake in their own region, and open packets in the sender's", () => {
    // One user in a hundred; nothing of theirs is ever created on their side of the ocean.
    expect(lineOf(result, "sz-ca:sz>ca")?.calls).toBe(0);
    expect(lineOf(result, "sz-ca:ca>sz")?.calls).toBeGreaterThan(0);
    expect(lineOf(result, "hk-ca:hk>ca")).toMatchObject({ calls: 0, answers: 0, shown: 0 });
    expect(answeredShare(result)).toBeGreaterThan(0.999);
  });

  test("read what was written last, wherever they are: R + W > N", () => {
    expect(result.staleness.reads).toBeGreaterThan(0);
    expect(result.staleness.staleReads).toBe(0);
  });
});
