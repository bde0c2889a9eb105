import { expect, test } from "vitest";
import { timesOfRequest, withDistributions } from "../../../src/analysis/fit/times.ts";
import { load } from "../../scenario/small.ts";

const shop = (time: string) =>
  load(`version: 1
name: Shop
defaults: neutral
traffic: {get: {background: [{rate: 1/s}]}}
requests: {get: {does: [call: db/get]}}
databases: {db: {reads: {get: [wait: ${time}]}}}
`);

test("a time that is tried for a query gives the scenario of a file with that time", () => {
  const distributions = new Map(
    timesOfRequest(shop("1ms"), "get").map((time) => [time, { median: 7, sigma: 0.5 }]),
  );
  expect(withDistributions(shop("1ms"), distributions)).toEqual(
    shop("{lognormal: {median: 7ms, sigma: 0.5}}"),
  );
});
