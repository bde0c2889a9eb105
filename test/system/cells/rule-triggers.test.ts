import { describe, expect, test } from "vitest";
import { eventsOf, runOf } from "./systems.ts";

const takenIn = async (name: string, ...set: string[]) =>
  (await runOf(name, ...set)).ladder?.map(({ taken }) => taken > 0);

describe("a later rule acts when it is reached", () => {
  const SYSTEM = "two-rules";

  test("by its trigger, and the earlier rule keeps its feature", async () => {
    const { goals, ladder } = await runOf(SYSTEM);
    expect(goals?.[0]).toMatchObject({ value: 1, isKept: true });
    expect(ladder?.map(({ taken }) => taken)).toEqual([0, 1]);
  });

  test("if the earlier rule has only a trigger that is not reached", async () => {
    const rule = "{name: tips, gives: web/tips, also: [{trigger: queueWait, on: 1s, off: 100ms}]}";
    expect(await takenIn(SYSTEM, `ladder.rungs.0=${rule}`)).toEqual([false, true]);
  });

  test("and no rule acts in a healthy system", async () => {
    expect(await takenIn(SYSTEM, "faults=[]")).toEqual([false, false]);
  });
});

describe("a rule sees the wait for reads", () => {
  const SYSTEM = "wait-for-reads";

  test.each([
    ["of a request", []],
    ["at a coarse scale", ["traffic.load=10", "sets.storage.reads=1000/s", "run.scale=1/10"]],
    [
      "of a service",
      [
        "requests.page.does=[call: web]",
        "services.web={servers: 2, threads: 500, does: [read: 1, {part: tips, does: [read: 1]}]}",
        "ladder.rungs.0.watches=sets",
      ],
    ],
  ])("%s", async (_whose, set) => {
    const { goals } = await runOf(SYSTEM, ...set);
    expect(goals?.[0]).toMatchObject({ value: 1, isKept: true });
  });

  test("and does not act if reads hardly wait", async () => {
    expect(await takenIn(SYSTEM, "sets.storage.reads=300/s")).toEqual([false]);
  });
});

describe("a region without the watched service follows the region that it calls", () => {
  const cut = (line: string) => `{kind: cutLine, line: ${line}, at: 10s}`;

  test.each([
    ["the idle one", [], ["eu"]],
    ["the busy one", ["lines.eu-asia.delay=20ms"], ["asia", "eu"]],
    ["the next one after its route is cut", [`faults=[${cut("us-asia")}, ${cut("us-eu")}]`], ["asia", "eu"]],
  ])("%s", async (_which, set, regions) => {
    const events = eventsOf(await runOf("rule-from-afar", ...set), "rung");
    expect([...new Set(events.map(({ part }) => part.split(" ")[0]))].sort()).toEqual(regions);
  });
});
