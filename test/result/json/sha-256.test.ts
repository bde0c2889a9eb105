import { createHash } from "node:crypto";
import { expect, test } from "vitest";
import { sha256Hex } from "../../../src/result/json/sha-256.browser.ts";

test("in browsers, sha256Hex gives what Node's own SHA-256 gives, whatever the length and the script", () => {
  const texts = [
    "",
    "hongbao",
    ...[55, 56, 63, 64, 119, 120].map((n) => "x".repeat(n)),
    "红包 é ".repeat(500),
  ];
  expect(texts.map(sha256Hex)).toEqual(
    texts.map((text) => createHash("sha256").update(text, "utf8").digest("hex")),
  );
});
