import { expect, test } from "vitest";
import {
  coarsestScale,
  fetchNotes,
  finerScale,
  maskNotes,
  scaleNotes,
} from "../../../../src/scenario/reasoning/scale/scale-notes.ts";
import { scenarioOf } from "../../../system/laws/small-night.ts";
import { load, SMALL } from "../../small.ts";

test("a scale is too coarse for a verdict if too little of a carrier's servers or of a set is simulated", () => {
  const coarsest = (...overrides: string[]) => coarsestScale(load(SMALL, overrides));
  // 638 servers for two regions and three carriers: 106 at least, of which a tenth of one has to be left.
  expect(coarsest()).toBe(1060);
  expect(coarsest("access.servers=320")).toBe(530);
  expect(coarsest("sets.storage.commits=5k/s")).toBe(500);
  expect(coarsest("sets.logic.servers=12")).toBe(500);
});

test("a note on a coarse scale proposes a finer scale", () => {
  expect(scaleNotes(load(SMALL, ["run.scale=1/1060"]))).toEqual([]);
  expect(scaleNotes(load(SMALL), 3190)).toEqual([
    expect.stringMatching(/^scale 1\/3190 is too coarse for a verdict, .* use 1\/1060$/),
  ]);
});

test("a run uses the finer scale by itself, if it is at most four times as fine", () => {
  const taken = (k: number) =>
    finerScale(load(SMALL, [`run.scale=1/${k}`, "traffic.shake.background.0.rate=1M/s"]));
  expect([1060, 1061, 4240, 4241].map(taken)).toEqual([undefined, 1060, 1060, undefined]);
});

test("a run uses a much finer scale than its file's, if that simulates at most a million requests", () => {
  const shop = load(`version: 1
name: Shop
defaults: neutral
run: {to: 2000s, scale: 1/1000}
traffic: {buy: {batch: 2, background: [{rate: 1k/s}]}}
requests: {buy: {does: [call: shop]}}
services: {shop: {servers: 2, threads: 1, does: [logic: 1.5ms]}}
`);
  const windows = [{}, { toMs: 1_001_000 }, { toMs: 999_000 }, { toMs: 999_000, k: 1000 }];
  expect(windows.map((window) => finerScale(shop, window))).toEqual([undefined, undefined, 1, undefined]);
});

test("a note warns if a simulated message stands for more messages than consumers may prefetch", () => {
  const noted = (k: number) => fetchNotes(load(SMALL, ["queues.wallet.prefetch=4"]), k);
  expect(noted(256)).toEqual([]);
  expect(noted(257)).toEqual([
    expect.stringMatching(
      /^at scale 1\/257, .* more than the 256 messages .* for prefetch: 4, use 1\/256 or finer$/,
    ),
  ]);
  expect(fetchNotes(load(SMALL), 1000)).toEqual([]);
});

test("a note warns if the grabs of a single group could get a set masked", () => {
  // 240 grabs of 0.8 ms on 28 servers in each of a campus's 8 sets: 0.86 ms of work at 1/1. Of 2 s the second half waits for more than 1 s.
  expect(maskNotes(load(SMALL, ["run.scale=1/2333"]))).toEqual([]);
  expect(maskNotes(load(SMALL, ["run.scale=1/2334"]))).toEqual([
    expect.stringMatching(
      /^at scale 1\/2334, the 240 grabs of a group of 500 are 2.0 s of work .* time out after 1s, .* use 1\/2333 or finer$/,
    ),
  ]);
  // One server that takes 100 ms for each is at it for longer in the real world too.
  const slow = load(SMALL, ["sets.logic={servers: 1, serviceTime: 100ms}"]);
  expect(maskNotes(slow, 1)).toEqual([expect.stringMatching(/masked: no scale avoids this$/)]);
  // Where all of them must fail, or no set is ever masked, none is.
  for (const set of ["sets.health.failures=100%", "sets.health.maskedMax=0%"])
    expect(maskNotes(load(SMALL, ["run.scale=1/8000", set]))).toEqual([]);
});

const OWN = `version: 1
name: own
defaults: neutral
run: {from: 2026-01-01 09:00, to: 1min}
access: {servers: 600}
traffic: {a: {background: [{from: 0s, to: 1min, rate: 720/s}]}}
requests: {a: {does: [logic: 1ms]}}
`;

