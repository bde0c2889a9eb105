import { expect, test } from "vitest";
import { coarsestScale, sampledServices } from "../../../../src/scenario/reasoning/scale/scale-notes.ts";
import { web } from "../../web.ts";

/** Six servers with a pool, whose cores are 80 % busy. They can serve 1,250 calls a second. With `admit`, their rate counts as unknown. */
const small = (...set: string[]) =>
  web(
    "requests.get.admit=99%",
    "services.web={servers: 6, cores: 2, threads: 40, does: [logic: 9.6ms, call: bank], calls: {bank: {pool: 20, whenFull: wait}}}",
    "partners.bank={serviceTime: 20ms}",
    ...set,
  );
const FRONT = [
  "requests.get.does=[call: front]",
  "services.front={servers: 4000, threads: none, does: [call: web], calls: {web: {timeout: 1s}}}",
];

test("A service is sampled once a k-th of its servers would be too few.", () => {
  const busy = web("services.web={servers: 200, cores: 1, threads: 10, does: [logic: 100ms]}");
  expect([1, 20, 21].map((k) => sampledServices(busy, k))).toEqual([[], [], ["web"]]);
  expect([1, 2].map((k) => sampledServices(small(), k))).toEqual([[], ["web"]]);
});

test.each<[string, number, string[]]>([
  ["nothing else", 50, []],
  ["one slow server", 50, ["faults=[{kind: grayService, service: web, servers: 1, slower: 4, at: 5s}]"]],
  ["a latency budget", 10, ["budgets=[{id: fast, figure: latency, step: get, max: 200ms}]"]],
  [
    "a latency budget of requests that share no service with it",
    50,
    [
      "access.blocking=false",
      "traffic.ping={background: [{rate: 1000/s}]}",
      "requests.ping={does: [call: other]}",
      "services.other={servers: 4000, threads: none, does: [wait: 1ms]}",
      "budgets=[{id: fast, figure: latency, step: ping, max: 200ms}]",
    ],
  ],
  ["a caller's timeout", 10, [...FRONT, "services.front.calls.web.timeout=200ms"]],
  [
    "an action that shortens that",
    10,
    [...FRONT, "actions=[{set: services.front.calls.web.timeout, to: 200ms, at: 5s}]"],
  ],
  ["an autoscaler", 37, ["services.web.scaling={min: 6, max: 12}"]],
  ["batches", 1, ["traffic.get.batch=150"]],
])("With %s, a small busy service allows the scale 1/%i.", (_, k, overrides) => {
  expect(coarsestScale(small(...overrides))).toBe(k);
});

test("Rare long work needs a finer scale than the same load of short work.", () => {
  const withReports = (rps: number) =>
    coarsestScale(
      web(
        `traffic.report={background: [{rate: ${rps}/s}]}`,
        "requests={get: {does: [call: web/get]}, report: {does: [call: web/report]}}",
        `services.web={servers: 6, cores: 2, threads: 40, does: {get: [logic: 5ms], report: [logic: ${4000 / rps}ms]}}`,
      ),
    );
  expect(withReports(10)).toBeLessThan(withReports(800) / 4);
});

test("A small region with an autoscaler does not need 1/1.", () => {
  const scenario = web(
    "regions=[{id: home, users: 98.5%, campuses: [a, b, c]}, {id: abroad, users: 1.5%, campuses: [d]}]",
    "traffic.load=280",
    "access.servers=200",
    "services.web={cores: 2, threads: 100, scaling: {min: 1000, max: 1500, target: 70%}, does: [logic: 5ms]}",
  );
  expect(coarsestScale(scenario)).toBeGreaterThanOrEqual(100);
});
