import { expect, test } from "vitest";
import { drawnGala } from "../report/drawn.ts";

/** A busy machine stretches even processor time, so this is a study, and needs an idle machine. */
test("The gala's report takes less than 10 s of a core.", () => {
  expect(drawnGala().usedMs).toBeLessThan(10_000);
});
