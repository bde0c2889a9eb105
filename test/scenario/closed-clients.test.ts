import { expect, test } from "vitest";
import { retriesOf, timeoutOf } from "../../src/scenario/patience.ts";
import { notesOn } from "../../src/scenario/reasoning/notes/notes.ts";
import { scenarioOf } from "../system/laws/small-night.ts";

const LOAD_TEST = `
version: 1
name: load test
defaults: neutral
run: {from: 2026-01-01 09:00, to: 1min}
traffic: {search: {closed: {clients: 300, think: 5ms}}}
requests:
  search: {does: [call: index], then: [{request: open}]}
  open: {does: [call: index]}
services: {index: {threads: 40, queue: 20, does: [wait: 80ms]}}
`;

const thinkNotes = (...set: string[]) =>
  notesOn(scenarioOf(LOAD_TEST, set)).filter((note) => note.startsWith("traffic.search.closed.think"));

test("A note names `think` if a service refuses most requests of closed clients.", () => {
  expect(thinkNotes()).toEqual([expect.stringContaining("index can serve or queue only 60 of 300 clients")]);
  expect(thinkNotes("traffic.search.closed.think=10s")).toEqual([]);
  expect(thinkNotes("services.index.queue=300")).toEqual([]);
});

test("Closed clients wait without end and do not retry, also in requests that follow, unless the file says so.", () => {
  const termsOf = (step: string, ...set: string[]) => {
    const scenario = scenarioOf(LOAD_TEST, set);
    return { wifi: timeoutOf(scenario, step).wifi, retries: retriesOf(scenario, step).retries };
  };
  const endless = { wifi: Number.POSITIVE_INFINITY, retries: 0 };
  expect(termsOf("search")).toEqual(endless);
  expect(termsOf("open")).toEqual(endless);
  expect(termsOf("search", "client.retries=2")).toEqual({ ...endless, retries: 2 });
  expect(termsOf("search", "client.timeout.wifi=3s")).toEqual({ wifi: 3000, retries: 0 });
  expect(termsOf("open", "requests.open={does: [call: index], timeout: 1s, retries: 1}")).toEqual({
    wifi: 1000,
    retries: 1,
  });
});

test("Requests that users send, too, keep the terms of users.", () => {
  const users = "traffic.open.background=[{from: 0s, to: 1min, rate: 1/s}]";
  const scenario = scenarioOf(LOAD_TEST, [users]);
  expect(timeoutOf(scenario, "open").wifi).toBe(12_000);
  expect(timeoutOf(scenario, "search").wifi).toBe(Number.POSITIVE_INFINITY);
});

test("Advice for closed clients never exceeds their number.", () => {
  const few = [
    "traffic.search.closed.clients=9",
    "requests.search.then=[]",
    "services.index={threads: 40, cores: 2, does: [logic: 80ms]}",
  ];
  expect(notesOn(scenarioOf(LOAD_TEST, few)).find((note) => note.includes(".cores"))).toMatch(
    /requests need 9 cores, but there are 2: set services\.index\.cores=9$/,
  );
});
