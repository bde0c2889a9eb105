/** Runs a system with this build of hongbao or with another. */
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { least } from "d3-array";
import { withHeavierLoad } from "../../../src/analysis/whole-check/scale-doubts.ts";
import { hasStrain } from "../../../src/result/parts/part-loads.ts";
import { run } from "../../../src/run/run.ts";
import type { ObserveOptions } from "../../../src/run/run-options.ts";
import { loadScenario } from "../../../src/scenario/load.ts";
import { formatProblem } from "../../../src/scenario/problem.ts";
import { coarsestScale, scaleLimits } from "../../../src/scenario/reasoning/scale/scale-notes.ts";
import type { Scenario } from "../../../src/scenario/scenario.ts";
import type { System } from "./system.ts";

const TEMPORARY = mkdtempSync(join(tmpdir(), "hongbao-study-"));

export const THIS_BUILD = { loadScenario, run, coarsestScale, scaleLimits };
export type Build = typeof THIS_BUILD;

/** @param folder the compiled modules of another clone */
export async function buildIn(folder: string): Promise<Build> {
  const load = (file: string) => import(pathToFileURL(resolve(folder, file)).href);
  return { ...(await load("index.js")), ...(await load("scenario/reasoning/scale/scale-notes.js")) };
}

/** The metrics of one run, by the id of their budget. */
export type Values = Readonly<Record<string, number | null>>;

export interface Run {
  readonly values: Values;
  readonly isStrained: boolean;
  /** The budgets whose pass the run withholds, whatever their value. */
  readonly withheld: readonly string[];
}

/** Runs one system with one build. */
export class Runner {
  private readonly build: Build;
  private readonly text: string;
  private readonly scenario: Scenario;

  constructor(build: Build, { number, text }: System) {
    const loaded = build.loadScenario({ text, name: `system-${number}.yaml` });
    if (!loaded.ok) throw new Error(loaded.problems.map(formatProblem).join("\n"));
    this.build = build;
    this.text = text;
    this.scenario = loaded.scenario;
  }

  coarsestScale(): number {
    return this.build.coarsestScale(this.scenario);
  }

  /** The limit that the file gives a budget, as an impact: for an availability, the share of errors. */
  writtenLimit(id: string): number {
    const { min, max = 0 } = this.scenario.budgets.find((budget) => budget.id === id) ?? {};
    return min === undefined ? max : 1 - min;
  }

  /** The cause of the tightest limit on the scale. */
  limitingCause(): string {
    const tightest = least(this.build.scaleLimits(this.scenario), ([, limits]) => Math.min(...limits));
    return tightest?.[0] ?? "nothing";
  }

  async heavierValues(k: number): Promise<Values> {
    return (await this.run(k, 1, withHeavierLoad(this.scenario))).values;
  }

  async run(k: number, seed: number, scenario = this.scenario): Promise<Run> {
    const options: ObserveOptions = { k, seed: String(seed), withAssumptions: false, withMisses: false };
    const result = await this.build.run(scenario, options);
    const { goals = [] } = result;
    return {
      values: Object.fromEntries(goals.map(({ id, value }) => [id, value])),
      isStrained: hasStrain(result),
      withheld: goals.flatMap(({ id, unsettled }) => (unsettled === undefined ? [] : id)),
    };
  }

  /** The metrics at 1/1. They do not depend on the rules of scale, so `HONGBAO_RESULTS` keeps them for all builds. */
  async realValues(seed: number): Promise<Values> {
    const folder = process.env.HONGBAO_RESULTS ?? TEMPORARY;
    const hash = createHash("sha256").update(this.text).digest("hex").slice(0, 16);
    const file = join(folder, `${hash}-${seed}.json`);
    if (existsSync(file)) return JSON.parse(readFileSync(file, "utf8"));
    const { values } = await this.run(1, seed);
    mkdirSync(folder, { recursive: true });
    writeFileSync(file, JSON.stringify(values));
    return values;
  }
}
