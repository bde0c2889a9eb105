/** The model beside real brokers. Each file in `experiments` has three measured runs. `--update` renews the table of the manual. */
import { readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { median, range } from "d3-array";
import { expect, test } from "vitest";
import { parse } from "yaml";
import type { Result } from "../../../src/result/result.ts";
import { run } from "../../../src/run/run.ts";
import { loadScenario } from "../../../src/scenario/load.ts";
import { formatProblem } from "../../../src/scenario/problem.ts";

const pathOf = (path: string) => fileURLToPath(new URL(path, import.meta.url));
const PAGE = pathOf("../../../docs/evidence/brokers.md");
const SEEDS = 9;
const FRESH_S = 10;
const CONFIRMED_MIN = 0.99;

/** By figure: its heading, and the difference that is tolerated if it is more than 20 %. */
const FIGURES = {
  backlog: ["peak backlog", 20],
  p99S: ["p99 lag [s]", 1],
  lagS: ["longest lag [s]", 1],
  caughtUpS: ["caught up [s]", 3],
  twice: ["handled twice", 20],
  lost: ["dead or dropped", 20],
  unconfirmed: ["failed publications", 20],
} as const;
type Figure = keyof typeof FIGURES;
const NAMES = Object.keys(FIGURES) as Figure[];
type Runs = Record<Figure, number[]> & { meets: Record<"fresh" | "published", boolean[]> };

/** The figures that are beyond the tolerance, by experiment. */
const MISSES: Readonly<Record<string, readonly Figure[]>> = {
  "06-frozen-consumer": ["p99S"],
  "10-ack-wait-batch": ["twice"],
  "11-poison-ordered": ["backlog", "p99S", "lagS"],
  "14-frozen-owner": ["p99S", "lagS"],
  "18-retries-dead-letters": ["lost"],
  "24-only-broker-down": ["backlog", "p99S", "lagS"],
};

function measured(file: string): Runs {
  const runs: Record<Figure | "sent" | "waitS", number[]> = parse(readFileSync(file, "utf8"))["x-measured"];
  const fresh = runs.waitS.map((waitS) => waitS <= FRESH_S);
  const published = runs.sent.map((sent, i) => 1 - (runs.unconfirmed[i] ?? 0) / sent >= CONFIRMED_MIN);
  // Where messages are lost, a queue never catches up.
  const caughtUpS = runs.caughtUpS.map((atS, i) => (runs.lost[i] === 0 ? atS : 0));
  return { ...runs, caughtUpS, meets: { fresh, published } };
}

async function predicted(file: string): Promise<Runs> {
  const loaded = loadScenario({ file });
  if (!loaded.ok) throw new Error(loaded.problems.map(formatProblem).join("\n"));
  const results: Result[] = [];
  for (const seed of range(1, SEEDS + 1)) results.push(await run(loaded.scenario, { seed: `${seed}` }));
  const books = results.flatMap(({ books }) => books?.jobs ?? []);
  const meets = (goal: string) =>
    results.map(({ goals }) => goals?.find(({ id }) => id === goal)?.isKept !== false);
  return {
    backlog: books.map(({ depthPeak }) => depthPeak),
    p99S: books.map(({ lagMs }) => (lagMs.p99 ?? 0) / 1000),
    lagS: books.map(({ lagMs }) => (lagMs.max ?? 0) / 1000),
    caughtUpS: books.map(({ rightAgainAtMs }) => (rightAgainAtMs ?? 0) / 1000),
    twice: books.map(({ duplicatesStopped }) => duplicatesStopped),
    lost: books.map(({ dead, lost }) => dead + lost),
    unconfirmed: results.map(({ totals: { order } }) => (order?.offered ?? 0) - (order?.answered.full ?? 0)),
    meets: { fresh: meets("fresh"), published: meets("published") },
  };
}

const middle = (values: readonly number[]): number => median(values) ?? 0;
const mostly = (all: readonly boolean[]): boolean => middle(all.map(Number)) === 1;
const goalsOf = ({ meets }: Runs) => ({ fresh: mostly(meets.fresh), published: mostly(meets.published) });

function missesOf(model: Runs, real: Runs): Figure[] {
  return NAMES.filter((figure) => {
    const is = middle(model[figure]);
    const should = middle(real[figure]);
    return Math.abs(is - should) > Math.max(0.2 * should, FIGURES[figure][1]);
  });
}

function rowOf(name: string, model: Runs, real: Runs): string {
  const misses = missesOf(model, real);
  const cells = NAMES.map((figure) => {
    const pair = [model, real].map((runs) => middle(runs[figure]));
    if (pair.every((value) => value === 0)) return "";
    const text = pair.map((value) => value.toFixed(FIGURES[figure][1] === 1 ? 1 : 0)).join(" / ");
    return misses.includes(figure) ? `**${text}**` : text;
  });
  return `| ${[name.replaceAll("-", " "), ...cells].join(" | ")} |`;
}

const EXPERIMENTS = readdirSync(pathOf("experiments")).map((file) => file.replace(".yaml", ""));
const predictions = new Map<string, Promise<Runs>>();

async function compared(name: string): Promise<[model: Runs, real: Runs]> {
  const file = pathOf(`experiments/${name}.yaml`);
  const model = predictions.get(name) ?? predicted(file);
  predictions.set(name, model);
  return [await model, measured(file)];
}

test.each(EXPERIMENTS)(
  "%s meets the same goals as the real broker, with figures near the measured ones.",
  async (name) => {
    const [model, real] = await compared(name);
    expect.soft(goalsOf(model)).toEqual(goalsOf(real));
    expect(missesOf(model, real)).toEqual(MISSES[name] ?? []);
  },
);

test("The manual has the comparison.", async () => {
  const headings = ["experiment", ...NAMES.map((figure) => FIGURES[figure][0])];
  const lines = [headings, headings.map(() => "---")].map((cells) => `| ${cells.join(" | ")} |`);
  for (const name of EXPERIMENTS) lines.push(rowOf(name, ...(await compared(name))));
  const page = readFileSync(PAGE, "utf8").replace(
    /^\| experiment \| peak.*\n(\|.*\n)*/m,
    `${lines.join("\n")}\n`,
  );
  await expect(page).toMatchFileSnapshot(PAGE);
});
