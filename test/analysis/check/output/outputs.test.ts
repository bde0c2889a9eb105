import { describe, expect, test } from "vitest";
import { checkReportSchema, levelOf } from "../../../../src/analysis/check/check-report.ts";
import { checkMarkdown } from "../../../../src/analysis/check/output/check-markdown.ts";
import { checkText } from "../../../../src/analysis/check/output/check-text.ts";
import { checkAnnotations } from "../../../../src/analysis/check/output/github.ts";
import { paragraphs } from "../../../../src/analysis/check/output/markdown-document.ts";
import { checkHtml } from "../../../../src/cli/check/check-html.ts";
import { intervalText, limitText, marginText } from "../../../../src/result/text/figure-text.ts";
import { plainLine } from "../../../../src/result/text/terminal-text.ts";
import { budgetWords } from "../../../../src/result/text/verdict-table.ts";
import { slowErrorsClause, verdictClause } from "../../../../src/result/text/verdict-text.ts";
import {
  failing,
  HOSTILE,
  noData,
  sampleJudged,
  sampleReport,
  sampleScenario,
  undecided,
} from "./sample-report.ts";

const hostile = (name: string) =>
  sampleReport([
    sampleScenario({
      name,
      file: name,
      error: name,
      verdicts: [sampleJudged({ text: name }), failing({ text: name, why: name, replay: name })],
    }),
  ]);

describe("figures in words", () => {
  test("limits, intervals and margins say which side is meant", () => {
    expect(limitText(3000, null, "ms")).toBe("at most 3 s");
    expect(limitText(3000, 100, "ms")).toBe("at least 100 ms and at most 3 s");
    expect(intervalText(null, 3000, "ms")).toBe("up to 3 s");
    expect(intervalText(null, null, "ms")).toBe("-");
    expect(marginText({ margin: -0.7, max: 0, min: null })).toBe("-");
    const margins = [0.1667, -0.003, 0.00001, -0.00001, 0, -2.26, null];
    expect(margins.map((margin) => marginText({ margin, max: 1, min: null }))).toEqual([
      "17 % within",
      "0.3 % beyond",
      "<0.1 % within",
      "<0.1 % beyond",
      "0 % within",
      "226 % beyond",
      "-",
    ]);
  });
});

