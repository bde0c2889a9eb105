import { describe, expect, test } from "vitest";
import { crash, faults, LAG, LOST, measured, THIN_LINE, UP } from "../databases/set-replicas.ts";

const CUT = "kind: cutLine, line: main, at: 10s";
const WIDE = "lines.backup.bandwidth=1Gbps";

/** Within the chance of some thousand writes. */
const expectAbout = (value: number | undefined, expected: number) =>
  expect(Math.abs((value ?? 0) / expected - 1), `${value}`).toBeLessThan(0.15);

const DETOUR = [
  "regions=[{id: north, users: 50%, campuses: [n1, n2]}, {id: south, users: 50%, campuses: [s1, s2]}, {id: west, users: 0%, campuses: [w1]}]",
  "lines=[{id: main, between: [north, south], bandwidth: 1Gbps, delay: 15ms}, {id: first, between: [north, west], bandwidth: 1Gbps, delay: 15ms}, {id: second, between: [west, south], bandwidth: 100kbps, delay: 15ms}]",
  "routes=[{id: across, between: [north, south], lines: [main], via: [west]}, {id: out, between: [north, west], lines: [first]}, {id: onward, between: [west, south], lines: [second]}]",
];

describe("behind a line that carries a quarter of the writes", () => {
  test.each([
    ["with a primary", []],
    ["without a primary", ["sets.storage.mode=leaderless"]],
    ["with a limited rate of applying", ["sets.storage.applyRate=100/s"]],
    ["after the primary has stopped waiting for it", ["sets.storage.write=3", "sets.storage.ackTimeout=1s"]],
    ["after a failover within the region", ["sets.storage.write=1", faults(CUT, crash(0, "at: 50s"))]],
    ["after its own crash", ["sets.storage.recovery=1s", faults(CUT, crash(2, "at: 11s, for: 5s"))]],
    ["on a detour", DETOUR],
    ["if a fault takes the bandwidth", [faults("kind: degradeLine, line: main, bandwidth: 0.01%, at: 10s")]],
  ])("a replica lags by 60 s after 80 s, %s", async (_, overrides) => {
    const lag = `${LAG}, sets: [set-00], except: [set-00/0], when: {from: 0s, to: 90s}`;
    expectAbout((await measured(THIN_LINE, [lag], ...overrides)).values[0], 60_000);
  });

  test("a lag that still grows cannot pass, but requests that need no distant replica can", async () => {
    const verdicts = async (...overrides: string[]) =>
      (await measured(THIN_LINE, ["figure: lag, max: 100s", UP], ...overrides)).goals.map(
        ({ isKept }) => isKept,
      );
    expect(await verdicts()).toEqual([null, true]);
    expect(await verdicts(WIDE)).toEqual([true, true]);
  });

  test.each([
    ["stay down", []],
    ["move", ["sets.elsewhere=5s", "access.elsewhere=5s", "sets.storage.failover.decidedBy=outside"]],
  ])("the writes that still wait are lost with their region, if its sets %s", async (_, overrides) => {
    const all = [faults(CUT, "kind: loseRegion, region: north, at: 70s"), ...overrides];
    expectAbout((await measured(THIN_LINE, [LOST], ...all)).values[0], 60 * (50 - 12.5));
    expect((await measured(THIN_LINE, [LOST], ...all, WIDE)).values[0]).toBeLessThan(30);
  });

  test("a commit that needs the distant replica is not lost with its region", async () => {
    const all = [faults(CUT, "kind: loseRegion, region: north, at: 70s"), "sets.storage.write=3"];
    expect((await measured(THIN_LINE, [LOST], ...all)).values).toEqual([0]);
  });

  test("no budget passes that waiting commits could miss", async () => {
    const budgets = [
      UP,
      "figure: failed, max: 5%",
      "figure: latency, step: give, quantile: 95%, max: 2s",
      "figure: meanLatency, step: give, max: 1s",
      "figure: goodput, min: 85/s",
      "figure: rto, of: sets, max: 2min",
      "figure: recovery, fault: down, max: 10s",
    ];
    const verdicts = async (...overrides: string[]) => {
      const all = [`${UP}, when: {from: 0s, to: 20s}`, ...budgets];
      const { goals } = await measured(
        THIN_LINE,
        all,
        faults(CUT, crash(1, "at: 20s, name: down")),
        ...overrides,
      );
      return goals.map(({ isKept }) => isKept);
    };
    expect(await verdicts()).toEqual([true, ...budgets.map(() => null)]);
    expect(await verdicts(WIDE)).toEqual([true, ...budgets.map(() => true)]);
  });
});

test("a latency passes only with room for the time that an unsaturated line adds to commits", async () => {
  // A commit takes about 38 ms, and the line needs 8 ms for its write.
  const { goals } = await measured(
    THIN_LINE,
    [UP, ...["44ms", "100ms"].map((max) => `figure: meanLatency, clock: service, step: give, max: ${max}`)],
    "faults=[]",
    "sets.storage.write=3",
    "lines.main.bandwidth=1Mbps",
  );
  expect(goals.map(({ isKept }) => isKept)).toEqual([true, null, true]);
});
