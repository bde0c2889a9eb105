import { expect, test } from "vitest";
import { openStream } from "../../../src/kernel/random.ts";
import type { Services } from "../../../src/model/services/services.ts";
import { served } from "./served.ts";

const SYSTEM = `
a: {threads: 9, overload: {kind: concurrencyLimit, limit: 5}, does: [call: b], calls: {b: {pool: 5, whenFull: fail, breaker: {inARow: 1, open: 1s}}}}
b: {threads: 1, overload: {kind: boundedQueue, length: 5}, does: [wait: 10ms]}`;
const stream = openStream("1", "admissions");

test.each<[string, (services: Services) => unknown]>([
  ["a leaked place of a concurrency limit", ({ servers }) => servers.controls[0]?.admit(0, stream)],
  ["a leaked place of a bounded queue", ({ servers }) => servers.controls[1]?.admit(0, stream)],
  ["a leaked connection", (services) => services.linkOf("a", "b")?.pool?.take(0, 0, 0)],
  [
    "a leaked probe",
    (services) => {
      const breaker = services.linkOf("a", "b")?.breakers?.of(0, 0);
      breaker?.report(false, 0, 0);
      breaker?.admits(1000);
    },
  ],
  ["a fleet without its wanted size", ({ fleets: [fleet] }) => fleet && fleet.size++],
])("The audit finds %s.", (_, damage) => {
  const { services, call } = served(SYSTEM);
  call("a");
  call("a");
  expect(services.audit()).toEqual([]);
  damage(services);
  expect(services.audit()).toHaveLength(1);
});