test("the coarsest scale keeps enough places of busy pools, and enough hot rows", () => {
  const coarsest = (...overrides: string[]) => coarsestScale(load(OWN, overrides));
  expect(coarsest()).toBe(1200);
  // 40 cells of 4 workers that are 90 % busy: each does 20 requests a second.
  const pools = ["sets={count: 40, logic: {servers: 4}}", "requests.a.does=[{logic: 200ms}]"];
  expect(coarsest(...pools)).toBe(1);
  // At a tenth of the traffic nobody waits there.
  expect(coarsest(...pools, "traffic.load=0.1")).toBe(1200);
  const called = ["partners={p: {serviceTime: 1s, connections: 900}}", "requests.a.does=[{call: p}]"];
  expect(coarsest(...called)).toBe(36);
  expect(coarsest(...called, "partners.p.connections=9k")).toBe(1200);
  const rows = (count: number) => [
    `items={row: {count: 2k, hot: {count: ${count}, share: 60%}}}`,
    "requests.a.does=[{write: row}]",
  ];
  // Sample rows learn their rate from all requests of their set, so more hot rows allow a coarser scale.
  expect([5, 60].map((count) => coarsest(...rows(count)))).toEqual([290, 1200]);
  expect(coarsest(...rows(60), "traffic.a.batch=10")).toBe(10);
});

test("the coarsest scale keeps sets that can handle the grabs of an average group", () => {
  const coarsest = (members: number) =>
    coarsestScale(load(SMALL, [`packets.group={members: {constant: ${members}}, taking: 100%}`]));
  expect([10, 100, 500].map(coarsest)).toEqual([1060, 140, 28]);
});

test("the coarsest scale keeps replicas that apply 100 simulated writes a second", () => {
  const coarsest = (rate: string) => coarsestScale(load(SMALL, [`sets.storage.applyRate=${rate}`]));
  expect(["24/s", "5k/s"].map(coarsest)).toEqual([1, 50]);
});

test("groups whose members react within 4 s need a finer scale, in proportion to the median reaction", () => {
  const coarsest = (median: string) =>
    coarsestScale(
      load(SMALL, [
        "packets.group={members: {constant: 500}, taking: 100%}",
        `packets.reaction={lognormal: {median: ${median}, p99: 1min}}`,
      ]),
    );
  expect(["10ms", "1s", "2s", "4s", "8s"].map(coarsest)).toEqual([1, 7, 14, 28, 28]);
});

test("midnight-groups.yaml is valid at its own scale, and too coarse for a verdict at 1/25", () => {
  const groups = scenarioOf("version: 1\nextends: midnight-groups.yaml");
  expect(scaleNotes(groups)).toEqual([]);
  expect(scaleNotes(groups, 25)).toEqual([expect.stringContaining("use 1/7")]);
});

test("Workers and threads that are nearly all busy need full scale, because rounding them down could make a server fail", () => {
  const coarsest = (load: number, threads: number) =>
    coarsestScale(
      withFront(`access: {servers: 4000, workers: 200}
services: {front: {servers: 100, threads: ${threads}, does: [wait: 100ms]}}
traffic: {a: {batch: 2, background: [{from: 0s, to: 1min, rate: ${100 * threads * 10 * load}/s}]}}`),
    );
  expect([coarsest(0.4, 4), coarsest(0.8, 4), coarsest(0.8, 100)]).toEqual([10, 1, 10]);
  const workers = (rate: number) =>
    coarsestScale(
      withFront(`access: {servers: 100, workers: 4, serviceTime: 10ms}
services: {front: {threads: none, does: [wait: 90ms]}}
traffic: {a: {background: [{from: 0s, to: 1min, rate: ${rate}/s}]}}`),
    );
  // 400 workers that are held for 0.1 s do 4,000 requests a second.
  expect([workers(1600), workers(3200)]).toEqual([64, 1]);
});

const withFront = (more: string) =>
  load(`version: 1
name: own
defaults: neutral
run: {from: 2026-01-01 09:00, to: 1min}
requests: {a: {does: [call: front]}}
${more}
`);
