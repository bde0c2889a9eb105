import { relative, sep } from "node:path";
import { least, sort, sum } from "d3-array";
import { BaseSequencer, type Reporter, type TestModule, type TestSpecification } from "vitest/node";
import { secondsOf } from "./tiers.ts";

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

/** The name of a file as `tiers.ts` writes it. */
const nameOf = ({ project, moduleId }: TestSpecification | TestModule): string =>
  relative(`${project.config.root}/test`, moduleId)
    .replaceAll(sep, "/")
    .replace(/\.test\.ts$/, "");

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

/** Prints the slowest files. Their time includes their import, in which many of them simulate, and which Vitest's own list leaves out. */
export const slowestFiles: Reporter = {
  onTestRunEnd(modules) {
    const files = modules.map((module) => {
      const { collectDuration, duration } = module.diagnostic();
      return { name: nameOf(module), seconds: (collectDuration + duration) / 1000 };
    });
    const sorted = sort(files, ({ seconds }) => -seconds);
    const others = sorted.splice(SLOWEST);
    const rest = { name: `${others.length} other files`, seconds: sum(others, ({ seconds }) => seconds) };
    const lines = [...sorted, rest].map(
      ({ name, seconds }) => `${seconds.toFixed(1).padStart(8)} s  ${name}`,
    );
    console.log(["The slowest files", ...lines, ""].join("\n"));
  },
};
