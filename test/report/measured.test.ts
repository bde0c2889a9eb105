import { expect, test } from "vitest";
import { renderReport } from "../../src/report/report.ts";
import { compareWithMeasured } from "../../src/result/measured/beside-measured.ts";
import { fixtureResult } from "./fixture.ts";

const night = fixtureResult({ seconds: 1200, setCount: 2 });

test("Measured figures have a section of their own, which names their file", () => {
  const readings = Array.from({ length: 10 }, (_, i) => ({
    fromMs: 60_000 * i,
    toMs: 60_000 * (i + 1),
    value: 5,
  }));
  const columns = ["shake rate", "grab p50"].map((name) => ({
    column: name,
    name,
    unit: name === "grab p50" ? "ms" : "1/s",
    readings,
  }));
  const page = renderReport(night, { measured: compareWithMeasured(night, columns, "<b>metrics</b>.csv") });
  expect(page).toContain('id="measured"');
  expect(page).toContain("&lt;b&gt;metrics&lt;/b&gt;.csv");
});
