import { expect, test } from "vitest";
import { notesOnFaults, notesOnFlushed } from "../../../../src/scenario/reasoning/notes/fault-notes.ts";
import { notesOnPlaces } from "../../../../src/scenario/reasoning/notes/notes-on-places.ts";
import { scenarioOf } from "../../../system/laws/small-night.ts";

test("a cache that is lost without an end is reported, because most users want to empty it once", () => {
  const notesFor = (lasts: string) =>
    notesOnFlushed(
      scenarioOf(`
version: 1
name: rates
defaults: neutral
traffic: {ask: {background: [{from: 0s, to: 1min, rate: 10/s}]}}
requests: {ask: {does: [call: web]}}
services:
  web: {threads: 10, does: [call: rates], calls: {rates: {cache: {hit: 90%, entries: 1k}}}}
  rates: {threads: 10, does: [logic: 1ms]}
faults: [{kind: loseCallCache, name: flushed, service: web, at: 10s${lasts}}]
`),
    );
  expect(notesFor("")).toEqual([expect.stringMatching(/^faults\.0\.for: .*"flushed".* for: 1s$/)]);
  expect(notesFor(", for: 1s")).toEqual([]);
});

test("a note says that a service keeps its cache when it loses servers, unless the file has a fault or a location for the cache", () => {
  const notesFor = (calls: string, faults: string) =>
    notesOnFaults(
      scenarioOf(`
version: 1
name: rates
defaults: neutral
traffic: {ask: {background: [{from: 0s, to: 1min, rate: 10/s}]}}
requests: {ask: {does: [call: web]}}
services:
  web: {servers: 4, threads: 10, does: [call: rates], calls: {rates: ${calls}}}
  rates: {threads: 10, does: [logic: 1ms]}
faults: [{kind: loseServers, service: web, servers: 1, at: 10s, for: 10s}${faults}]
`),
    ).flat();
  const cached = "{cache: {hit: 90%, entries: 1k}}";
  expect(notesFor(cached, "")).toEqual([
    expect.stringMatching(/^services\.web\.calls\.rates\.cache\.location: .* but keeps its whole cache/),
  ]);
  expect(notesFor("{cache: {hit: 90%, entries: 1k, location: apart}}", "")).toEqual([]);
  expect(notesFor("{}", "")).toEqual([]);
  const flushed = ", {kind: loseCallCache, service: web, share: 25%, at: 10s, for: 1s}";
  expect(notesFor(cached, flushed)).toEqual([]);
});

test("a note says that the loss of a campus depends on the place of a single server", () => {
  const notesFor = (servers: number) =>
    notesOnPlaces(
      scenarioOf(`
version: 1
name: zones
defaults: neutral
regions: [{id: eu, users: 100%, campuses: [a, b, c]}]
traffic: {ask: {background: [{from: 0s, to: 1min, rate: 10/s}]}}
requests: {ask: {does: [call: pg]}}
services: {pg: {servers: ${servers}, threads: 10, does: [logic: 1ms]}}
faults: [{kind: loseIdc, idc: a, at: 10s}]
`),
    ).flat();
  expect(notesFor(1)).toEqual([expect.stringMatching(/^faults\.0\.idc: .* pg, .* Try each: a, b, c$/)]);
  expect(notesFor(3)).toEqual([]);
});
