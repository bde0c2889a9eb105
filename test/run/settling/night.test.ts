import { expect, test } from "vitest";
import { overloadMessage } from "../../../src/run/settling/overload.ts";
import { loadScenario } from "../../../src/scenario/load.ts";

const SHOP = `version: 1
name: a shop
defaults: neutral
run: {from: 2026-01-01 09:00, to: 1min}
access: {servers: 5, cores: 2, workers: 5000, serviceTime: 2ms}
traffic: {look: {background: [{from: 0s, to: 1min, rate: 408/s}]}}
requests: {look: {does: [call: front]}}
services:
  front: {threads: none, does: [call: feeds]}
  feeds: {servers: 4, threads: 10, queue: 10k, does: [wait: 100ms]}
`;

test("A service is reported as overloaded if its constant load exceeds the capacity of its threads or its cores.", () => {
  const asked = (...set: string[]) => {
    const loaded = loadScenario({ text: SHOP, name: "shop.yaml" }, { set });
    if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
    return overloadMessage(loaded.scenario, { fromMs: 0, toMs: 60_000 });
  };
  expect(asked()).toBe("feeds receives 408/s and can serve 400/s, so its queue grows until it is full");
  expect(asked("traffic.load=0.97")).toBeUndefined();
  expect(
    asked(
      "services.feeds.does=[{part: a, share: 50%, does: [logic: 20ms]}, {logic: 10ms}]",
      "services.feeds.threads=2000",
      "services.feeds.cores=2",
    ),
  ).toBe("feeds receives 408/s and can serve 400/s, so its queue grows until it is full");
  // 200 places are full after 25 s: the others are refused, which the figures show.
  expect(asked("services.feeds.queue=50")).toBeUndefined();
  expect(asked("services.feeds.scaling={by: threads, min: 4, max: 9}")).toBeUndefined();
});

test("A single shard or region is reported as overloaded, even if the whole service is not.", () => {
  const asked = (servers: string, more: string) => {
    const text = SHOP.replace(
      "servers: 4, threads: 10, queue: 10k",
      `servers: ${servers}, threads: 10, queue: 10k, ${more}`,
    );
    const loaded = loadScenario({ text, name: "shop.yaml" }, { set: ["traffic.load=0.81"] });
    if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
    return overloadMessage(loaded.scenario, { fromMs: 0, toMs: 60_000 });
  };
  expect(asked("4", "shards: 1")).toBeUndefined();
  expect(asked("4", "shards: 3")).toBe(
    "a shard of feeds receives 110/s and can serve 100/s, so its queue grows until it is full",
  );
});

test("The constant load includes the lowest rate of measured traffic.", () => {
  const asked = (...measured: string[]) => {
    const set = `traffic.look={measured: [${measured.join(", ")}]}`;
    const loaded = loadScenario({ text: SHOP, name: "shop.yaml" }, { set: [set] });
    if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
    return overloadMessage(loaded.scenario, { fromMs: 0, toMs: 60_000 });
  };
  const until30 = "{from: 0s, to: 30s, rate: 408/s}";
  expect(asked(until30, "{from: 30s, to: 1min, rate: 420/s}")).toBe(
    "feeds receives 408/s and can serve 400/s, so its queue grows until it is full",
  );
  expect(asked(until30, "{from: 30s, to: 1min, rate: 390/s}")).toBeUndefined();
  expect(asked(until30)).toBeUndefined();
});
