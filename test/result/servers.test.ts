import { expect, test } from "vitest";
import type { Result } from "../../src/result/result.ts";
import { serversInOverride, serversOf } from "../../src/result/servers.ts";

const withWeb = (web: object) =>
  ({
    scenario: { resolved: { regions: [{ id: "us" }, { id: "eu" }], services: { web } } },
  }) as unknown as Result;

test.for([
  [{ servers: 3 }, 3],
  [{ servers: { us: 2, "eu-a": 1 } }, 3],
  [{ scaling: { min: { us: 2, eu: 1 }, max: 9 } }, 3],
  [{ servers: 5, scaling: { min: 2, max: 9 } }, 5],
  [{ shards: 3 }, 6],
] as const)("A service with %j begins with %i servers", ([web, count]) => {
  expect(serversOf(withWeb(web), "web").count).toBe(count);
});

test("The minimum of a scaling rule and the value of an override are totals, even if they are written by place", () => {
  const result = withWeb({ scaling: { min: { us: 2, eu: 1 }, max: { us: 8, eu: 4 } } });
  expect(serversOf(result, "web").scaling).toEqual({ min: 3 });
  expect(["3", "{us-1: 2, eu-2: 1}"].map(serversInOverride)).toEqual([3, 3]);
});
