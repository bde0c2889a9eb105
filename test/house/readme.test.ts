import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { loadScenario } from "../../src/scenario/load.ts";
import { anchorOf } from "../manual/markdown.ts";
import { ROOT, sources } from "./sources.ts";

const readme = readFileSync(join(ROOT, "README.md"), "utf8");

test.each(["hongbao run", "hongbao check", "hongbao capacity", "npm ci && npm start", "npm cit"])(
  "the README names `%s` before its first picture",
  (command) => {
    expect(readme.slice(0, readme.indexOf("!["))).toContain(command);
  },
);

test("the README's scenario is valid as it stands", () => {
  const [, text = ""] = /```yaml\n([\s\S]*?)```/.exec(readme) ?? [];
  const loaded = loadScenario({ text, name: join(ROOT, "README.md") });
  expect(loaded.ok ? [] : loaded.problems).toEqual([]);
  expect(loaded.ok && loaded.scenario.faults.map(({ kind }) => kind)).toEqual(["loseIdc"]);
});

const files = sources("src").map(({ path }) => path);
const pages = execFileSync("git", ["ls-files", "*.md"], { cwd: ROOT, encoding: "utf8" }).trim().split("\n");

test.each(pages)("every page and heading that %s links to exists", (page) => {
  const links = [...readFileSync(join(ROOT, page), "utf8").matchAll(/\]\(([^)#:]*)(?:#([^)]*))?\)/g)];
  const missing = links.filter(([, to = "", heading]) => {
    const file = to === "" ? join(ROOT, page) : join(ROOT, dirname(page), to);
    return !existsSync(file) || (heading !== undefined && !anchorsOf(file).includes(`#${heading}`));
  });
  expect(missing.map(([link]) => link)).toEqual([]);
});

test.each(pages)("every source file that a table of %s names is in its folder, or below src", (page) => {
  const rows = [...readFileSync(join(ROOT, page), "utf8").matchAll(/^\|.*\|$/gm)];
  const names = rows.flatMap(([row]) =>
    [...row.matchAll(/`([a-z0-9/*-]+\.ts)`/g)].map(([, name = ""]) => name),
  );
  const isThere = (name: string) =>
    files.some(
      (file) => file === `src/${name}` || (file.startsWith(dirname(page)) && file.endsWith(`/${name}`)),
    );
  expect(names.filter((name) => !isThere(name))).toEqual([]);
});

test("every promise names tests or scripts that exist", () => {
  const read = (path: string) => readFileSync(join(ROOT, path), "utf8");
  const [, table = ""] = /^## Promises\n\n.*\n.*\n((?:\|.*\n)+)/m.exec(read("docs/ARCHITECTURE.md")) ?? [];
  const { scripts } = JSON.parse(read("package.json"));
  const tests = sources("test").flatMap(({ path }) => /^test\/(.*)\.test\.ts$/.exec(path)?.[1] ?? []);
  const isThere = (name: string) => {
    const [, script, file = ""] = /^npm run (\S+)(?: -- (\S+))?$/.exec(name) ?? [];
    return script === undefined
      ? tests.some((path) => path === name || dirname(path) === name)
      : script in scripts && existsSync(join(ROOT, file));
  };
  for (const row of table.trimEnd().split("\n")) {
    const names = Array.from(row.split("|")[2]?.matchAll(/`(.+?)`/g) ?? [], ([, name = ""]) => name);
    expect.soft(names, row).not.toEqual([]);
    expect.soft(names.filter((name) => !isThere(name))).toEqual([]);
  }
});

/** The targets of links to a file's headings. */
function anchorsOf(file: string): string[] {
  return [...readFileSync(file, "utf8").matchAll(/^#+ (.*)$/gm)].map(([, text = ""]) => anchorOf(text));
}
