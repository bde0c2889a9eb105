import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { scenarioHash } from "../../../src/scenario/write/canonical.ts";
import { shortestFile } from "../../../src/scenario/write/shortest.ts";
import { ROOT } from "../../house/sources.ts";
import { load } from "../small.ts";

test("the shortest file has the keys that people wrote, and gives the same scenario", () => {
  const text = readFileSync(join(ROOT, "scenarios/start/web-shop.yaml"), "utf8");
  const scenario = load(text);
  const short = shortestFile(JSON.parse(JSON.stringify(scenario)));
  expect(scenarioHash(load(short))).toBe(scenarioHash(scenario));
  const keysOf = (file: string) => Object.keys(parse(file)).sort();
  expect(keysOf(short)).toEqual(keysOf(text));
  expect(Object.keys(parse(short).services.database).sort()).toEqual(
    Object.keys(parse(text).services.database).sort(),
  );
  expect(short.split("\n").length).toBeLessThan(60);
});
