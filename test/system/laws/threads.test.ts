import { once } from "node:events";
import { Worker } from "node:worker_threads";
import { describe, expect, test } from "vitest";
// Threads run compiled code: `npm test` builds before it tests.
import { encodeResult, run } from "../../../dist/index.js";
import { Exchange } from "../../../src/kernel/exchange.ts";
import { Outbox } from "../../../src/kernel/outbox.ts";
import { abortMail, shareMail } from "../../../src/kernel/shared-mail.ts";
import { worldOptionsOf } from "../../../src/run/run-options.ts";
import { runOnThreads } from "../../../src/run/threads/on-threads.ts";
import type { Scenario } from "../../../src/scenario/scenario.ts";
import { crash, faults, THIN_LINE } from "../databases/set-replicas.ts";
import { scenarioOf, smallNight } from "./small-night.ts";

const FAULTS = `faults=[
  {kind: cutLine, line: sz-sh-main, at: "20:00:10", for: 5s},
  {kind: loseIdc, idc: sh-2, at: "20:00:15", for: 5s}]`.replaceAll("\n", " ");

const bytes = async (scenario: Scenario, threads: number) => encodeResult(await run(scenario, { threads }));

describe("a world on several threads", () => {
  test("gives the same bytes as on one thread, with any fault", async () => {
    const joins = 'sets.joins=[{at: "20:00:12", count: 2}]';
    const night = smallNight("run.to=20:00:30", "run.drain=1min", FAULTS, joins);
    expect(await bytes(night, 3)).toBe(await bytes(night, 1));
  });

  test.each([
    ["a distant replica becomes the primary", [crash(0, "at: 6s, for: 4s"), crash(1, "at: 6s, for: 4s")]],
    ["the sets move", ["kind: loseRegion, region: north, at: 6s, for: 4s"]],
  ])("gives the same bytes as on one thread behind a thin line, if %s", async (_, more) => {
    const scenario = scenarioOf(THIN_LINE, [
      "run={to: 15s, drain: 5s}",
      "sets.elsewhere=1s",
      "sets.storage.recovery=1s",
      "sets.storage.failover.decidedBy=outside",
      "budgets=[{id: up, figure: availability, min: 60%}]",
      faults("kind: cutLine, line: main, at: 1s", ...more),
    ]);
    expect(await bytes(scenario, 2)).toBe(await bytes(scenario, 1));
  });

  test("stops when it is interrupted, and its result is marked incomplete", async () => {
    const night = smallNight("run.to=20:10");
    let simulates = false;
    const onProgress = () => {
      simulates = true;
    };
    const result = await run(night, { threads: 2, onProgress, shouldStop: () => simulates });
    expect(result.complete).toBe(false);
    const early = run(night, { threads: 2, shouldStop: () => true });
    await expect(early).rejects.toThrow("Interrupted before anything was simulated");
  });
});

const BROKEN = `
import { workerData } from "node:worker_threads";
const error = new Error(workerData.beside.thread === 0 ? "another has ended" : "the cause");
if (workerData.beside.thread === 0) error.part = "exchange";
setTimeout(() => { throw error; }, workerData.beside.thread * 100);
`;

test("if several threads fail, the error is that of the first", async () => {
  const scenario = smallNight("run.to=20:00:30");
  const entry = new URL(`data:text/javascript,${encodeURIComponent(BROKEN)}`);
  const options = worldOptionsOf(scenario, {});
  await expect(runOnThreads(scenario, options, 2, {}, entry)).rejects.toThrow("the cause");
});

const SENDER = `
import { workerData } from "node:worker_threads";
const { Exchange } = await import(workerData.kernel);
const { Outbox } = await import(workerData.outbox);
const options = { mail: workerData.mail, self: 0, here: [0], threadOf: (district) => district, windowMs: 1 };
const exchange = new Exchange(options);
const outbox = new Outbox();
for (let i = 0; i < 10_000; i++) {
  const at = outbox.append(0, 1, 5, i, 10 + i, 1000 + i);
  outbox.fields[at] = i;
}
exchange.close([outbox], () => {});
`;

describe("mail between threads", () => {
  test("a thread waits for a thread that is a lookahead behind, and then has its messages", () => {
    const mail = shareMail(2);
    const ends = [0, 1].map(
      (self) => new Exchange({ mail, self, here: [self], threadOf: (district) => district, windowMs: 8 }),
    );
    const [ahead, behind] = ends as [Exchange, Exchange];
    const came: number[] = [];
    const steps = Math.round(8 / ahead.stepMs);
    expect(steps).toBeGreaterThan(1);
    expect(steps * ahead.stepMs).toBeLessThan(8);
    for (let step = 0; step < steps; step++) {
      ahead.open((_to, _handler, arg) => came.push(arg));
      ahead.close([], () => {});
    }
    const outbox = new Outbox();
    outbox.append(1, 0, 5, 7, 10, 1000);
    behind.open(() => {});
    behind.close([outbox], () => {});
    expect(came).toEqual([]);
    ahead.open((_to, _handler, arg) => came.push(arg));
    expect(came).toEqual([7]);
    ahead.close([], () => {});
    // One step more, and it would wait for good: until it is told that the other is gone.
    abortMail(mail);
    expect(() => ahead.open(() => {})).toThrow("ended early");
  });

  test("delivers every message once, however many there are", async () => {
    const mail = shareMail(2);
    const kernel = new URL("../../../dist/kernel/exchange.js", import.meta.url).href;
    const outbox = new URL("../../../dist/kernel/outbox.js", import.meta.url).href;
    const code = new URL(`data:text/javascript,${encodeURIComponent(SENDER)}`);
    const sender = new Worker(code, { workerData: { mail, kernel, outbox } });
    await once(sender, "online");
    const exchange = new Exchange({ mail, self: 1, here: [1], threadOf: (to) => to, windowMs: 1 });
    const came: number[] = [];
    const off: unknown[] = [];
    exchange.close([], () => {});
    exchange.meet((to, handler, arg, timeMs, tieKey, from, fields, at) => {
      const right = to === 1 && handler === 5 && timeMs === 10 + arg && tieKey === 1000 + arg && from === 0;
      if (!right || fields[at] !== arg) off.push([to, handler, arg, timeMs, tieKey, from]);
      came.push(arg);
    });
    expect(off).toEqual([]);
    expect(came).toEqual(Array.from({ length: 10_000 }, (_, i) => i));
    await sender.terminate();
  });
});
