import { formOf } from "../../../src/findings/form/form.ts";
import { outageLines } from "../../../src/findings/form/outages.ts";
import { stateOf } from "../../../src/findings/form/verdict.ts";
import { observationsOf } from "../../../src/findings/run/impact-at-time.ts";
import type { AskResult } from "../../../src/result/ask/asked.ts";
import type { Result } from "../../../src/result/result.ts";
import type { Cell, Column, Explanation } from "../../../src/result/schema/form.ts";
import { cellText, type ReportCell } from "../../../src/result/text/report-table.ts";

/** What a case can expect of a run. Times are seconds of the scenario. */
export function factsOfRun(result: Result) {
  const form = formOf(result);
  return {
    ...factsOfForm(form),
    outages: outagesIn(outageLines(result)),
    goals: Object.fromEntries((result.goals ?? []).map((goal) => [goal.id, stateOf(result, goal)])),
    timeline: form.timeline.map(({ event, atMs, part, text }) =>
      plain({ event, at: atMs / 1000, part, text }),
    ),
    observed: observationsOf(result).flatMap(({ kind, fromMs, toMs, parts, before }) =>
      parts.map(({ of, count }) => ({
        kind,
        of,
        count: count.value,
        from: fromMs / 1000,
        to: toMs / 1000,
        before: before?.value ?? 0,
      })),
    ),
    result,
  };
}

/** What a case can expect of an answer. Only `why` and `cure` have a form. */
export function factsOfAnswer(answer: AskResult) {
  const { form, tone, findings = [], plan } = answer;
  const fixes = findings.flatMap(({ kind, set = [] }) => (kind === "remedy" ? changeOf(set) : []));
  return {
    ...(form ? factsOfForm(form) : { fixes }),
    tone,
    findings: findings.map((finding) => ({ ...finding, changes: finding.set?.length ?? 0 })),
    switches: plan?.switches,
    answer,
  };
}

const plain = <Item extends { text: ReportCell }>(item: Item) => ({ ...item, text: cellText(item.text) });

const outagesIn = (lines: Explanation["lines"]) =>
  lines.flatMap(({ kind, fromMs = 0, toMs = 0, about, share, isOpenEnded }) =>
    kind === "outage" ? { from: fromMs / 1000, to: toMs / 1000, about, share, isOpenEnded } : [],
  );

function factsOfForm(form: Explanation) {
  const lines = form.lines.map(plain);
  const trials = (...kinds: Column["kind"][]) =>
    form.columns.flatMap((column) => (kinds.includes(column.kind) ? factsOfColumn(form, column) : []));
  return {
    verdict: form.verdict,
    tone: form.tone,
    lines,
    harm: lines.filter(({ count }) => count !== undefined),
    outages: outagesIn(lines),
    causes: trials("cause", "tooSmall"),
    cleared: trials("harmless"),
    fixes: trials("remedy"),
    notes: form.notes.filter(({ columns }) => columns.length === 0).map(plain),
  };
}

function changeOf(overrides: readonly string[]) {
  const set: Record<string, string> = Object.fromEntries(overrides.map((one) => one.split(/=(.*)/s)));
  return { keys: Object.keys(set), set, changes: overrides.length };
}

function factsOfColumn({ columns, rows, lines, notes }: Explanation, column: Column) {
  const cells = rows.map(({ kind, about = "", cells }) => ({
    ...cells[columns.indexOf(column)],
    kind,
    about,
    name: `${kind} ${about}`.trim(),
    before: cells[0]?.value ?? 0,
  }));
  const goals = cells.filter(({ kind }) => kind === "goal");
  const figures = cells.filter(({ kind }) => kind === "figure");
  const counts = cells.filter(({ kind }) => kind !== "goal" && kind !== "figure");
  const goalsThatAre = (outcome: Cell["state"]) =>
    goals.filter((cell) => outcomeOf(cell) === outcome).map(({ about }) => about);
  const [first, ...facts] = lines.flatMap(({ kind, text, column: id }) =>
    id === column.id ? plain({ kind, text }) : [],
  );
  return {
    ...first,
    ...changeOf(column.set),
    meets: goalsThatAre("met"),
    misses: goalsThatAre("missed"),
    unsure: goalsThatAre("undecided"),
    seeds: Object.fromEntries(goals.map(({ about, seeds }) => [about, seeds])),
    figures: Object.fromEntries(figures.map(({ about, value }) => [about, value])),
    counts: Object.fromEntries(counts.map(({ name, value }) => [name, value])),
    more: counts.filter(({ isMore }) => isMore).map(({ name }) => name),
    fewer: counts.filter(({ before, value = before }) => value < before).map(({ name }) => name),
    hasCondition: facts.some(({ kind }) => kind === "condition"),
    facts,
    notes: notes.filter((note) => note.columns.includes(column.id)).map(({ code }) => code),
  };
}

/** A goal that some seeds meet and others miss is undecided. */
const outcomeOf = ({ state, seeds }: Partial<Cell>) =>
  state === "missed" && seeds?.met ? "undecided" : state;
