import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { readBaseline } from "../../../src/cli/baseline/read-baseline.ts";
import { isResult } from "../../../src/cli/compare/result-side.ts";
import { readResult } from "../../../src/cli/files/read-result.ts";
import { readJson } from "../../../src/cli/files/read-text.ts";
import { encodeResult } from "../../../src/result/encode.ts";
import { sampleResult } from "../../result/sample-result.ts";

const folder = mkdtempSync(join(tmpdir(), "hongbao-read-text-"));
afterAll(() => rmSync(folder, { recursive: true }));

function saved(text: string, encoding: string): string {
  const file = join(folder, "saved.json");
  const littleEndian = Buffer.from(`\ufeff${text.replaceAll("\n", "\r\n")}`, "utf16le");
  const bytes = encoding === "UTF-16" ? littleEndian : Buffer.from(`\ufeff${text}`);
  writeFileSync(file, bytes);
  return file;
}

test.each(["UTF-8 with a byte-order mark", "UTF-16"])(
  "a JSON file that was saved again on Windows, as %s, is read like the original",
  async (encoding) => {
    const text = encodeResult(sampleResult());
    const original = join(folder, "original.json");
    writeFileSync(original, text);
    const file = saved(text, encoding);
    expect(await readResult(file)).toEqual(await readResult(original));
    expect(await isResult(file)).toBe(true);
    expect(await readJson(saved('{"name": "红包"}', encoding))).toEqual({ name: "红包" });
    // The error shows that the file was read as JSON.
    await expect(readBaseline(saved('{"format": "another"}', encoding))).rejects.toThrow(
      'saved.json is not a baseline: "format" should be',
    );
  },
);

test("JSON in another encoding is refused with the line and column of the first letter that is not UTF-8", async () => {
  const file = join(folder, "legacy.json");
  writeFileSync(file, Buffer.from('{\n "name": "größer"}', "latin1"));
  await expect(readJson(file)).rejects.toThrow(
    "legacy.json:2:13: has bytes that are not valid UTF-8, expected a text saved",
  );
});
