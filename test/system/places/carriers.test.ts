import { mean } from "d3-array";
import { expect, test } from "vitest";
import { faults } from "../lines/three-regions.ts";
import { availability, figureWith, runWith } from "./one-region.ts";

const congested = (carrier: string, how: string) =>
  `congestCarrier, region: main, carrier: ${carrier}, ${how}`;

test.each(["1kB", "20kB"])(
  "a response of %s is retransmitted after a short blackout of its carrier",
  async (size) => {
    const bytes = `requests.get.bytes={up: 100B, down: ${size}}`;
    const blackout = (length: string) =>
      faults(congested("fixed", `capacity: 100%, loss: 100%, at: 10s, for: ${length}`));
    const set = [bytes, "services.web.does=[wait: 1s]"];
    expect(await availability(9, 12, ...set, blackout("2s"))).toBe(1);
    expect(await availability(9, 12, ...set, blackout("25s"))).toBeLessThan(0.6);
  },
);

test("users on a detour have the congestion of the entry that they use", async () => {
  const latencyMs = (quantile: string, carrier: string) =>
    figureWith(
      `latency, step: get, quantile: ${quantile}, when: {from: 20s, to: 40s}, max: 1h`,
      faults(
        "loseEntry, region: main, carrier: fixed, at: 0s",
        congested(carrier, "capacity: 50%, extraRtt: 2s, at: 15s"),
      ),
    );
  expect(await latencyMs("50%", "mobile")).toBeGreaterThan(2000);
  expect(await latencyMs("90%", "fixed")).toBeLessThan(1000);
});

test("a message that both the radio and congestion lose counts once", async () => {
  const { series } = await runWith(
    "carriers.access.wifi={loss: 50%, retransmit: 1ms}",
    faults(congested("fixed", "capacity: 100%, loss: 50%, at: 0s")),
  );
  expect(mean(series.parts.carriers?.["main/fixed"]?.retransmitShare ?? [])).toBeCloseTo(0.75, 1);
});

test("a full buffer drains at the full bandwidth as soon as congestion ends", async () => {
  const meanMs = (...set: string[]) =>
    figureWith(
      "meanLatency, step: get, when: {from: 20s, to: 30s}, max: 1h",
      "requests.get.bytes={up: 100B, down: 25kB}",
      "network.resend=none",
      "carriers={entries: [{id: all, wifi: 100%, cellular: 100%}], downlink: {bandwidth: 100Mbps, buffer: 2s}}",
      ...set,
    );
  // The buffer holds 2 Mbit, which take 20 ms.
  expect(await meanMs(faults(congested("all", "capacity: 1%, at: 10s, for: 10s")))).toBeLessThan(
    (await meanMs()) + 20,
  );
});
