import { expect, test } from "vitest";
import { mixAnswer } from "../../../src/findings/capacity/mix-words.ts";
import type { MixResult } from "../../../src/result/capacity/mix-result.ts";

/** What a search says that found these numbers of these things to be the least. */
function headlineOf(mix: Readonly<Record<string, string>>): string {
  const axes = Object.entries(mix).map(([path, value]) => ({ path, from: value, to: "99" }));
  const only = { values: Object.values(mix), cost: 1, seeds: 10, verdict: "holds", broken: [] };
  const found = { axes, mixes: [only], cheapest: 0, status: "all hold", unit: "EUR/month" };
  return mixAnswer(found as unknown as MixResult).headline;
}

test("The headline names the parts of the cheapest mix in words, and other keys as they are.", () => {
  expect(headlineOf({ "access.servers.fra": "6", "sets.count": "1" })).toMatch(
    /: 6 access servers in fra and 1 set$/,
  );
  expect(headlineOf({ "services.web.servers": "1", "services.web.servers.east": "4" })).toMatch(
    /: 1 server of web and 4 servers of web in east$/,
  );
  expect(headlineOf({ "partners.cards.connections": "12", "lines.a.bandwidth": "10Gbps" })).toMatch(
    /: 12 connections to cards and lines\.a\.bandwidth 10Gbps$/,
  );
});
