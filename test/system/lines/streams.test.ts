import { describe, expect, test } from "vitest";
// Threads run compiled code.
import { encodeResult, run } from "../../../dist/index.js";
import { notesOn } from "../../../src/scenario/reasoning/notes/notes.ts";
import { coarsestScaleOfLinks } from "../../../src/scenario/reasoning/tested/links.ts";
import { scenarioOf } from "../laws/small-night.ts";
import {
  AGE,
  ANSWERED,
  faults,
  figureWith,
  LAG,
  LOG,
  NONE,
  QUEUE,
  runWith,
  THREE_REGIONS,
} from "./three-regions.ts";

const CUT = "cutLine, line: ac, at: 0s";

describe("a log after a silent cut", () => {
  const lagAfter = (fault: string, ...set: string[]) =>
    figureWith(
      LAG,
      ...LOG,
      "regions.a.campuses=[a-1, a-2]",
      "databases.db.replicas=[{in: a-2}]",
      "run.to=90s",
      "traffic.page.background=[{from: 0s, to: 90s, rate: 5/s}]",
      faults(fault),
      ...set,
    );
  const cut = (seconds: number) => `cutCampuses, between: [a-1, a-2], at: 5s, for: ${seconds}s`;

  // Medians of three rounds with PostgreSQL 15.
  test.each([
    [4, 6600],
    [10, 13_300],
    [15, 26_500],
    [20, 26_500],
    [30, 53_500],
  ])("of %d s lags as long as PostgreSQL's", async (seconds, measuredMs) => {
    expect(Math.abs((await lagAfter(cut(seconds))) / measuredMs - 1)).toBeLessThan(0.1);
  });

  test("reconnects after a minute", async () => {
    expect(await lagAfter(cut(55))).toBeCloseTo(60_000, -3);
    expect(await lagAfter(cut(70))).toBeCloseTo(70_000, -3);
  });

  test("goes on at once without TCP, or if the replica was frozen instead", async () => {
    expect(await lagAfter(cut(15), NONE)).toBeCloseTo(15_000, -3);
    const frozen = "grayService, service: db, in: a-2, frozen: true, at: 5s, for: 15s";
    expect(await lagAfter(frozen)).toBeCloseTo(15_000, -3);
  });
});

describe("a log on a lossy line", () => {
  // At a loss of 5 %, a round has 8.2 kB and takes 95 ms. So 40 s of a log of 4 Mbit/s leave a backlog of 33 s.
  const LOSSY = [...LOG, "lines.ac.delay=40ms", "lines.ac.loss=5%"];

  test("falls behind if it needs more than one connection carries", async () => {
    expect(Math.abs((await figureWith(LAG, ...LOSSY)) / 33_000 - 1)).toBeLessThan(0.1);
    expect(await figureWith(LAG, ...LOSSY, "databases.db.logBytes=1kB")).toBeLessThan(100);
    expect(await figureWith(LAG, ...LOSSY, NONE)).toBeLessThan(100);
  });

  test.each(["ab", "bc"])("falls behind on a detour whose line %s is lossy", async (line) => {
    const detour = [...LOG, faults(CUT), "lines.ab.delay=20ms", "lines.bc.delay=20ms"];
    expect(Math.abs((await figureWith(LAG, ...detour, `lines.${line}.loss=5%`)) / 33_000 - 1)).toBeLessThan(
      0.1,
    );
  });

  test("has a note, and limits the scale", () => {
    const small = (...set: string[]) =>
      scenarioOf(THREE_REGIONS, [...LOSSY, "databases.db.logBytes=300B", ...set]);
    const isNoted = (...set: string[]) =>
      notesOn(small(...set)).some((note) => note.startsWith("network.resend"));
    expect([isNoted(), isNoted(NONE), isNoted("lines.ac.loss=0%")]).toEqual([true, false, false]);
    expect(coarsestScaleOfLinks(small())).toBeCloseTo(5.5, 0);
    expect(coarsestScaleOfLinks(small(NONE))).toBeGreaterThan(100);
  });
});

