import { describe, expect, test } from "vitest";
import { notesOn } from "../../../src/scenario/reasoning/notes/notes.ts";
import { scenarioOf } from "../laws/small-night.ts";
import { ANSWERED, faults, figureWith, latency, NONE, runWith, THREE_REGIONS } from "./three-regions.ts";

const TIMEOUT = "services.web.calls.api.timeout=10s";
const CUT = "cutLine, line: ac, at: 0s";
const AFTER_SWITCH = `${ANSWERED}, when: {from: 10s, to: 40s}`;

test("TCP is the default of neutral files, but not of the gala", () => {
  expect(scenarioOf(THREE_REGIONS).network.resend).toBe("tcp");
  expect(scenarioOf("{version: 1, name: it, extends: night.yaml}").network.resend).toBe("none");
});

describe("on a line", () => {
  test("a lost call without a timeout is late, and keeps no thread", async () => {
    const set = [faults("degradeLine, line: ac, loss: 5%, at: 0s"), "services.web.threads=10"];
    const { totals, network } = await runWith(...set);
    expect(totals.page?.answered.full).toBe(totals.page?.offered);
    const route = network?.routes.find(({ id }) => id === "a-c:a>c");
    expect(route?.resent).toBe(network?.lines.find(({ id }) => id === "ac:a>c")?.lost.loss);
    expect(route?.givenUp).toBe(0);
    expect(await figureWith(ANSWERED, ...set, NONE)).toBeLessThan(0.5);
  });

  test("calls without a timeout outlast a cut of all paths", async () => {
    const apart = faults("cutLine, line: ac, at: 10s, for: 15s", "cutLine, line: ab, at: 10s, for: 15s");
    expect(await figureWith(ANSWERED, apart)).toBe(1);
    expect(await figureWith(ANSWERED, apart, NONE)).toBeLessThan(0.7);
  });

  test("TCP gives up with the caller", async () => {
    const set = [
      faults("degradeLine, line: ac, loss: 100%, at: 0s"),
      "routes=[{id: r, between: [a, c], lines: [ac]}, {id: s, between: [a, b], lines: [ab]}, {id: t, between: [b, c], lines: [bc]}]",
    ];
    const { totals, network } = await runWith(...set, "services.web.calls.api.timeout=2500ms");
    const offered = totals.page?.offered ?? Number.NaN;
    // Each call is tried after 0, 1 and 2 s.
    expect(network?.routes.find(({ id }) => id === "r:a>c")).toMatchObject({
      resent: 2 * offered,
      givenUp: offered,
    });
  });

  describe("a new connection tries again after 1, 2, 3, 4, 5, 7, 11, 19, 35, 67 and 131 s", () => {
    const cutFor = (seconds: number) => [
      "regions=[{id: a, users: 100%, campuses: [a-1]}, {id: c, users: 0%, campuses: [c-1]}]",
      "lines=[{id: ac, between: [a, c], bandwidth: 100Mbps, delay: 8ms}]",
      "routes=[{id: r, between: [a, c], lines: [ac], switchTime: 0s, holdDown: 0s, holdDownMax: 0s, hello: {every: 100ms}}]",
      faults(`cutLine, line: ac, at: 5s, for: ${seconds}s`),
    ];
    const secondsUntilAnswer = async (cutS: number, ...set: string[]) => {
      const { latencyMs } = await runWith(
        ...cutFor(cutS),
        "traffic.page.background=[{from: 5s, to: 5200ms, rate: 50/s}]",
        "requests.page.timeout=200s",
        "run.drain=200s",
        ...set,
      );
      return (latencyMs.page?.client.p50 ?? Number.NaN) / 1000;
    };

    test.each([
      [3.5, 4],
      [6, 7],
      [12, 19],
      [25, 35],
      [70, 131],
      [133.5, 134],
    ])("a cut of %d s delays its first calls by %d s, with or without a timeout", async (cutS, delayS) => {
      for (const set of [[], ["services.web.calls.api.timeout=180s"]])
        expect((await secondsUntilAnswer(cutS, ...set)) / delayS).toBeCloseTo(1, 1);
    });

    test("a cut fails calls whose timeout is longer than the cut, but ends before their next try", async () => {
      const answeredIn = (cutS: number) =>
        figureWith(
          `${ANSWERED}, when: {from: 5s, to: 30s}`,
          ...cutFor(cutS),
          "services.web.calls.api.timeout=30s",
          "services.web.threads=1000",
          "requests.page.timeout=1min",
        );
      // Linux answered 195 of 250 calls. The calls of the first 6 s have their last try before the cut ends.
      expect(await answeredIn(25)).toBeCloseTo(195 / 250, 1);
      expect(await answeredIn(15)).toBe(1);
    });
  });

  test("calls without a timeout to a lost region fail when it returns, and free their threads", async () => {
    const lost = faults("loseRegion, region: c, at: 10s, for: 10s");
    expect(await figureWith(`${ANSWERED}, when: {from: 10s, to: 20s}`, lost)).toBeLessThan(0.05);
    expect(await figureWith(`${ANSWERED}, when: {from: 30s, to: 40s}`, lost)).toBe(1);
  });

  test("what the second line of a detour loses is sent again", async () => {
    const set = [faults(CUT, "degradeLine, line: bc, loss: 10%, at: 0s"), TIMEOUT];
    expect(await figureWith(AFTER_SWITCH, ...set)).toBe(1);
    expect(await figureWith(AFTER_SWITCH, ...set, NONE)).toBeLessThan(0.9);
  });

  test("a call that a detour has lost takes the path that its route has by then", async () => {
    const set = [faults("cutLine, line: ac, at: 0s, for: 20s", "cutLine, line: bc, at: 19s"), TIMEOUT];
    expect(await figureWith(AFTER_SWITCH, ...set)).toBe(1);
    expect(await figureWith(AFTER_SWITCH, ...set, NONE)).toBeLessThan(0.95);
  });

  test("calls to sets are sent again", async () => {
    const set = [
      "items={stock: {count: 1000}}",
      "requests.page.does=[read: stock]",
      faults("degradeLine, line: ac, loss: 5%, at: 0s"),
    ];
    expect(await figureWith(ANSWERED, ...set)).toBeGreaterThan(0.99);
    expect(await figureWith(ANSWERED, ...set, NONE)).toBeLessThan(0.98);
  });

  test("with a loss of 1 %, an answer of 180 kB takes ten round trips", async () => {
    const set = ["lines.ac.loss=1%", "lines.ac.bandwidth=100Gbps", "services.web.calls.api.bytes.down=180kB"];
    const median = `${latency("50%")}, clock: service`;
    // A round trip takes 16 ms, and the servers and campuses 3.5 ms.
    expect(Math.round(((await figureWith(median, ...set)) - 3.5) / 16)).toBe(10);
    expect(Math.round(((await figureWith(median, ...set, NONE)) - 3.5) / 16)).toBe(1);
  });
});

