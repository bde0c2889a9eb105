import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { main } from "../../../src/cli/main.ts";
import { fakeTerminal } from "../fake-terminal.ts";
import { deskFile, finished } from "./sweep-process.ts";
import { throughRedis } from "./sweep-through-redis.ts";

describe("a sweep through Redis", () => {
  test("continues after a worker and the sweep were killed (-9) and Redis lost its data, and gives the same bytes as without Redis", async () => {
    const folder = mkdtempSync(join(tmpdir(), "hongbao-redis-sweep-"));
    try {
      const file = deskFile(folder);
      const words = ["sweep", file, "--vary", "stations.desk.servers=10..15", "--seeds", "4", "--quiet"];
      const out = join(folder, "queue");
      const { ended, rewritten, seen } = await throughRedis([...words, "--out", out], out, {
        killWorkerAt: 4,
        killSweepAt: 8,
        restartAt: 14,
      });
      expect(ended).toMatchObject({ code: 0 });
      expect(rewritten).toEqual([]);
      expect(seen.at(-1)).toBe(24);
      expect(finished(out).size).toBe(24);
      const plain = join(folder, "plain");
      await main([...words, "--workers", "1", "--out", plain], fakeTerminal());
      for (const name of ["sweep.json", "points.csv", "runs.csv", "report.html"])
        expect(readFileSync(join(out, name), "utf8")).toBe(readFileSync(join(plain, name), "utf8"));
    } finally {
      rmSync(folder, { recursive: true, force: true });
    }
  });
});
