import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterAll, expect, test } from "vitest";
import { main } from "../../src/cli/main.ts";
import { encodeResult } from "../../src/result/encode.ts";
import { measuredRunSchema } from "../../src/result/measured/measured-run.ts";
import { run } from "../../src/run/run.ts";
import { loadScenario } from "../../src/scenario/load.ts";
import { customTraffic } from "../../src/scenario/parts/traffic.ts";
import { formatProblem } from "../../src/scenario/problem.ts";
import { blankPage } from "../cli/blank-page.ts";
import { fakeTerminal } from "../cli/fake-terminal.ts";

/** Three minutes of the same traffic, as each source saves it. */
const SOURCES = resolve("test/scenario/sources");
const BROWSE = [0.1, 0.2, 0.15];
const ORDER = [0.05, 0.1, 0.15];
/** Units of the sources that do not name them. */
const UNITS: Readonly<Record<string, "/s" | "each">> = {
  "grafana-raw.csv": "/s",
  "grafana-excel.csv": "/s",
  "unicode-text.txt": "/s",
  "graphite.csv": "/s",
  "datadog.json": "/s",
  "cloudwatch.json": "each",
  "google-cloud.json": "each",
};

const folder = mkdtempSync(join(tmpdir(), "hongbao-sources-"));
afterAll(() => rmSync(folder, { recursive: true }));

function loaded(file: string) {
  const unit = file in UNITS ? `, unit: ${UNITS[file]}` : "";
  const own = JSON.stringify(join(SOURCES, file));
  const text = `version: 1
name: sources
defaults: neutral
run: {from: 2026-09-12 10:00, to: 3min, scale: 1/1}
traffic: {browse: {file: ${own}${unit}}, order: {file: ${own}${unit}}}
requests: {browse: {does: [logic: 1ms]}, order: {does: [logic: 1ms]}}
`;
  const read = loadScenario({ text, name: join(folder, "s.yaml") });
  if (!read.ok) throw new Error(read.problems.map(formatProblem).join("\n"));
  return read.scenario;
}

/** Names of figures of failed requests. A server's log has attempts. */
const FAILURES = / (?:errors|failed attempts)$/;

/** The mean rate of each minute. */
function minutes(file: string, name: string): number[] {
  const { measured = [] } = customTraffic(loaded(file).traffic, name) ?? {};
  return [0, 60_000, 120_000].map((from) => {
    const within = measured.filter((interval) => interval.from >= from && interval.from < from + 60_000);
    return within.reduce((sum, interval) => sum + interval.rate * (interval.to - interval.from), 0) / 60_000;
  });
}

test.each(readdirSync(SOURCES))("%s gives the measured traffic", (file) => {
  const read = [minutes(file, "browse"), minutes(file, "order")];
  expect(read).toEqual([BROWSE, ORDER].map((rates) => rates.map((rate) => expect.closeTo(rate, 12))));
});

test("a quantile is left out with a note if a log has too few requests", async () => {
  const night = join(folder, "few.json");
  writeFileSync(night, encodeResult(await run(loaded("prometheus.json"), {})));
  await main(["report", night, "--measured", join(SOURCES, "k6.csv")], fakeTerminal(), {
    renderReport: blankPage,
  });
  const { notes = [] } = measuredRunSchema.parse(
    JSON.parse(readFileSync(join(folder, "measured.json"), "utf8")),
  );
  expect(notes.map((note) => note.replace(/^.*k6/, "k6"))).toContain(
    "k6.csv: too few requests in 60 s for browse p99 [ms]",
  );
});

/** Sources in which every fifth request fails, in the order of the log of nginx. */
const FAILING =
  "aws.log caddy.jsonl cloudflare.jsonl cloudfront.log docker.jsonl envoy.log gatling.log haproxy.log jmeter-no-header.jtl k6.jsonl kibana.csv loki.json nginx.jsonl traefik.jsonl vegeta.csv vegeta.jsonl".split(
    " ",
  );

test("errors are counted if a log has the status, and otherwise left out", async () => {
  const night = join(folder, "errors.json");
  writeFileSync(night, encodeResult(await run(loaded("prometheus.json"), {})));
  const errorsIn = async (file: string) => {
    await main(["report", night, "--measured", file], fakeTerminal(), { renderReport: blankPage });
    const text = readFileSync(join(folder, "measured.json"), "utf8");
    const { figures } = measuredRunSchema.parse(JSON.parse(text));
    return figures
      .filter(({ name }) => FAILURES.test(name))
      .map(({ rows }) => rows.map(({ measured }) => Number(measured.toFixed(9))));
  };
  const log = readFileSync(join(SOURCES, "access.log"), "utf8").trimEnd().split("\n");
  const share = (name: string, minute: number) => {
    const own = log.flatMap((line, i) =>
      line.includes(`10:0${minute}:`) && line.includes(`/${name}?`) ? [i % 5 === 0 ? 1 : 0] : [],
    );
    return Number((own.reduce<number>((sum, value) => sum + value, 0) / own.length).toFixed(9));
  };
  const right = ["browse", "order"].map((name) => [0, 1, 2].map((minute) => share(name, minute)));
  expect(right.flat().some((value) => value > 0)).toBe(true);
  for (const file of FAILING) expect(await errorsIn(join(SOURCES, file)), file).toEqual(right);
  const bare = join(folder, "bare.log");
  writeFileSync(bare, log.map((line) => line.replace(/" 200 .*/, '"')).join("\n"));
  expect(await errorsIn(bare)).toEqual([]);
});

test("all sources of the same measurement give the same comparison", async () => {
  const night = join(folder, "result.json");
  writeFileSync(night, encodeResult(await run(loaded("prometheus.json"), {})));
  const compared = async (file: string) => {
    const named = file in UNITS ? ["--measured-as", `rate [${UNITS[file]}]`] : [];
    const words = ["report", night, "--measured", join(SOURCES, file), ...named];
    expect(await main(words, fakeTerminal(), { renderReport: blankPage })).toBe(0);
    const text = readFileSync(join(folder, "measured.json"), "utf8");
    const { figures } = measuredRunSchema.parse(JSON.parse(text));
    return figures.filter(({ name, unit }) => unit === "1/s" && !FAILURES.test(name));
  };
  for (const file of readdirSync(SOURCES)) {
    const figures = await compared(file);
    // Locust writes them as rates and as running totals.
    const names = figures.map(({ name }) => name.replace(/ (?:rate|attempts|Requests)$/, ""));
    expect([...new Set(names)], file).toEqual(["browse", "order"]);
    for (const [i, rates] of [BROWSE, ORDER].entries()) {
      const rows = figures[i]?.rows.map(({ fromMs, toMs, measured }) => [
        fromMs,
        toMs,
        Number(measured.toFixed(9)),
      ]);
      expect(rows, file).toEqual(rates.map((rate, minute) => [60_000 * minute, 60_000 * (minute + 1), rate]));
    }
  }
});
