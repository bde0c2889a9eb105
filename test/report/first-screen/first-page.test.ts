import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { first } from "../../../src/report/first-screen/first.ts";
import { viewOf } from "../../../src/report/view.ts";
import type { Result } from "../../../src/result/result.ts";
import { anyWorld } from "../../system/laws/any-world.ts";
import { runWorld } from "../../system/laws/small-night.ts";
import { workOut } from "../formula.ts";
import { NIGHTS, nightOf } from "../nights.ts";
import { figuresIn, readBack, unescaped } from "./figures-in.ts";

/** The page of a result that was read from a file. */
function drawn(original: Result): { result: Result; html: string } {
  const result = JSON.parse(JSON.stringify(original)) as Result;
  return { result, html: first(viewOf(result)).text };
}

/** Every figure is what its formula finds in the result, and its text says the same. */
function expectTrue({ result, html }: { result: Result; html: string }): void {
  for (const shown of figuresIn(html)) {
    const { value, from, text } = shown;
    expect(Math.abs(workOut(result, from) - value), from).toBeLessThanOrEqual(1e-9 * Math.abs(value));
    const printed = readBack(shown, result.clock);
    if (printed === undefined) continue;
    // Times of day are whole seconds; "2 in 3" is good to six points, "about 400" to a tenth, "2 minutes" to a quarter, all else to two digits.
    const off = text.includes(":")
      ? 1000
      : / (?:seconds|minutes|hours)$/.test(text)
        ? 0.25 * value
        : / of | in (?:\d|10|100)$/.test(text)
          ? Math.max(0.057, 0.05 * value)
          : /^(?:about|1 in) /i.test(text)
            ? 0.112 * value
            : Math.max(0.051 * Math.abs(value), /^\d+$/.test(text) ? 0.5 : value < 1e-3 ? 1e-6 : 0);
    // A scaled count is good to twice its error.
    const { k } = result.scale;
    const isScaled = k > 1 && value >= k && /^(?:about |~)?[\d,.]+(?: (?:k|M|bn|[mb]illion))?$/.test(text);
    const chance = isScaled ? 2 * Math.sqrt(k * value) : 0;
    expect(Math.abs(printed - value), `${text}: ${from}`).toBeLessThanOrEqual(Math.max(off, chance));
  }
}

/** No number stands on the page that is not a figure: names of the scenario, badges and times of an axis apart. */
function expectNoOtherDigits(html: string): void {
  const said = html
    .replace(/<(data|bdi|tspan)\b[^>]*>[^<]*<\/\1>/g, "")
    .replace(/<text class="(?:tick[^"]*|number)"[^>]*>[^<]*<\/text>/g, "")
    .replace(/<b class="badge">\d+<\/b>/g, "")
    .replace(/<p class="kicker">.*?<\/p>/g, "")
    .replace(/<[^>]*>/g, " ");
  expect(unescaped(said)).not.toMatch(/\d/);
}

describe.each(NIGHTS)("the first page of a night %s", (_, nightOptions) => {
  let night: Promise<{ result: Result; html: string }> | undefined;
  const page = () => {
    night ??= nightOf(nightOptions).then(drawn);
    return night;
  };

  test("has only figures that their formulas find in result.json", async () => {
    const drawnPage = await page();
    expect(figuresIn(drawnPage.html).length).toBeGreaterThan(8);
    expectTrue(drawnPage);
  });

  test("does not mark the bars of saturated parts as failed requests", async () => {
    const [parts = ""] = /<section id="fullest".*?<\/section>/s.exec((await page()).html) ?? [];
    expect(parts).toMatch(/"bar (full|did)"/);
    expect(parts).not.toMatch(/"bar (cost|late)"/);
  });

  test("has no number that is not a figure", async () => {
    expectNoOtherDigits((await page()).html);
  });

  test("names no cause, because no causes were tested", async () => {
    const { html } = await page();
    expect(html).not.toMatch(
      / cost | left | made |bar (?:cost|late)" x="[^"]*" y="\d+" width="[^"]*" height="14"/,
    );
    expect(html).not.toContain('data-line="cause"');
  });
});

test("whatever a scenario is, its first page has only figures that are in its result", async () => {
  await fc.assert(
    fc.property(anyWorld, (scenario) => {
      const page = drawn(runWorld(scenario, {}).result);
      expectTrue(page);
      expectNoOtherDigits(page.html);
    }),
    { numRuns: 12, seed: 20150218, endOnFailure: true },
  );
});
