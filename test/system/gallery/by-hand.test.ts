import { expect, test } from "vitest";
import { scenarioOf } from "../laws/small-night.ts";
import { verdictsOf } from "./judged.ts";

const night = (...set: string[]) =>
  verdictsOf(
    scenarioOf("version: 1\nextends: by-hand.yaml\nname: by hand, coarse", [
      "run.scale=1/4000",
      "run.to=22:32",
      "budgets.shaken.when.to=22:32",
      "budgets.moved.when.to=22:32",
      // Half a minute at this scale has some thousand grabs and openings.
      "budgets.moved.min=98%",
      ...set,
    ]),
  );

test("operators' actions keep budgets that fail without them", async () => {
  expect(await night()).toMatchObject({ shaken: "pass", moved: "pass" });
  expect(await night("actions=[]")).toMatchObject({ shaken: "fail", moved: "fail" });
});
