import { expect, test } from "vitest";
import { EXIT } from "../../../src/cli/exit-code.ts";
import { main } from "../../../src/cli/main.ts";
import { fakeTerminal } from "../../cli/fake-terminal.ts";

test("the festival of ordinary size passes its check", async () => {
  const command = ["check", "scenarios/singles-day.yaml", "--no-why", "--workers", "1"];
  expect(await main(command, fakeTerminal())).toBe(EXIT.ok);
});
