import { expect, test } from "vitest";
import { decodeResult } from "../../../src/result/decode.ts";
import { sampleResult } from "../sample-result.ts";

const sample = sampleResult({ reruns: undefined, cures: undefined });

/** The sample as version 1, with these keys in its scenario, and these members. */
const migrated = (resolved: object, members: object) =>
  decodeResult(
    JSON.stringify({ ...sample, scenario: { ...sample.scenario, resolved }, version: 1, ...members }),
  );

const CUT = {
  kind: "cutLine",
  part: "main",
  text: "line cut (digger)",
  words: { one: "cut line", many: "cut lines", happens: "the line * is cut" },
  atMs: 1000,
  untilMs: null,
  foundAfterMs: 100,
  avoidedAfterMs: 200,
  recoveredAfterMs: 0,
  returnedAfterMs: null,
  touched: { requests: 0, membersUnseen: 0, attemptsWithoutAccess: 0 },
  blast: null,
  survivors: null,
};

test("An incident gets its fault, its name, what it hit and its backup path, unless it has them.", () => {
  const faults = [
    { kind: "cutLine", at: 1000, off: true },
    { kind: "cutLine", at: 1000, name: "digger" },
  ];
  const hit = { sets: [], lines: ["other"], replicas: [], primaries: [], shards: [] };
  const recorded = { fault: 0, name: "storm", kindText: "down", hit };
  const switches = [{ atMs: 1200, from: "main", to: "backup" }];
  const { incidents = [], faultPeriods } = migrated(
    { faults },
    {
      incidents: [CUT, { ...CUT, ...recorded }],
      topology: { nodes: [{ id: "main", kind: "line", name: "main", in: "" }] },
      network: { lines: [], routes: [{ id: "r", switches, unsent: 0 }] },
    },
  );
  expect(incidents).toMatchObject([
    {
      fault: 1,
      name: "digger",
      kindText: "line cut",
      hit: { lines: ["main"], isInferred: true },
      reroutedTo: "backup",
    },
    recorded,
  ]);
  expect(incidents[1]?.hit).toEqual(hit);
  expect(faultPeriods).toMatchObject([{ incidents: [0, 1], fromMs: 1000 }]);
});

test("A budget gets its metric from the scenario, and its subjects from its reason, unless it has them.", () => {
  const goal = { ...sample.goals?.[0], id: "fast[sz]", figure: undefined, unsettled: "mails grows" };
  const goals = [goal, { ...goal, figure: "lag", unsettledAbout: ["db"] }];
  expect(migrated({ budgets: [{ id: "fast", figure: "latency" }] }, { goals }).goals).toMatchObject([
    { figure: "latency", unsettledAbout: ["mails", "grows"] },
    { figure: "lag", unsettledAbout: ["db"] },
  ]);
});

test("The utilisation of a set's logic servers, and the region of a cluster, get today's form.", () => {
  const { series, topology } = migrated(
    {},
    {
      series: { ...sample.series, parts: { sets: { "set-00": { utilisation: [0.5] } } } },
      topology: { nodes: [{ id: "c", kind: "cluster", name: "c", in: "sz/mobile" }] },
    },
  );
  expect(series.parts).toEqual({ sets: { "set-00": { utilisation: [0.5], logicUtilisation: [0.5] } } });
  expect(topology.nodes).toMatchObject([{ in: "sz" }]);
});
