import { readdirSync, readFileSync } from "node:fs";
import { mean, range } from "d3-array";
import { expect, test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../laws/small-night.ts";
import { shop } from "./small-shop.ts";

const runFile = (path: string) => run(scenarioOf(readFileSync(new URL(path, import.meta.url), "utf8")));

test.each([
  ["chatty-overseas", 565, 575],
  ["synchronous-standby", 0.54, 0.57],
  ["dns-faster-than-database", 70_000, 72_000],
  ["read-copy-overseas", 6, 8],
  ["multi-az-database", 30_000, 32_000],
  ["post-redirect-get", 3800, 4200],
  ["writers-read-the-primary", 0, 0.001],
  ["read-copy-lost", 0.78, 0.82],
  ["a-database-for-each-service", 1, 1],
  ["postgres-as-the-guide-says", 0.67, 0.7],
  ["rpo-after-a-cut-line", 930, 1080],
  ["shop", 45_000, 48_000],
  ["standby", 30_000, 31_000],
  ["write-burst", 54_000, 60_000],
])("%s has the figure that was worked out for it", async (system, low, high) => {
  const { goals: [goal] = [], untested } = await runFile(`systems/${system}.yaml`);
  expect(goal?.value).toBeGreaterThanOrEqual(low);
  expect(goal?.value).toBeLessThanOrEqual(high);
  expect(untested).toBeUndefined();
});

test.each(readdirSync(new URL("postgres", import.meta.url)))(
  "%s has the verdicts of a real PostgreSQL",
  async (file) => {
    const { goals = [] } = await runFile(`postgres/${file}`);
    expect(goals).not.toEqual([]);
    expect(goals.map(({ isKept }) => isKept)).toEqual(goals.map(({ id }) => id === "must-pass"));
  },
);

// The rig's readers reach the standby at once. Here a read would cross the same line, so the 200 ms are the replica's `lag`.
test.each([
  [150, 0.99],
  [300, 0.004],
])(
  "5a: %d ms after a write, a replica that is 200 ms behind is stale as often as PostgreSQL's",
  async (ms, measured) => {
    const { staleness } = await run(
      shop(
        [],
        "db.replicas=[{in: us-c, lag: 200ms}]",
        `services.web.does.1.wait=${ms}ms`,
        "services.web.does.2.from=replica",
      ),
    );
    expect(staleness.staleReads / staleness.reads).toBeCloseTo(measured, 1);
  },
);

// These rows take 4,635 bytes (6b). In 6a PostgreSQL logged 249 kB more, as much as 54 writes, and its lag rose again at 45 s.
test("6a: a burst over a thin line lags as long as PostgreSQL's, and is caught up as late", async () => {
  const runs = await Promise.all(
    range(16).map((seed) =>
      run(
        shop(
          [],
          `run.seed=${seed}`,
          "run.to=70s",
          "db.replicas=[{in: eu-a}]",
          "db.logBytes=4635B",
          "lines.0.bandwidth=1Mbps",
          "traffic.save.background=[{from: 0s, to: 70s, rate: 10/s}, {from: 10s, to: 25s, rate: 40/s}, {from: 44s, to: 45s, rate: 54/s}]",
        ),
      ),
    ),
  );
  const lagMs = mean(runs, ({ databases }) => databases?.db?.lagMaxMs) ?? 0;
  // The line is full until the replica has caught up, and then carries the usual writes.
  const usual = (10 * 4635 * 8) / 1e6;
  const afterS =
    mean(
      runs,
      ({ series }) =>
        5 +
        (40 * ((mean(series.parts.lines?.["sea:us>eu"]?.utilisation?.slice(3, 7) ?? []) ?? 0) - usual)) /
          (1 - usual),
    ) ?? 0;
  expect(Math.abs(lagMs / 12_800 - 1)).toBeLessThan(0.1);
  expect(Math.abs(afterS / 24 - 1)).toBeLessThan(0.1);
});
