import { expect, test } from "vitest";
import type { TimelineEntry } from "../../../src/model/measure/timeline.ts";
import { World } from "../../../src/model/world.ts";
import { collectTimeline } from "../../../src/run/collect/collect-parts.ts";
import { smallNight } from "../../system/laws/small-night.ts";

test("the timeline lists what happened before the run's start only if it still lasts then", () => {
  const options = { seed: "told", k: 1000, fromMs: 60_000, toMs: 120_000, warmUpMs: 60_000 };
  const world = new World(smallNight("traffic.shake.rounds=[]"), options);
  const tell = (atMs: number, kind: TimelineEntry["kind"], part: string, text: string, facts = {}) =>
    world.timelines[0]?.sink({ atMs, kind, part, text, ...facts });
  tell(10_000, "mask", "set-01", "masked");
  tell(20_000, "unmask", "set-01", "unmasked");
  tell(30_000, "fault", "set-02", "database down");
  tell(31_000, "mask", "set-02", "masked");
  tell(32_000, "rung", "set-03", "avatars given up", { rung: "avatars", state: "up" });
  tell(33_000, "detect", "sz-sh-main", "dead: 4 hellos missed");
  tell(34_000, "switch", "sz-sh", "from sz-sh-main to sz-sh-backup");
  tell(90_000, "rung", "set-03", "avatars given back", { rung: "avatars", state: "back" });
  expect(
    collectTimeline({ ...world.snapshot, nowMs: 120_000 }, [], []).map(({ kind, part, untilMs }) => [
      kind,
      part,
      untilMs,
    ]),
  ).toEqual([
    ["fault", "set-02", null],
    ["mask", "set-02", null],
    ["rung", "set-03", 90_000],
    ["switch", "sz-sh", null],
    ["rung", "set-03", undefined],
  ]);
});
