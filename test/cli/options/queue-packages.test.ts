import { resolve } from "node:path";
import { expect, test } from "vitest";
import { checkQueuePackages } from "../../../src/cli/options/queue-packages.ts";
import { inSmallProject, save } from "../small-project.ts";

inSmallProject();

function checkWith(versions: Record<string, string>): void {
  for (const [name, version] of Object.entries(versions))
    save(`node_modules/${name}/package.json`, JSON.stringify({ version, exports: "./index.js" }));
  checkQueuePackages(resolve("node_modules/hongbao/dist/bundle/cli.js"));
}

test.each([
  [{ bullmq: "5.70.1", ioredis: "5.11.1" }, "bullmq 5.70.1"],
  [{ bullmq: "6.6.0", ioredis: "5.11.1" }, "bullmq 6.6.0"],
  [{ bullmq: "6.7.0", ioredis: "7.0.0" }, "ioredis 7.0.0"],
])("--queue refuses %j, and says what to install", (versions, found) => {
  expect(() => checkWith(versions)).toThrow(new RegExp(`found ${found}[^;]*npm install bullmq@6 ioredis@6`));
});

test("--queue accepts later minor versions, and the versions that the tests use", () => {
  expect(() => checkWith({ bullmq: "6.10.0", ioredis: "5.4.0" })).not.toThrow();
  expect(() => checkQueuePackages()).not.toThrow();
});
