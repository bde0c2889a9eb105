import { expect, test } from "vitest";
import { main } from "../../src/cli/main.ts";
import { scenarioJsonSchema } from "../../src/scenario/reference/json-schema.ts";
import { fakeTerminal } from "./fake-terminal.ts";

async function schema(...words: string[]): Promise<Record<string, unknown>> {
  const terminal = fakeTerminal();
  expect(await main(["schema", ...words], terminal)).toBe(0);
  return JSON.parse(terminal.printed.stdout);
}

test("schema prints the JSON Schema of scenario files", async () => {
  expect(await schema()).toEqual(scenarioJsonSchema());
  expect(await schema("scenario")).toEqual(scenarioJsonSchema());
});

test.each([
  ["result", "result"],
  ["lab-result", "lab result"],
  ["check", "check"],
  ["comparison", "comparison"],
  ["baseline", "baseline"],
  ["sweep", "sweep"],
  ["capacity", "capacity"],
  ["mix", "mix"],
  ["scale", "measured scale"],
  ["answer", "answer"],
  ["measured", "measured run"],
])("schema %s prints that file's JSON Schema, which allows no other top-level keys", async (word, name) => {
  const printed = await schema(word);
  expect(printed.title).toBe(`hongbao ${name}, version ${name === "result" ? 2 : 1}`);
  expect(printed).toMatchObject({ type: "object", additionalProperties: false });
});
