import { readdirSync } from "node:fs";
import { expect, test } from "vitest";
import { demandsOf } from "../../../src/run/settling/demand.ts";
import { overloadsOf } from "../../../src/run/settling/overload.ts";
import { readLab } from "../../system/theory/lab-cases.ts";
import { lab } from "../lab/lab-text.ts";

const DESK = "stations: [{id: desk, service: {exponential: 10ms}}]";
const asked = (arrivals: string, more = "", parts = DESK) =>
  overloadsOf(lab(`sources: [{id: a, arrivals: {${arrivals}}, path: [desk]${more}}]\n${parts}`));

const BELOW = "desk receives 110/s and can serve 100/s, so its queue grows without limit";

test.each([
  ["a Poisson process", "poisson: 110/s"],
  ["batches", "poisson: 11/s, batch: 10"],
  ["gaps from a list", "renewal: {empirical: [9.090909ms]}"],
  ["a rate that swings", "sinusoid: {mean: 110/s, amplitude: 60/s, period: 1s}"],
])("A station is overloaded if it gets more than its capacity from %s.", (_, arrivals) => {
  expect(asked(arrivals)).toEqual([BELOW]);
});

test.each<[string, string]>([
  ["a server that all share", "stations: [{id: desk, discipline: ps, service: {exponential: 10ms}}]"],
  ["several servers", "stations: [{id: desk, servers: 5, service: 50ms}]"],
  ["several copies", "stations: [{id: desk, copies: 5, service: 50ms}]"],
  [
    "an overload control that lets everybody in",
    "stations: [{id: desk, overload: {kind: none}, service: {exponential: 10ms}}]",
  ],
  ["a link", "links: [{id: desk, bandwidth: 8Mbps, message: {exponential: 10kB}}]"],
  [
    "a full token bucket",
    "stations: [{id: desk, overload: {kind: tokenBucket, rate: 110/s}, service: 10ms}]",
  ],
])("The capacity of a part follows from its parameters: %s.", (_, parts) => {
  expect(asked(parts.includes("tokenBucket") ? "poisson: 500/s" : "poisson: 110/s", "", parts)).toEqual([
    BELOW,
  ]);
});

test.each([
  ["less traffic than its capacity", "poisson: 99.9/s", "", DESK],
  ["regular arrivals at its capacity", "renewal: 10ms", "", "stations: [{id: desk, service: 10ms}]"],
  ["a limited queue", "poisson: 110/s", "", DESK.replace("desk,", "desk, queueMax: 50,")],
  ["customers who give up", "poisson: 110/s", "", DESK.replace("desk,", "desk, patience: 1s,")],
  ["an overload control", "poisson: 110/s", "", DESK.replace("desk,", "desk, overload: {kind: codel},")],
  ["clients who wait for answers", "closed: {clients: 500, think: 1s}", "", DESK],
  ["clients who withdraw late requests", "poisson: 110/s", ", client: {timeout: 1s, withdraw: true}", DESK],
  [
    "a rush that is over when the run ends",
    "curve: [{from: 0s, to: 1h, rate: 90/s}, {from: 9s, to: 20s, rate: 90/s}]",
    "",
    DESK,
  ],
])("A station is not reported as overloaded with %s.", (_, arrivals, more, parts) => {
  expect(asked(arrivals, more, parts)).toEqual([]);
});

test("A station is overloaded at exactly its capacity if arrivals or services are random.", () => {
  expect(asked("poisson: 100/s")).toEqual([
    "desk receives 100/s and can serve 100/s, so its queue grows without limit",
  ]);
});

test("A temporary overload that lasts until the end of the run is reported as an overload at the end.", () => {
  expect(asked("curve: [{from: 0s, to: 1h, rate: 110/s}]")).toEqual([
    "at the end of the run, desk receives 110/s and can serve 100/s: its queue is growing",
  ]);
});

test("traffic.load multiplies the traffic that is compared with the capacity.", () => {
  const text = `sources: [{id: a, arrivals: {poisson: 50/s}, path: [desk]}]\n${DESK}`;
  expect(overloadsOf(lab(text, ["traffic.load=2.2"]))).toEqual([BELOW]);
});

test("The traffic of each stop follows from the paths by Jackson's equations, except that full stops pass on only their capacity.", () => {
  const rates = (text: string) =>
    demandsOf(lab(text)).map(({ id, leastRps }) => [id, Number(leastRps.toPrecision(4))]);
  const stations = (...names: string[]) =>
    `stations: [${names.map((name) => `{id: ${name}, service: {exponential: 10ms}}`).join(", ")}]`;
  expect(
    rates(`
sources: [{id: a, arrivals: {poisson: 30/s}, again: 50%, path: [{oneOf: [{weight: 20%, path: [x]}, {weight: 80%, path: [y, y]}]}, {allOf: [[z], [x]]}]}]
${stations("x", "y", "z")}`),
  ).toEqual([
    ["x", 72],
    ["y", 96],
    ["z", 60],
  ]);
  // The first lets 100 a second through, of whom half come back.
  expect(
    rates(`sources: [{id: a, arrivals: {poisson: 60/s}, again: 50%, path: [x, y]}]\n${stations("x", "y")}`),
  ).toEqual([
    ["x", 110],
    ["y", 100],
  ]);
  // M/M/1/2 loses a third of the traffic at load 1.
  expect(
    rates(`sources: [{id: a, arrivals: {poisson: 100/s}, path: [wire, x]}]
links: [{id: wire, bandwidth: 8Mbps, message: {exponential: 10kB}, buffer: 10ms}]
${stations("x")}`),
  ).toEqual([["x", 66.67]]);
});

test("Stations behind a hash ring are overloaded as soon as the station with the largest share is.", () => {
  const ring = `
sources: [{id: a, arrivals: {poisson: 970/s}, path: [desk]}]
stations: [{id: desk, copies: 10, choose: ring, service: {exponential: 10ms}}]`;
  expect(overloadsOf(lab(ring))).toEqual([
    "desk receives 970/s and can serve 851/s, so its queue grows without limit",
  ]);
  expect(overloadsOf(lab(ring.replace("ring", "random")))).toEqual([]);
});

test("The traffic of a station that is masked for the whole run goes to the others.", () => {
  const text = `
sources: [{id: a, arrivals: {poisson: 180/s}, path: [{choose: random, of: [x, y]}]}]
stations: [{id: x, service: 10ms}, {id: y, service: 10ms, masked: [{from: 0s, to: 10h}]}]`;
  expect(overloadsOf(lab(text))).toEqual([
    "x receives 180/s and can serve 100/s, so its queue grows without limit",
  ]);
  expect(overloadsOf(lab(text.replace("10h", "1s")))).toEqual([]);
});

test("Only one lab of the gallery is permanently overloaded: that about late answers.", () => {
  const names = readdirSync("scenarios/lab").filter((name) => name.endsWith(".yaml"));
  const overloaded = names.filter((name) => overloadsOf(readLab(name.replace(".yaml", ""))).length > 0);
  expect(overloaded).toEqual(["late-answers.yaml"]);
});
