import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { relative, sep } from "node:path";
import { sort } from "d3-array";
import type { Reporter, TestModule, TestSpecification } from "vitest/node";

/** The time of each file of the long tier [s]. It decides only the order of files, and their parts. */
const TABLE = new URL("durations.json", import.meta.url);
const recorded: Readonly<Record<string, number>> = JSON.parse(readFileSync(TABLE, "utf8"));
const USUAL_SECONDS = 6;

export const secondsOf = (name: string): number => recorded[name] ?? USUAL_SECONDS;

/** The name of a file as `tiers.ts` writes it. */
export const nameOf = ({ project, moduleId }: TestSpecification | TestModule): string =>
  relative(`${project.config.root}/test`, moduleId)
    .replaceAll(sep, "/")
    .replace(/\.test\.ts$/, "");

/** A file's time includes its import, in which many files simulate, and which Vitest's own list leaves out. */
export function durationOf(module: TestModule): { name: string; seconds: number } {
  const { collectDuration, duration } = module.diagnostic();
  return { name: nameOf(module), seconds: (collectDuration + duration) / 1000 };
}

/** The reporter of `npm run test:durations`. Files that did not run keep their times, so the table can be regenerated in parts. */
export default class RecordDurations implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    const table = new Map(Object.entries(recorded));
    const finished = modules.filter((module) => ["passed", "failed"].includes(module.state()));
    for (const { name, seconds } of finished.map(durationOf)) table.set(name, Math.ceil(seconds));
    const rows = sort(table, ([name]) => name).filter(([name]) =>
      existsSync(new URL(`${name}.test.ts`, TABLE)),
    );
    writeFileSync(TABLE, `${JSON.stringify(Object.fromEntries(rows), null, 2)}\n`);
  }
}
