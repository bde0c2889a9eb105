import { appendFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { main } from "../../../src/cli/main.ts";
import { type FakeTerminal, fakeTerminal } from "../../cli/fake-terminal.ts";
import { dashboardOf, shop } from "./made-up-shop.ts";

const folder = mkdtempSync(join(tmpdir(), "hongbao-fit-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
const file = join(folder, "shop.yaml");
const csv = join(folder, "dashboard.csv");

/** 8 requests at a time, 180 ms each on the mean: 44 a second are as much as they can do. */
const TRUE = "[wait: {lognormal: {median: 165ms, p99: 450ms}}]";

async function fitted(scenario: string, dashboard: string, ...words: string[]) {
  writeFileSync(file, scenario);
  writeFileSync(csv, dashboard);
  const terminal = fakeTerminal();
  return fitOn(terminal, ...words);
}

async function fitOn(terminal: FakeTerminal, ...words: string[]) {
  const how = ["--quiet", "--workers", "1", "--out", folder];
  const code = await main(["fit", file, csv, ...words, ...how], terminal);
  return { code, ...terminal.printed, written: readFileSync(file, "utf8") };
}

/** What stands behind a name in the forecast. */
function figureOf(stdout: string, name: string): [predicted: number, measured: number] {
  const [, ...texts] = new RegExp(`${name} +(.+?) +measured +(.+)`).exec(stdout) ?? [];
  const [predicted = 0, measured = 0] = texts.map(
    (text) => Number.parseFloat(text) * (/ ms/.test(text) ? 1 : 1000),
  );
  return [predicted, measured];
}

test("fit finds hidden times in quiet minutes, predicts the rush, and then writes them with their source; the second time it only tests.", async () => {
  const dashboard = await dashboardOf(shop({ does: TRUE }));
  const first = await fitted(shop(), dashboard);
  expect([first.code, first.stderr]).toEqual([0, ""]);
  const [predicted, measured] = figureOf(first.stdout, "browse p50");
  expect(measured).toBeGreaterThan(200);
  expect(Math.abs(Math.log(predicted / measured))).toBeLessThan(0.35);
  expect(first.stdout).toMatch(
    /(?:Reliable up to this load: the model saturates at \d+ % (?:more|less) traffic than your system|is reliable up to this load)\.\n/,
  );
  const [, median = 0, p99 = 0] = /median: ([\d.]+)ms, p99: ([\d.]+)ms/.exec(first.written) ?? [];
  expect(Number(median) / 165).toBeCloseTo(1, 1);
  expect(Number(p99) / 450).toBeCloseTo(1, 0);
  const [span = ""] = /2026-09-11 17:0\d:\d0 to 17:0\d:\d0/.exec(first.written) ?? [];
  const line = `[wait: {lognormal: {median: ${median}ms, p99: ${p99}ms}}]   # a guess; fitted to dashboard.csv, ${span}`;
  expect(first.written).toBe(shop().replace("[wait: 30ms]   # a guess", line));

  const page = readFileSync(join(folder, "fit.html"), "utf8");
  for (const words of ["used for fitting", "not used for fitting", `+      browse: ${line.slice(0, 20)}`])
    expect(page).toContain(words);

  const nextMonth = await dashboardOf(shop({ does: TRUE }), [], "2026-10-09");
  const second = await fitted(first.written, nextMonth);
  expect([second.code, second.written]).toEqual([0, first.written]);
  expect(second.stdout).toMatch(/^Before fitting, .* predicts for the peak \(17:0/);
  expect(second.stdout).not.toContain("Fitted to");
  expect(readFileSync(join(folder, "fit.html"), "utf8")).not.toMatch(/>used for fitting/);
});

test("fit reads panels that were saved one by one, and writes nothing into a file that was changed while it ran.", async () => {
  writeFileSync(file, shop());
  const cells = (await dashboardOf(shop({ does: "[wait: 20ms]" })))
    .split("\n")
    .map((line) => line.split(","));
  const panel = (from: number, to: number) =>
    cells.map(([time, ...others]) => [time, ...others.slice(from, to)].join(",")).join("\n");
  const latencies = join(folder, "latencies.csv");
  writeFileSync(csv, panel(0, 2));
  writeFileSync(latencies, panel(2, 4));
  const terminal = fakeTerminal();
  const { write } = terminal.stdout;
  terminal.stdout.write = (text) => {
    if (text.startsWith("Fitted")) appendFileSync(file, "# meanwhile\n");
    return write(text);
  };
  const { code, stderr, written } = await fitOn(terminal, latencies);
  expect(terminal.printed.stdout).toContain("requests were no slower at the peak");
  expect(stderr).toContain("has changed during the fit, so nothing was written");
  expect([code, written]).toEqual([2, `${shop()}# meanwhile\n`]);
});

test("fit reads no scenario in UTF-16, into which it could not write.", async () => {
  writeFileSync(file, `\ufeff${shop()}`, "utf16le");
  const { code, stderr } = await fitOn(fakeTerminal());
  expect([code, stderr]).toEqual([2, expect.stringContaining("is saved as UTF-16. Save it as UTF-8")]);
});

test("fit says that a limit is missing in the file where even twice the traffic does not explain the rush, and writes nothing.", async () => {
  const truth = shop({ does: "[call: store]", more: STORE }).replace("threads: 4", "threads: 400");
  const { code, stdout, written } = await fitted(
    shop().replace("threads: 4", "threads: 400"),
    await dashboardOf(truth),
  );
  expect(stdout).toContain("the scenario lacks a bottleneck");
  expect([code, written]).toEqual([3, shop().replace("threads: 4", "threads: 400")]);
});

/** 180 ms on the mean, 8 at a time. */
const STORE = "  store: {servers: 1, threads: 8, does: [wait: {lognormal: {median: 165ms, p99: 450ms}}]}\n";

test("fit claims no reliable prediction if the rush slowed no request, and learns from means if there are no medians.", async () => {
  const truth = shop({ does: "[wait: {lognormal: {median: 60ms, p99: 150ms}}]" });
  const { code, stdout } = await fitted(shop(), await dashboardOf(truth, ["browse p50 [ms]"]), "--dry-run");
  const [predicted, measured] = figureOf(stdout, "browse average");
  expect(predicted / measured).toBeCloseTo(1, 1);
  const [, median = 0] = /median: ([\d.]+)ms/.exec(stdout) ?? [];
  expect(Number(median) / 60).toBeCloseTo(1, 1);
  expect(stdout).toContain("does not test any capacity limit.");
  expect(stdout).not.toContain("eliable");
  expect([code, readFileSync(file, "utf8")]).toEqual([0, shop()]);
});

test("fit gives a range and the column to export where only the sum of work and waits shows.", async () => {
  const truth = shop({ does: "[logic: 40ms, wait: 60ms]", more: "    cores: 1\n" });
  const own = shop({ does: "[logic: 30ms]", more: "    cores: 1\n" });
  const { code, stdout } = await fitted(own, await dashboardOf(truth, ["CPU of shop [%]"]));
  expect(stdout).toMatch(/browse p50 between .* and .* measured/);
  expect(stdout).toContain('a column "CPU of shop [%]"');
  expect(code).toBe(3);
});

const EVEN = [20, 20, 21, 20];
const refusals: [string, string, readonly string[], number, RegExp][] = [
  [
    "a day without a rush",
    shop({ rates: EVEN }),
    [],
    3,
    /^No prediction: .*export a day with a traffic peak\.\n$/,
  ],
  [
    "no latency",
    shop({ rates: EVEN }),
    ["browse p50 [ms]", "browse p95 [ms]", "browse average [ms]"],
    2,
    /found no latency, expected a column such as "browse p50 \[ms\]"/,
  ],
  ["a full system all day", shop({ does: "[wait: 400ms]", rates: [25, 25, 40] }), [], 3, /^No prediction: /],
];
test.each(refusals)("fit refuses %s, and says what to export.", async (_, truth, without, exitCode, says) => {
  const { code, stdout, stderr, written } = await fitted(shop(), await dashboardOf(truth, without));
  expect(stdout + stderr).toMatch(says);
  expect([code, written]).toEqual([exitCode, shop()]);
});

test("an interrupted fit changes no file, and does not claim that its runs are stored.", async () => {
  writeFileSync(file, shop());
  writeFileSync(csv, await dashboardOf(shop({ does: TRUE })));
  const onInterrupt = (stop: () => void) => {
    stop();
    return () => {};
  };
  const { code, stderr, written } = await fitOn({ ...fakeTerminal(), onInterrupt });
  expect([code, written]).toEqual([130, shop()]);
  expect(stderr).toMatch(/^Interrupted before the fit/);
});
