import { expect, test } from "vitest";
import { notesOn } from "../../../../src/scenario/reasoning/notes/notes.ts";
import { load, messages } from "../../small.ts";

const SHOP = `version: 1
name: shop
defaults: neutral
run: {to: 1min}
sets: {count: 2}
traffic: {page: {background: [{rate: 1k/s}]}}
requests: {page: {does: [call: web, call: tax]}}
services: {web: {servers: 2, cores: 1, threads: 20, does: [logic: 40ms, call: db/get, publish: jobs]}}
databases: {db: {cores: 1, reads: {get: [logic: 20ms]}}}
partners: {tax: {serviceTime: 100ms}}
queues: {jobs: {consumers: 4, serviceTime: 1ms}}
`;

const overridesIn = (note: string): string[] =>
  note.match(/\b[\w.]+\.\w+=(?:\{[^}]*\}|[^\s,]*[^\s,.])/g) ?? [];

/** The overrides that the notes on the shop advise. */
const adviceOn = (set: readonly string[]): string[] => notesOn(load(SHOP, set)).flatMap(overridesIn);

const FEW_WORKERS = "access={servers: 2, workers: 10}";

test.each([
  { key: "services.web.cores", usual: [], extreme: ["traffic.load=1000"] },
  { key: "access.workers", usual: [FEW_WORKERS], extreme: [FEW_WORKERS, "traffic.load=1000"] },
  { key: "queues.jobs.consumers", usual: [], extreme: ["queues.jobs={consumers: none}"] },
  {
    key: "queues.jobs.partitions",
    usual: ["queues.jobs={consumers: 4, partitions: 2}"],
    extreme: ["queues.jobs={consumers: 5000, partitions: 2}"],
  },
])("Notes advise $key, and only values that are accepted: $extreme", ({ key, usual, extreme }) => {
  expect(adviceOn(usual).map((advice) => advice.split("=")[0])).toContain(key);
  for (const set of [usual, extreme])
    expect(adviceOn(set).flatMap((advice) => messages(SHOP, [...set, advice]))).toEqual([]);
});

test("The note on workers that a slow service can block advises no more than a server may have", () => {
  const text = "version: 1\nextends: slow-avatars.yaml\n";
  const notes = notesOn(load(text)).filter((note) => note.includes("access.blocking=false"));
  expect(notes).not.toEqual([]);
  expect(notes.flatMap(overridesIn).flatMap((advice) => messages(text, [advice]))).toEqual([]);
});
