import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { timelineBars } from "../../../src/web/editor/timeline.ts";
import { ROOT } from "../../house/sources.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";

const FESTIVAL = readFileSync(join(ROOT, "scenarios/start/festival.yaml"), "utf8");

test.each([
  ["kind: loseServers, service: gift, cell: set-03", "gift in set-03"],
  ["kind: grayService, service: gift, region: south, slower: 2", "gift in south"],
  ["kind: loseServers, service: gift", "gift"],
  ["kind: loseRegion, region: south", "south"],
  ["kind: loseEntry, region: south, carrier: red", "south/red"],
])("the bar of a fault names the place to which the fault is limited: %s", (keys, subject) => {
  const [bar] = timelineBars(scenarioOf(FESTIVAL, [`faults=[{${keys}, at: 10s}]`]));
  expect(bar?.text.split(":")[0]).toBe(subject);
});
