import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { sum } from "d3-array";
import { afterAll, expect, test } from "vitest";
import { main } from "../../src/cli/main.ts";
import { fakeTerminal } from "../cli/fake-terminal.ts";

const folder = mkdtempSync(join(tmpdir(), "hongbao-events-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const SHOP = "test/system/small-shop.yaml";

/** `npm run study -- test/study/capacity-events.study.ts`. Unlike times, events are the same on every machine. Each limit is under a tenth above the measured count. */
test.each([
  ["the small shop", SHOP, 19e6],
  ["the next gala", "scenarios/next-gala.yaml", 300e6],
])(
  "The capacity of %s takes few events.",
  async (name, file, most) => {
    const out = mkdtempSync(join(folder, "out-"));
    await main(["capacity", file, "--quiet", "--out", out], fakeTerminal());
    const runs = readdirSync(join(out, "runs")).filter((run) => !run.endsWith(".result.json"));
    const events = sum(runs, (run) =>
      Number(/"events": ?(\d+)/.exec(readFileSync(join(out, "runs", run), "utf8"))?.[1]),
    );
    process.stdout.write(`${name}: ${runs.length} runs, ${(events / 1e6).toFixed(1)} M events\n`);
    expect(events).toBeGreaterThan(0);
    expect(events).toBeLessThan(most);
  },
  3_600_000,
);
