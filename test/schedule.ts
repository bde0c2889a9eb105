import { least, sort, sum } from "d3-array";
import { BaseSequencer, type Reporter, type TestSpecification } from "vitest/node";
import { durationOf, nameOf, secondsOf } from "./durations.ts";

/** Divides files into parts of about the same time. Each part begins with its longest file. */
export function partsOf<File>(
  files: readonly File[],
  count: number,
  nameOf: (file: File) => string,
): File[][] {
  const parts = Array.from({ length: count }, () => ({ seconds: 0, files: [] as File[] }));
  for (const file of sort(files, (file) => -secondsOf(nameOf(file)), nameOf)) {
    const part = least(parts, ({ seconds }) => seconds) as (typeof parts)[number];
    part.seconds += secondsOf(nameOf(file));
    part.files.push(file);
  }
  return parts.map((part) => part.files);
}

/** On a clean checkout, Vitest would order files by their size, and `--shard` would divide them by a hash. */
export class LongestFirst extends BaseSequencer {
  override async shard(files: TestSpecification[]): Promise<TestSpecification[]> {
    const { index = 1, count = 1 } = this.ctx.config.shard ?? {};
    return partsOf(files, count, nameOf)[index - 1] ?? [];
  }

  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return partsOf(files, 1, nameOf).flat();
  }
}

const SLOWEST = 30;

/** Prints the slowest files. */
export const slowestFiles: Reporter = {
  onTestRunEnd(modules) {
    const sorted = sort(modules.map(durationOf), ({ seconds }) => -seconds);
    const others = sorted.splice(SLOWEST);
    const rest = { name: `${others.length} other files`, seconds: sum(others, ({ seconds }) => seconds) };
    const lines = [...sorted, rest].map(
      ({ name, seconds }) => `${seconds.toFixed(1).padStart(8)} s  ${name}`,
    );
    console.log(["The slowest files", ...lines, ""].join("\n"));
  },
};
