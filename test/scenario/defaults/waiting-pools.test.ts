import { expect, test } from "vitest";
import { load, problems } from "../small.ts";

const calling = (terms: string) => `version: 1
name: a pool
defaults: neutral
traffic: {buy: {background: [{rate: 5/s}]}}
requests: {buy: {does: [call: api]}}
services:
  api: {threads: 5, does: [call: db], calls: {db: {${terms}}}}
  db: {threads: 5, does: [logic: 1ms]}
`;

test("A pool with a `poolTimeout` waits, unless the file says that it fails.", () => {
  const terms = "pool: 4, poolTimeout: 200ms";
  expect(load(calling(terms))).toEqual(load(calling(`${terms}, whenFull: wait`)));
  expect(load(calling(`${terms}, whenFull: fail`)).services?.api?.calls.db?.whenFull).toBe("fail");
});

test("A pool alone still needs `whenFull`, and a `poolTimeout` a pool.", () => {
  expect(["pool: 4", "poolTimeout: 200ms"].map((terms) => problems(calling(terms)))).toMatchObject([
    [{ path: "services.api.calls.db" }],
    [{ path: "services.api.calls.db.poolTimeout" }],
  ]);
});
