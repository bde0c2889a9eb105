import { readdirSync } from "node:fs";
import { dirname } from "node:path";
import { expect, test } from "vitest";
import { EXIT } from "../../src/cli/exit-code.ts";
import { main } from "../../src/cli/main.ts";
import { fakeTerminal } from "../cli/fake-terminal.ts";
import { checkedFiles, checkNoteOf, missedGoals } from "../system/gallery/missed-budgets.ts";

test.each(checkedFiles())("%s meets its goals, or says at its top which ones it misses", async (file) => {
  expect(await missedGoals(file)).toEqual([]);
});

/** Labs are compared with their exact results in `test/system/theory`. */
const EXAMPLES = readdirSync("scenarios", { recursive: true, encoding: "utf8" }).filter(
  (file) => file.endsWith(".yaml") && dirname(file) !== "lab",
);

test.each(EXAMPLES)("%s passes its check, or says at its top why it does not", async (file) => {
  const code = await main(["check", `scenarios/${file}`, "--no-why"], fakeTerminal());
  expect(checkNoteOf(file) === "" ? [EXIT.ok] : [EXIT.budgetFailed, EXIT.undecided]).toContain(code);
});