describe.each([
  ["a log", LOG, LAG],
  ["the messages of a queue", QUEUE, AGE],
])("%s on a detour", (_, set, figure) => {
  const behindWith = (...more: string[]) => figureWith(figure, ...set, faults(CUT), ...more);

  test("is as slow as the thinner line, whichever it is", async () => {
    const first = await behindWith("lines.ab.bandwidth=1Mbps");
    const second = await behindWith("lines.bc.bandwidth=1Mbps");
    expect(first).toBeGreaterThan(25_000);
    expect(Math.abs(second / first - 1)).toBeLessThan(0.05);
    expect(await behindWith()).toBeLessThan(8000);
  });

  test("keeps its backlog at the sender, and loses nothing when the second line is cut", async () => {
    const back = faults("cutLine, line: ac, at: 0s, for: 15s", "cutLine, line: bc, at: 14s");
    const late = `${figure}, when: {from: 30s, to: 40s}`;
    expect(await figureWith(late, ...set, back, "lines.bc.bandwidth=1Mbps")).toBeLessThan(1000);
  });
});

test("the second line of a detour carries the bytes of the first", async () => {
  const { network } = await runWith(...LOG, faults(CUT));
  const bytesOf = (id: string) => network?.lines.find((line) => line.id === id)?.bytes;
  expect(bytesOf("ab:a>b")?.copies).toBeGreaterThan(1e7);
  expect(bytesOf("bc:b>c")?.transit).toBe(bytesOf("ab:a>b")?.copies);
});

test("a message has the size of bytes.service, unless its queue has one", async () => {
  const set = [
    "queues.events={in: [c-1]}",
    "services.web.does=[publish: events]",
    "lines.ac.bandwidth=2Mbps",
  ];
  expect(await figureWith(AGE, ...set)).toBeLessThan(100);
  expect(await figureWith(AGE, ...set, "bytes.service=50kB")).toBeGreaterThan(15_000);
  expect(await figureWith(AGE, ...set, "bytes.service=50kB", "queues.events.bytes=1kB")).toBeLessThan(100);
});

test("a large message takes its rounds on a lossy line, also on a detour", async () => {
  // At a loss of 5 %, 50 kB take 7 rounds of 95 ms.
  const direct = [...QUEUE, "lines.ac.delay=40ms", "lines.ac.loss=5%"];
  const detour = [...QUEUE, faults(CUT), "lines.ab.delay=20ms", "lines.bc.delay=20ms"];
  const ageWith = (...set: string[]) => figureWith(`${AGE}, when: {from: 20s, to: 40s}`, ...set);
  for (const set of [direct, [...detour, "lines.ab.loss=5%"], [...detour, "lines.bc.loss=5%"]])
    expect(Math.abs((await ageWith(...set)) - 630)).toBeLessThan(100);
  expect(await ageWith(...direct, "queues.events.bytes=1kB")).toBeLessThan(100);
  expect(await ageWith(...direct, NONE)).toBeLessThan(100);
  expect(notesOn(scenarioOf(THREE_REGIONS, direct)).some((note) => note.startsWith("network.resend"))).toBe(
    true,
  );
});

test("messages that sets publish take the line, too", async () => {
  const set = [...QUEUE, "services.web.does=[write: 1, publish: events]"];
  expect(await figureWith(AGE, ...set)).toBeLessThan(100);
  expect(await figureWith(AGE, ...set, "lines.ac.bandwidth=2Mbps")).toBeGreaterThan(15_000);
});

test("the size of messages that cross no line has a note", () => {
  const isNoted = (...set: string[]) =>
    notesOn(scenarioOf(THREE_REGIONS, set)).some((note) => note.startsWith("queues.events.bytes"));
  expect([isNoted(...QUEUE), isNoted(...QUEUE, "queues.events.in=[a-1]")]).toEqual([false, true]);
});

test("writes that are larger than a line's buffer leave room for calls", async () => {
  const set = [...LOG, "services.web.does=[call: db/put, call: api]", "services.web.calls.api.timeout=1s"];
  expect(await figureWith(ANSWERED, ...set, "lines.ac.bandwidth=2Mbps", NONE)).toBe(1);
});

test("resent calls and streams on a detour give the same bytes on several threads", async () => {
  const scenario = scenarioOf(THREE_REGIONS, [
    ...LOG,
    ...QUEUE,
    "services.web.does=[call: db/put, publish: events, call: api]",
    "lines.bc.bandwidth=5Mbps",
    "lines.bc.loss=5%",
    "run.to=20s",
    "run.drain=10s",
    faults("cutLine, line: ac, at: 1s, for: 15s", "cutLine, line: bc, at: 14s, for: 2s"),
  ]);
  const bytes = async (threads: number) => encodeResult(await run(scenario, { threads }));
  expect(await bytes(3)).toBe(await bytes(1));
});
