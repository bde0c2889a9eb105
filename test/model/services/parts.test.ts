import { expect, test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { messages } from "../../scenario/small.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";
import { served } from "./served.ts";

const PROXY = `
proxy:
  servers: 2
  threads: 10
  does:
    pages: [{part: firewall, does: [wait: 4ms]}, wait: 5ms]
    files: [wait: 1ms, {part: firewall, share: 50%, does: [{call: rules, times: 1.5}]}]
rules: {threads: none, does: [wait: 2ms]}`;

const took = (system: ReturnType<typeof served>, kind: string): number => {
  system.endedMs.clear();
  const startMs = system.sim.now;
  system.call(kind);
  system.sim.runIdle();
  return Math.max(...system.endedMs.values()) - startMs;
};

test("A fault of one part slows this part in all kinds of work, and nothing else.", () => {
  const system = served(PROXY);
  const { servers } = system.services;
  const trouble = { slower: 10, delayMs: 0, failShare: 0, silentShare: 0, part: "proxy/firewall" };
  expect(took(system, "proxy/pages")).toBe(9);
  servers.impair(0, trouble);
  servers.impair(0, { ...trouble, slower: 2, part: undefined });
  expect([took(system, "proxy/pages"), took(system, "proxy/pages")].sort()).toEqual(
    [4 * 10 * 2 + 5 * 2, 9].sort(),
  );
  servers.mend(0, trouble);
  expect([took(system, "proxy/pages"), took(system, "proxy/pages")].sort()).toEqual([18, 9].sort());
});

test("Operators can change the share of tasks that does a part, without affecting the calls inside it.", () => {
  const system = served(PROXY);
  const callsOf = (share?: number) => {
    system.services.doPart("proxy/firewall", share);
    const link = system.services.links.find(({ name }) => name === "proxy > rules");
    const before = link?.calls ?? 0;
    for (let i = 0; i < 4000; i++) took(system, "proxy/files");
    return ((link?.calls ?? 0) - before) / 4000;
  };
  expect(callsOf()).toBeCloseTo(0.75, 1);
  expect(callsOf(0)).toBe(0);
  expect(callsOf(0.2)).toBeCloseTo(0.3, 1);
  expect(callsOf()).toBeCloseTo(0.75, 1);
});

const NIGHT = `version: 1
name: a firewall
defaults: neutral
run: {from: 2026-01-01 10:00, to: 40s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 40s, rate: 200/s}]}}
requests: {page: {does: [call: proxy]}}
services:
  proxy:
    {servers: 2, threads: 4, cores: 2, does: [{part: firewall, does: [logic: 1ms]}, logic: 1ms, {part: lookup, share: 0%, does: [read: 1]}]}
faults: [{kind: grayService, service: proxy, part: firewall, slower: 1000, at: 10s}]
actions: [{set: services.proxy.does.firewall.share, to: 0%, at: 20s, for: 10s}]
`;

test("A slow firewall uses all cores until it is switched off. Answers without it are degraded.", async () => {
  const { series, timeline } = await run(scenarioOf(NIGHT));
  const { offered, full, degraded } = series.steps.page as typeof series.steps.shake;
  const share = (counts: readonly number[], from: number, to: number) =>
    counts.slice(from, to).reduce((sum, count) => sum + count, 0) /
    offered.slice(from, to).reduce((sum, count) => sum + count, 0);
  const answered = [
    [0, 10],
    [12, 20],
    [23, 30],
    [34, 40],
  ].map(([from = 0, to = 0]) => [share(full, from, to), share(degraded, from, to)]);
  // Four cores serve 4 of 200 pages a second.
  expect(answered).toEqual([
    [expect.closeTo(1, 1), 0],
    [expect.closeTo(0.02, 1), 0],
    [0, expect.closeTo(1, 1)],
    [expect.closeTo(0.02, 1), 0],
  ]);
  expect(timeline).toContainEqual(
    expect.objectContaining({
      part: "proxy",
      text: "1,000 times slower than normal (only its work “firewall”)",
    }),
  );
  expect(timeline).toContainEqual(expect.objectContaining({ part: "proxy", text: "no firewall" }));
});

test("An override can set a part's share by its name for the whole run.", () => {
  const { services } = scenarioOf(NIGHT, ["services.proxy.does.firewall.share=10%"]);
  expect(services?.proxy?.does).toMatchObject([{ part: "firewall", share: 0.1 }, {}, {}]);
});

test.each([
  ["part: firewall", "part: firewal", 'found "firewal", expected the name of a feature (`part`) of proxy'],
  ["slower: 1000", "failures: 10%", "found failures, expected only `slower` in a fault with `part`"],
  ["part: firewall", "part: lookup", "expected a feature with `logic` or `wait`"],
  ["does.firewall.share", "does.firewal.share", '(did you mean "services.proxy.does.firewall.share"?)'],
])("If %s is replaced by %s, the message contains: %s", (from, to, message) => {
  const text = NIGHT.replace(/(faults|actions)(.*)/g, (line) => line.replace(from, to));
  expect(messages(text)).toEqual([expect.stringContaining(message)]);
});
