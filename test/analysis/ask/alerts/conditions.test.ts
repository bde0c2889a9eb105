import { expect, test } from "vitest";
import { readSeries, whyNoSeries } from "../../../../src/analysis/ask/alerts/conditions.ts";
import { readsOf } from "../../../../src/analysis/ask/alerts/promql.ts";

const saved = readSeries({
  file: "series.json",
  text: JSON.stringify({
    status: "success",
    data: [
      { __name__: "http_requests_total", job: "checkout", code: "200", env: "prod" },
      { __name__: "http_requests_total", job: "search", code: "200", env: "test" },
    ],
  }),
});

const never = (expr: string) => whyNoSeries(readsOf(expr).selectors, saved);

test("Saved series show that a rule never fires, and the nearest label or name", () => {
  expect(never('rate(http_requests_total{job="chekout"}[1m]) > 1')).toMatch(
    /job="chekout"; the closest is "checkout"/,
  );
  expect(never('rate(http_requests_total{job="search",env="prod"}[1m]) > 1')).toMatch(
    /job="search" and env="prod"/,
  );
  expect(never('rate(http_requests_total{status=~"5.."}[1m]) > 1')).toMatch(
    /status=~"5\.\."; the closest is code="200"/,
  );
  expect(never('rate(http_requests_total{code="5xx"}[1m]) > 1')).toMatch(
    /code="5xx"; the closest is code="200"/,
  );
  expect(never("rate(http_request_total[1m]) > 1")).toMatch(
    /http_request_total; the closest is http_requests_total/,
  );
});

test("A status without a saved series may still appear", () => {
  expect(never('rate(http_requests_total{code=~"5.."}[1m]) > 1')).toBeUndefined();
  expect(never('rate(http_requests_total{code="503",job!="search"}[1m]) > 1')).toBeUndefined();
});
