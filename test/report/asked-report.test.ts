import { expect, test } from "vitest";
import { renderAskResult } from "../../src/report/ask/asked-report.ts";
import { ASKED_FORMAT, ASKED_VERSION, type AskResult, type Tried } from "../../src/result/ask/asked.ts";
import { noEvidence } from "../../src/result/derived/evidence.ts";

const tried = (what: string, unanswered: number, late = 0): Tried => ({
  what,
  set: [],
  k: 1,
  seeds: ["1"],
  goals: { core: "kept" },
  people: { asked: { pay: 10 }, unanswered: { pay: unanswered }, waited: { pay: 0 }, late: { wallet: late } },
  bySeed: [],
  evidence: noEvidence(1),
  command: "hongbao run shop.yaml",
});

/** The page of an answer. */
function pageOf(more: Pick<AskResult, "tries" | "plan">): string {
  return renderAskResult({
    format: ASKED_FORMAT,
    version: ASKED_VERSION,
    engine: { name: "hongbao", version: "1" },
    scenario: { name: "A shop", description: "", sha256: "" },
    question: "why",
    tone: "good",
    headline: "No goal is missed.",
    runs: 1,
    events: 1,
    ...more,
  });
}

/** The columns of what was tried, and how many bars are in it. */
function table(...tries: Tried[]) {
  const page = pageOf({ tries });
  return {
    columns: [...page.matchAll(/<th scope="col">([^<]*)/g)].map(([, name]) => name),
    bars: page.match(/class="bar"/g)?.length ?? 0,
  };
}

test("the table of runs leaves out columns of zeros, but always has the missed goals", () => {
  expect(table(tried("as it was", 5), tried("without the cut line", 0))).toEqual({
    columns: ["variant", "runs", "errors", "budgets missed"],
    bars: 2,
  });
  expect(table(tried("as it was", 5), tried("without the cut line", 0, 7)).columns).toContain(
    "late or missing messages",
  );
});

test("a table with a single run has no bars, because there is nothing to compare", () => {
  expect(table(tried("as it was", 5)).bars).toBe(0);
});

test("A plan lists the switches to set, with their times, then those to leave alone, and its title has both numbers.", () => {
  const single = { saved: [], spoiled: [], against: null, keepsUntil: null, helpsUntil: null };
  const page = pageOf({
    tries: [],
    plan: {
      at: "23:59:30",
      to: "00:01:30",
      switches: [
        { ...single, text: "shut the door", does: "harms", effect: "all are lost" },
        {
          ...single,
          text: "a longer pause",
          does: "helps",
          use: "set",
          effect: "core is kept",
          keepsUntil: "00:00:30",
          helpsUntil: "00:01:00",
        },
        { ...single, text: "a tea", does: "nothing", effect: "" },
      ],
    },
  });
  const text = page
    .replace(/.*<body>/s, "")
    .replace(/<[^>]+>/g, " ")
    .replace(/\s+/g, " ");
  expect(text).toContain("Turn on one switch, and avoid one");
  expect(text).toMatch(
    /✓ Turn on a longer pause at 23:59:30 core is kept Turn it on by 00:00:30 to meet the budgets, by 00:01:00 for at least half of the effect .*✗ Avoid shut the door at \S+ all are lost .*without a clear effect: a tea\./,
  );
  // Half of the two minutes that are left, and three quarters, over midnight.
  expect(
    [...(page.split('class="until"')[1] ?? "").matchAll(/<rect width="(\d+)"/g)].map(([, width]) =>
      Number(width),
    ),
  ).toEqual([160, 120, 80]);
});
