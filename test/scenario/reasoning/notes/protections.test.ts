import { expect, test } from "vitest";
import { notesOn } from "../../../../src/scenario/reasoning/notes/notes.ts";
import { web } from "../../web.ts";

const notesAt = (key: string, ...overrides: string[]) =>
  notesOn(web(...overrides)).filter((note) => note.startsWith(`${key}:`));

test.each(["services.web.cores", "services.web.threads", "access.workers"])(
  "%s is too small only for the work that degradation leaves",
  (key) => {
    const system = [
      "access={servers: 20, workers: 2, blocking: true}",
      "services.web={servers: 20, cores: 1, threads: 2, does: [logic: 10ms, {part: tips, does: [logic: 90ms]}]}",
    ];
    const rule = 'ladder.rungs=[{name: tips, gives: web/tips, "on": 80%, "off": 5%}]';
    expect(notesAt(key, ...system)).toHaveLength(1);
    expect(notesAt(key, ...system, rule)).toEqual([]);
    expect(notesAt(key, ...system, rule, "traffic.load=5")).toHaveLength(1);
  },
);

test.each([
  [2, "new", 1],
  [4, "new", 0],
  [2, "user", 0],
])("a region's only set gets a note if masking could help: %i sets, home: %s", (count, home, notes) => {
  const regions = "regions=[{id: a, users: 50%, campuses: [a1]}, {id: b, users: 50%, campuses: [b1]}]";
  expect(
    notesAt("sets.count", regions, `sets.count=${count}`, `requests.get={home: ${home}, does: [write: 1]}`),
  ).toHaveLength(notes);
});
