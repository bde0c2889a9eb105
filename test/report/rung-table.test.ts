import { expect, test } from "vitest";
import { rungTable } from "../../src/report/sections/rung-table.ts";
import { viewOf } from "../../src/report/view.ts";
import { figuresIn } from "./first-screen/figures-in.ts";
import { fixtureResult } from "./fixture.ts";

test("each rung has the time for which it was taken and the requests that did without, the costliest rung first", () => {
  const rung = { where: "sets" as const, gives: "avatars", parts: 3, taken: 4, savedMs: 1 };
  const ladder = [
    { ...rung, rung: "avatars", heldMs: 90_000, requests: 51_200 },
    { ...rung, rung: "details", heldMs: 5000, requests: 70_000 },
  ];
  const table = rungTable(viewOf({ ...fixtureResult({ seconds: 60, setCount: 1 }), ladder }));
  expect(figuresIn(table?.text ?? "").map(({ value }) => value)).toEqual([5000, 70_000, 90_000, 51_200]);
});
