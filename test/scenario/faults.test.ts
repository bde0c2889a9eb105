import { expect, test } from "vitest";
import { FAULT_NOUNS } from "../../src/result/text/fault-nouns.ts";
import { faultsSchema, faultTarget, faultText } from "../../src/scenario/parts/faults.ts";
import { exampleOf } from "../../src/scenario/schema/schema-walk.ts";
import { load, small } from "./small.ts";

/** Every kind of fault with nothing but what it must have. */
function oneOfEach() {
  const schema = faultsSchema;
  return schema.parse(schema.unwrap().element.options.map(exampleOf));
}

test("Every kind of fault has a name, and its first key refers to the affected part.", () => {
  const faults = oneOfEach();
  expect(faults.length).toBeGreaterThan(18);
  for (const fault of faults) {
    expect([fault.kind, faultText(fault)]).toEqual([fault.kind, expect.stringMatching(/^\S.*\S$/)]);
    expect([fault.kind, faultTarget(fault).part]).toEqual([fault.kind, expect.stringMatching(/\S/)]);
  }
});

test("The words for every kind of fault describe the effect on the affected part.", () => {
  const untold = oneOfEach().filter((fault) => FAULT_NOUNS[fault.kind].happens.split("*").length !== 2);
  expect(untold).toEqual([]);
});

test.each([
  ["kind: cutLine, line: sz-sh-main", "line", "sz-sh-main"],
  ["kind: partitionRegions, between: [sz, sh]", "region", "sz-sh"],
  ["kind: cutOffCampus, idc: sz-1", "campus", "sz-1"],
  ["kind: crashReplica, set: set-07, replica: 1", "set", "set-07/1"],
  ["kind: slowReplicas, sets: all, replica: 1, factor: 2", "set", "all sets"],
  ["kind: slowReplicas, sets: [set-07, set-08], factor: 2", "set", "set-07, set-08"],
  ["kind: loseEntry, region: sz, carrier: telecom", "region", "sz/telecom"],
  ["kind: loseBroker, queue: wallet, broker: 0", "queue", "wallet"],
])("A fault with %s affects a %s, which reports call %s.", (members, to, part) => {
  const { faults } = load(small(`faults: [{${members}, at: 1min}]`));
  expect(faults.map(faultTarget)).toMatchObject([{ to, part }]);
});