test("text, Markdown and page give the risk of a wrong verdict, and say that it covers all verdicts", () => {
  const verdicts = [sampleJudged({ min: 1000 }), sampleJudged(), failing({ confidence: 0.95 })];
  const report = sampleReport([sampleScenario({ verdicts })]);
  const risk = /any budget’s verdict wrong is at most 1\s%\s\\?\(5\s% for 1\sbudget/;
  for (const text of [checkText(report, { colour: false }), checkMarkdown(report), checkHtml(report)])
    expect(text).toMatch(risk);
  expect(checkHtml(report)).not.toContain("pass wrongly");
});

test("text and Markdown state an assumption or a reason once, however many budgets share it", () => {
  const assumes = (text: string) => [{ key: "db.applyRate", text, advice: "Set it." }];
  const verdicts = [
    sampleJudged({ id: "a", assumes: assumes("replicas are quick") }),
    sampleJudged({ id: "b", assumes: assumes("replicas are quick") }),
    sampleJudged({ id: "c", assumes: assumes("brokers are quick") }),
    undecided({ id: "d", why: "the file is ambiguous" }),
    undecided({ id: "e", why: "the file is ambiguous" }),
    undecided({ id: "f", why: "the queue still grows" }),
  ];
  const report = sampleReport([sampleScenario({ verdicts })]);
  const facts = ["replicas are", "brokers are", "file is ambiguous", "queue still grows", "“a” and “b”"];
  for (const text of [checkText(report, { colour: false }), checkMarkdown(report)])
    expect(facts.map((fact) => text.split(fact).length - 1)).toEqual([1, 1, 1, 1, 1]);
});

test("an estimate has the digits of its confidence interval, so it never lies outside", () => {
  const narrow = sampleJudged({ estimate: 15_024, low: 15_021, high: 15_032 });
  expect(verdictClause(narrow)).toMatch(/is 15\.02 s;.* 15\.02 s to 15\.03 s/);
  const nearLimit = sampleJudged({ estimate: 2996, low: 2985, high: 2997 });
  expect(budgetWords(nearLimit)).toMatchObject({ estimate: "2.996 s", range: "2.985 s to 2.997 s" });
});

test("without a verdict that risk is not mentioned", () => {
  expect(checkText(sampleReport([sampleScenario({ verdicts: [] })]), { colour: false })).not.toContain(
    "risk",
  );
});

describe("what a verdict means to the build", () => {
  const level = (
    judged: ReturnType<typeof sampleJudged>,
    failOn: "error" | "warn" | "never",
    onUndecided: "fail" | "warn" | "pass" = "fail",
  ) => levelOf(judged, { failOn, onUndecided });

  test("a failed budget makes the build fail or warn, according to its severity and --fail-on", () => {
    expect(level(failing(), "error")).toBe("error");
    expect(level(failing({ severity: "warn" }), "error")).toBe("warning");
    expect(level(failing({ severity: "warn" }), "warn")).toBe("error");
    expect(level(failing(), "never")).toBe("warning");
  });

  test("an undecided budget has the effect that --on-undecided sets", () => {
    expect(level(undecided(), "error", "fail")).toBe("error");
    expect(level(undecided(), "error", "warn")).toBe("warning");
    expect(level(undecided(), "error", "pass")).toBe("none");
  });

  test("a budget without data never passes", () => {
    for (const onUndecided of ["fail", "warn", "pass"] as const)
      expect(level(noData(), "error", onUndecided)).toBe("error");
  });
});

describe("text", () => {
  test("has a line for each budget, and says what to do about those that do not pass", () => {
    expect(checkText(sampleReport(), { colour: false })).toMatchInlineSnapshot(`
      "scenarios/night.yaml: A night (5 runs with different seeds, simulating 1 in 319 requests)

      MISSED     Budget “core”: across all runs, the availability of core requests is
                 98.9 %; it must be at least 99.9 % (99 % confidence interval: 98.5 %
                 to 99 %).
                 Worst run: 98.5 %, from 20:00:31 to 20:00:32 (run 3 of 5).

      no data    Budget “p9999”: the p99 latency of grab requests has no data; it must
                 be at most 3 s.
                 Reason: the metric needs at least 100,000 samples.
                 Samples: 12,345 in 5 runs.

      undecided  Budget “goodput”: across all runs, the p99 latency of grab requests
                 is 2.5 s; it must be at most 3 s (99 % confidence interval: 2.4 s to
                 2.6 s).
                 Reason: the limit is inside the confidence interval.
                 Worst run: 2.55 s, from 20:00:31 to 20:00:32 (run 3 of 5).

           budget     result  limit        metric
      met  grab-fast   2.5 s  at most 3 s  p99 latency of grab requests

      The risk that random variation made any budget’s verdict wrong is at most 1 %.

      Reproduce run 3 of 5, with a full report (--seed=gala/3 means run 3 of seed
      gala):
        hongbao run scenarios/night.yaml --seed=gala/3
      "
    `);
  });

  test("has colour beside the words, never instead of them", () => {
    const plain = checkText(sampleReport(), { colour: false });
    const coloured = checkText(sampleReport(), { colour: true });
    // biome-ignore lint/suspicious/noControlCharactersInRegex: the escape sequences of terminals
    expect(coloured.replace(/\u001b\[\d+m/g, "")).toBe(plain);
    expect(coloured).toContain("\u001b[31mMISSED\u001b[39m");
  });

  test.each(HOSTILE)("a name such as %j moves no cursor and breaks no line", (name) => {
    const lines = checkText(hostile(name), { colour: false }).split("\n");
    const oneLine = checkText(hostile(plainLine(name)), { colour: false });
    expect(lines).toHaveLength(oneLine.split("\n").length);
    // biome-ignore lint/suspicious/noControlCharactersInRegex: they are what must not come out
    expect(lines.join("")).not.toMatch(/[\u0000-\u001f\u202e]/);
  });
});

describe("GitHub's annotations", () => {
  test("are at the lines of budgets that do not pass, worst first", () => {
    const verdicts = [
      sampleJudged(),
      failing({ id: "slightly", margin: -0.01 }),
      failing({ id: "warned", level: "warning", margin: -9 }),
      noData(),
      failing({ id: "by-far", margin: -0.5, place: { file: "base.yaml", line: 3, column: 7 } }),
    ];
    const lines = checkAnnotations(sampleReport([sampleScenario({ verdicts })]))
      .trimEnd()
      .split("\n");
    expect(lines.map((line) => /title=\w+(?: data)?%3A ([\w-]+)/.exec(line)?.[1])).toEqual([
      "by-far",
      "slightly",
      "p9999",
      "warned",
    ]);
    expect(lines[0]).toMatch(
      /^::error file=base\.yaml,line=3,col=7,title=missed%3A by-far \(A night\)::Across all runs, the availability of core/,
    );
    expect(lines[3]).toMatch(/^::warning file=scenarios\/night\.yaml,line=12,col=5,/);
  });

  test("of a limit from a flag have no line", () => {
    const place = { file: "--set budgets.core.min=99%", line: null, column: null };
    const report = sampleReport([sampleScenario({ verdicts: [failing({ place })] })]);
    expect(checkAnnotations(report)).toMatch(/^::error title=/);
  });

  test("are ten of a level at most, and the last one says how many more there are", () => {
    const verdicts = Array.from({ length: 12 }, (_, i) => failing({ id: `b${i}`, margin: -i }));
    const warnings = verdicts.slice(0, 11).map((judged) => ({ ...judged, level: "warning" as const }));
    const annotations = checkAnnotations(
      sampleReport([sampleScenario({ verdicts: [...warnings, ...verdicts] })]),
    );
    const lines = annotations.trimEnd().split("\n");
    expect(lines.map((line) => /^::\w+/.exec(line)?.[0])).toEqual([
      ...Array(10).fill("::error"),
      ...Array(10).fill("::warning"),
    ]);
    expect(lines[0]).toContain("title=missed%3A b11 (A night)::");
    expect(lines[9]).toMatch(
      /title=missed%3A b2 \(A night\)%2C and 2 more errors::.*%0A2 more errors: see the log/,
    );
    expect(lines[19]).toContain("%2C and 1 more warning::");
    expect(annotations.match(/ more /g)).toHaveLength(4);
    const ten = sampleReport([sampleScenario({ verdicts: verdicts.slice(2) })]);
    expect(checkAnnotations(ten)).not.toContain(" more ");
  });

  test("name a file by its path in the repository; of one outside, the message says which", () => {
    const report = sampleReport([sampleScenario({ verdicts: [failing()] })]);
    expect(checkAnnotations(report, { repositoryPath: (file) => `sim/${file}` })).toMatch(
      /^::error file=sim\/scenarios\/night\.yaml,line=12,col=5,/,
    );
    expect(checkAnnotations(report, { repositoryPath: () => undefined })).toMatch(
      /^::error title=[^:]*::.*%0Ascenarios\/night\.yaml:12:5%0A/,
    );
  });

  test("escape percent signs and line breaks, and in properties colons and commas", () => {
    const name = "100% a, b: c\nd";
    const [line = "", ...rest] = checkAnnotations(hostile(name)).trimEnd().split("\n");
    expect(rest).toEqual([]);
    expect(line).toContain(
      "title=missed%3A core (100%25 a%2C b%3A c%0Ad)::Across all runs, the 100%25 a, b: c%0Ad is 98.9 %25",
    );
  });

  test.each(HOSTILE)("a name such as %j makes one command and no other", (name) => {
    const lines = checkAnnotations(hostile(name)).split("\n");
    expect(lines).toHaveLength(2);
    expect(lines[0]).toMatch(/^::error [^\p{Cc}\p{Cf}]*$/u);
  });
});

describe("Markdown", () => {
  test("has a heading for each budget that does not pass, a table of the others, and commands as code", () => {
    const text = checkMarkdown(sampleReport());
    expect(text.split("\n").filter((line) => line.startsWith("### "))).toHaveLength(3);
    expect(text).toMatch(/^\| grab\\-fast \|/m);
    expect(text).toContain("```sh\nhongbao run scenarios/night.yaml --seed=gala/3\n```");
  });

  test("shows a key between backticks as code, and escapes all other backticks", () => {
    const [sentence] = paragraphs(["Set `whenFull: fail` (or `pool`), not a`b`c or `<b>`"]);
    expect(sentence).toBe("Set `whenFull: fail` \\(or `pool`\\), not a\\`b\\`c or \\`&lt;b&gt;\\`");
  });

  test("keeps the backticks in the name of a scenario", () => {
    expect(checkMarkdown(hostile("the `id` shop"))).toMatch(/^the \\`id\\` shop /m);
  });

  test.each(HOSTILE)("a name such as %j is shown, not read", (name) => {
    const text = checkMarkdown(hostile(name))
      .replace(/^(`{3,})sh\n.*\n\1$/gm, "code")
      .replace(/(?<![\\`])(`+)(?!`).*?(?<!`)\1(?!`)/g, "code");
    expect(text).not.toMatch(/<(?:script|img|b)\b/);
    const rows = text.split("\n").filter((line) => line.startsWith("| "));
    for (const row of rows) expect(row.replaceAll("\\|", "").split("|")).toHaveLength(6);
    expect(rows).toHaveLength(3);
    expect(text).not.toContain("[link](");
  });

  test("stays below 1 MiB: good rows are left out first, then the last lines", () => {
    const passing = sampleScenario({ verdicts: Array.from({ length: 20_000 }, () => sampleJudged()) });
    const left = checkMarkdown(sampleReport([passing, sampleScenario()]));
    expect(Buffer.byteLength(left)).toBeLessThan(100_000);
    expect(left).toContain("20000 budgets met");
    const broken = sampleScenario({
      verdicts: Array.from({ length: 9000 }, () => failing({ why: "一".repeat(60) })),
    });
    const clipped = checkMarkdown(sampleReport([broken]));
    expect(Buffer.byteLength(clipped)).toBeLessThan(1024 * 1024);
    expect(clipped).toMatch(/And \d+ more lines\.\n$/);
  });
});

describe("the page", () => {
  test("loads nothing and runs no script", () => {
    const page = checkHtml(sampleReport());
    expect(page).toContain(`content="default-src 'none'; style-src 'sha256-`);
    expect(page).not.toMatch(/<script|src=|(?<!\[)href="(?!#)|url\((?!#)/);
    expect(page).toContain("availability of core requests");
    expect(page).toContain("hongbao run scenarios/night.yaml --seed=gala/3");
  });

  test("has a bar of the used allowance for each met budget: first those with a note, then the fullest", () => {
    const verdicts = [
      sampleJudged({ estimate: 600, why: "errors are left out" }),
      sampleJudged({ unit: "share", estimate: 0.9925, max: null, min: 0.99 }),
      sampleJudged({ change: "increase", unit: "share", estimate: -0.05, max: 0.1 }),
      sampleJudged({ measures: { figure: "latency" }, max: null, min: 1000 }),
      failing(),
    ];
    const page = checkHtml(sampleReport([sampleScenario({ verdicts })]));
    expect(page.match(/(?<=class="bar did" x="0%" y="2" width=")[^"]+/g)).toEqual(["20%", "75%", "0%"]);
    expect(page).toContain("errors are left out");
  });

  test("shows keys as code, and what was not checked in its footer", () => {
    const { place } = sampleJudged();
    const scenario = sampleScenario({
      hasPlan: true,
      caveat: "See `caveat`.",
      onlyIf: { text: "See `onlyIf`.", place },
      verdicts: [sampleJudged({ why: "see `met`" }), undecided({ why: "see `open`" })],
    });
    const [main, footer] = checkHtml(sampleReport([scenario])).split("<footer>");
    for (const key of ["caveat", "onlyIf", "met", "open"]) expect(main).toContain(`<code>${key}</code>`);
    expect(main).not.toContain("`");
    expect([main, footer].map((part) => part?.includes("hongbao capacity"))).toEqual([false, true]);
  });

  const assumes = [{ key: "db.applyRate", text: "replicas keep up", advice: "Set the rate." }];
  const headerOf = (page: string) => /<header.*?<\/header>/s.exec(page)?.[0] ?? "";

  test("has one line below the headline, and each caveat once", () => {
    const scenario = sampleScenario({
      caveat: "But queues grew.",
      load: { peakRps: 34, clients: 0, warnings: ["rows are missing"] },
      verdicts: [
        sampleJudged({ assumes }),
        sampleJudged({ id: "other", assumes, why: "errors are left out" }),
      ],
    });
    const page = checkHtml(sampleReport([scenario]));
    expect(headerOf(page).match(/class="stand"/g)).toHaveLength(1);
    expect(headerOf(page)).toMatch(/verdict good.*34\/s.*queues grew.*href="#notes"/s);
    expect(page).toContain('<main>\n<div class="check-row">');
    for (const text of ["queues grew", "rows are missing", "replicas keep up", "errors are left out", "34/s"])
      expect(page.split(text), text).toHaveLength(2);
    expect(page.split('id="notes"')[1]).toMatch(/rows are missing.*other.*replicas keep up/s);
  });

  const ONLY_WARNS = { severity: "warn", level: "warning" } as const;

  test.each([
    ["a warning", { caveat: "In all runs, answers were degraded (warning[degraded])." }],
    ["an assumption", { verdicts: [sampleJudged({ assumes })] }],
    ["a missed budget that only warns", { verdicts: [sampleJudged(), failing(ONLY_WARNS)] }],
    ["an undecided budget that only warns", { verdicts: [sampleJudged(), undecided(ONLY_WARNS)] }],
  ])("that passes with %s has no sign of alarm and no code in its header", (_, scenario) => {
    const page = checkHtml(sampleReport([sampleScenario({ verdicts: [sampleJudged()], ...scenario })]));
    expect(headerOf(page)).toMatch(/top verdict (good|plain)/);
    expect(headerOf(page)).not.toMatch(/>!<|warning\[/);
  });

  test("links to no caveat if there is none", () => {
    const page = checkHtml(sampleReport([sampleScenario({ verdicts: [sampleJudged()] })]));
    expect(headerOf(page)).toContain("verdict good");
    expect(page).not.toContain('href="#notes"');
  });

  test("has a warning at its foot if an error takes the line below the headline", () => {
    const scenario = sampleScenario({
      error: "it broke",
      caveat: "But queues grew.",
      verdicts: [sampleJudged()],
    });
    expect(checkHtml(sampleReport([scenario]))).toMatch(/it broke.*<\/header>.*id="notes".*queues grew/s);
  });

  test("of several scenarios begins with the worst, and links to each", () => {
    const scenarios = [sampleJudged(), undecided(), failing()].map((judged) =>
      sampleScenario({ name: judged.verdict, verdicts: [judged] }),
    );
    const page = checkHtml(sampleReport(scenarios));
    expect(page.match(/(?<=<h2 id="scenario-\d-title">)\w+/g)).toEqual(["fail", "undecided", "pass"]);
    expect(headerOf(page).match(/(?<=scenario-link verdict )\w+/g)).toEqual(["bad", "warn", "good"]);
  });

  test.each([
    [true, "warn"],
    [false, "good"],
  ])("of met budgets and a scenario with interrupted: %s has the tone %s", (interrupted, tone) => {
    const met = sampleScenario({ verdicts: [sampleJudged()] });
    const second = interrupted ? sampleScenario({ interrupted, verdicts: [] }) : met;
    expect(headerOf(checkHtml(sampleReport([met, second])))).toContain(`top verdict ${tone}`);
  });

  test("leads a latency that errors decide with their share, also without a chart", () => {
    const slow = sampleJudged({ verdict: "fail", estimate: 15_020, low: 15_020, high: 15_030 });
    const pages = [slow, { ...slow, decidingErrors: { share: 0.186, isSliced: false } }].map((judged) =>
      checkHtml(sampleReport([sampleScenario({ verdicts: [judged] })])),
    );
    expect(pages.map((page) => [/15\.03\ss/.test(page), /18\.6\s%/.test(page)])).toEqual([
      [true, false],
      [false, true],
    ]);
  });

  test("states the deciding errors once, and keeps the other remarks on the budget", () => {
    const decidingErrors = { share: 0.186, isSliced: false };
    const why = `${slowErrorsClause(decidingErrors)}; another remark`;
    const page = checkHtml(sampleReport([sampleScenario({ verdicts: [failing({ decidingErrors, why })] })]));
    expect(page.split("<main>")[1]?.match(/18\.6\s%|another remark/g)).toHaveLength(2);
  });

  test("lists the budgets that do not pass and have no chart, by verdict", () => {
    const page = checkHtml(sampleReport());
    expect(page.match(/(?<=<h3 class="check-heading">)[^<]+/g)).toEqual([
      "Missed budgets",
      "Budgets without data",
      "Undecided budgets",
    ]);
    expect(page).toContain(`<b class="state bad">✗ MISSED`);
  });

  test.each(HOSTILE)("a name such as %j is shown, not read", (name) => {
    // Sentences have keys between backticks, which become code.
    const tags = (page: string) => [...page.matchAll(/<\/?(?!code>)([a-z0-9]+)/g)].map(([, tag]) => tag);
    expect(tags(checkHtml(hostile(name)))).toEqual(tags(checkHtml(hostile("plain"))));
  });
});

test("what is printed as JSON is what the contract says", () => {
  const report = sampleReport();
  expect(checkReportSchema.parse(JSON.parse(JSON.stringify(report)))).toEqual(report);
});
