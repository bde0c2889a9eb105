import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { InputError } from "../../../scenario/input-error.ts";
import { Stopped } from "../../search/trials.ts";
import type { Labels } from "./labels.ts";
import type { Rule } from "./rules.ts";
import type { InputSeries } from "./simulated-series.ts";

const MISSING = [
  "promtool is missing. It comes with Prometheus and evaluates the rules, without a server. To install it:",
  "  apt install promtool        on Debian 13",
  "  brew install prometheus     on macOS",
  "  apt-get download prometheus && dpkg-deb --fsys-tarfile prometheus_*.deb | tar x ./usr/bin/promtool",
  "                              on Debian 12. Then add the new folder usr/bin to your PATH",
].join("\n");

/** An expression to evaluate at a time [s]. */
export interface Query {
  readonly expr: string;
  readonly atS: number;
}

/** Some series, and expressions that read them. */
export interface QueryGroup {
  /** Time between two places of the series [s]. */
  readonly placeS: number;
  readonly series: readonly InputSeries[];
  readonly queries: readonly Query[];
}

/** Rules, which promtool evaluates from the time 0 on, for each group of series. */
export interface Replay {
  /** Each as in a rule file. */
  readonly rules: readonly object[];
  /** Time between two evaluations [s]. */
  readonly evaluatedS: number;
  readonly groups: readonly QueryGroup[];
}

/** What a replay gives. A rule that fails ends it, so the results count only if there are no errors. */
interface Replayed {
  /** By group and query: the labels of each series in the result. */
  readonly results: Labels[][][];
  /** Prometheus' messages, by the name of the rule. */
  readonly errors: ReadonlyMap<string, string>;
}

/** Prometheus' own tool for rules, which needs no server. It is the only program that evaluates PromQL here. */
export class Promtool {
  private readonly signal: AbortSignal | undefined;

  constructor(signal?: AbortSignal) {
    this.signal = signal;
  }

  /** Checks all expressions. @throws InputError with the place of each wrong rule, or if promtool is missing */
  async check(rules: readonly Rule[]): Promise<void> {
    // Names are texts of any kind, but not for every version of promtool.
    const members = rules.map(({ expr }, i) => ({ alert: `r${i}`, expr }));
    const output = await this.inFolder({ "rules.yml": { groups: [{ name: "all", rules: members }] } }, [
      "check",
      "rules",
      "--lint=none",
      "rules.yml",
    ]);
    if (output.code === 0) return;
    const problems = [...output.text.matchAll(/group "all", rule (\d+), "[^"]*": (.+)/g)].map(
      ([, number, why = ""]) => {
        const { place, alert, record } = rules[Number(number) - 1] ?? {};
        return `${place}: ${alert ?? record}: ${why.replace(/^could not parse expression: /, "")}`;
      },
    );
    throw new InputError(
      problems.length > 0 ? problems.join("\n") : `promtool refuses the rules: ${output.text.trim()}`,
    );
  }

  /** Evaluates rules over time, then the queries, which may read recorded series and ALERTS. */
  async replay({ rules, evaluatedS, groups }: Replay): Promise<Replayed> {
    const tests = groups.map(({ placeS, series, queries }, group) => ({
      interval: msText(placeS),
      input_series: series,
      // Nothing is expected, so promtool prints the series that it got. The comment tells the expressions apart.
      promql_expr_test: queries.map(({ expr, atS }, i) => ({
        expr: `#${group} ${i}\n${expr}`,
        eval_time: msText(atS),
      })),
    }));
    const files = {
      "rules.yml": { groups: [{ name: "all", rules }] },
      "tests.yml": { rule_files: ["rules.yml"], evaluation_interval: msText(evaluatedS), tests },
    };
    const { code, text } = await this.inFolder(files, ["test", "rules", "tests.yml"]);
    const results = groups.map(({ queries }) => queries.map((): Labels[] => []));
    const answers = [...text.matchAll(ANSWER)];
    for (const [, group, query, got = ""] of answers)
      results[Number(group)]?.[Number(query)]?.push(...(got.match(SERIES) ?? []).map(labelsIn));
    const errors = new Map(
      [...text.matchAll(RULE_ERROR)].map(([, failed, refused = "", why = ""]) => [failed ?? refused, why]),
    );
    if (code !== 0 && answers.length + errors.size === 0)
      throw new InputError(`promtool refuses the rules: ${text.trim().slice(0, 600)}`);
    return { results, errors };
  }

  private async inFolder(
    files: Readonly<Record<string, object>>,
    args: readonly string[],
  ): Promise<{ code: number; text: string }> {
    const folder = await mkdtemp(join(tmpdir(), "hongbao-alerts-"));
    try {
      // JSON is YAML, too.
      for (const [name, content] of Object.entries(files))
        await writeFile(join(folder, name), JSON.stringify(content));
      return await this.run(args, folder);
    } finally {
      await rm(folder, { recursive: true, force: true });
    }
  }

  private async run(args: readonly string[], cwd: string): Promise<{ code: number; text: string }> {
    const child = spawn("promtool", args, { cwd, stdio: ["ignore", "pipe", "pipe"], signal: this.signal });
    const parts: string[] = [];
    for (const stream of [child.stdout, child.stderr])
      stream.setEncoding("utf8").on("data", (part: string) => parts.push(part));
    const [code] = await once(child, "close").catch((error: NodeJS.ErrnoException) => {
      if (error.code === "ENOENT") throw new InputError(MISSING);
      throw this.signal?.aborted ? new Stopped() : error;
    });
    return { code: code ?? 1, text: parts.join("") };
  }
}

const msText = (seconds: number): string => `${Math.round(1000 * seconds)}ms`;

/** What promtool prints for an expression with a result, or with an error. */
const ANSWER = /expr: "#(\d+) (\d+)\\n(?:\\.|[^"\\])*", time: \w+,(?: err: |\s+exp: ?(?:nil)?\s+got: ?(.+))/g;
/** What promtool prints for a rule that it cannot evaluate, or cannot load. */
const RULE_ERROR = /(?:rule: ([\w:]+), time: [\w.]+, err|group "all", rule \d+, "([\w:]+)"): (.+)/g;
const SERIES = /\{(?:"(?:\\.|[^"\\])*"|[^"}])*\}/g;

const labelsIn = (series: string): Labels =>
  Object.fromEntries(
    [...series.matchAll(/(\w+)="((?:\\.|[^"\\])*)"/g)].map(([, label, text]) => [label, text]),
  );
