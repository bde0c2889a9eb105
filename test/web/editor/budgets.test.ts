import { expect, test } from "vitest";
import { FilesRead } from "../../../src/scenario/read/files-read.ts";
import { answer } from "../../../src/web/editor/answer.ts";
import type { AnswerPart } from "../../../src/web/editor/messages.ts";

/** The findings of a system when its run has ended, and after the search. */
async function findingsOf(system: string) {
  const parts: AnswerPart[] = [];
  const text = `version: 1\nname: small\ndefaults: neutral\nrun: {from: 2026-01-01 12:00, to: 4min}\n${system}`;
  const { signal } = new AbortController();
  await answer({ text, filesRead: new FilesRead(), signal, tell: (part) => void parts.push(part) });
  const of = (kind: "result" | "fixes") =>
    parts.flatMap((part) => ("findings" in part && part.kind === kind ? part.findings : []))[0];
  return { first: of("result"), last: of("fixes") };
}

const busy = (max: string) => `traffic: {quote: {background: [{from: 0s, to: 4min, rate: 20/s}]}}
requests: {quote: {does: [call: app]}}
services: {app: {servers: 1, threads: 20, cores: 1, does: [logic: {exponential: 35ms}]}}
budgets: [{id: fast, figure: latency, step: quote, clock: service, max: ${max}}]`;

test("A goal that the run misses narrowly is undecided at first, and missed once other seeds agree.", async () => {
  const { first, last } = await findingsOf(busy("650ms"));
  expect(first?.goals).toEqual([{ id: "fast", isKept: null, isByChance: false }]);
  expect(last?.goals).toEqual([{ id: "fast", isKept: false, isByChance: false }]);
  expect(last?.form.columns.map(({ kind }) => kind)).toContain("remedy");
});

test("A goal that only other seeds miss is marked.", async () => {
  const { last } = await findingsOf(`client: {retries: 0}
traffic: {buy: {background: [{from: 0s, to: 1min, rate: 20/s}]}}
requests: {buy: {does: [call: shop]}}
services: {shop: {servers: 1, threads: 24, does: [call: tax]}}
partners: {tax: {serviceTime: 10ms}}
faults: [{kind: grayPartner, partner: tax, silent: 10%, at: 10s, for: 10s}]
budgets: [{id: up, figure: availability, min: 90%}]`);
  expect(last?.goals).toEqual([{ id: "up", isKept: true, isByChance: true }]);
  expect(last?.form.notes.map(({ code }) => code)).toContain("chance");
});

test("The headline does not give good news alone beside an undecided goal.", async () => {
  const { first } = await findingsOf(busy("750ms"));
  expect(first?.headline).toMatch(/^1 of 1 budget undecided/);
});
