import { expect, test } from "vitest";
import { Prefetcher } from "../../src/kernel/foresight.ts";
import { Simulation } from "../../src/kernel/simulation.ts";

test("A prefetch callback gets the arguments of nearly all events of its handler, each once and not too early.", () => {
  const sim = new Simulation();
  const seen = new Map<number, number>();
  const fired: number[] = [];
  /** How many events were ahead of each when it was shown. */
  const ahead: number[] = [];
  const handler = sim.register(
    (arg) => fired.push(arg),
    "seen ahead",
    (args, count) => {
      for (const arg of args.subarray(0, count)) {
        seen.set(arg, (seen.get(arg) ?? 0) + 1);
        ahead.push(arg - fired.length);
      }
    },
  );
  const other = sim.register(() => {}, "not seen");
  for (let i = 0; i < 20_000; i++) {
    sim.post(i, handler, i);
    sim.post(i, other, i);
  }
  sim.runIdle();
  expect(fired).toEqual(Array.from({ length: 20_000 }, (_, i) => i));
  expect(new Set(seen.values())).toEqual(new Set([1]));
  expect(seen.size).toBeGreaterThan(19_000);
  expect(Math.min(...ahead)).toBeGreaterThanOrEqual(0);
  expect(Math.max(...ahead)).toBeLessThan(500);
});

test("Cancelled events are not passed to a prefetch callback.", () => {
  const sim = new Simulation();
  const seen: number[] = [];
  const handler = sim.register(
    () => {},
    "seen ahead",
    (args, count) => seen.push(...args.subarray(0, count)),
  );
  const ids = Array.from({ length: 20_000 }, (_, i) => sim.at(i, handler, i));
  for (const id of ids.filter((_, i) => i % 2 === 1)) sim.cancel(id);
  sim.runIdle();
  expect(seen.length).toBeGreaterThan(9000);
  expect(seen.every((arg) => arg % 2 === 0)).toBe(true);
});

test("a prefetch callback gets all arguments of its own handler in one call, and gets them only once", () => {
  const foresight = new Prefetcher();
  const looks: number[][] = [];
  foresight.register(100, (args, count) => looks.push([...args.subarray(0, count)]));
  foresight.register(3, (args, count) => looks.push([...args.subarray(0, count)]));
  const many = Array.from({ length: 300 }, (_, i) => i);
  for (const arg of many) foresight.add(100, arg);
  foresight.add(3, 7);
  foresight.add(4, 8);
  foresight.add(5000, 9);
  foresight.prefetch();
  foresight.prefetch();
  expect(looks).toEqual([many, [7]]);
});
