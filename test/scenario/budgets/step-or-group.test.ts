import { expect, test } from "vitest";
import { web } from "../web.ts";

test.each([
  ["packets", "step: packets", ["packets"]],
  ["packets", "steps: packets", "packets"],
  ["other", "step: core", "core"],
])("beside a request type named %s, `%s` means %j", (name, written, steps) => {
  const { budgets } = web(
    `requests.${name}={does: [call: web]}`,
    `budgets=[{id: up, figure: availability, ${written}, min: 99%}]`,
  );
  expect(budgets).toMatchObject([{ steps }]);
});
