import { expect, test } from "vitest";
import { askFitted } from "./ask-fitted.ts";
import { randomSystem } from "./random-system.ts";

test("A file fitted to a shop's dashboard gives the true verdicts on another load and another mix of requests.", async () => {
  const { answers, text } = await askFitted(randomSystem(9));
  expect(answers, text).toEqual({ "another load": "right", "another mix": "right" });
});
