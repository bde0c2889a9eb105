import { expect, test } from "vitest";
import { decodeResult } from "../../src/result/decode.ts";
import { hongbao, inSmallProject, SHOP, save } from "./small-project.ts";

inSmallProject();

test("after -- a name that begins with dashes is a file, not an option", async () => {
  save("--a.yaml", SHOP.replace("name: shop", "name: dashes"));
  const { code, stdout } = await hongbao("run --no-why --no-report --json -- --a.yaml");
  expect([code, decodeResult(stdout).scenario.name]).toEqual([0, "dashes"]);
});

// No file exists, so reading one would give another message.
test.each([
  [["run", "a.yaml", "--json=yes"], "--json=yes: expected --json alone"],
  [["run", "a.yaml", "--file", "b.yaml"], "--file: it is not an option, expected: hongbao run <file>"],
  [["run", "a.yaml", "--", "b.yaml"], 'unexpected argument "b.yaml"'],
  [["baseline", "check", "a.yaml", "--baselin", "x"], "did you mean --baseline?"],
])("%j is refused before any file is read", async (words, message) => {
  expect(await hongbao(words.join(" "))).toMatchObject({
    code: 2,
    stderr: expect.stringContaining(message),
  });
});
