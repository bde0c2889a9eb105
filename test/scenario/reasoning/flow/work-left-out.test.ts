import { expect, test } from "vitest";
import { busyPlaces, estimateLowestLoad } from "../../../../src/scenario/reasoning/flow/flow.ts";
import { begunIn, requestsInBusiestSecond } from "../../../../src/scenario/reasoning/flow/rates.ts";
import { web } from "../../web.ts";

const CALLS = ["services.web.does=[call: a]", "services.web.calls.a.whenFailed=goOn"];

test.each([
  [
    "calls to a service that are not made",
    [...CALLS, "services.a={threads: none, made: 30%, does: [wait: 100ms]}"],
  ],
  ["external calls that are not made", [...CALLS, "partners.a={made: 30%, serviceTime: 100ms}"]],
  ["calls after an external service's timeout", [...CALLS, "partners.a={timeout: 30ms, serviceTime: 100ms}"]],
  [
    "follow-up requests that are refused",
    ["requests.get={does: [logic: 1ms], then: [request: b]}", "requests.b={admit: 30%, does: [call: web]}"],
  ],
])("%s hold no threads", (_, overrides) => {
  const { services } = estimateLowestLoad(web(...overrides), { fromMs: 0, toMs: 20_000 });
  expect(busyPlaces(services.get("web") ?? { loads: [] })).toBeCloseTo(30);
});

test("the load of requests that follow each other on a trillion paths is computed", () => {
  const page = (i: number) =>
    `requests.r${i}={does: [call: web], then: [{request: r${i + 1}, share: 50%}, {request: r${i + 1}, share: 50%, after: 1s}]}`;
  const pages = Array.from({ length: 40 }, (_, i) => page(i));
  const scenario = web(
    "run.to=1min",
    "requests.get.then=[request: r0]",
    "requests.r40={does: [call: web]}",
    ...pages,
  );
  expect(begunIn(scenario, undefined).requests.get("r40")).toBe(1000);
  expect(requestsInBusiestSecond(scenario)).toBeCloseTo(42_000);
});

test.each([
  ["partners.a={serviceTime: {exponential: 100ms}}", 0, 100 * (1 - Math.exp(-1))],
  ["services.a={threads: none, does: [wait: {exponential: 100ms}]}", 1, 100 * (1 - Math.exp(-2))],
  ["partners.a={serviceTime: {constant: 99ms}}", 0, 99],
])("a timeout cuts off only the slow calls of %s, with %i retries", (called, retries, threads) => {
  const scenario = web(
    "services.web.does=[call: a]",
    `services.web.calls.a={timeout: 100ms, retries: ${retries}}`,
    called,
  );
  const { services } = estimateLowestLoad(scenario, { fromMs: 0, toMs: 20_000 });
  expect(busyPlaces(services.get("web") ?? { loads: [] })).toBeCloseTo(threads, 0);
});
