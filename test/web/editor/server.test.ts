import {
  chmodSync,
  chownSync,
  linkSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { request } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { USUAL_PORT } from "../../../src/web/editor/server/listen.ts";
import { openScenarioFile, ScenarioFile } from "../../../src/web/editor/server/scenario-file.ts";
import { type PageServer, servePage } from "../../../src/web/editor/server/serve-page.ts";
import { IS_UNIX } from "../../platform.ts";

const TEXT = "version: 1 # ours\nname: Shop\n";
let folder = "";
let file = "";
let server: PageServer;

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), "hongbao-open-"));
  file = join(folder, "shop.yaml");
  writeFileSync(file, TEXT);
  server = await servePage("<p>the page</p>", new ScenarioFile(file), { port: 0 });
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
    const asked = request(
      new URL(path, server.address),
      { method, headers, agent: false },
      async (response) => {
        let text = "";
        for await (const chunk of response) text += chunk;
        resolve({ status: response.statusCode, etag: response.headers.etag, body: text });
      },
    );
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

test.each([
  ["latin1", "", "name: Caf\ufffd\n"],
  ["utf16le", "\ufeff", "name: Café\n"],
] as const)("a text in %s is shown, but never written", async (encoding, mark, shown) => {
  const bytes = Buffer.from(`${mark}name: Café\n`, encoding);
  writeFileSync(file, bytes);
  expect(openScenarioFile(file)).toBeInstanceOf(ScenarioFile);
  const { etag, body } = await ask("file");
  expect(body).toBe(shown);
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
    { name: "base.yaml", stamp: expect.any(String) },
    { name: "../outside.yaml", stamp: "", why },
  ]);
  expect((await ask("others/0")).body).toBe("version: 1\nextends: ../outside.yaml\n");
  expect((await ask("others/1")).status).toBe(404);
  expect((await ask("others/2")).status).toBe(404);
});

const save = async (text: string) => (await put(text, (await ask("file")).etag)).status;

test.runIf(IS_UNIX)(
  "a file keeps its mode and group, also if it is written again after its deletion",
  async () => {
    const { uid, gid: usual } = statSync(file);
    const gid = uid === 0 ? usual + 1 : (process.getgroups?.().at(-1) ?? usual);
    chownSync(file, uid, gid);
    chmodSync(file, 0o662);
    const access = { mode: statSync(file).mode, uid, gid };
    expect(await save("name: Edited\n")).toBe(204);
    expect(statSync(file)).toMatchObject(access);
    rmSync(file);
    expect(await save("name: Again\n")).toBe(204);
    expect(statSync(file)).toMatchObject(access);
  },
);

test.runIf(IS_UNIX)(
  "hard links stay, and so does a symbolic link whose target does not exist yet",
  async () => {
    const hard = join(folder, "hard.yaml");
    const symbolic = join(folder, "symbolic.yaml");
    linkSync(file, hard);
    await save("name: 店\n");
    expect(readFileSync(hard, "utf8")).toBe("name: 店\n");
    symlinkSync("target.yaml", symbolic);
    (openScenarioFile(symbolic) as ScenarioFile).write(TEXT);
    expect(lstatSync(symbolic).isSymbolicLink()).toBe(true);
    expect(readFileSync(join(folder, "target.yaml"), "utf8")).toBe(TEXT);
  },
);

test("the list of other files follows their changes, and their deletion", async () => {
  const base = join(folder, "base.yaml");
  writeFileSync(base, TEXT);
  expect((await ask("others")).body).toBe("[]");
  await save("version: 1\nextends: base.yaml\n");
  const { body } = await ask("others");
  expect((await ask("others")).body).toBe(body);
  writeFileSync(base, `${TEXT}# more\n`);
  expect((await ask("others")).body).not.toBe(body);
  rmSync(base);
  expect((await ask("others/0")).status).toBe(404);
});

test("the server outlives requests that break off or fail", async () => {
  await server.close();
  server = await servePage("", new ScenarioFile(file), { alertsIn: async () => [] });
  for (const [path, method] of Object.entries({ alerts: "POST", file: "PUT" })) {
    const headers = { "content-length": 5000, expect: "100-continue" };
    const broken = request(new URL(path, server.address), { method, headers });
    await new Promise((resolve) => broken.on("continue", () => broken.destroy()).on("error", resolve));
  }
  expect((await ask("alerts", {}, "POST", "{")).status).toBe(500);
  expect(await ask("file")).toMatchObject({ status: 200, body: TEXT });
});

test("a new start on the same port refuses the old address, and a wanted port is never replaced", async () => {
  const { address, port } = server;
  await expect(servePage("", undefined, { port })).rejects.toThrow(/another program uses it/);
  await server.close();
  server = await servePage("", new ScenarioFile(file), { port });
  expect(server.port).toBe(port);
  expect((await ask(`${address}file`)).status).toBe(403);
});

test("servers take the first ports that are free from the usual one on", async () => {
  const servers = [await servePage("", undefined), await servePage("", undefined)];
  for (const one of servers) await one.close();
  // Other test files may hold some of these ports.
  const first = Array.from({ length: 10 }, (_, i) => USUAL_PORT + i);
  expect(first).toEqual(expect.arrayContaining(servers.map(({ port }) => port)));
});
