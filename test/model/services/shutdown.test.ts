import { expect, test } from "vitest";
import { FaultSchedule } from "../../../src/model/base/fault-schedule.ts";
import { restartInBatches } from "../../../src/model/services/batch-restart.ts";
import { ENDING_LOST, ENDING_OK } from "../../../src/model/services/link.ts";
import { served } from "./served.ts";

test.each([
  { takes: 29, drain: 0, ending: ENDING_OK, ends: 29 },
  { takes: 99, drain: 0, ending: ENDING_LOST, ends: 30 },
  { takes: 99, drain: 10, ending: ENDING_LOST, ends: 30 },
  { takes: 45, drain: 60, ending: ENDING_OK, ends: 45 },
  { takes: 99, drain: 60, ending: ENDING_LOST, ends: 60 },
])(
  "A stopped server ends a request of $takes s after $ends s, and restarts after its drain of $drain s.",
  ({ takes, drain, ending, ends }) => {
    const { sim, services, call, endings, endedMs } = served(`a: {threads: 1, does: [wait: ${takes}s]}`);
    const restartsMs: number[] = [];
    call("a", 0);
    services.fleets[0]?.stop(0, 1000 * drain);
    services.fleets[0]?.start(0, () => restartsMs.push(sim.now));
    sim.runIdle();
    expect([endings[ending], endedMs.get(0), restartsMs]).toEqual([1, 1000 * ends, [1000 * (ends + drain)]]);
  },
);

test("A server that is removed while its restart waits ends its process, and does not return.", () => {
  const { sim, services, call } = served("a: {servers: 2, threads: 1, does: [wait: 1h]}");
  const [fleet] = services.fleets;
  const endsMs: number[] = [];
  call("a");
  call("a");
  fleet?.stop(0);
  fleet?.start(0, () => endsMs.push(sim.now));
  fleet?.resize(1);
  sim.runIdle();
  expect([endsMs, services.servers.state]).toEqual([[30_000], ["absent", "running"]]);
});

test.each([
  { startsS: 100, down: 0 },
  { startsS: 5, down: 1 },
])("A run that begins $startsS s after a restart has only the rest of its drain.", ({ startsS, down }) => {
  const { sim, services } = served("a: {servers: 2, threads: 1, start: {takes: 0s}, does: [wait: 1s]}");
  sim.runUntil(1000 * startsS);
  restartInBatches(
    services,
    0,
    { batches: 2, atMs: 0, untilMs: 60_000, drainMs: 20_000 },
    new FaultSchedule(sim),
  );
  sim.runUntil(sim.now + 1000);
  expect([services.fleets[0]?.serving, services.lateRestarts]).toEqual([2 - down, []]);
});
