import { expect, test } from "vitest";
import { differencesOf, type Twins } from "./compare.ts";
import { timed } from "./events.ts";
import { KINDS } from "./examples.ts";
import { recovery } from "./properties/recovery.ts";
import { judge, kindsOf, type Property, selectionOf } from "./property.ts";
import { NEUTRAL, type System, steady } from "./systems.ts";
import type { Twin } from "./twin.ts";

const system: System = {
  name: "tiny",
  yaml: `${NEUTRAL}
traffic: {get: ${steady(1)}}
requests: {get: {does: [call: provider]}}
partners: {provider: {serviceTime: 10ms}}`,
  steps: ["get"],
  targets: {},
};
const healthy: Twin = { system, events: [] };
const withFailures = (failures: string): Twin => ({
  system,
  events: [timed({ kind: "grayPartner", partner: "provider", failures })],
});
const unequal: Twins = [healthy, withFailures("100%")];

test.each<[string, Twin, RegExp]>([
  ["is invalid", withFailures("many"), /failures/],
  ["is the same file", healthy, /same file/],
  ["has an event without an effect", withFailures("0%"), /change no metric/],
  [
    "is unhealthy without events",
    { system: { ...system, yaml: `${system.yaml}\naccess: {admit: 50%}` }, events: [] },
    /without events/,
  ],
])("a comparison fails if the second twin %s", async (_, twin, message) => {
  await expect(differencesOf([healthy, twin])).rejects.toThrow(message);
});

const judged = (keys: Partial<Property>) =>
  judge(
    {
      name: "",
      rule: "",
      kinds: [],
      sampleSize: 0,
      pairs: () => [],
      metrics: /^(event|end)-availability-get/,
      ...keys,
    },
    { title: "outage", twins: unequal },
  );

test("a difference is an alarm, unless an exception covers both its pair and its metric", async () => {
  const alarmsDespite = async (pairs: RegExp, metrics: RegExp) =>
    (await judged({ exceptions: [{ why: "", pairs, metrics }] })).alarms.map(({ metric }) => metric);
  expect(await alarmsDespite(/outage/, /^event/)).toEqual([]);
  expect(await alarmsDespite(/outage/, /^end/)).toEqual(["event-availability-get"]);
  expect(await alarmsDespite(/other/, /^event/)).toEqual(["event-availability-get"]);
  await expect(alarmsDespite(/outage/, /./)).rejects.toThrow(/no metric is compared/);
});

test("a known bug is no alarm, and is reported once it no longer shows", async () => {
  const knownBugs = [
    { rule: "still broken", pairs: /outage/, metrics: /^event/ },
    { rule: "fixed", pairs: /outage/, metrics: /^end/ },
  ];
  expect(await judged({ knownBugs })).toEqual({ alarms: [], fixedBugs: ["fixed"] });
});

test("the selection for CI has every kind of fault and action, however small its sample is", () => {
  const selection = selectionOf({ ...recovery, sampleSize: 0 });
  expect(new Set(selection.flatMap(kindsOf))).toEqual(new Set(KINDS));
});
