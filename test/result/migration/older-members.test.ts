import { expect, test } from "vitest";
import { faultKindText, isUnsettledAbout, ownFaultName } from "../../../src/result/json/older-members.ts";
import type { Goal, Incident, Result } from "../../../src/result/result.ts";

test("A fault's name comes from its text only in an older result.", () => {
  const result = { scenario: { resolved: { faults: [{ name: "digger" }] } } } as unknown as Result;
  const read = (incident: Incident) => [ownFaultName(result, incident), faultKindText(result, incident)];
  const older = { text: "line cut (digger)" } as Incident;
  expect(read(older)).toEqual(["digger", "line cut"]);
  expect(read({ ...older, name: "storm", kindText: "down" })).toEqual(["storm", "down"]);
});

test("The subject of an unsettled budget comes from its text only in an older result.", () => {
  const older = { unsettled: "the queue mails grows" } as Goal;
  expect(isUnsettledAbout(older, "mails")).toBe(true);
  expect(isUnsettledAbout({ ...older, unsettledAbout: ["mails"] }, "queue")).toBe(false);
});
