import { expect, test } from "vitest";
import { passes, readsOf } from "../../../../src/analysis/ask/alerts/promql.ts";

const namesIn = (expression: string) => readsOf(expression).selectors.map(({ name }) => name);

test("An expression reads metrics, and not its functions, operators, labels or texts", () => {
  expect(
    namesIn(`
      # a comment about other_metric
      histogram_quantile(0.99, sum by (le, route) (rate(http_request_duration_seconds_bucket{job="a, {b"}[5m])))
        > on (route) group_left (team) max without(pod) (limit_seconds) unless absent(up) or vector(1) * Inf`),
  ).toEqual(["http_request_duration_seconds_bucket", "limit_seconds", "up"]);
  expect(namesIn('{__name__="a:b", job="x"} / {"c.d"}')).toEqual(["a:b", "c.d"]);
  expect(namesIn("count(rate(x[1m]) > bool 0) and sum(y offset 5m)")).toEqual(["x", "y"]);
});

test("Conditions on labels keep their operators and texts", () => {
  const [selector] = readsOf(String.raw`x{status=~"5\\d\\d",job!='a',le="0.5",} > 1`).selectors;
  expect(selector).toMatchObject({
    range: undefined,
    matchers: [
      { label: "status", operator: "=~", value: String.raw`5\d\d` },
      { label: "job", operator: "!=", value: "a" },
      { label: "le", operator: "=", value: "0.5" },
    ],
  });
  expect(["500", "5000", "200"].map((text) => passes(selector?.matchers[0] as never, text))).toEqual([
    true,
    false,
    false,
  ]);
});

test("An expression looks back over its longest range, its offset and its subqueries", () => {
  expect(readsOf("rate(x[5m]) / rate(x[1h30m])").backS).toBe(5400);
  expect(readsOf("max_over_time(rate(x[5m])[1h:1m])").backS).toBe(3900);
  expect(readsOf("x - x offset 1d").backS).toBe(86_400);
});
