import { expect, test } from "vitest";
import { largerFor } from "../../../src/analysis/capacity/larger.ts";
import type { SystemFindings } from "../../../src/analysis/capacity/seen.ts";
import type { SearchContext } from "../../../src/analysis/capacity/trying.ts";
import type { SystemPart } from "../../../src/result/capacity/system.ts";

const partOf = (key: string, load: number) =>
  ({ full: { load }, size: { key, count: 100, isCounted: true, each: 10 } }) as SystemPart;
const findings: Pick<SystemFindings, "resized"> = { resized: (key, count) => [`${key}=${count}`] };
const layoutFor = (...parts: SystemPart[]) =>
  largerFor({} as SearchContext, findings as SystemFindings, [...parts, partOf("next", 2)], 1, 1, 0);

test("Two saturated components that share a size need one purchase, the larger of the two.", async () => {
  const first = partOf("sets.count", 1);
  expect(await layoutFor(first, partOf("sets.count", 1.01))).toEqual(await layoutFor(first));
  expect((await layoutFor(first, partOf("access.servers", 1.01)))?.to).toHaveLength(2);
});
