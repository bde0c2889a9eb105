import { expect, test } from "vitest";
import { first } from "../../../src/report/first-screen/first.ts";
import { viewOf } from "../../../src/report/view.ts";
import { fixtureResult } from "../fixture.ts";

/** The first page of a night of which this was published. */
function pageOf(published: Readonly<Record<string, string>> | undefined): string {
  const result = fixtureResult();
  const resolved = { ...(result.scenario.resolved as object), ...(published && { published }) };
  return first(viewOf({ ...result, scenario: { ...result.scenario, resolved } })).text;
}

const WHAT = {
  title: "Our post-mortem",
  address: "https://example.com/a?b=1&c=2",
  date: "2026-03-02",
  what: "It was <down>.",
};

test("the top of a report describes the published outage, with a link to its source", () => {
  const page = pageOf(WHAT);
  expect(page).toContain("It was &lt;down&gt;.");
  expect(page).toContain(
    '<a href="https://example.com/a?b=1&amp;c=2" rel="noreferrer"><bdi>Our post-mortem</bdi></a>',
  );
  expect(page.indexOf("What really happened")).toBeLessThan(page.indexOf("</header>"));
  expect(pageOf(undefined)).not.toContain("What really happened");
});

test("an address from a foreign result runs no script", () => {
  const page = pageOf({ ...WHAT, address: "javascript:alert(1)" });
  expect(page).toContain("Our post-mortem");
  expect(page).not.toContain("javascript:");
});

test("only what was published of the outage is a fact that the simulation agrees with", () => {
  const result = fixtureResult();
  const goal = {
    text: "core",
    unit: "share",
    value: 0.9,
    max: null,
    min: 0.99,
    severity: "error",
    worst: null,
  } as const;
  const headingOf = (isKept: boolean | null, ...facts: string[]) => {
    const published = { ...WHAT, statements: facts.map((budget) => ({ says: "so", budget })) };
    const resolved = { ...(result.scenario.resolved as object), published };
    const view = viewOf({
      ...result,
      goals: [{ ...goal, id: "core", figure: "availability", isKept }],
      scenario: { ...result.scenario, resolved },
    });
    return /<h2 id="goals-title">(.*?)<\/h2>/.exec(first(view).text)?.[1]?.replace(/<[^>]*>/g, "");
  };
  expect(headingOf(true, "core")).toBe("The simulation agrees with what was published");
  expect(headingOf(false, "core")).toBe("The simulation does not agree with what was published");
  expect(headingOf(false)).toBe("Budget missed: core");
  expect(headingOf(null, "core")).toBe("The budget is undecided");
});
