import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, beforeAll, expect, test } from "vitest";
import { main } from "../../src/cli/main.ts";
import { fakeTerminal } from "../cli/fake-terminal.ts";
import { ROOT } from "../house/sources.ts";

/** Users run the bundle; the other tests import the modules of which it is made. */
const BIN = join(ROOT, "bin/hongbao.js");
const SCENARIO = `version: 1
name: Small
run: {from: 2015-02-18 22:29, to: 2s, drain: 2s, scale: 1/20000}
traffic:
  shake: {background: [{from: 0s, to: 2s, rate: 1M/s}]}
  send: {background: [{from: 0s, to: 2s, rate: 100k/s}]}
`;

let folder = "";
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "hongbao-bundle-"));
  writeFileSync(join(folder, "small.yaml"), SCENARIO);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** All that a command has written, by name. A page's script has functions as text, which the bundler writes in another way. */
function written(out: string): Record<string, string> {
  const files = readdirSync(join(folder, out), { recursive: true, encoding: "utf8" }).sort();
  const texts = files.filter((name) => /\.\w+$/.test(name));
  return Object.fromEntries(
    texts.map((name) => [name, withoutScripts(readFileSync(join(folder, out, name), "utf8"))]),
  );
}

function withoutScripts(text: string): string {
  return text.replace(/<script[^>]*>[\s\S]*?<\/script>|sha256-[\w+/=]+/g, "");
}

const commands: [what: string, words: string[]][] = [
  ["a run on two threads, with its page", ["run", "small.yaml", "--workers", "2"]],
  [
    "a sweep with its worker threads",
    ["sweep", "small.yaml", "--vary", "client.retries=0,1", "--workers", "2"],
  ],
];
for (const [what, words] of commands)
  test(`The bundle writes the same bytes as the modules of which it is made: ${what}.`, async () => {
    const cwd = process.cwd();
    process.chdir(folder);
    try {
      mkdirSync("modules", { recursive: true });
      expect(await main([...words, "--out", "modules"], fakeTerminal())).toBe(0);
    } finally {
      process.chdir(cwd);
    }
    execFileSync(process.execPath, [BIN, ...words, "--out", "bundle"], { cwd: folder, stdio: "ignore" });
    const modules = written("modules");
    const bundle = written("bundle");
    expect(Object.keys(bundle).length).toBeGreaterThan(2);
    expect(Object.keys(bundle)).toEqual(Object.keys(modules));
    for (const [name, text] of Object.entries(bundle)) expect(text === modules[name], name).toBe(true);
    rmSync(join(folder, "modules"), { recursive: true });
    rmSync(join(folder, "bundle"), { recursive: true });
  });

test("The stack of an error in the bundle names the sources.", () => {
  const { exports } = JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8"));
  const script = `import { decodeResult, summary } from ${JSON.stringify(pathToFileURL(join(ROOT, exports["."].default)))}; summary({});`;
  const words = ["--enable-source-maps", "--input-type=module", "-e", script];
  const { stderr } = spawnSync(process.execPath, words, { encoding: "utf8" });
  expect(stderr).toMatch(/src[\\/]findings[\\/]summary\.ts:\d+:\d+/);
});
