import { expect, test } from "vitest";
import { notesOn } from "../../../../src/scenario/reasoning/notes/notes.ts";
import { scenarioOf } from "../../../system/laws/small-night.ts";

const VOTING = `version: 1
name: A page and a vote
defaults: neutral
run: {to: 20s}
regions: [{id: west, users: 70%, campuses: [w1]}, {id: east, users: 30%, campuses: [e1]}]
traffic: {page: {background: [{rate: 20/s}]}, vote: {background: [{rate: 5/s}]}}
requests: {page: {does: [call: web]}, vote: {does: [call: tally]}}
services:
  web: {servers: 4, threads: 50, does: [logic: 5ms]}
  tally: {servers: 4, threads: 50, does: [call: db/mark]}
databases: {db: {primary: w1, writes: {mark: [wait: 2ms]}}}
`;

const hasNoteOn = (key: string, ...set: string[]) =>
  notesOn(scenarioOf(VOTING, set)).some((note) => note.startsWith(`${key}:`));

test.each([
  ["page", false],
  ["vote", true],
])("The size of a request has a note only if that request crosses a line: %s", (request, hasNote) => {
  const key = `requests.${request}.bytes`;
  expect(hasNoteOn(key, `${key}={up: 500B, down: 20kB}`)).toBe(hasNote);
});

test.each([
  ["services.web.overload={kind: concurrencyLimit, limit: 20}", true],
  ["services.tally.overload={kind: dagor}", true],
  ["services.web.overload={kind: dagor}", false],
  ["access.overload={kind: queueWait}", false],
])("A priority has a note unless its requests pass a control that uses it: %s", (control, hasNote) => {
  expect(hasNoteOn("requests.page.priority", "requests.page.priority=1", control)).toBe(hasNote);
});
