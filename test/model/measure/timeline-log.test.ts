import { expect, test } from "vitest";
import { type TimelineEntry, TimelineLog } from "../../../src/model/measure/timeline.ts";
import { mergeTimelines } from "../../../src/run/collect/collect-parts.ts";

const entry = (atMs: number, text: string): TimelineEntry => ({ atMs, kind: "fault", part: "part", text });

test("logs are merged by time, then district, then the order of writing", () => {
  const one = new TimelineLog();
  const two = new TimelineLog();
  two.sink(entry(5, "two, first"));
  two.sink(entry(10, "two, second"));
  one.sink(entry(10, "one, first"));
  one.sink(entry(10, "one, second"));
  const texts = mergeTimelines([one, two]).map(({ text }) => text);
  expect(texts).toEqual(["two, first", "one, first", "one, second", "two, second"]);
});

test("a timeline entry that lasts has its end, or null if it did not end", () => {
  const log = new TimelineLog();
  const tell = (atMs: number, kind: TimelineEntry["kind"], part: string, text: string, facts = {}) =>
    log.sink({ atMs, kind, part, text, ...facts });
  tell(1, "fault", "set-1", "database down");
  tell(2, "mask", "set-1", "masked");
  tell(3, "mask", "set-2", "masked");
  tell(4, "rung", "set-1", "avatars given up", { rung: "avatars", state: "up" });
  tell(5, "rung", "set-1", "lists given up by hand", { rung: "lists", state: "up" });
  tell(6, "unmask", "set-1", "unmasked");
  tell(7, "rung", "set-1", "avatars given back", { rung: "avatars", state: "back" });
  tell(8, "switch", "sz-sh", "from main to backup");
  tell(9, "switch", "sz-sh", "from backup to no line");
  tell(10, "switchBack", "sz-sh", "from no line to main");
  const ends = mergeTimelines([log]).map(({ untilMs }) => untilMs);
  expect(ends).toEqual([null, 6, null, 7, null, undefined, undefined, 9, 10, undefined]);
});

test("An entry that only one region observes names this region in its text and in `observer`.", () => {
  const log = new TimelineLog();
  log.seenFrom("sz")(entry(1, "joins"));
  log.seenFrom("sz")({ ...entry(2, "masked: 3 of 4 failed"), what: "masked" });
  expect(log.entries).toEqual([
    { ...entry(1, "joins (seen from sz)"), what: "joins", observer: "sz" },
    { ...entry(2, "masked: 3 of 4 failed (seen from sz)"), what: "masked", observer: "sz" },
  ]);
});
