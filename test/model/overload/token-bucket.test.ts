import { expect, it } from "vitest";
import { TokenBucket } from "../../../src/model/overload/token-bucket.ts";

const admitted = (bucket: TokenBucket, times: readonly number[]) =>
  times.filter((ms) => bucket.admit(ms)).length;

it("admits its burst at once, then its rate, and is full again after burst / rate", () => {
  const bucket = new TokenBucket({ kind: "tokenBucket", rate: 100, burst: 20 });
  expect(admitted(bucket, new Array(30).fill(0))).toBe(20);
  expect(
    admitted(
      bucket,
      Array.from({ length: 1000 }, (_, i) => i + 1),
    ),
  ).toBe(100);
  expect(admitted(bucket, new Array(30).fill(60_000))).toBe(20);
});

it("admits a request at the moment when its token is due", () => {
  const bucket = new TokenBucket({ kind: "tokenBucket", rate: 30, burst: 1 });
  for (let i = 0; i < 1000; i++) expect(bucket.admit((i * 1000) / 30)).toBe(true);
});
