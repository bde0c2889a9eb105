import { readdirSync } from "node:fs";
import { expect, test } from "vitest";
import { main } from "../../src/cli/main.ts";
import { fakeTerminal } from "../cli/fake-terminal.ts";
import { checkedFiles, missedGoals } from "../system/gallery/missed-budgets.ts";

test.each(checkedFiles())("%s meets its goals, or says at its top which ones it misses", async (file) => {
  expect(await missedGoals(file)).toEqual([]);
});

const EXAMPLES = [...readdirSync("scenarios/start").map((file) => `start/${file}`), "ticket-sale.yaml"];

test.each(EXAMPLES)("%s passes its own check", async (file) => {
  expect(await main(["check", `scenarios/${file}`, "--workers", "1"], fakeTerminal())).toBe(0);
});
