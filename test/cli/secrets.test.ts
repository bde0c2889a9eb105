import { readdirSync } from "node:fs";
import { expect, test } from "vitest";
import { hongbao, inSmallProject, SHOP, save, textOf } from "./small-project.ts";

inSmallProject();

const MARK = "Sw0rdfish";

/** What a command has printed and written. */
async function outputsOf(line: string) {
  const files = () =>
    readdirSync(".", { recursive: true, withFileTypes: true }).filter((one) => one.isFile());
  const paths = () => files().map(({ parentPath, name }) => `${parentPath}/${name}`);
  const inputs = paths();
  const { code, stdout, stderr } = await hongbao(line);
  const written = paths().filter((path) => !inputs.includes(path));
  return { code, written, text: [stdout, stderr, ...written.map(textOf)].join("\n") };
}

test.each([
  `git+https://bot:${MARK}@git.example/hongbao.git`,
  `git+https://${MARK}@git.example/hongbao.git`,
  `git+ssh://git:a/${MARK}@git.example/hongbao.git`,
  `https://files.example/hongbao.tgz?job=build&private_token=${MARK}`,
])("a workflow never gets the secret of a package's address: %s", async (address) => {
  const { code, written, text } = await outputsOf(`init shop.yaml --ci github --package ${address}`);
  expect([code, written, text.includes(MARK)]).toEqual([2, [], false]);
});

test.each([
  "git+ssh://git@git.example:22/team/hongbao.git#v1",
  "git@git.example:team/hongbao.git",
  "https://files.example:8443/@team/hongbao.tgz?job=build",
])("a workflow gets an address without a secret: %s", async (address) => {
  const { code, text } = await outputsOf(`init shop.yaml --ci github --package ${address}`);
  expect([code, text.includes(address)]).toEqual([0, true]);
});

test.each([
  "import system ADDRESS",
  "check ADDRESS --junit j.xml --html h.html --markdown m.md",
  "run shop.yaml ADDRESS",
  "validate sub/remote.yaml",
])("an error names an address without its password: %s", async (line) => {
  // A message cuts a long value, here before the @.
  const address = `https://bot:${MARK.repeat(8)}@metrics.example/api`;
  save("sub/remote.yaml", SHOP.replace("20ms", `{file: "${address}"}`));
  const { code, text } = await outputsOf(line.replace("ADDRESS", address));
  expect([code, text.includes("metrics.example"), text.includes(MARK)]).toEqual([2, true, false]);
});

test.each(["*", "|", "@", "!x!"])(
  "no command quotes a manifest's password that begins with %s",
  async (sign) => {
    const secret = `apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  password: ${sign}${MARK}\n`;
    save("secret.yaml", secret);
    save("base/kustomization.yaml", `secretGenerator:\n  - literals:\n      - ${sign}${MARK}\n`);
    for (const line of [
      "import x secret.yaml",
      "import x base",
      "check secret.yaml",
      "ask shop.yaml alerts secret.yaml",
    ]) {
      const { code, text } = await outputsOf(line);
      expect([code, text.includes(MARK)], `${line}: ${text}`).toEqual([2, false]);
    }
  },
);

test("an import names the components at addresses without their secrets", async () => {
  const servers = [`postgres://bot:${MARK}@orders.example/db`, `https://maps.example/?key=${MARK}`];
  const calls = [["user", "web"], ...servers.map((server) => ["web", server])];
  const result = calls.flatMap(([client, server]) =>
    ["total", "server_seconds_sum", "server_seconds_count"].map((name) => ({
      metric: { __name__: `traces_service_graph_request_${name}`, client, server },
      values: [0, 1, 2, 3].map((i) => [1789207200 + 60 * i, `${(name.endsWith("sum") ? 6 : 600) * i}`]),
    })),
  );
  save("calls.json", JSON.stringify({ status: "success", data: { resultType: "matrix", result } }));
  const { code, text } = await outputsOf("import system calls.json");
  expect([code, /orders.*maps|maps.*orders/s.test(text), text.includes(MARK)]).toEqual([0, true, false]);
});
