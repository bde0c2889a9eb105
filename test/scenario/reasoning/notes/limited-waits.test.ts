import { expect, test } from "vitest";
import { loadScenario } from "../../../../src/scenario/load.ts";
import { notesOn } from "../../../../src/scenario/reasoning/notes/notes.ts";
import { problems } from "../../small.ts";

const SHOP = `
version: 1
name: a shop
defaults: neutral
run: {to: 1min}
client: {retries: 0}
traffic: {page: {background: [{rate: 20/s}]}, buy: {background: [{rate: 20/s}]}}
requests: {page: {does: [call: web/page]}, buy: {does: [call: web/buy]}}
services:
  web:
    servers: 1
    threads: 20
    overload: {kind: boundedQueue, length: 500}
    does: {page: [wait: 1ms], buy: [call: api]}
    calls: {api: {timeout: 5s, pool: 5, whenFull: wait, poolTimeout: 100ms}}
  api: {servers: 1, threads: 20, does: [wait: 10ms]}
`;
const CALL = "services.web.calls.api";

function notesWith(text: string, ...set: string[]): string[] {
  const loaded = loadScenario({ text: SHOP, name: "shop.yaml" }, { set });
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  return notesOn(loaded.scenario, loaded.source).filter((note) => note.includes(text));
}

test.each([
  [`${CALL}.whenFull=fail`, `${CALL}.poolTimeout`],
  [`${CALL}.poolTimeout=5s`, `${CALL}.poolTimeout`],
  [`${CALL}.poolTimeout=2s`, "all threads of web"],
  [`${CALL}.timeout=null`, `${CALL}.timeout`],
  ["services.web.queue=100", "services.web.overload.length"],
])("Only with %s, a note names %s.", (override, text) => {
  expect(notesWith(text)).toEqual([]);
  expect(notesWith(text, override)).toHaveLength(1);
});

test("`poolTimeout` is invalid without a pool.", () => {
  const found = problems(SHOP.replace("pool: 5, whenFull: wait, ", ""));
  expect(found).toMatchObject([{ path: `${CALL}.poolTimeout` }]);
});
