import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, expect, test } from "vitest";
import { main } from "../../src/cli/main.ts";
import { servePage } from "../../src/web/editor/server/serve-page.ts";
import { fakeTerminal } from "./fake-terminal.ts";

const folder = mkdtempSync(join(tmpdir(), "hongbao-open-command-"));
const file = join(folder, "shop.yaml");
writeFileSync(file, "version: 1\nname: Shop\n");
afterAll(() => rmSync(folder, { recursive: true }));

const DESKTOP = { DISPLAY: ":0" };

/** Starts the command, and returns its terminal once the address is printed. */
async function opened(words: readonly string[], options: Parameters<typeof fakeTerminal>[0]) {
  const terminal = fakeTerminal(options);
  const exit = main(["open", ...words], terminal);
  while (!terminal.printed.stdout.includes("Ctrl-C")) await new Promise((resolve) => setTimeout(resolve, 10));
  const [address = ""] = terminal.printed.stdout.split("\n");
  return { terminal, exit, address };
}

test("open prints an address, opens the browser without the secret in its arguments, and ends with Ctrl-C", async () => {
  const { terminal, exit, address } = await opened([file], {
    isTerminal: true,
    env: { ...DESKTOP, HOME: folder },
  });
  const [redirect = ""] = terminal.opened;
  const secret = new URL(address).pathname.replaceAll("/", "");
  expect(secret).toHaveLength(32);
  expect(redirect).not.toContain(secret);
  expect(readFileSync(redirect, "utf8")).toContain(address);
  // A browser from a snap reads only the visible files of the home folder.
  expect(relative(folder, redirect)).toMatch(/^hongbao-/);
  const page = await (await fetch(address)).text();
  expect(page).toContain('<meta name="hongbao-file" content="shop.yaml"');
  expect(existsSync(redirect)).toBe(false);
  terminal.interrupt();
  expect(await exit).toBe(130);
  expect(readdirSync(folder)).toEqual(["shop.yaml"]);
  expect(readFileSync(file, "utf8")).toBe("version: 1\nname: Shop\n");
});

test.each([
  ["in CI", [file], { isTerminal: true, env: { ...DESKTOP, CI: "true" } }],
  ["without a terminal", [file], { isTerminal: false, env: DESKTOP }],
  ["with --no-browser", [file, "--no-browser"], { isTerminal: true, env: DESKTOP }],
])("%s, open starts no browser", async (_, words, options) => {
  const { terminal, exit } = await opened(words, options);
  terminal.interrupt();
  await exit;
  expect(terminal.opened).toEqual([]);
});

test("open says whether its file exists", async () => {
  const isNew = async (path: string) => {
    const { terminal, exit } = await opened([path], {});
    terminal.interrupt();
    await exit;
    return terminal.printed.stdout.includes("does not exist");
  };
  expect([await isNew(file), await isNew(join(folder, "shpo.yaml"))]).toEqual([false, true]);
});

test("without a file, open shows the package's own offline page", async () => {
  const terminal = fakeTerminal({ isTerminal: true, env: DESKTOP });
  expect(await main(["open"], terminal)).toBe(0);
  expect(terminal.opened).toEqual([fileURLToPath(terminal.printed.stdout.trim())]);
  expect(readFileSync(terminal.opened[0] ?? "", "utf8")).toContain("Content-Security-Policy");
});

test("--port chooses the port, also for the page without a file", async () => {
  const other = await servePage("", undefined, { port: 0 });
  const port = String(other.port);
  expect(await main(["open", file, "--port", port], fakeTerminal())).toBe(2);
  await other.close();
  const { terminal, exit, address } = await opened(["--port", port], {});
  expect(new URL(address).port).toBe(port);
  expect((await fetch(`${address}file`)).status).toBe(404);
  terminal.interrupt();
  await exit;
});

test.each([
  ["--port=70000", /--port: found "70000"/],
  ["--rehearse", /--rehearse needs a scenario file/],
  ["--alerts=missing.yml", /--alerts needs a scenario file/],
  [join(folder, "none", "shop.yaml"), /the folder .*none does not exist/],
  [folder, /is a directory/],
])("%s is refused with its reason", async (name, reason) => {
  const terminal = fakeTerminal();
  expect(await main(["open", name], terminal)).toBe(2);
  expect(terminal.printed.stderr).toMatch(reason);
});
