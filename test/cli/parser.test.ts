import { expect, test } from "vitest";
import { COMMANDS } from "../../src/cli/commands.ts";
import { parse } from "../../src/cli/parser.ts";
import { hongbao, inSmallProject, SHOP, save } from "./small-project.ts";

inSmallProject();

const parsed = (line: string) => parse(line.split(" "), COMMANDS, { version: "1", columns: 80 });

test.each([
  ["check shop.yaml -html x", "--html"],
  ["check shop.yaml -github", "--github"],
  ["check shop.yaml -junit=x", "--junit"],
  ["check shop.yaml -h x", "-h"],
  ["check shop.yaml -h=x", "-h"],
  ["check shop.yaml --h x", "--h"],
  ["check shop.yaml -1h", "1h"],
  ["check shop.yaml help", "help"],
  ["check shop.yaml -- help", "help"],
  ["check shop.yaml --version 1", "--version"],
  ["chekc shop.yaml --version", "check"],
])("the mistyped line %j exits with 2 and one message", async (line, word) => {
  const { code, stdout, stderr } = await hongbao(line);
  expect([code, stdout, stderr.trim().split("\n")]).toEqual([2, "", [expect.stringContaining(word)]]);
});

test("requests for help, options of one letter, and values with a dash are accepted", async () => {
  for (const line of [
    "check a -h",
    "check -h a",
    "help check",
    "baseline help",
    "--version",
    "check --version",
  ])
    expect(await parsed(line)).toMatchObject({ kind: "text" });
  expect(await parsed("compare f -a x=1 -b=x=2 --seed help --from -1h")).toMatchObject({
    args: { a: ["x=1"], b: ["x=2"], seed: "help", from: "-1h" },
  });
});

test.each([
  ["s/*.yaml", ["s/a.yaml", "s/b+.yaml"]],
  ["*/?.yaml", ["s/a.yaml"]],
  ["s/**/*.yaml", ["s/a.yaml", "s/b+.yaml", "s/t/c.yaml"]],
  ["./s/*/c.yaml", ["./s/t/c.yaml"]],
  ["u(1)[a]{b,c}/*", ["u(1)[a]{b,c}/own.yaml"]],
])("the pattern %s is expanded as by a shell", async (pattern, files) => {
  for (const name of ["b+.yaml", "a.yaml", ".hidden.yaml", "a_yaml", "t/c.yaml"]) save(`s/${name}`, "");
  save("u(1)[a]{b,c}/own.yaml", "");
  expect(await parsed(`check ${pattern}`)).toMatchObject({ args: { files } });
});

test("a pattern must match a file, and only one where the command takes one", async () => {
  expect((await hongbao("validate shop.yaml none/*.yaml")).code).toBe(2);
  expect(await parsed("run *.yaml")).toMatchObject({ args: { file: "shop.yaml" } });
  save("other.yaml", SHOP);
  await expect(parsed("run *.yaml")).rejects.toThrow("2 files");
});
