import { clockText } from "../text/clock-text.ts";
import { clip } from "../text/terminal-text.ts";
import type { AnyResult, FirstDifference, ResultDiff } from "./diff-results.ts";

const CHANGES_MAX = 20;
const COLUMNS_MAX = 160;

/** Differences as lines for a terminal. */
export function diffLines(diff: ResultDiff, a: AnyResult): string[] {
  if (diff.equal) return [`Identical: all ${diff.values} values match.`];
  const { inputs, first } = diff;
  if (first === null && inputs.length === 0)
    return ["Identical except for how the scenario and the command are written."];
  return [
    ...(inputs.length === 0
      ? [
          "Scenario, seed, scale, times and version are equal, so the results should be, too. Possible reasons:",
          "  other code, another major version of Node, or an edited file",
        ]
      : ["The inputs differ:"]),
    ...inputs.flatMap(({ what, a: inA, b: inB }) => [
      `  ${what}: ${shortened(what, inA)} in A, ${shortened(what, inB)} in B`,
      ...(what === "scenario" ? changeLines(diff) : []),
    ]),
    ...(first === null ? ["The outcomes are identical."] : firstLines(first, a)),
    `${diff.differing} of ${diff.values} values differ.`,
  ];
}

/** A dozen digits of a hash identify a scenario. */
function shortened(what: string, value: string): string {
  return what === "scenario" ? value.slice(0, 12) : clip(value, 70);
}

function changeLines({ changes, sameSimulation }: ResultDiff): string[] {
  const lines = changes
    .slice(0, CHANGES_MAX)
    .map(({ path, before, after }) => `    ${clip(path, 60)}: ${clip(before, 50)} -> ${clip(after, 50)}`);
  const more = changes.length - CHANGES_MAX;
  return [
    ...lines,
    ...(more > 0 ? [`    and ${more} more`] : []),
    ...(sameSimulation ? ["    These changes do not affect the simulation."] : []),
  ];
}

function firstLines({ path, words, a, b, fromMs, toMs }: FirstDifference, result: AnyResult): string[] {
  const values = [
    `  ${clip(path, COLUMNS_MAX)}`,
    `  A: ${clip(a, COLUMNS_MAX)}`,
    `  B: ${clip(b, COLUMNS_MAX)}`,
  ];
  if (fromMs === null || toMs === null || result.kind !== "architecture")
    return ["The first difference in the document:", ...values];
  const time = (atMs: number) => clockText(result.clock.start, atMs).slice("2015-02-18T".length);
  const when = fromMs === toMs ? `at ${time(fromMs)}` : `in the window ${time(fromMs)} to ${time(toMs)}`;
  return [`The runs diverge ${when}: ${clip(words, COLUMNS_MAX)}`, ...values];
}
