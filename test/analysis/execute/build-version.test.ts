import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { buildVersion } from "../../../src/analysis/execute/build-version.ts";
import { engineVersion } from "../../../src/result/engine-version.ts";

test("a build's name depends on its code, not only on its version, and not on its source maps", () => {
  const folder = mkdtempSync(join(tmpdir(), "hongbao-build-"));
  const built = (text: string) => {
    writeFileSync(join(folder, "a.js"), text);
    return buildVersion(folder);
  };
  const one = built("1");
  const other = built("2");
  const again = built("1");
  expect(one).toMatch(/^\d+\.\d+\.\d+\+[0-9a-f]{12}$/);
  expect(one.startsWith(engineVersion())).toBe(true);
  expect(other).not.toBe(one);
  expect(again).toBe(one);
  writeFileSync(join(folder, "a.js.map"), "");
  expect(buildVersion(folder)).toBe(one);
  rmSync(folder, { recursive: true });
});
