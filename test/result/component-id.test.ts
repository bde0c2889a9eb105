import { expect, test } from "vitest";
import * as ids from "../../src/result/component-id.ts";

test("ids are built as stored results have them", () => {
  expect(ids.memberId("set-00", 0)).toBe("set-00/0");
  expect(ids.placedId("store")).toBe("store");
  expect(ids.placedId("store", "east", 0)).toBe("store:east/0");
  expect(ids.placedId(ids.callId("web", "store"), "east")).toBe("web > store:east");
  expect(ids.directionId("sz-sh", "sz", "sh")).toBe("sz-sh:sz>sh");
  expect(ids.mapId("databases", "db", "replicas", 0)).toBe("databases/db/replicas/0");
});

test("a member is split at its first or its last slash", () => {
  const parsers = [ids.ownerOf, ids.withoutOwner, ids.memberName];
  expect(parsers.map((parse) => parse("s1/access/7"))).toEqual(["s1", "access/7", "7"]);
  expect(parsers.map((parse) => parse("web"))).toEqual(["web", "web", "web"]);
  expect(ids.withoutMemberName("s1/access/7")).toBe("s1/access");
});

test.each([
  ["store", undefined, "store", ["store"]],
  ["store:east/3", "east/3", "store", ["store"]],
  ["web > store:east", "east", "web > store", ["web", "store"]],
  ["web > store/3", undefined, "web > store", ["web", "store/3"]],
])("%s is split into its place, name and ends", (id, place, name, ends) => {
  expect([ids.placeIn(id), ids.unqualified(id), ids.callEnds(id)]).toEqual([place, name, ends]);
  expect(ids.calleeOf(id)).toBe("store");
});

test("the place of a call is the caller's", () => {
  expect(ids.placedCallEnds("web > store:east")).toEqual(["web:east", "store"]);
});

test("directions and calls are told apart", () => {
  expect(ids.parseDirection("sz-sh:sz>sh")).toEqual({ name: "sz-sh", from: "sz", to: "sh" });
  expect(ids.parseDirection("web > store:east")).toBeUndefined();
  expect(["sz-sh:sz>sh", "web > store"].map(ids.isCallId)).toEqual([false, true]);
});

test("only whole names match", () => {
  const all = ["db", "db2", "db/a", "db2/a", "a/db", "a/mydb", "db:a", "db > a", "a > db", "db2 > mydb"];
  const matching = (matches: (id: string, name: string) => boolean) => all.filter((id) => matches(id, "db"));
  expect(matching(ids.isMemberOf)).toEqual(["db/a"]);
  expect(matching(ids.isSelfOrMemberOf)).toEqual(["db", "db/a"]);
  expect(matching(ids.isMemberNamed)).toEqual(["a/db"]);
  expect(matching(ids.isSelfOrPlaced)).toEqual(["db", "db:a"]);
  expect(matching(ids.isCallFrom)).toEqual(["db > a"]);
  expect(matching(ids.isCallTo)).toEqual(["a > db"]);
});