describe("on a carrier", () => {
  const LOCAL = "services.web.does=[wait: 1ms]";
  const congested = (more: string) => faults(`congestCarrier, region: a, carrier: fixed, ${more}`);
  const ON_WIFI = [
    "carriers.mix={wifi: 100%, 4g: 0%}",
    "carriers.entries=[{id: fixed, wifi: 100%, cellular: 100%}]",
  ];

  describe.each([
    ["up", "{up: 500kB, down: 1kB}"],
    ["down", "{up: 1kB, down: 500kB}"],
  ])("on the way %s", (way, bytes) => {
    const set = [LOCAL, ...ON_WIFI, `requests.page.bytes=${bytes}`];

    test("a large message is slow under loss", async () => {
      const lossy = congested("capacity: 100%, loss: 10%, at: 0s");
      expect(await figureWith(latency("50%"), ...set, lossy)).toBeGreaterThan(3000);
      expect(await figureWith(latency("50%"), ...set, lossy, NONE)).toBeLessThan(100);
    });

    // 40 Mbit/s are offered.
    const thin = [...set, `carriers.${way}link.bandwidth=200Mbps`];

    test("what a short overload drops is sent again", async () => {
      const short = congested("capacity: 10%, at: 10s, for: 5s");
      expect(await figureWith(ANSWERED, ...thin, short)).toBe(1);
      expect(await figureWith(ANSWERED, ...thin, short, NONE)).toBeLessThan(0.97);
    });

    test("a lasting overload still fails requests", async () => {
      const lasting = [congested("capacity: 10%, at: 0s"), "requests.page.timeout=2s"];
      expect(await figureWith(ANSWERED, ...thin, ...lasting)).toBeLessThan(0.55);
    });
  });
});

test("a note names the assumed congestion control only where large messages meet loss", () => {
  const isNoted = (...set: string[]) =>
    notesOn(scenarioOf(THREE_REGIONS, set), undefined, "check").some((note) =>
      note.startsWith("network.resend"),
    );
  const lossy = "lines.ac.loss=1%";
  const large = "services.web.calls.api.bytes.down=180kB";
  expect([isNoted(lossy, large), isNoted(lossy), isNoted(large), isNoted(lossy, large, NONE)]).toEqual([
    true,
    false,
    false,
    false,
  ]);
});
