import { chmodSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { request } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { ScenarioFile } from "../../src/open/server/scenario-file.ts";
import { type PageServer, servePage } from "../../src/open/server/serve-page.ts";
import { IS_UNIX } from "../platform.ts";

const TEXT = "version: 1 # ours\nname: Shop\n";
let folder = "";
let file = "";
let server: PageServer;

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), "hongbao-open-"));
  file = join(folder, "shop.yaml");
  writeFileSync(file, TEXT);
  server = await servePage("<p>the page</p>", new ScenarioFile(file));
});
afterEach(async () => {
  await server.close();
  rmSync(folder, { recursive: true });
});

interface Answer {
  readonly status: number | undefined;
  readonly etag: string | undefined;
  readonly body: string;
}

/** A request with any headers: `fetch` would not send a foreign Host. */
function ask(path: string, headers: Record<string, string> = {}, method = "GET", body = ""): Promise<Answer> {
  return new Promise((resolve, reject) => {
    const asked = request(new URL(path, server.address), { method, headers }, async (response) => {
      let text = "";
      for await (const chunk of response) text += chunk;
      resolve({ status: response.statusCode, etag: response.headers.etag, body: text });
    });
    asked.on("error", reject).end(body);
  });
}
const put = (text: string, etag = "") => ask("file", { "if-match": etag }, "PUT", text);

test("the server answers only to its own name, its own page, and with its secret", async () => {
  const { origin, port } = new URL(server.address);
  expect(new URL(server.address).hostname).toBe("127.0.0.1");
  expect(await ask("")).toMatchObject({ status: 200, body: "<p>the page</p>" });
  expect(await ask("file", { origin })).toMatchObject({ status: 200, body: TEXT });
  const foreign: readonly [path: string, headers: Record<string, string>][] = [
    ["file", { host: `shop.example:${port}` }],
    ["file", { host: `localhost:${port}` }],
    ["file", { origin: "https://shop.example" }],
    ["file", { origin: "null" }],
    ["/", {}],
    ["/file", {}],
    [`/${"x".repeat(32)}/file`, {}],
  ];
  for (const [path, headers] of foreign) {
    expect((await ask(path, headers)).status).toBe(403);
    expect((await ask(path, { ...headers, "if-match": "*" }, "PUT", "gone")).status).toBe(403);
  }
  expect(readFileSync(file, "utf8")).toBe(TEXT);
});

test("an edit replaces the file, and keeps its line ends, byte order mark and permissions", async () => {
  writeFileSync(file, "\uFEFFversion: 1 # ours\r\nname: Shop\r\n");
  chmodSync(file, 0o600);
  const { etag, body } = await ask("file");
  expect(body).toBe(TEXT);
  expect(await put("version: 1 # ours\nname: Big shop\nseed: 7\n", etag)).toMatchObject({ status: 204 });
  expect(readFileSync(file, "utf8")).toBe("\uFEFFversion: 1 # ours\r\nname: Big shop\r\nseed: 7\r\n");
  if (IS_UNIX) expect(statSync(file).mode & 0o777).toBe(0o600);
});

test("an edit of a text that has changed since is refused", async () => {
  const { etag } = await ask("file");
  writeFileSync(file, "version: 1\nname: Theirs\n");
  expect((await put("version: 1\nname: Mine\n", etag)).status).toBe(412);
  expect((await put("version: 1\nname: Mine\n")).status).toBe(412);
  expect(readFileSync(file, "utf8")).toBe("version: 1\nname: Theirs\n");
});

test("a deleted file can be written again, and a locked one stays as it is", async () => {
  const before = await ask("file");
  rmSync(file);
  const gone = await ask("file");
  expect(gone).toMatchObject({ status: 404, body: "shop.yaml does not exist" });
  expect((await put(TEXT, before.etag)).status).toBe(412);
  expect((await put(TEXT, gone.etag)).status).toBe(204);
  expect(readFileSync(file, "utf8")).toBe(TEXT);
  rmSync(file);
  mkdirSync(file);
  const locked = await ask("file");
  expect(locked.status).toBe(423);
  expect((await put(TEXT, locked.etag)).status).toBe(423);
  expect(statSync(file).isDirectory()).toBe(true);
});

test("a text in an older encoding is shown, but never written", async () => {
  const bytes = Buffer.from("name: Caf\xe9\n", "latin1");
  writeFileSync(file, bytes);
  const { etag, body } = await ask("file");
  expect(body).toBe("name: Café\n");
  expect((await put("name: Bar\n", etag)).status).toBe(409);
  expect(readFileSync(file)).toEqual(bytes);
});

test("a file over 1 MB is refused", async () => {
  const { etag } = await ask("file");
  expect((await put("#".repeat(1_000_001), etag)).status).toBe(413);
  expect(readFileSync(file, "utf8")).toBe(TEXT);
});

test("other files are those that the scenario extends or measures, from its own folder", async () => {
  const outside = join(folder, "outside.yaml");
  const inner = join(folder, "inner");
  mkdirSync(inner);
  writeFileSync(outside, "version: 1\nname: Outside\n");
  writeFileSync(join(inner, "base.yaml"), "version: 1\nextends: ../outside.yaml\n");
  writeFileSync(join(inner, "secret.yaml"), "version: 1\n");
  const scenario = join(inner, "shop.yaml");
  writeFileSync(scenario, "version: 1\nextends: base.yaml\n");
  await server.close();
  server = await servePage("", new ScenarioFile(scenario));
  const why = "is outside the folder of the file that was opened";
  expect(JSON.parse((await ask("others")).body)).toEqual([
    { name: "base.yaml" },
    { name: "../outside.yaml", why },
  ]);
  expect((await ask("others/0")).body).toBe("version: 1\nextends: ../outside.yaml\n");
  expect((await ask("others/1")).status).toBe(404);
  expect((await ask("others/2")).status).toBe(404);
});

test("the page hears of another program's edit", async () => {
  const answer = await fetch(new URL("changes", server.address));
  const events = answer.body?.pipeThrough(new TextDecoderStream()).getReader();
  expect((await events?.read())?.value).toBe("data: file\n\n");
  writeFileSync(file, "version: 1\nname: Theirs\n");
  expect((await events?.read())?.value).toBe("data: file\n\n");
});
